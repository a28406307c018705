import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import { attributesOf } from '#fabric/crypto/certificateAttributes.ts';
import type { KeyedCertificate } from '#fabric/crypto/certificateBuilder.ts';
import { GENERAL_NAME } from '#fabric/crypto/generalNames.ts';
import { Signer } from '#fabric/crypto/sign.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import { readMspFolder } from '#fabric/msp/mspFolder.ts';
import { X509Msp } from '#fabric/msp/x509Msp.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { CaClient, Caller, EnrollmentRequest } from './caClient.ts';
import { CaError } from './caError.ts';
import { type IdentityFolder, keyPemOf } from './identityFolder.ts';

const TLS = 'tls';

/** Omitted options default to the values of the CA or of the current certificate. */
export interface CertificateOptions {
  readonly profile?: string | undefined;
  readonly hosts?: readonly string[] | undefined;
  readonly attributes?: readonly string[] | undefined;
}

export interface EnrollModules {
  readonly client: CaClient;
  /** Receives notes and warnings for the user. */
  readonly onNote: (text: string) => void;
}

/**
 * Enrols an identity with a new key, and writes its folder.
 * @param options.secret is called after the checks, because it may ask the user
 * @throws CaError
 */
export async function enrollIdentity(
  folder: IdentityFolder,
  options: CertificateOptions & {
    readonly name: string;
    readonly secret: () => Promise<string>;
    readonly replace: boolean;
    readonly keepKey?: boolean | undefined;
  },
  modules: EnrollModules,
): Promise<KeyedCertificate> {
  const { name, replace } = options;
  const current = folder.certificate;
  if (folder.isInUse && !replace) {
    throw new CaError(
      'exists',
      `${folder.path} already has a certificate. Renew it with \`ftl identity reenroll\`, choose another folder, or add --replace`,
    );
  }
  const forTls = options.profile === TLS || (current !== null && folder.isForTls);
  const isSame = current?.subject.commonName === name;
  const request = requestFor(folder, isSame ? current : null, { ...options, name, forTls }, modules);
  const secret = await options.secret();
  const enrollment = await folder.withKey(request.key, () => modules.client.enroll(secret, request));
  folder.install(enrollment, request.key, { forTls, authorityName: authorityName(modules.client), nodeUnits: true });
  notesOf(folder, isSame ? current : null, enrollment.certificate, forTls).forEach((note) => modules.onNote(note));
  return { certificate: enrollment.certificate, privateKey: request.key };
}

/** Renews the certificate of a folder, for the same hosts. @throws CaError */
export async function reenrollIdentity(
  folder: IdentityFolder,
  options: CertificateOptions & { readonly keepKey?: boolean | undefined },
  modules: EnrollModules,
): Promise<KeyedCertificate> {
  if (folder.repairServerPair()) {
    modules.onNote('server.key did not match server.crt after an interrupted renewal, and was restored');
  }
  const identity = folder.requireIdentity();
  const { certificate: current } = identity;
  const forTls = folder.isForTls;
  const request = requestFor(folder, current, { ...options, name: current.subject.commonName ?? '', forTls }, modules);
  const enrollment = await folder.withKey(request.key, () => modules.client.reenroll(callerOf(identity), request));
  folder.install(enrollment, request.key, { forTls, authorityName: authorityName(modules.client), nodeUnits: false });
  notesOf(folder, current, enrollment.certificate, forTls).forEach((note) => modules.onNote(note));
  return { certificate: enrollment.certificate, privateKey: request.key };
}

export function callerOf({ certificate, privateKey }: KeyedCertificate): Caller {
  return new Signer({ mspId: '', certificatePem: certificate.pem, keyPem: keyPemOf(privateKey) });
}

/** The subject alternative names, in the format of an enrolment request. */
export function hostsOf({ extensions }: Certificate): readonly string[] {
  return (extensions.subjectAltNames ?? []).map(({ kind, octets, text }) => {
    if (kind !== GENERAL_NAME.ip) {
      return text;
    }
    return octets.length === 4
      ? octets.join('.')
      : Buffer.from(octets)
          .toString('hex')
          .replaceAll(/(.{4})(?!$)/g, '$1:');
  });
}

/** @param current the certificate that is being renewed */
function requestFor(
  folder: IdentityFolder,
  current: Certificate | null,
  options: CertificateOptions & {
    readonly name: string;
    readonly forTls: boolean;
    readonly keepKey?: boolean | undefined;
  },
  { onNote }: EnrollModules,
): EnrollmentRequest {
  const { name, forTls, profile = forTls ? TLS : '', attributes = null } = options;
  if (profile === TLS && folder.certificate !== null && !folder.isForTls) {
    throw new CaError(
      'bad_input',
      `${folder.path} has an enrolment certificate. A TLS certificate needs its own folder`,
    );
  }
  // Keep an orderer's TLS key by default, because the channel configuration identifies a Raft consenter by that key.
  const isConsenter = forTls && current?.subject.organizationalUnits.includes('orderer') === true;
  const keepKey = options.keepKey ?? isConsenter;
  if (isConsenter && !keepKey) {
    onNote('With a new key, a Raft consenter is cut off until every channel lists its new certificate');
  }
  return {
    name,
    // Keep the subject, because chaincode identifies a client by it (`getID`), often as the owner of assets.
    ...(current !== null && { subject: current.rawSubject }),
    key: keepKey ? ((forTls ? folder.serverPair : null) ?? folder.requireIdentity()).privateKey : newKey(current),
    profile,
    hosts: options.hosts ?? (current === null ? [] : hostsOf(current)),
    attributes,
  };
}

function newKey(current: Certificate | null): KeyObject {
  return generateKeyPairSync('ec', { namedCurve: current?.keyKind === 'P-384' ? 'P-384' : 'P-256' }).privateKey;
}

/** Follows the file names of `fabric-ca-client`, so that existing scripts keep working. */
function authorityName({ address: { url, caName } }: CaClient): string {
  return `${url.host}${caName === null ? '' : `-${caName}`}`.replaceAll(/[^\w-]/g, '-');
}

function notesOf(
  folder: IdentityFolder,
  before: Certificate | null,
  after: Certificate,
  forTls: boolean,
): readonly string[] {
  const lost = Object.keys(before === null ? {} : attributesOf(before)).filter(
    (name) => !Object.hasOwn(attributesOf(after), name),
  );
  const refusal = forTls ? null : refusalOf(folder, after);
  return [
    ...(lost.length === 0
      ? []
      : [
          `The new certificate lacks the attributes ${lost.join(', ')}. To get them, name all attributes with --attribute`,
        ]),
    ...(forTls && hostsOf(after).length === 0
      ? ['The certificate names no host, so only a client can use it. A server needs --host']
      : []),
    ...(refusal === null
      ? []
      : [`Nodes will refuse this folder: ${refusal}. Check config.yaml, and the type and affiliation of the identity`]),
  ];
}

function refusalOf({ path }: IdentityFolder, certificate: Certificate): string | null {
  const mspId = 'local';
  try {
    const msp = new X509Msp(readMspFolder(path, mspId), '3.0');
    msp.identityOf(IdentityView.of(mspId, Buffer.from(certificate.pem))).validate();
    return null;
  } catch (error) {
    if (error instanceof MspError) {
      return error.message;
    }
    throw error;
  }
}
