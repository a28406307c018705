import type { KeyObject } from 'node:crypto';
import * as z from 'zod';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { signingRequest } from '#fabric/crypto/certificateBuilder.ts';
import { encodePem, pemBlocks } from '#fabric/crypto/pem.ts';
import { RevocationList } from '#fabric/crypto/revocationList.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { textOfError } from '#base/errorText.ts';
import { CaError } from './caError.ts';
import { type Authorization, type CaAddress, caRequest, shownHost } from './caRequest.ts';

/** The identity that signs a request's authorisation token. */
export type Caller = Pick<Signer, 'certificate' | 'signSync'>;

export interface Registration {
  readonly name: string;
  /** Becomes the organisational unit that identifies the role. */
  readonly type: string;
  /** Empty for the registrar's affiliation. */
  readonly affiliation: string;
  /** Null lets the CA generate the secret. */
  readonly secret: string | null;
  /** Null for the CA's limit. */
  readonly maxEnrollments: number | null;
  /** Attributes with `ecert` go into the certificate unless the enrolment request lists attributes. */
  readonly attributes: readonly { readonly name: string; readonly value: string; readonly ecert: boolean }[];
}

export interface EnrollmentRequest {
  readonly name: string;
  /** The full subject for this name, in DER. The CA replaces its organisational units. Default: only the name. */
  readonly subject?: Uint8Array;
  readonly key: KeyObject;
  /** Empty for the CA's default. */
  readonly profile: string;
  readonly hosts: readonly string[];
  /** Null for the attributes that were registered with `ecert`. */
  readonly attributes: readonly string[] | null;
}

export interface Enrollment {
  readonly certificate: Certificate;
  /** The issuing CA and those above it, in any order. */
  readonly authorities: readonly Certificate[];
}

/** An identity with all its certificates, or one certificate by its serial number and authority key identifier in hex. */
export type RevocationTarget = { readonly id: string } | { readonly serial: string; readonly aki: string };

const ALREADY_REVOKED = 66;

const Enrolled = z.object({ Cert: z.string(), ServerInfo: z.object({ CAChain: z.string() }) });
const Revoked = z.object({
  RevokedCerts: z.array(z.object({ Serial: z.string() })).nullish(),
  CRL: z.string().nullish(),
});

/** The REST API of a Fabric CA. All methods throw CaError. */
export class CaClient {
  readonly address: CaAddress;

  constructor(address: CaAddress) {
    this.address = address;
  }

  /** Returns the secret. */
  async register(
    registrar: Caller,
    { name, type, affiliation, secret, maxEnrollments, attributes }: Registration,
  ): Promise<string> {
    const content = {
      id: name,
      type,
      affiliation,
      attrs: attributes,
      ...(secret !== null && { secret }),
      ...(maxEnrollments !== null && { max_enrollments: maxEnrollments }),
    };
    const request = { content, authorization: tokenOf(registrar) };
    return (await caRequest(this.address, 'register', request, z.object({ secret: z.string() }))).secret;
  }

  enroll(secret: string, request: EnrollmentRequest): Promise<Enrollment> {
    return this.#issue('enroll', () => `Basic ${base64(`${request.name}:${secret}`)}`, request);
  }

  reenroll(caller: Caller, request: EnrollmentRequest): Promise<Enrollment> {
    return this.#issue('reenroll', tokenOf(caller), request);
  }

  /** Returns the serial numbers of newly revoked certificates. The CA sends the list (PEM) only if there are any. */
  async revoke(
    caller: Caller,
    target: RevocationTarget,
    { reason, withList }: { readonly reason: string; readonly withList: boolean },
  ): Promise<{ readonly serials: readonly string[]; readonly list: string | null }> {
    const request = { content: { ...target, reason, gencrl: withList }, authorization: tokenOf(caller) };
    try {
      const { RevokedCerts, CRL } = await caRequest(this.address, 'revoke', request, Revoked);
      // Pad each serial number to whole bytes, because the CA drops leading zeros.
      const serials = (RevokedCerts ?? []).map(({ Serial }) => (Serial.length % 2 === 0 ? Serial : `0${Serial}`));
      return { serials, list: CRL ? this.#list(CRL) : null };
    } catch (error) {
      if (error instanceof CaError && error.caCode === ALREADY_REVOKED) {
        return { serials: [], list: null };
      }
      throw error;
    }
  }

  /** Returns the CA's current revocation list (PEM). */
  async revocationList(caller: Caller): Promise<string> {
    const request = { content: {}, authorization: tokenOf(caller) };
    return this.#list((await caRequest(this.address, 'gencrl', request, z.object({ CRL: z.string() }))).CRL);
  }

  async #issue(
    endpoint: 'enroll' | 'reenroll',
    authorization: Authorization,
    { name, subject, key, profile, hosts, attributes }: EnrollmentRequest,
  ): Promise<Enrollment> {
    const content = {
      certificate_request: encodePem('CERTIFICATE REQUEST', signingRequest(subject ?? name, key)),
      profile,
      ...(hosts.length > 0 && { hosts }),
      ...(attributes !== null && { attr_reqs: attributes.map((one) => ({ name: one })) }),
    };
    const { Cert, ServerInfo } = await caRequest(this.address, endpoint, { content, authorization }, Enrolled);
    return this.#checked(() => {
      const certificate = Certificate.fromPem(Buffer.from(Cert, 'base64'));
      const chain = pemBlocks(Buffer.from(ServerInfo.CAChain, 'base64'));
      const authorities = Array.from(chain, ({ bytes }) => Certificate.fromDer(bytes));
      if (!certificate.matchesKey(key)) {
        throw new Error('the certificate is for another key');
      }
      if (!authorities.every(({ isCa }) => isCa) || !authorities.some((one) => certificate.signedBy(one))) {
        throw new Error("the chain is not that of the certificate's CA");
      }
      return { certificate, authorities };
    });
  }

  #list(encoded: string): string {
    const pem = Buffer.from(encoded, 'base64');
    this.#checked(() => RevocationList.parse(pem));
    return pem.toString();
  }

  #checked<T>(read: () => T): T {
    try {
      return read();
    } catch (cause) {
      const message = `cannot use the response of the CA at ${shownHost(this.address)}: ${textOfError(cause)}. Check the CA's \`ca.certfile\` and \`ca.chainfile\``;
      throw new CaError('bad_answer', message, { cause });
    }
  }
}

/** The caller's certificate, and its signature of method, path, body and certificate. */
function tokenOf(caller: Caller): Authorization {
  const certificate = base64(caller.certificate.pem);
  return (path, body) => {
    const signed = ['POST', base64(path), base64(body), certificate].join('.');
    return `${certificate}.${base64(caller.signSync(Buffer.from(signed)))}`;
  };
}

function base64(content: string | Uint8Array): string {
  return Buffer.from(content).toString('base64');
}
