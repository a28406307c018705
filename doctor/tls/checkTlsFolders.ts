import { basename, dirname, join } from 'node:path';
import { OID } from '#fabric/crypto/certificateExtensions.ts';
import { memberAt } from '../files/layout.ts';
import { notPem, type PemFile } from '../files/pemFiles.ts';
import { entryAt, realPath } from '../files/scanFolders.ts';
import type { Usage } from '../files/usage.ts';
import { errorIf, type Severity, shown } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import type { Identity } from '../msp/identity.ts';
import type { NodeSetup } from '../nodes/nodeSetup.ts';
import { checkTlsPair, hasKey } from './keyPair.ts';
import type { Server } from './server.ts';
import { distrust, isLeftOver } from './trust.ts';

const ROOT_LISTS = ['General.TLS.RootCAs', 'General.Cluster.RootCAs'];

/** The files in which a node looks for its own TLS CA. */
function rootsOf(node: NodeSetup): string[] {
  const paths =
    node.kind === 'peer' ? [node.text('peer.tls.rootcert.file') ?? ''] : ROOT_LISTS.flatMap((key) => node.list(key));
  return paths.map(node.source.locate).flatMap((one) => (typeof one === 'string' ? [] : realPath(one.path)));
}

/**
 * Checks the folders with `server.crt` or `client.crt`. Only mutual TLS uses a client's certificate, so its flaws are warnings.
 * @param nodes the servers whose settings are known
 * @returns the other servers
 */
export function checkTlsFolders(
  inspection: Inspection,
  files: readonly string[],
  nodes: readonly Server[],
  identities: readonly Identity[],
  usage: Usage,
): Server[] {
  const inUse = new Set(nodes.flatMap(({ tls }) => (tls === null ? [] : realPath(tls.file))));
  const rootsInUse = new Set(nodes.flatMap(({ node }) => (node === null ? [] : rootsOf(node))));
  const names = new Set(nodes.flatMap((node) => (node.tls === null ? [] : node.names)));
  const configured = new Set(nodes.flatMap(({ identity }) => (identity === null ? [] : dirname(identity.folder.path))));
  const byFolder = new Map(identities.map((identity) => [dirname(identity.folder.path), identity]));
  const pairs = files.filter((file) => /^(?:server|client)\.(?:crt|key)$/.test(basename(file)));
  // If several folders have no key at all, the keys were left out on purpose.
  const lacksAllKeys = pairs.length > 1 && !pairs.some((file) => file.endsWith('.key'));
  const servers: Server[] = [];
  for (const stem of new Set(pairs.map((file) => file.slice(0, -'.crt'.length)))) {
    const [certificate, key, member] = [`${stem}.crt`, `${stem}.key`, memberAt(dirname(stem))];
    const isServer = basename(stem) === 'server';
    const isOnlyEvidence = isServer && member !== null && member.group !== 'users' && !configured.has(member.folder);
    const isLoaded = inUse.has(realPath(certificate));
    const isBroken = usage.isGiven(dirname(stem)) || (isOnlyEvidence && usage.matters(dirname(stem)));
    const missing = [certificate, key].find((file) => entryAt(file) === 'missing');
    if (missing === key && isOnlyEvidence && lacksAllKeys) {
      inspection.findings.skip(certificate, 'The private key is not among the files.');
    } else if (missing !== undefined && isOnlyEvidence) {
      inspection.findings.add(errorIf(isBroken), {
        code: 'path_missing',
        file: missing,
        problem: `The TLS folder of ${member.name} lacks this file.`,
        fix: 'Restore the file, or issue the TLS certificate and its key again.',
      });
    }
    // A node's certificate has been checked with the key that its settings name, which need not be this one.
    const tls =
      missing === certificate
        ? null
        : checkTlsPair(inspection, { certificate, key: missing === key || isLoaded ? null : key }, errorIf(isBroken));
    if (tls !== null) {
      const matters = isBroken || (isServer && isLoaded);
      const severities = {
        // Outside a node's folder, `ca.crt` may be meant for the other side of the connection.
        ca: errorIf(member !== null && (isBroken || (matters && rootsInUse.has(realPath(join(stem, '../ca.crt')))))),
        organization: errorIf(matters && member !== null && usage.matters(member.organizationMsp)),
      };
      checkIssuer(inspection, tls, severities, isServer ? OID.serverAuth : OID.clientAuth);
    }
    if (tls !== null && isOnlyEvidence && !names.has(member.name.toLowerCase()) && !usage.isSetAside(stem)) {
      const kind = member.group === 'peers' ? 'peer' : 'orderer';
      const identity = byFolder.get(member.folder) ?? null;
      const cluster = kind === 'peer' ? null : { server: tls, client: null };
      servers.push({ kind, names: [member.name.toLowerCase()], node: null, identity, tls, cluster });
    }
  }
  checkEnrolments(inspection, files, usage);
  return servers;
}

/** `fabric-ca-client` writes a TLS certificate into `signcerts`, and adds a key to `keystore` with each enrolment. */
function checkEnrolments(inspection: Inspection, files: readonly string[], usage: Usage): void {
  const { pems } = inspection;
  for (const file of files.filter((one) => basename(dirname(one)) === 'signcerts')) {
    const folder = dirname(dirname(file));
    const [certificate] = pems.read(file).certificates;
    const keys = pems.inFolder(join(folder, 'keystore'));
    // Scripts copy the files to `server.crt` and `server.key`, and then nothing reads the originals.
    if (
      certificate?.extensions.extendedKeyUsage?.includes(OID.serverAuth) === true &&
      usage.isGiven(folder) &&
      entryAt(join(folder, 'server.crt')) === 'missing'
    ) {
      const key = keys.find(({ publicKey }) => hasKey(certificate, publicKey)) ?? keys[0];
      checkTlsPair(inspection, { certificate: file, key: key?.file ?? null }, 'error');
    }
  }
}

/** Compares a certificate with `ca.crt` beside it and with its organisation's TLS CAs. The one that disagrees with both others is wrong. */
function checkIssuer(
  inspection: Inspection,
  tls: PemFile,
  severities: Readonly<Record<'ca' | 'organization', Severity>>,
  purpose: string,
): void {
  const { pems, findings, now } = inspection;
  const folder = dirname(tls.file);
  const organization = memberAt(folder)?.organizationMsp;
  const inOrganization = (name: string) => (organization === undefined ? [] : pems.inFolder(join(organization, name)));
  const [roots, intermediates] = [inOrganization('tlscacerts'), inOrganization('tlsintermediatecerts')];
  const above = [...intermediates, ...pems.inFolder(join(folder, 'tlsintermediatecerts'))];
  const chain = [tls, ...above].flatMap(({ certificates }) => certificates);
  const trusted = [...roots, ...intermediates].flatMap(({ certificates }) => certificates);
  const byOrganization = trusted.length === 0 ? undefined : distrust(chain, trusted, now, purpose);
  const ca = entryAt(join(folder, 'ca.crt')) === 'file' ? pems.read(join(folder, 'ca.crt')) : null;
  if (ca?.isReadable === true && ca.certificates.length === 0) {
    findings.add(severities.ca, notPem(ca, 'certificate'));
  }
  const byCa = ca === null || ca.certificates.length === 0 ? undefined : distrust(chain, ca.certificates, now, purpose);
  if (ca !== null && typeof byCa === 'string') {
    const isCaWrong = byOrganization === null;
    findings.add(typeof byOrganization === 'string' && severities.organization === 'error' ? 'error' : severities.ca, {
      code: 'tls_untrusted',
      file: isCaWrong ? ca.file : tls.file,
      problem: `${shown(ca.file)} does not verify ${shown(tls.file)}: ${byCa}.`,
      fix: isCaWrong
        ? `Replace it with the organisation's TLS CA certificate from ${shown(dirname(roots[0]?.file ?? folder))}.`
        : "Issue the TLS certificate with the organisation's current TLS CA, and put that CA's certificate into ca.crt.",
      isLeftOver: isLeftOver(byCa),
      related: [tls.file, ca.file],
    });
  } else if (typeof byOrganization === 'string' && roots[0] !== undefined) {
    const tlsCa = pems.inFolder(join(organization!, '..', 'tlsca')).flatMap(({ certificates }) => certificates);
    const isRootWrong = tlsCa.length > 0 && distrust(chain, tlsCa, now, purpose) === null;
    findings.add(severities.organization, {
      code: 'tls_untrusted',
      file: isRootWrong ? roots[0].file : tls.file,
      problem: isRootWrong
        ? "The organisation's MSP folder lacks the TLS CA that issued its members' TLS certificates."
        : `The organisation's TLS CA ${shown(roots[0].file)} does not verify this certificate: ${byOrganization}.`,
      fix: "Issue TLS certificates with the CA in the organisation's tlscacerts, or add their CA there and to the channels.",
      isLeftOver: !isRootWrong && isLeftOver(byOrganization),
      related: isRootWrong ? [] : [roots[0].file],
    });
  }
}
