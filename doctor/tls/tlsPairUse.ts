import { dirname, join } from 'node:path';
import type { Member } from '../files/layout.ts';
import { realPath } from '../files/scanFolders.ts';
import type { Usage } from '../files/usage.ts';
import { errorIf, type Severity } from '../findings.ts';
import type { NodeSetup } from '../nodes/nodeSetup.ts';
import type { Server } from './server.ts';
import type { TlsPair } from './tlsPairs.ts';

/** The paths that the settings of the configured nodes refer to. Those of files have their links resolved. */
export interface ConfiguredPaths {
  readonly tlsCertificates: ReadonlySet<string>;
  readonly tlsRootCas: ReadonlySet<string>;
  /** The folders that contain the nodes' local MSPs, such as `peers/peer0`. */
  readonly nodeFolders: ReadonlySet<string>;
}

const ORDERER_ROOT_CA_SETTINGS = ['General.TLS.RootCAs', 'General.Cluster.RootCAs'];

/** The files in which a node looks for its own TLS CA. */
function rootCaFilesOf(node: NodeSetup): string[] {
  const paths =
    node.kind === 'peer'
      ? [node.text('peer.tls.rootcert.file') ?? '']
      : ORDERER_ROOT_CA_SETTINGS.flatMap((key) => node.list(key));
  return paths.map(node.source.locate).flatMap((one) => (typeof one === 'string' ? [] : realPath(one.path)));
}

export function configuredPathsOf(nodes: readonly Server[]): ConfiguredPaths {
  return {
    tlsCertificates: new Set(nodes.flatMap(({ tls }) => (tls === null ? [] : realPath(tls.file)))),
    tlsRootCas: new Set(nodes.flatMap(({ node }) => (node === null ? [] : rootCaFilesOf(node)))),
    nodeFolders: new Set(nodes.flatMap(({ identity }) => (identity === null ? [] : dirname(identity.folder.path)))),
  };
}

/** How the network uses a TLS pair. A flaw is an error only in a file that is needed, and a warning elsewhere. */
export interface TlsPairUse {
  /** Whether the settings of a node name the certificate. */
  readonly isLoaded: boolean;
  /** The peer or orderer that serves with the pair, if only its folder is known and not its settings. */
  readonly unconfiguredNode: Member | null;
  /** The severity of a flaw in each of the files that are compared. */
  readonly severities: {
    /** The certificate and its key. */
    readonly pair: Severity;
    /** `ca.crt` beside the certificate. */
    readonly caFile: Severity;
    /** The TLS CAs in the MSP folder of the owner's organisation. */
    readonly organization: Severity;
  };
}

export function tlsPairUse(pair: TlsPair, configured: ConfiguredPaths, usage: Usage): TlsPairUse {
  const { owner, folder } = pair;
  // Only mutual TLS uses a client's certificate, so it is needed only if the user asks about its folder.
  const isServer = pair.role === 'server';
  const isOfNode = isServer && owner !== null && owner.group !== 'users';
  const unconfiguredNode = isOfNode && !configured.nodeFolders.has(owner.folder) ? owner : null;
  const isLoaded = configured.tlsCertificates.has(realPath(pair.certificate));

  // The settings of a configured node may name other files, and the check of those settings reports their flaws.
  const isFolderNeeded = usage.isGiven(folder) || (unconfiguredNode !== null && usage.matters(folder));
  const isServedByNode = isServer && isLoaded;
  const isCaFileLoaded = isServedByNode && configured.tlsRootCas.has(realPath(join(folder, 'ca.crt')));
  // In a folder without an owner, `ca.crt` may be meant for the other side of the connection.
  const isCaFileNeeded = owner !== null && (isFolderNeeded || isCaFileLoaded);
  const isOrganizationNeeded =
    owner !== null && (isFolderNeeded || isServedByNode) && usage.matters(owner.organizationMsp);

  return {
    isLoaded,
    unconfiguredNode,
    severities: {
      pair: errorIf(isFolderNeeded),
      caFile: errorIf(isCaFileNeeded),
      organization: errorIf(isOrganizationNeeded),
    },
  };
}
