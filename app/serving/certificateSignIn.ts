import { X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { msp } from '@hyperledger/fabric-protos';
import { ConfigError } from '#app/config/loadOptions.ts';
import { flagName, type Options } from '#app/config/options.ts';
import { CertificateEntry } from '#app/config/options/signInEntries.ts';
import { folderOf, placeOf, readEntries } from '#app/config/readEntries.ts';
import { MspError, type MspErrorCode } from '#fabric/msp/mspError.ts';
import { readMspFolder } from '#fabric/msp/mspFolder.ts';
import { X509Msp } from '#fabric/msp/x509Msp.ts';
import type { X509Identity } from '#fabric/msp/x509Identity.ts';
import type { CertificateSignIn } from '#server/access/certificate/certificateSignIn.ts';
import { SignInRefused } from '#server/access/signInRefused.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('certificateRefused', {
  ofCa: ['It is the certificate of a CA, not of a person.', '这是 CA 的证书，不是个人证书。'],
  revoked: ['It has been revoked.', '该证书已被吊销。'],
  expired: ['It has expired.', '该证书已过期。'],
  ofNode: ['It belongs to a node. Use the certificate of a person.', '该证书属于节点。请使用个人证书。'],
  reason: ['{reason}.', '{reason}。'],
  unknownIssuer: ['No CA of these organisations issued it: {names}.', '该证书不是由以下组织的 CA 签发的：{names}。'],
  unusable: ['Your certificate cannot be used. {problem}', '您的证书无法使用。{problem}'],
  notYetValid: ['It is not valid before {time}.', '该证书在 {time} 之前无效。'],
});

/**
 * Sign-in for the members of these organisations; null if there are none.
 * @throws ConfigError which names the file, the organisation and the key
 */
export function certificateSignIn({
  certificateSignIn: option,
  tlsCertificate,
}: Pick<Options, 'certificateSignIn' | 'tlsCertificate'>): CertificateSignIn | null {
  if (option.length === 0) {
    return null;
  }
  const list = { key: 'certificateSignIn', value: option } as const;
  const where = placeOf(list);
  if (tlsCertificate === '') {
    throw new ConfigError(
      `${where}: needs --${flagName('tlsCertificate')}, because clients present certificates only over TLS.`,
    );
  }
  const folder = folderOf(list);
  const organizations = readEntries(list, CertificateEntry, 'a list of {mspId, msp}').map((one) =>
    Object.assign(one, { msp: resolve(folder, one.msp) }),
  );
  try {
    const authorities = organizations.flatMap((one) => {
      const { authorities: known } = readMsp(one);
      return [...known.roots, ...known.intermediates].map(({ pem }) => pem);
    });
    return { authorities, identify: (certificate) => identify(certificate, organizations) };
  } catch (error) {
    throw new ConfigError(`${where}: ${(error as Error).message}.`, { cause: error });
  }
}

/** Read for each sign-in, so that a new revocation list takes effect at once. */
function readMsp({ msp: folder, mspId }: CertificateEntry): X509Msp {
  const definition = readMspFolder(folder, mspId);
  // MSP versions after 1.3 require admin certificates unless node OUs identify administrators. None are needed here.
  return new X509Msp(definition, definition.nodeUnits === null ? '1.3' : '3.0');
}

const REASONS: Partial<Record<MspErrorCode, Text>> = {
  ca_as_identity: TEXTS.ofCa(),
  revoked: TEXTS.revoked(),
  expired: TEXTS.expired(),
};
const OF_NODE: Text = TEXTS.ofNode();

function identify(pem: string, organizations: readonly CertificateEntry[]): ReturnType<CertificateSignIn['identify']> {
  let problem: Text | undefined;
  for (const organization of organizations) {
    try {
      const identity = readMsp(organization).deserializeIdentity(serialized(pem, organization.mspId));
      identity.validate(new Date());
      problem = denialReason(identity, organization);
      if (problem === undefined) {
        return { identity: external(identity, pem, organization), expires: identity.expiresAt };
      }
    } catch (error) {
      if (!(error instanceof MspError)) {
        throw error;
      }
      // Another organisation may have issued it.
      problem ??=
        error.code === 'untrusted' ? undefined : (REASONS[error.code] ?? TEXTS.reason({ reason: error.message }));
    }
  }
  const names = organizations.map(({ mspId }) => mspId).join(', ');
  problem ??= TEXTS.unknownIssuer({ names });
  throw new SignInRefused(403, TEXTS.unusable({ problem }));
}

function serialized(pem: string, mspId: string): Uint8Array {
  const identity = new msp.SerializedIdentity();
  identity.setMspid(mspId);
  identity.setIdBytes(Buffer.from(pem));
  return identity.serializeBinary();
}

function denialReason({ certificate, msp: owner, units }: X509Identity, { nodes }: CertificateEntry): Text | undefined {
  if (certificate.notBefore > new Date()) {
    const time = certificate.notBefore.toISOString();
    return TEXTS.notYetValid({ time });
  }
  const isNode = (['peer', 'orderer'] as const).some(
    (kind) => (owner as X509Msp).units.lacks(kind, units) === null || units.some(({ name }) => name === kind),
  );
  return isNode && !nodes ? OF_NODE : undefined;
}

function external(
  { label, mspId }: X509Identity,
  pem: string,
  { role, organizations, channels, networks, contents, rawLogs }: CertificateEntry,
): ReturnType<CertificateSignIn['identify']>['identity'] {
  const { issuer, subject } = new X509Certificate(pem);
  return {
    issuer: `${mspId}, ${issuer.replaceAll('\n', ', ')}`,
    subject: subject.replaceAll('\n', ', '),
    name: label,
    role,
    organizations: organizations ?? (role === 'administrator' ? null : [mspId]),
    channels: channels ?? null,
    networks: networks?.map((name) => (name === '-' ? null : name)) ?? null,
    ...(contents === true && { contents }),
    ...(rawLogs === true && { rawLogs }),
  };
}
