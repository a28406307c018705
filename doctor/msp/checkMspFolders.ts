import { basename, dirname, join } from 'node:path';
import { OID } from '#fabric/crypto/certificateExtensions.ts';
import { isCaHome, isOrganizationMsp, memberAt } from '../files/layout.ts';
import { notPem } from '../files/pemFiles.ts';
import { entryAt, type Scan } from '../files/scanFolders.ts';
import type { Usage } from '../files/usage.ts';
import { errorIf, type Severity, shown } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import { isVacant } from '../missingFolders.ts';
import { hasKey, keyMismatch } from '../tls/keyPair.ts';
import { checkValidity, nameOf } from '../tls/validity.ts';
import { type Identity, isIssuedBy, partOf, readIdentity } from './identity.ts';
import type { MspFolder, MspFolders } from './mspFolders.ts';
import { isLeftOver } from '../tls/trust.ts';

/** How a node or `configtx.yaml` uses an MSP folder. */
export interface MspUse {
  readonly signs: boolean;
  /** Null if the key is in an HSM, or in a folder that is not among the files. */
  readonly keystore: string | null;
}

/** Loads the folders that are MSPs. Fabric CA uses the same layout for its own keys, and for TLS certificates. */
export function loadMspFolders({ pems }: Inspection, { folders }: Scan, msps: MspFolders): void {
  const parents = folders.filter((one) => ['cacerts', 'signcerts', 'keystore'].includes(basename(one))).map(dirname);
  for (const path of new Set([...parents, ...folders.filter((one) => basename(one) === 'msp')])) {
    const [own] = pems.inFolder(join(path, 'signcerts'));
    const hasRoots = pems.inFolder(join(path, 'cacerts')).length > 0;
    const isForTls = own?.certificates[0]?.extensions.extendedKeyUsage?.includes(OID.serverAuth) === true;
    const isIdemix = !hasRoots && own === undefined && entryAt(join(path, 'IssuerPublicKey')) === 'file';
    const group = memberAt(path)?.group;
    const isOfNode = group === 'peers' || group === 'orderers';
    const isOfOthers = !isForTls && (group === 'users' || (isOrganizationMsp(path) && !isCaHome(dirname(path))));
    const isExpected = basename(path) === 'msp' && (isOfNode || isOfOthers) && !isIdemix;
    if ((isExpected && !isVacant(path)) || (hasRoots && !isForTls)) {
      msps.load(path);
    }
  }
}

/** Checks each MSP folder by itself. @returns their owners */
export function checkMspFolders(
  inspection: Inspection,
  msps: MspFolders,
  uses: ReadonlyMap<MspFolder, MspUse>,
  usage: Usage,
): Identity[] {
  const { pems, findings } = inspection;
  const identities: Identity[] = [];
  const folders = msps.all;
  const hasAnyKey = folders.some(({ path }) => pems.inFolder(join(path, 'keystore')).length > 0);
  for (const folder of folders) {
    const use = uses.get(folder);
    const member = memberAt(folder.path);
    const identity = readIdentity(pems, folder);
    const signs = use?.signs === true || member !== null;
    const matters = usage.matters(folder.path);
    // The test network leaves the identity of the CA's registrar in the organisation's folder, where nothing uses it.
    const severity = errorIf(matters && (signs || (use === undefined && !isOrganizationMsp(folder.path))));
    const isUntrusted = identity?.membership?.refusal?.code === 'untrusted';
    if (folder.flaw !== null && !(signs && isUntrusted && folder.flaw.file.includes('admincerts'))) {
      findings.add(errorIf(matters && (use !== undefined || needsWholeMsp(folder, identity, usage))), folder.flaw);
    }
    checkUnitCertificates(inspection, folder);
    if (identity !== null) {
      identities.push(identity);
      checkIssuer(inspection, identity, msps, severity);
      const keystore = use?.signs === true ? use.keystore : join(folder.path, 'keystore');
      checkKey(inspection, identity, keystore, severity, use?.signs === true || (signs && hasAnyKey));
    } else if (signs && (folder.flaw === null || folder.msp !== null)) {
      // A folder that has no CA either is reported once, for the CA.
      reportNoCertificate(inspection, folder, errorIf(matters));
    }
  }
  return identities;
}

/** SDKs read only a certificate and a key. Administrators use the peer command, which loads the whole folder as a node does. */
function needsWholeMsp({ path, flaw }: MspFolder, identity: Identity | null, usage: Usage): boolean {
  const member = memberAt(path);
  if (member?.group === 'users') {
    // Applications copy only the two files that they need.
    const isWhole = entryAt(join(path, 'cacerts')) === 'folder';
    const isAdmin = /^admin@/i.test(member.name);
    return flaw?.code === 'msp_without_admins'
      ? isAdmin
      : usage.isGiven(path) || (isWhole && (isAdmin || !usage.hasNodes));
  }
  const isNode = identity?.certificate.subject.organizationalUnits.some((one) => one === 'peer' || one === 'orderer');
  return (
    member !== null ||
    isOrganizationMsp(path) ||
    isNode === true ||
    (usage.isGiven(path) && flaw?.code !== 'msp_without_admins')
  );
}

function checkUnitCertificates({ findings }: Inspection, { path, definition }: MspFolder): void {
  const { client, peer, admin, orderer } = definition?.nodeUnits ?? {};
  const sizes = [client, peer, admin, orderer].flatMap((unit) => unit?.certificate.length ?? []);
  // If no unit has a certificate, that may be intended.
  if (sizes.includes(0) && sizes.some((size) => size > 0)) {
    findings.add('info', {
      code: 'node_ou_certificate',
      file: join(path, 'config.yaml'),
      problem:
        'Some node OUs name no certificate, or a file that is missing. Any CA of the MSP may then assign these roles.',
      fix: 'Let each Certificate name a file of cacerts or intermediatecerts.',
    });
  }
}

function reportNoCertificate({ pems, findings }: Inspection, { path }: MspFolder, severity: Severity): void {
  const file = join(path, 'signcerts');
  const files = pems.inFolder(file);
  if (files.every(({ isReadable }) => isReadable)) {
    const problem = 'The MSP folder has no certificate of its owner.';
    const fix =
      "Put the identity's certificate into signcerts. An organisation's own MSP folder has none, and cannot be used to sign.";
    findings.add(
      severity,
      files[0] === undefined ? { code: 'msp_invalid', file, problem, fix } : notPem(files[0], 'certificate'),
    );
  }
}

function checkKey(
  inspection: Inspection,
  { pem, certificate }: Identity,
  keystore: string | null,
  severity: Severity,
  needsKey: boolean,
): void {
  const { pems, findings } = inspection;
  const files = keystore === null ? [] : pems.inFolder(keystore);
  if (files.some(({ isReadable, publicKey }) => !isReadable || hasKey(certificate, publicKey))) {
    return;
  }
  const key = files.find(({ publicKey }) => publicKey !== null);
  if (key !== undefined) {
    findings.add(severity, keyMismatch(inspection, pem, key));
  } else if (keystore === null || !needsKey) {
    findings.skip(pem.file, 'The private key is not among the files. It may be in an HSM.');
  } else if (files[0] === undefined) {
    findings.add(severity, {
      code: 'key_missing',
      file: keystore,
      problem: `The folder has no private key for ${shown(pem.file)}.`,
      fix: 'Restore the key, or enrol the identity again. If the key is in an HSM, give the settings of the node too.',
      related: [pem.file],
    });
  } else {
    findings.add(severity, notPem(files[0], 'private key'));
  }
}

/** The organisation's folder decides whether the certificate or the folder's CAs are wrong. Revocation is checked with expiry. */
function checkIssuer(inspection: Inspection, identity: Identity, msps: MspFolders, severity: Severity): void {
  const { pems, findings } = inspection;
  const { folder, pem, certificate, membership } = identity;
  const refusal = membership?.refusal ?? null;
  if (
    refusal === null ||
    refusal.code === 'revoked' ||
    (folder.flaw !== null && folder.flaw.file.includes('intermediatecerts'))
  ) {
    return;
  }
  const path = memberAt(folder.path)?.organizationMsp;
  const organization = path === undefined || entryAt(path) !== 'folder' ? null : msps.load(path);
  const problem = `The MSP folder refuses its own certificate of ${nameOf(certificate)}: ${refusal.reason}.`;
  if (refusal.code === 'wrong_unit') {
    const config = join(folder.path, 'config.yaml');
    const hasUsualUnit =
      certificate.subject.organizationalUnits.filter((one) => /^(?:peer|orderer|admin|client)$/.test(one)).length === 1;
    findings.add(severity, {
      code: 'node_ou',
      file: hasUsualUnit ? config : pem.file,
      problem,
      fix: 'Correct the OU identifiers in config.yaml, or register the identity with the right `--id.type` and enrol it again.',
      related: [config, pem.file],
    });
    return;
  }
  const roots = partOf(pems, folder, 'cacerts');
  const issuer = pems.authorities.find((one) => one !== certificate && certificate.signedBy(one));
  if (
    refusal.code === 'untrusted' &&
    issuer !== undefined &&
    !issuer.signedBy(issuer) &&
    folder.msp?.authorities.roots.some((root) => issuer.signedBy(root)) === true &&
    folder.msp.authorities.intermediates.length === 0
  ) {
    const fix = `Copy the certificate of the intermediate CA ${nameOf(issuer)} into intermediatecerts.`;
    findings.add(severity, {
      code: 'untrusted',
      isLeftOver: isLeftOver(refusal.reason),
      file: join(folder.path, 'intermediatecerts'),
      problem,
      fix,
      related: [pem.file],
    });
    return;
  }
  const areRootsWrong = organization?.msp && refusal.code === 'untrusted' && isIssuedBy(organization.msp, certificate);
  findings.add(severity, {
    code: 'untrusted',
    file: areRootsWrong === true ? roots : pem.file,
    problem,
    fix:
      areRootsWrong === true
        ? `Replace the CA certificates with those in ${shown(path!)}, which accept it.`
        : "Enrol the identity with the organisation's current CA, and keep that CA's chain in cacerts and intermediatecerts.",
    isLeftOver: isLeftOver(refusal.reason),
    related: [roots, pem.file],
  });
}

/** An expired CA is a warning, because an MSP verifies each certificate for the time when it was issued. One copy of each is reported. */
export function checkOtherCertificates(inspection: Inspection, checked: ReadonlySet<string>): void {
  const seen = new Set(
    inspection.pems.all.filter(({ file }) => checked.has(file)).map(({ certificates }) => certificates[0]),
  );
  for (const { file, certificates } of inspection.pems.all) {
    const certificate = certificates[0]!;
    if (!seen.has(certificate)) {
      seen.add(certificate);
      checkValidity(inspection, file, certificate, 'warning');
    }
  }
}
