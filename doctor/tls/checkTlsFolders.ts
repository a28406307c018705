import { dirname, join } from 'node:path';
import type { Member } from '../files/layout.ts';
import type { PemFile } from '../files/pemFiles.ts';
import type { Usage } from '../files/usage.ts';
import type { Severity } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import type { Identity } from '../msp/identity.ts';
import { checkEnrolments } from './checkEnrolments.ts';
import { checkIssuer } from './checkIssuer.ts';
import { checkTlsPair } from './keyPair.ts';
import type { Server } from './server.ts';
import { areKeysOmitted, type TlsPair, tlsPairsIn } from './tlsPairs.ts';
import { configuredPathsOf, type TlsPairUse, tlsPairUse } from './tlsPairUse.ts';

/**
 * Checks the TLS folders: that certificate and key exist, that they belong together, and that the expected CA issued the certificate.
 * @param configured the servers whose settings are known
 * @returns the other servers, which are known only from their folders
 */
export function checkTlsFolders(
  inspection: Inspection,
  files: readonly string[],
  configured: readonly Server[],
  identities: readonly Identity[],
  usage: Usage,
): Server[] {
  const configuredPaths = configuredPathsOf(configured);
  const configuredNames = new Set(configured.flatMap(({ tls, names }) => (tls === null ? [] : names)));
  const identityByNodeFolder = new Map(identities.map((identity) => [dirname(identity.folder.path), identity]));
  const isWithoutKeys = areKeysOmitted(files);

  /** A folder is not a further server if it is a copy for a configured node, a backup or a sample. */
  const isFurtherServer = (node: Member, pair: TlsPair): boolean =>
    !configuredNames.has(hostNameOf(node)) && !usage.isSetAside(join(pair.folder, pair.role));

  const servers: Server[] = [];
  for (const pair of tlsPairsIn(files)) {
    const use = tlsPairUse(pair, configuredPaths, usage);
    const node = use.unconfiguredNode;
    // The settings of a configured node say which files it needs. Any other node is assumed to need both.
    if (node !== null) {
      checkBothFilesExist(inspection, pair, node, use.severities.pair, isWithoutKeys);
    }
    const tls = checkCertificate(inspection, pair, use);
    if (tls !== null && node !== null && isFurtherServer(node, pair)) {
      servers.push(serverOf(node, tls, identityByNodeFolder.get(node.folder) ?? null));
    }
  }
  checkEnrolments(inspection, files, usage);
  return servers;
}

function checkBothFilesExist(
  { findings }: Inspection,
  pair: TlsPair,
  node: Member,
  severity: Severity,
  isWithoutKeys: boolean,
): void {
  if (pair.missing === 'key' && isWithoutKeys) {
    findings.skip(pair.certificate, 'The private key is not among the files.');
  } else if (pair.missing !== null) {
    findings.add(severity, {
      code: 'path_missing',
      file: pair[pair.missing],
      problem: `The TLS folder of ${node.name} lacks this file.`,
      fix: 'Restore the file, or issue the TLS certificate and its key again.',
    });
  }
}

/** Checks the certificate against its key and its CAs. @returns the certificate's file, if it holds a certificate */
function checkCertificate(inspection: Inspection, pair: TlsPair, { isLoaded, severities }: TlsPairUse): PemFile | null {
  if (pair.missing === 'certificate') {
    return null;
  }
  // A loaded certificate has been checked with the key that the node's settings name, which need not be this one.
  const key = pair.missing === 'key' || isLoaded ? null : pair.key;
  const tls = checkTlsPair(inspection, { certificate: pair.certificate, key }, severities.pair);
  if (tls !== null) {
    checkIssuer(inspection, pair, tls, severities);
  }
  return tls;
}

/** cryptogen names a node's folder after its host. */
const hostNameOf = (node: Member): string => node.name.toLowerCase();

function serverOf(node: Member, tls: PemFile, identity: Identity | null): Server {
  const server = { names: [hostNameOf(node)], node: null, identity, tls };
  return node.group === 'peers'
    ? { ...server, kind: 'peer', cluster: null }
    : { ...server, kind: 'orderer', cluster: { server: tls, client: null } };
}
