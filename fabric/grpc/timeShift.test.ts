import { once } from 'node:events';
import { get } from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { type Issued, issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { createTlsServer } from '#fabric/operations/tlsServer.ts';
import type { ConnectOptions } from './client.ts';
import { connect } from './grpcClient.ts';
import { GrpcServer } from './grpcServer.ts';
import type { GrpcService } from './service.ts';
import { connectForStreams } from './streamConnection.ts';
import type { ServerTls } from './tlsMaterial.ts';

/** Returns an issue date for which the certificate expired this many days ago. */
const issuedForExpiry = (days: number): Date => new Date(Date.now() - (3650 + days) * DAY_MS);
const SHIFT_MS = 2 * DAY_MS;
const HOST = ['127.0.0.1'];

const authority = issueAuthority('tlsca', 'org1', issuedForExpiry(-1000));
const namesake = issueAuthority('tlsca', 'org1', issuedForExpiry(-1000));
const valid = issueTls(authority, 'node', HOST, new Date());
const expired = issueTls(authority, 'node', HOST, issuedForExpiry(1));
const REFUSED: readonly (readonly [string, Issued])[] = [
  ['expired before the shifted time', issueTls(authority, 'node', HOST, issuedForExpiry(3))],
  ['expired, and of a CA with the same name', issueTls(namesake, 'node', HOST, issuedForExpiry(1))],
  ['valid, but of a CA with the same name', issueTls(namesake, 'node', HOST, new Date())],
  [
    'expired, and issued by a certificate that is not a CA',
    withIssuer(issueTls(expired, 'node', HOST, issuedForExpiry(1))),
  ],
  ['not valid yet', issueTls(authority, 'node', HOST, new Date(Date.now() + DAY_MS))],
];

function withIssuer(issued: Issued): Issued {
  return { ...issued, certificatePem: issued.certificatePem + expired.certificatePem };
}

const pem = ({ certificatePem, keyPem }: Issued) => ({ certificate: certificatePem, key: keyPem });
const open: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of open.splice(0).toReversed()) {
    await close();
  }
});

const identify: GrpcService = {
  name: 'test.Client',
  methods: {
    Known: { kind: 'unary', handle: async (_, { certificate }) => Uint8Array.of(certificate === null ? 0 : 1) },
  },
};

async function serve(own: Issued, more: Partial<ServerTls> = {}): Promise<GrpcServer> {
  const tls = { ...pem(own), clientRoots: [authority.certificatePem], mayBeExpired: true, ...more };
  const server = await GrpcServer.listen({ address: '127.0.0.1:0', tls }, [identify]);
  open.push(() => server.stop(0));
  return server;
}

/** Whether the server has authenticated the client, or `refused`. */
function call({ address }: GrpcServer, more: Partial<ConnectOptions>): Promise<boolean | 'refused'> {
  const client = connect({ address, tlsRoots: authority.certificatePem, ...more });
  open.push(() => client.close());
  return client.unary('/test.Client/Known', new Uint8Array(0)).then(
    ([known]) => known === 1,
    () => 'refused',
  );
}

function dial({ address }: GrpcServer, more: Partial<ConnectOptions>): Promise<boolean> {
  const client = connectForStreams({ address, tlsRoots: authority.certificatePem, ...more });
  open.push(() => client.close());
  return client.connect(60_000).then(
    () => true,
    () => false,
  );
}

const as = (own: Issued) => ({ clientCertificate: pem(own) });

describe.each([
  ['calls', async (server: GrpcServer, more: Partial<ConnectOptions>) => (await call(server, more)) !== 'refused'],
  ['streams', dial],
])('a client for %s with a time shift', (_, accepts) => {
  const shifted = { timeShiftMs: SHIFT_MS };

  it('accepts a server certificate that is valid now, and an expired one only if it was valid at the shifted time', async () => {
    const [current, old] = [await serve(valid), await serve(expired)];
    expect([await accepts(current, shifted), await accepts(old, shifted), await accepts(old, {})]).toEqual([
      true,
      true,
      false,
    ]);
  });

  it.each(REFUSED)('refuses a server whose certificate is %s', async (__, certificate) => {
    expect(await accepts(await serve(certificate), shifted)).toBe(false);
  });

  it.each([
    ['valid', valid],
    ['expired', expired],
  ])('checks the name and the pinned key of a server that is %s', async (__, own) => {
    const server = await serve(own);
    expect(await accepts(server, { ...shifted, serverName: 'other.example.com' })).toBe(false);
    expect(await accepts(server, { ...shifted, serverPublicKey: authority.certificate.rawPublicKey })).toBe(false);
    expect(await accepts(server, { ...shifted, serverPublicKey: own.certificate.rawPublicKey })).toBe(true);
  });

  it('accepts a server whose CA has expired within the shift', async () => {
    const old = issueAuthority('tlsca', 'org1', issuedForExpiry(1));
    const server = await serve(issueTls(old, 'node', HOST, issuedForExpiry(-10)));
    expect(await accepts(server, { ...shifted, tlsRoots: old.certificatePem })).toBe(true);
  });
});

describe('a gRPC server with a time shift', () => {
  const mutual = { requireClientCertificate: true, timeShiftMs: SHIFT_MS };

  it('authenticates a client certificate that is valid now, and an expired one only if it was valid at the shifted time', async () => {
    const [server, plain] = [await serve(valid, mutual), await serve(valid, { ...mutual, timeShiftMs: 0 })];
    expect([await call(server, as(valid)), await call(server, as(expired))]).toEqual([true, true]);
    expect([await call(server, {}), await call(plain, as(expired))]).toEqual(['refused', 'refused']);
  });

  it.each(REFUSED)('does not authenticate a client whose certificate is %s', async (_, own) => {
    expect(await call(await serve(valid, mutual), as(own))).toBe('refused');
    expect(await call(await serve(valid, { timeShiftMs: SHIFT_MS }), as(own))).not.toBe(true);
  });

  it('verifies an expired client certificate against the current root certificates', async () => {
    const server = await serve(valid, mutual);
    server.updateClientRoots([namesake.certificatePem]);
    expect(await call(server, as(expired))).toBe('refused');
    expect(await call(server, as(issueTls(namesake, 'node', HOST, issuedForExpiry(1))))).toBe(true);
  });
});

describe('an HTTPS server with a time shift', () => {
  it('answers only clients whose certificate is valid now or was valid at the shifted time', async () => {
    const tls = {
      ...pem(valid),
      clientAuthRequired: true,
      clientRoots: [authority.certificatePem],
      timeShiftMs: SHIFT_MS,
    };
    const server = createTlsServer(tls, (_, response) => response.end()).listen(0, '127.0.0.1');
    open.push(() => server.close());
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const answers = ({ certificatePem: cert, keyPem: key }: Issued): Promise<boolean> =>
      new Promise((resolve) => {
        const options = { host: '127.0.0.1', port, ca: authority.certificatePem, cert, key, agent: false };
        get(options, (response) => resolve(response.resume().statusCode === 200)).on('error', () => resolve(false));
      });
    expect(await Promise.all([valid, expired].map(answers))).toEqual([true, true]);
    expect(await Promise.all(REFUSED.map(([, own]) => answers(own)))).toEqual(REFUSED.map(() => false));
  });
});
