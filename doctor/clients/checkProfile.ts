import { dirname, resolve } from 'node:path';
import { isLoopback } from '#base/address.ts';
import { isPastedKey } from '#base/pastedKey.ts';
import type { Route } from '#collector/deliver/targets.ts';
import { parseProfile, profileRoutes } from '#collector/profile/connectionProfile.ts';
import { attempt } from '#collector/profile/documents.ts';
import { locate } from '#collector/profile/profilePaths.ts';
import { MissingFile, SourceProblem } from '#collector/sourceProblem.ts';
import { pemBlocks } from '#fabric/crypto/pem.ts';
import { entryAt, type Scan } from '../files/scanFolders.ts';
import type { Usage } from '../files/usage.ts';
import { errorIf, shown } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import { parseAddress } from '../tls/address.ts';
import { serversAt } from '../tls/server.ts';
import { distrust, hasName, namesText, isLeftOver } from '../tls/trust.ts';
import { checkWalletIdentity, type Network } from './checkWallet.ts';
import { findByEnding } from './findByEnding.ts';

const NOT_FOUND = 'The profile names certificates or keys that are not among the files. Give their folder too.';

/** Compares a connection profile with the nodes that it names. */
export function checkProfile(
  inspection: Inspection,
  file: string,
  document: unknown,
  scan: Scan,
  network: Network,
): void {
  const { findings } = inspection;
  const { servers, usage } = network;
  const find = (path: string): string => {
    const found = attempt(() => locate(path, file));
    if (typeof found === 'string') {
      return found;
    }
    const guessed = findByEnding(path, file, scan);
    if (guessed === null) {
      reportMissing(inspection, file, path, usage);
      throw found;
    }
    return guessed;
  };
  // The advice of the collector about missing files names options that the doctor does not take.
  const skip = (problem: SourceProblem) => {
    if (!findings.hasError(file)) {
      findings.skip(file, problem instanceof MissingFile ? NOT_FOUND : problem.message);
    }
  };
  const profile = attempt(() => parseProfile(document, find));
  if (profile instanceof SourceProblem) {
    skip(profile);
    return;
  }
  for (const { name, msp, endpoint } of profile.peers) {
    const nodes = servers.flatMap(({ names, node }) =>
      names.includes(name.toLowerCase()) && node !== null ? node : [],
    );
    const mspIds = nodes.map((node) => node.text(node.keys.mspId));
    if (endpoint instanceof SourceProblem) {
      skip(endpoint);
    }
    const setting = nodes[0]?.origin(nodes[0].keys.mspId).file;
    if (
      msp !== null &&
      setting !== undefined &&
      !mspIds.includes(msp) &&
      !mspIds.includes(null) &&
      !findings.hasError(setting)
    ) {
      // Some tools list foreign peers under the client's organisation, whose MSP ID then exists.
      const exists = network.mspIds.has(msp);
      const problem = `The profile lists ${name} under the MSP ID ${msp}, but the peer has ${mspIds[0]}.`;
      findings.add(errorIf(!exists && usage.belongsWith(file, setting)), {
        code: 'msp_id',
        file,
        problem,
        fix: `Write ${mspIds[0]} as its organisation's mspid.`,
        related: [setting],
      });
    }
  }
  for (const route of profileRoutes(document, find)) {
    checkRoute(inspection, file, route, network);
  }
  for (const identity of profile.identities()) {
    if (identity instanceof SourceProblem) {
      skip(identity);
    } else {
      checkWalletIdentity(inspection, file, identity, network);
    }
  }
}

/** If not even its folder exists, the path may belong to the application's container or working folder. */
function reportMissing({ findings }: Inspection, file: string, path: string, usage: Usage): void {
  if (isPastedKey(path)) {
    return;
  }
  const local = resolve(dirname(file), path);
  if (entryAt(dirname(local)) === 'folder' && /\.(?:pem|crt|key)$|_sk$/.test(path)) {
    // Git often leaves out files named `*.key`, and a bare name may be meant for any working folder.
    const isProven = dirname(local) !== dirname(file) && !path.endsWith('.key') && usage.belongsWith(file, local);
    const problem = `The profile names ${shown(local)}, which does not exist.`;
    findings.add(errorIf(isProven), {
      code: 'path_missing',
      file,
      problem,
      fix: 'Correct the path.',
      related: [local],
    });
  } else {
    findings.skip(file, NOT_FOUND);
  }
}

function checkRoute(
  { findings, pems, now }: Inspection,
  file: string,
  route: Route,
  { servers: all, usage }: Network,
): void {
  const servers = all.filter(({ kind }) => kind === route.service);
  const address = parseAddress(route.address);
  const name = route.node?.name ?? route.address;
  const named = servers.filter(({ names }) => names.includes(name.toLowerCase()));
  const found = named.length > 0 || address === null ? named : serversAt(servers, address);
  const [first] = found;
  if (first === undefined || address === null) {
    findings.skip(file, 'The profile names peers or orderers that are not among the files.');
    return;
  }
  const { node, tls } = first;
  // The sample profile of another network has the same ports on localhost, but other names.
  const isMeant =
    named.length > 0 ||
    !isLoopback(address.host) ||
    !name.includes('.') ||
    found.some(({ names }) => names.includes(route.serverName?.toLowerCase() ?? ''));
  const isProven =
    isMeant &&
    (node !== null || !usage.hasNodes) &&
    [node?.source.file, tls?.file].some((one) => one !== undefined && usage.belongsWith(file, one));
  if (
    node !== null &&
    isLoopback(address.host) &&
    node.localPorts.length > 0 &&
    serversAt(found, address).length === 0
  ) {
    const problem = `The URL of ${name} has port ${address.port}, but the node is reached at port ${node.localPorts[0]}.`;
    // A proxy may forward a port of a container, unless another node has taken that port.
    findings.add(errorIf(isProven && (node.isLocal || serversAt(all, address).length > 0)), {
      code: 'port_mismatch',
      file,
      problem,
      fix: 'Correct the URL.',
      related: [node.source.file],
    });
  }
  const usesTls = route.tlsRoots !== undefined;
  if (node !== null && found.every((one) => one.node?.isOn(one.node.keys.tls) === !usesTls)) {
    const setting = node.origin(node.keys.tls).file;
    if (!findings.hasError(setting)) {
      const problem = `The profile dials ${name} ${usesTls ? 'with' : 'without'} TLS, but the node has TLS ${usesTls ? 'off' : 'on'}.`;
      findings.add(errorIf(isProven), {
        code: 'tls_mismatch',
        file,
        problem,
        fix: `Start the URL with ${usesTls ? 'grpc' : 'grpcs'}://.`,
        related: [setting],
      });
    }
  }
  if (route.tlsRoots === undefined || tls === null || findings.hasError(tls.file)) {
    return;
  }
  const roots = pems.certificatesOf(pemBlocks(Buffer.from(route.tlsRoots)));
  const reasons = found.map((one) => distrust(one.tls?.certificates ?? [], roots, now));
  if (!reasons.includes(null)) {
    findings.add(errorIf(isProven), {
      code: 'tls_untrusted',
      isLeftOver: isLeftOver(reasons[0]),
      file,
      problem: `The tlsCACerts of ${name} do not verify its certificate ${shown(tls.file)}: ${reasons[0]}.`,
      fix: "Generate the profile again, with the certificate of the node's current TLS CA and any intermediate CAs.",
      related: [tls.file],
    });
  }
  const host = route.serverName ?? address.host;
  if (!found.some((one) => one.tls === null || hasName(one.tls.certificates[0]!, host))) {
    findings.add(errorIf(isProven), {
      code: 'tls_name_missing',
      file,
      problem: `The profile expects the name ${host} in the TLS certificate ${shown(tls.file)}. ${namesText(tls.certificates[0]!)}`,
      fix: `Set ssl-target-name-override in the grpcOptions of ${name} to one of the certificate's names.`,
      related: [tls.file],
    });
  }
}
