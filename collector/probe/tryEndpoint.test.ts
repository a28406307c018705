import { once } from 'node:events';
import { type AddressInfo, connect, isIP } from 'node:net';
import { createServer, type TlsOptions } from 'node:tls';
import { expect, it, onTestFinished, vi } from 'vitest';
import { issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { forbiddenKind } from './addressGuard.ts';
import { tryEndpoint } from './tryEndpoint.ts';

const resolving = (...ips: string[]) =>
  vi.fn<() => Promise<{ address: string; family: number }[]>>(() =>
    Promise.resolve(ips.map((address) => ({ address, family: isIP(address) }))),
  );

const REFUSED = {
  answers: [{ question: 'resolve', outcome: 'unknown', reason: 'forbidden_address' }],
  connections: [],
};

/** Neither the resolver nor the socket is real, so a broken rule reaches nobody. */
async function tryUnconnected(address: string, ...ips: string[]) {
  const system = { resolve: resolving(...ips), connect: vi.fn<() => never>() };
  const { answers } = await tryEndpoint({ address, tlsRoots: null }, undefined, system);
  return { answers, connections: system.connect.mock.calls };
}

it.each([
  '169.254.169.254',
  '169.254.0.1',
  '::ffff:169.254.169.254',
  '0:0:0:0:0:FFFF:a9fe:a9fe',
  '64:ff9b::a9fe:a9fe',
  '::a9fe:a9fe',
  'fe80::1%eth0',
  'febf::1',
  '100.100.100.200',
  '168.63.129.16',
  '192.0.0.192',
  'fd00:0ec2::0254',
  'fd20:ce::254',
  '0xa9fea9fe',
])('refuses a name if one of its addresses is %s', (ip) =>
  expect(tryUnconnected('peer.test:7051', '127.0.0.1', ip)).resolves.toMatchObject(REFUSED),
);

it.each(['unix:/tmp/peer.sock', 'dns:///peer.test:7051', 'ipv4:127.0.0.1:7051', 'a@peer.test:1', 'peer.test', ''])(
  'refuses the target "%s"',
  (address) => expect(tryUnconnected(address, '127.0.0.1')).resolves.toMatchObject(REFUSED),
);

it('allows private, loopback and neighbouring addresses', () => {
  const addresses = ['10.0.0.1', '127.0.0.1', '::1', '169.255.0.0', '100.100.100.201', 'fd00::1'];
  expect(addresses.filter((ip) => forbiddenKind(ip) !== null)).toEqual([]);
});

it('names the address that it refuses, and its kind', async () => {
  const { answers } = await tryUnconnected('host.containers.internal:7051', '169.254.1.2');
  expect(answers[0]?.error).toBe(
    'FTL does not connect to host.containers.internal:7051, because 169.254.1.2 is a link-local address',
  );
});

it.each([
  [['169.254.1.2'], 1],
  [['169.254.1.2', '169.254.1.3'], 0],
])('with 169.254.1.2 allowed, asks for a socket to a name of %j %i times', async (ips, count) => {
  const noSocket = vi.fn<() => never>(() => {
    throw new Error('this test has no sockets');
  });
  const options = { address: 'peer.test:7051', tlsRoots: null, allowedAddress: '169.254.1.2' };
  await tryEndpoint(options, undefined, { resolve: resolving(...ips), connect: noSocket });
  expect(noSocket).toHaveBeenCalledTimes(count);
});

const authority = issueAuthority('ca', 'test', new Date());
const issued = (name: string, at = new Date(), by = authority): TlsOptions => {
  const { certificatePem: cert, keyPem: key } = issueTls(by, 'peer.test', [name], at);
  return { cert, key };
};

it.each([
  [{ outcome: 'ok' }, issued('peer.test')],
  [{ outcome: 'failed', reason: 'expired' }, issued('peer.test', new Date('2001-01-01'))],
  [{ outcome: 'failed', reason: 'wrong_name' }, issued('other.test')],
  [{ outcome: 'failed', reason: 'untrusted' }, issued('peer.test', new Date(), issueAuthority('x', 'x', new Date()))],
  [{ outcome: 'not_allowed' }, { ...issued('peer.test'), requestCert: true }],
])('reads the certificate at the resolved address, and answers %j', async (answer, options) => {
  const server = createServer(options, (socket) => socket.on('error', () => {}).pipe(socket)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const system = { resolve: resolving('127.0.0.1'), connect };
  const attempt = await tryEndpoint(
    { address: `peer.test:${port}`, tlsRoots: authority.certificatePem },
    undefined,
    system,
  );
  expect(attempt.answers.at(-1)).toMatchObject({ question: 'tls', ...answer });
  expect(attempt).toMatchObject({ address: `127.0.0.1:${port}`, certificate: { commonName: 'peer.test' } });
  expect(system.resolve).toHaveBeenCalledOnce();
});

it.each([
  ['ETIMEDOUT', 0, { outcome: 'failed', reason: 'timeout' }],
  ['ETIMEDOUT', 5000, { outcome: 'unknown', starved: true }],
  ['ENOTFOUND', 5000, { outcome: 'failed', reason: 'no_such_host' }],
])('judges the error %s after FTL could not run for %i ms', async (code, stallMs, result) => {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const resolve = () => {
    vi.setSystemTime(Date.now() + stallMs);
    return Promise.reject(new Error(code));
  };
  const system = { resolve, connect: vi.fn<() => never>() };
  const { answers } = await tryEndpoint({ address: 'peer.test:7051', tlsRoots: null }, undefined, system);
  expect(answers).toMatchObject([result]);
});
