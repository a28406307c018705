import { basename, dirname, join } from 'node:path';
import { isOrganizationMsp, memberAt } from '../files/layout.ts';
import type { PemFile } from '../files/pemFiles.ts';
import { entryAt } from '../files/scanFolders.ts';
import { errorIf, shown } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import type { MspUse } from '../msp/checkMspFolders.ts';
import { lacksAdminPair } from '../settings/checkOrderer.ts';
import type { Server } from '../tls/server.ts';
import { distrust, isLeftOver } from '../tls/trust.ts';
import { checkBootstrapBlock } from './checkBootstrapBlock.ts';
import { checkMspIsNamed } from './checkMspIsNamed.ts';
import { NodePaths } from './nodePaths.ts';
import type { NodeSetup } from './nodeSetup.ts';

export interface NodeFiles extends Pick<Server, 'tls' | 'cluster'> {
  readonly msp: (MspUse & { readonly path: string }) | null;
}

/** Finds and checks the files that a node's settings name. @param nodes all nodes of the set-up */
export function checkNodeFiles(inspection: Inspection, node: NodeSetup, nodes: readonly NodeSetup[]): NodeFiles {
  const paths = new NodePaths(inspection, node, nodes);
  const msp = checkMspIsNamed(node, nodes, inspection.findings) ? findMsp(inspection, node, paths) : null;
  if (node.kind === 'peer') {
    return { msp, ...peerTls(inspection, node, paths) };
  }
  checkBootstrapBlock(node, nodes, paths, inspection.findings);
  return { msp, ...ordererTls(inspection, node, paths) };
}

function findMsp(inspection: Inspection, node: NodeSetup, paths: NodePaths): NodeFiles['msp'] {
  const path = paths.find(node.keys.msp, 'folder');
  return path === null || !isOwnMsp(inspection, node, path) || paths.awaits(join(path, 'signcerts'))
    ? null
    : { path, signs: true, keystore: keystoreOf(node, path, paths) };
}

/** The folder of an organisation or a user is intact in itself, so the mistake is in the setting that names it. */
function isOwnMsp({ findings, pems }: Inspection, node: NodeSetup, path: string): boolean {
  const [own] = pems.inFolder(join(path, 'signcerts'));
  const units = own?.certificates[0]?.subject.organizationalUnits ?? [];
  const isOfUser = memberAt(path)?.group === 'users' && !units.includes(node.kind);
  if (isOfUser || isOrganizationMsp(path)) {
    const { name, file } = node.origin(node.keys.msp);
    findings.add(errorIf(own === undefined), {
      code: 'wrong_role',
      file,
      problem: `${name} of ${node.name} leads to ${shown(path)}, the MSP folder of ${isOfUser ? 'a user' : 'the organisation'}.`,
      fix: `Name the ${node.kind}'s own MSP folder.`,
      related: [path],
    });
    return own !== undefined;
  }
  return true;
}

function keystoreOf(node: NodeSetup, msp: string, paths: NodePaths): string | null {
  if (node.text(`${node.keys.bccsp}.Default`) !== 'SW') {
    return null;
  }
  if (node.keystore === null) {
    return paths.awaits(join(msp, 'keystore')) ? null : join(msp, 'keystore');
  }
  const location = node.source.locate(node.keystore);
  return typeof location === 'string' || entryAt(location.path) !== 'folder' ? null : location.path;
}

function peerTls(inspection: Inspection, node: NodeSetup, paths: NodePaths): Omit<NodeFiles, 'msp'> {
  if (node.isOn('operations.tls.enabled') === true) {
    paths.pair('operations.tls.cert.file', 'operations.tls.key.file');
    paths.authorities('operations.tls.clientRootCAs.files');
  }
  if (node.isOn('peer.tls.enabled') !== true) {
    return { tls: null, cluster: null };
  }
  const tls = paths.pair('peer.tls.cert.file', 'peer.tls.key.file');
  if (node.given('peer.tls.clientCert.file') !== null && node.given('peer.tls.clientKey.file') !== null) {
    paths.pair('peer.tls.clientCert.file', 'peer.tls.clientKey.file');
  }
  const key = 'peer.tls.rootcert.file';
  const root = node.given(key) === null && node.source.configFile !== null ? null : paths.find(key, 'file');
  checkOwnRoots(inspection, node, key, root === null ? [] : paths.certificates([root]), tls);
  if (node.isOn('peer.tls.clientAuthRequired') === true) {
    const clients = 'peer.tls.clientRootCAs.files';
    checkOwnRoots(inspection, node, clients, paths.authorities(clients), tls);
  }
  return { tls, cluster: null };
}

function ordererTls(inspection: Inspection, node: NodeSetup, paths: NodePaths): Omit<NodeFiles, 'msp'> {
  const [tls = null] = ['General', 'Admin', 'Operations'].map((section) => {
    if (node.isOn(`${section}.TLS.Enabled`) !== true || (section === 'Admin' && lacksAdminPair(node))) {
      return null;
    }
    const own = paths.pair(`${section}.TLS.Certificate`, `${section}.TLS.PrivateKey`);
    const clients = `${section}.TLS.ClientRootCAs`;
    if (section !== 'General' || node.isOn('General.TLS.ClientAuthRequired') === true) {
      const roots = paths.authorities(clients);
      checkOwnRoots(inspection, node, clients, section === 'Admin' ? roots : [], own);
    }
    return own;
  });
  const pairOf = (side: string) => {
    const keys = [`General.Cluster.${side}Certificate`, `General.Cluster.${side}PrivateKey`] as const;
    return keys.every((key) => node.given(key) === null) ? tls : paths.pair(...keys);
  };
  if (node.isOn('General.TLS.Enabled') === true) {
    paths.authorities('General.TLS.RootCAs');
  } else if (node.given('General.Cluster.ListenPort') === null) {
    return { tls, cluster: null };
  }
  paths.authorities('General.Cluster.RootCAs');
  return { tls, cluster: { server: pairOf('Server'), client: pairOf('Client') } };
}

/** Only a warning, because a node also trusts the TLS CAs of the channels that it has joined. */
function checkOwnRoots(
  { findings, pems, now }: Inspection,
  node: NodeSetup,
  key: string,
  roots: readonly PemFile[],
  own: PemFile | null,
): void {
  const [first] = roots;
  // The check of the TLS folder covers `ca.crt` beside `server.crt`, and knows more about which of them is wrong.
  if (
    first === undefined ||
    own === null ||
    (pems.all.includes(own) && basename(own.file) === 'server.crt' && first.file === join(dirname(own.file), 'ca.crt'))
  ) {
    return;
  }
  const reason = distrust(
    [...own.certificates, ...pems.authorities],
    roots.flatMap(({ certificates }) => certificates),
    now,
  );
  if (reason !== null) {
    const { name, file } = node.origin(key);
    findings.add('warning', {
      code: 'tls_untrusted',
      file,
      problem: `${name} names ${shown(first.file)}, which does not verify the node's own TLS certificate ${shown(own.file)}: ${reason}.`,
      isLeftOver: isLeftOver(reason),
      fix: "Name the certificate of the organisation's TLS CA.",
      related: [first.file, own.file],
    });
  }
}
