import { createPrivateKey, verify } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { attributesOf } from '#fabric/crypto/certificateAttributes.ts';
import { DER, DerReader } from '#fabric/crypto/der.ts';
import { decodePem } from '#fabric/crypto/pem.ts';
import { RevocationList } from '#fabric/crypto/revocationList.ts';
import { serialText } from '#fabric/crypto/serialText.ts';
import { makeKey } from '#test/kit/organization/authority.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { CaClient, type Registration } from './caClient.ts';
import type { CaAddress } from './caRequest.ts';
import { callerOf, hostsOf } from './enrollIdentity.ts';
import { revokeIdentity } from './revokeIdentity.ts';
import { writeDurably } from './writeDurably.ts';

interface Request {
  readonly path: string;
  readonly authorization: string;
  readonly request: string;
}
interface Exchange extends Request {
  readonly status: number;
  readonly response: string;
}

const recording = JSON.parse(
  readFileSync(new URL('../../test/vectors/fabric-ca/exchanges.json', import.meta.url), 'utf8'),
) as {
  readonly key: string;
  readonly exchanges: Readonly<Record<string, Exchange>>;
};
const recorded = (name: string): Exchange => recording.exchanges[name] as Exchange;
const resultOf = (name: string) => (JSON.parse(recorded(name).response) as { result: Record<string, string> }).result;
const key = createPrivateKey(recording.key);
const callerIn = (name: string) =>
  callerOf({ certificate: Certificate.fromPem(Buffer.from(resultOf(name)['Cert'] ?? '', 'base64')), privateKey: key });
const [registrar, alice] = [callerIn('registrar'), callerIn('enroll')];
const secret = resultOf('register')['secret'] ?? '';

const ENROLLMENT = { name: 'alice', key, profile: '', hosts: [], attributes: null };
const REGISTRATION: Registration = {
  name: 'alice',
  type: 'client',
  affiliation: 'org1.department1',
  secret: null,
  maxEnrollments: 5,
  attributes: [
    { name: 'role', value: 'auditor', ecert: true },
    { name: 'branch', value: 'north', ecert: false },
  ],
};
const REVOCATION = { reason: 'keycompromise', withList: true };

const tls = tlsMaterial();
let answers: Pick<Exchange, 'status' | 'response'>[] = [];
let received: Request[] = [];
const server = createServer(tls.server, (incoming, outgoing) => {
  void text(incoming).then((request) => {
    received.push({ path: incoming.url ?? '', authorization: incoming.headers.authorization ?? '', request });
    const { status, response } = answers.shift() ?? { status: 404, response: '404 page not found' };
    return outgoing.writeHead(status).end(response);
  });
});
let address: CaAddress;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = new URL(`https://127.0.0.1:${(server.address() as AddressInfo).port}`);
  address = { url, caName: 'org1', tls: { ca: Buffer.from(tls.ca) } };
});
afterAll(() => void server.close());

/** A client whose next requests get these recorded responses. */
function replaying(...names: readonly string[]): CaClient {
  [answers, received] = [names.map(recorded), []];
  return new CaClient(address);
}

const base64 = (content: string): string => Buffer.from(content).toString('base64');

/** Replaces each signature in a request with its verification result, because ECDSA signatures are randomised. */
function comparable({ path, authorization, request }: Request): object {
  const { certificate_request: pem, ...content } = JSON.parse(request) as { certificate_request?: string };
  const [certificate = '', signature] = authorization.split('.');
  const signed = Buffer.from(`POST.${base64(path)}.${base64(request)}.${certificate}`);
  const token = signature === undefined ? null : verify('sha256', signed, key, Buffer.from(signature, 'base64'));
  if (pem === undefined) {
    return { path, content, certificate, token };
  }
  const parts = new DerReader(decodePem(Buffer.from(pem))?.bytes as Uint8Array).sequence();
  const [info, algorithm] = [parts.expect(DER.sequence).raw, parts.expect(DER.sequence).raw];
  return {
    path,
    content,
    certificate,
    token,
    info,
    algorithm,
    isSigned: verify('sha256', info, key, parts.octetBits()),
  };
}

const expectRequests = (...names: readonly string[]): void =>
  expect(received.map(comparable)).toEqual(names.map(recorded).map(comparable));

const enroll = (client: CaClient) => client.enroll(secret, ENROLLMENT);
const register = (client: CaClient) => client.register(registrar, REGISTRATION);
const revoke = (client: CaClient) => client.revoke(alice, { id: 'other' }, REVOCATION);

describe('the client of Fabric CA, with recorded responses', () => {
  it('registers with a request that the real server accepted, and returns the secret', async () => {
    expect(await replaying('register').register(registrar, REGISTRATION)).toBe(secret);
    expectRequests('register');
  });

  it('enrols, and returns the certificate with its root and intermediate CA', async () => {
    const { certificate, authorities } = await replaying('enroll').enroll(secret, ENROLLMENT);
    expectRequests('enroll');
    expect(attributesOf(certificate)).toMatchObject({ role: 'auditor', 'hf.Type': 'client' });
    expect(authorities).toHaveLength(2);
  });

  it('re-enrols with a profile, hosts and requested attributes', async () => {
    const hosts = ['peer0.example.com', '192.0.2.10', '2001:db8::1'];
    const request = { ...ENROLLMENT, profile: 'tls', hosts, attributes: ['branch'] };
    const { certificate } = await replaying('reenroll').reenroll(alice, request);
    expectRequests('reenroll');
    expect(attributesOf(certificate)).toEqual({ branch: 'north' });
    expect(hostsOf(certificate)).toEqual(hosts.with(2, '2001:0db8:0000:0000:0000:0000:0000:0001'));
  });

  it('writes the revocation list even if nothing is left to revoke, but does not overwrite an unrelated file', async () => {
    using folder = temporaryFolder();
    const listFile = `${folder.path}/crls/crl.pem`;
    const options = { target: { id: 'alice' }, reason: 'keycompromise', listFile };
    const serials = await revokeIdentity(replaying('revoke'), registrar, options);
    expectRequests('revoke');
    expect(RevocationList.parse(readFileSync(listFile)).serialNumbers.map(serialText).toSorted()).toEqual(
      [...serials, serialText(alice.certificate.serialNumber)].toSorted(),
    );
    expect(await revokeIdentity(replaying('revoked twice', 'gencrl'), registrar, options)).toEqual([]);
    expectRequests('revoked twice', 'gencrl');
    expect(await revokeIdentity(replaying('certificate revoked twice', 'gencrl'), registrar, options)).toEqual([]);
    writeDurably(folder.path, [{ path: listFile, text: 'notes' }]);
    await expect(revokeIdentity(replaying(), registrar, options)).rejects.toMatchObject({ code: 'exists' });
    expectRequests();
  });

  it.each<[string, (client: CaClient) => Promise<unknown>, RegExp]>([
    ['wrong secret', enroll, /Authentication failure \(code 20\).*secret is wrong/],
    ['unknown CA', enroll, /does not exist.*Check --ca-name/],
    ['unknown profile', enroll, /Invalid profile.*signing\.profiles/],
    ['unknown attribute', enroll, /\[other\].*Register the identity with them/],
    ['registered twice', register, /already registered.*Enrol the identity/],
    ['unknown affiliation', register, /affiliation exists/],
    ['not a revoker', revoke, /hf\.Revoker=true/],
    ['unknown identity', revoke, /not found.*Check the name/],
    ['revoked caller', (client) => client.reenroll(alice, ENROLLMENT), /expired, revoked.*--replace/],
  ])('gives advice when the CA refuses a request: %s', async (name, ask, message) => {
    await expect(ask(replaying(name))).rejects.toThrow(message);
  });

  it('refuses a certificate for another key, and a response from a server that is not a Fabric CA', async () => {
    await expect(replaying('enroll').enroll(secret, { ...ENROLLMENT, key: makeKey() })).rejects.toThrow(/another key/);
    await expect(enroll(replaying())).rejects.toThrow(/does not answer like a Fabric CA \(HTTP status 404\)/);
  });

  it('sends no secret to a server whose TLS certificate is from another CA', async () => {
    replaying('enroll');
    const client = new CaClient({ ...address, tls: { ca: Buffer.from(tlsMaterial().ca) } });
    await expect(enroll(client)).rejects.toThrow(/cannot reach the CA.*--tls-roots/);
    expectRequests();
  });
});
