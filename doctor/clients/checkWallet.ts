import { attempt } from '#collector/profile/documents.ts';
import type { WalletIdentity } from '#collector/profile/wallet.ts';
import { SourceProblem } from '#collector/sourceProblem.ts';
import { OID } from '#fabric/crypto/certificateExtensions.ts';
import { pemBlocks } from '#fabric/crypto/pem.ts';
import type { X509Msp } from '#fabric/msp/x509Msp.ts';
import { publicHalf } from '../files/pemFiles.ts';
import { sharedDepth, type Usage } from '../files/usage.ts';
import { errorIf, shown } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import { authoritiesOf, membershipIn } from '../msp/identity.ts';
import { hasKey } from '../tls/keyPair.ts';
import type { Server } from '../tls/server.ts';
import { hasNamesakeIssuer, isLeftOver } from '../tls/trust.ts';
import { checkValidity } from '../tls/validity.ts';

/** An MSP whose ID a channel or a node tells, or else an MSP folder. */
export interface KnownMsp {
  readonly mspId: string | null;
  readonly msp: X509Msp;
  readonly file: string;
}

/** What a client's files are compared with. */
export interface Network {
  readonly servers: readonly Server[];
  readonly known: readonly KnownMsp[];
  /** With those of organisations whose certificates are not among the files. */
  readonly mspIds: ReadonlySet<string | null>;
  readonly usage: Usage;
}

/** Checks an identity of a wallet or a connection profile. */
export function checkWalletIdentity(
  inspection: Inspection,
  file: string,
  identity: WalletIdentity,
  { known, usage }: Network,
): void {
  const { findings, pems } = inspection;
  const { label, mspId } = identity;
  const fix = 'Move the identity out of the wallet, and enrol or import it again.';
  const severity = errorIf(!usage.isSetAside(file));
  const [certificate] = pems.certificatesOf(pemBlocks(Buffer.from(identity.certificate)));
  if (certificate === undefined) {
    findings.add(severity, {
      code: 'not_a_certificate',
      file,
      problem: `The certificate of the identity ${label} is damaged.`,
      fix,
    });
    return;
  }
  const keys = attempt(identity.keys);
  if (keys instanceof SourceProblem || keys.length === 0) {
    findings.skip(file, 'The private key is not among the files. It may be in an HSM.');
  } else if (!keys.some((key) => hasKey(certificate, publicHalf(key)))) {
    findings.add(severity, {
      code: 'key_mismatch',
      file,
      problem: `The key of the identity ${label} does not belong to its certificate.`,
      fix,
    });
  }
  // Several networks may use one MSP ID, and the identity then belongs to the nearest.
  const judged = known
    .map((one) => ({ ...one, refusal: membershipIn(one.msp, certificate).refusal }))
    .toSorted((a, b) => sharedDepth(file, b.file) - sharedDepth(file, a.file));
  const issuers = judged.filter(({ refusal }) => refusal?.code !== 'untrusted');
  // An identity that none of the network's CAs has issued is left over from another network.
  checkValidity(
    inspection,
    file,
    certificate,
    usage.hasNodes && issuers.length === 0 ? 'warning' : severity,
    'warning',
  );
  if (certificate.extensions.extendedKeyUsage?.includes(OID.clientAuth) === true) {
    return;
  }
  const named = issuers.filter((one) => one.mspId !== null);
  if (mspId !== null && named.length > 0 && !named.some((one) => one.mspId === mspId)) {
    const problem = `The identity ${label} has the MSP ID ${mspId}, but its certificate belongs to ${named[0]!.mspId}.`;
    findings.add(errorIf(usage.belongsWith(file, named[0]!.file)), {
      code: 'msp_id',
      file,
      problem,
      fix: `Write ${named[0]!.mspId}.`,
      related: [named[0]!.file],
    });
    return;
  }
  const own =
    issuers.length > 0
      ? issuers
      : judged.filter(
          (one) => (mspId !== null && one.mspId === mspId) || hasNamesakeIssuer(certificate, authoritiesOf(one.msp)),
        );
  const refusing =
    own.find(({ refusal }) => refusal?.code === 'revoked') ??
    (own.every(({ refusal }) => refusal !== null) ? own[0] : undefined);
  if (own.length === 0) {
    findings.skip(file, "The identity's MSP is not among the files.");
  } else if (refusing?.refusal) {
    const { code, reason } = refusing.refusal;
    const isInUse = !usage.isSetAside(file) && (refusing.mspId !== null || usage.matters(refusing.file));
    findings.add(errorIf(code !== 'revoked' && isInUse && usage.belongsWith(file, refusing.file)), {
      code: code === 'revoked' ? code : code === 'wrong_unit' ? 'node_ou' : 'untrusted',
      file,
      problem: `The MSP in ${shown(refusing.file)} refuses the identity ${label}: ${reason}.`,
      fix,
      isLeftOver: isLeftOver(reason),
      related: [refusing.file],
    });
  }
}
