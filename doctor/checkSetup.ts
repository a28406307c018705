import { dirname, resolve } from 'node:path';
import { type Channel, definedIn } from './channels/channel.ts';
import { checkChannels } from './channels/checkChannels.ts';
import { currentBlocks } from './channels/currentBlocks.ts';
import { readBlocks } from './channels/readBlocks.ts';
import { type Profile, readConfigtx } from './channels/readConfigtx.ts';
import { supersededFolders } from './channels/supersededFolders.ts';
import { checkProfile } from './clients/checkProfile.ts';
import { checkWalletIdentity, type KnownMsp } from './clients/checkWallet.ts';
import { foldFindings } from './files/foldFindings.ts';
import type { ComposeProgram } from './compose/composeProgram.ts';
import { memberAt } from './files/layout.ts';
import { PemFiles } from './files/pemFiles.ts';
import { scanFolders } from './files/scanFolders.ts';
import { nameOtherFiles, sortFiles } from './files/sortFiles.ts';
import { Usage } from './files/usage.ts';
import { Findings, type NotChecked, type SetupFinding } from './findings.ts';
import type { Inspection } from './inspection.ts';
import { checkManifests } from './kubernetes/checkManifests.ts';
import { checkMspFolders, checkOtherCertificates, loadMspFolders, type MspUse } from './msp/checkMspFolders.ts';
import { checkOrganizations } from './msp/checkOrganizations.ts';
import type { Identity } from './msp/identity.ts';
import { type MspFolder, MspFolders } from './msp/mspFolders.ts';
import { checkLedgers } from './nodes/checkLedgers.ts';
import { checkNetwork } from './nodes/checkNetwork.ts';
import { readNodes } from './nodes/readNodes.ts';
import { checkNodeFiles } from './nodes/nodeFiles.ts';
import type { NodeSetup } from './nodes/nodeSetup.ts';
import { checkTlsFolders } from './tls/checkTlsFolders.ts';
import { parseAddress } from './tls/address.ts';
import type { Server } from './tls/server.ts';

export interface SetupReport {
  /** Whether there is no error. */
  readonly ok: boolean;
  readonly checked: Readonly<
    Record<
      | 'mspFolders'
      | 'certificates'
      | 'nodes'
      | 'channels'
      | 'configtxProfiles'
      | 'connectionProfiles'
      | 'walletIdentities',
      number
    >
  >;
  readonly findings: readonly SetupFinding[];
  readonly notChecked: readonly NotChecked[];
}

/**
 * Checks the files of a Fabric set-up, each by itself and then against the others. It only reads files.
 * @param compose resolves Compose files. Without it, only their plain subset is read
 */
export function checkSetup(
  paths: readonly string[],
  now = new Date(),
  compose: ComposeProgram | null = null,
): SetupReport {
  const findings = new Findings();
  const roots = paths.map((path) => resolve(path));
  const scan = scanFolders(roots, findings);
  const inspection: Inspection = { findings, pems: new PemFiles(scan.files, findings), now };
  const files = sortFiles(scan.files, roots, findings);
  const msps = new MspFolders(inspection);
  loadMspFolders(inspection, scan, msps);

  const profiles = files.configtx.flatMap(({ file, document }) => readConfigtx(inspection, file, document, msps));
  const uses = new Map<MspFolder, MspUse>(
    foldersOfChannels(profiles).map((one) => [one, { signs: false, keystore: null }]),
  );
  const nodes = readNodes(files, inspection, compose).map((node, _, all) => {
    const { msp, tls, cluster } = checkNodeFiles(inspection, node, all);
    const folder = msp && msps.load(msp.path);
    if (msp !== null && folder !== null) {
      uses.set(folder, msp);
    }
    return { node, folder, tls, cluster };
  });
  const sources = [...nodes.map(({ node }) => node.source), ...checkManifests(files, inspection)];
  const usage = new Usage({
    roots,
    nodeFiles: sources.map(({ file }) => file),
    channelFiles: [...files.blocks, ...files.configtx.map(({ file }) => file)],
    folders: [
      ...uses.keys().map(({ path }) => path),
      ...nodes.flatMap(({ tls }) => (tls === null ? [] : dirname(tls.file))),
    ],
  });
  const identities = checkMspFolders(inspection, msps, uses, usage);
  const configured = nodes.map(({ node, folder, tls, cluster }): Server => {
    const identity = identities.find((one) => one.folder === folder) ?? null;
    return { kind: node.kind, names: namesOf(node, identity), node, identity, tls, cluster };
  });
  const blocks = readBlocks(files.blocks, findings, { servers: configured, roots, files: scan.files });
  const withBlocks = usage.without(supersededFolders(blocks, msps.all));
  checkOrganizations(
    inspection,
    identities,
    msps,
    new Set(configured.flatMap(({ identity }) => identity ?? [])),
    withBlocks,
  );
  const servers = [...configured, ...checkTlsFolders(inspection, scan.files, configured, identities, withBlocks)];
  checkNetwork(servers, findings);

  const current = currentBlocks(inspection, blocks, msps.all, {
    isLoaded: (folder) => !usage.hasNodes || nodes.some((one) => one.folder === folder),
    isLoadedAs: (folder, mspId) =>
      nodes.some((one) => one.folder === folder && one.node.text(one.node.keys.mspId) === mspId),
  });
  checkChannels(inspection, current, profiles, servers);
  for (const server of configured) {
    checkLedgers(inspection, server);
  }

  const channels = [...current, ...profiles.map(({ channel }) => channel)];
  const known = knownMsps(channels, configured, msps.all, findings);
  const mspIds = new Set([...channels.flatMap(({ organizations }) => organizations), ...known].map((one) => one.mspId));
  const network = { servers, known, mspIds, usage };
  for (const { file, document } of files.profiles) {
    checkProfile(inspection, file, document, scan, network);
  }
  for (const { file, identity } of files.wallets) {
    checkWalletIdentity(inspection, file, identity, network);
  }
  checkOtherCertificates(
    inspection,
    new Set([...identities.map(({ pem }) => pem.file), ...servers.flatMap(({ tls }) => tls?.file ?? [])]),
  );

  if (identities.length > 0 && sources.length === 0) {
    findings.skip(roots[0]!, 'MSP IDs, paths and addresses of nodes: no file that is known to start a node was given.');
  }
  if (servers.length > 0 && blocks.length === 0) {
    findings.skip(roots[0]!, "The channels' own MSPs and consenters: no genesis or configuration block was given.");
  }
  nameOtherFiles(roots, findings);
  const { all, notChecked } = findings;
  return {
    ok: all.every(({ severity }) => severity !== 'error'),
    checked: {
      mspFolders: msps.all.length,
      certificates: inspection.pems.count,
      nodes: sources.length,
      channels: blocks.length,
      configtxProfiles: profiles.length,
      connectionProfiles: files.profiles.length,
      walletIdentities: files.wallets.length,
    },
    findings: foldFindings(all),
    notChecked,
  };
}

const isIntact = ({ flaw }: MspFolder): boolean => flaw === null;

/** configtxgen uses one profile at a time. So a flawed folder is not needed if a profile for a whole channel has only intact ones. */
function foldersOfChannels(profiles: readonly Profile[]): MspFolder[] {
  const hasIntact = profiles.some(
    ({ channel, folders }) => channel.consensusType !== null && folders.length > 1 && folders.every(isIntact),
  );
  return profiles.flatMap(({ folders }) => (hasIntact ? folders.filter(isIntact) : folders));
}

function namesOf(node: NodeSetup, identity: Identity | null): string[] {
  const { service } = node.source;
  const addresses =
    node.kind === 'peer'
      ? ['peer.address', 'peer.gossip.externalEndpoint'].map((key) => parseAddress(node.text(key))?.host)
      : [];
  const folder = identity === null ? undefined : memberAt(identity.folder.path)?.name;
  const names = service === null ? [node.name, folder] : [service.name, ...service.hostNames];
  return [...names, ...addresses].flatMap((name) => name?.toLowerCase() ?? []);
}

function knownMsps(
  channels: readonly Channel[],
  nodes: readonly Server[],
  folders: readonly MspFolder[],
  findings: Findings,
): KnownMsp[] {
  const ofNodes = nodes.flatMap(({ node, identity }) => {
    const msp = identity?.folder.msp ?? null;
    return node === null || msp === null || findings.hasError(node.origin(node.keys.mspId).file)
      ? []
      : { mspId: node.text(node.keys.mspId), msp, file: identity!.folder.path };
  });
  const ofFolders = folders.flatMap(({ msp, path, flaw }) =>
    msp === null || flaw !== null ? [] : [[msp, { mspId: null, msp, file: path }] as const],
  );
  return [
    ...definedIn(channels).map(({ mspId, msp, channel }) => ({ mspId, msp, file: channel.file })),
    ...ofNodes,
    ...new Map(ofFolders.toReversed()).values(),
  ];
}
