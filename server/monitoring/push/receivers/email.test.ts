import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { expect, onTestFinished, test } from 'vitest';
import type { ReceiverSettings } from '#base/settings/receivers.ts';
import { FIRING, RESOLVED, sendTo, startProxy } from '#test/kit/monitoring/receivers.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { helloOf } from './email.ts';
import { DELIVERED } from './receiver.ts';

const TLS = tlsMaterial();
const refusal = (responseCode: number, words = 'no') => Object.assign(new Error(words), { responseCode });

async function mailServer(options: SMTPServerOptions = {}) {
  const mails: { raw: string; secure: boolean; user: unknown; to: string[] }[] = [];
  const server = new SMTPServer({
    ...TLS.server,
    disableReverseLookup: true,
    closeTimeout: 1,
    onAuth: ({ username, password }, _session, done) =>
      password === 'right' ? done(null, { user: username }) : done(refusal(535, `not ${password}`)),
    onRcptTo: ({ address }, _session, done) => done(address.startsWith('gone') ? refusal(550) : null),
    onData(stream, { secure, user, envelope }, respond) {
      void text(stream).then((raw) => {
        mails.push({ raw, secure, user, to: envelope.rcptTo.map(({ address }) => address) });
        return respond();
      });
    },
    ...options,
  });
  // Failed handshakes are part of the tests.
  server.on('error', () => {});
  const listener = server.listen(0, '127.0.0.1');
  await once(listener, 'listening');
  onTestFinished(() => new Promise<void>((resolve) => server.close(() => resolve())));
  const settings: ReceiverSettings = {
    format: 'email',
    url: `${options.secure ? 'smtps' : 'smtp'}://127.0.0.1:${(listener.address() as AddressInfo).port}`,
    from: 'ftl@example.com',
    to: ['ann@example.com', 'bob@example.com'],
    user: 'ftl',
    secret: 'right',
    tls: { ca: TLS.ca },
  };
  return { settings, mails };
}

test.each([
  ['STARTTLS', false],
  ['implicit TLS', true],
])('signs in and sends a mail with %s, directly and through a proxy', async (_name, secure) => {
  const { settings, mails } = await mailServer({ secure });
  const proxy = await startProxy();
  expect([await sendTo(settings), await sendTo({ ...settings, proxy: proxy.url })]).toEqual([DELIVERED, DELIVERED]);
  const raw = expect.stringMatching(/Subject: \[FTL\] Critical: peer0.*What to do: Start it.*incidents\/1/s);
  const mail = { raw, secure: true, user: 'ftl', to: settings.to };
  expect(mails).toEqual([mail, mail]);
  expect(proxy.targets).toHaveLength(1);
});

test('gives a resent mail the same Message-ID, and all mails about one alert the same References header', async () => {
  const { settings, mails } = await mailServer();
  await Promise.all([FIRING, FIRING, RESOLVED].map((alert) => sendTo(settings, [alert])));
  const distinct = (header: RegExp) => new Set(mails.flatMap(({ raw }) => header.exec(raw) ?? [])).size;
  expect([mails.length, distinct(/^Message-ID: .+/m), distinct(/^References: .+/m)]).toEqual([3, 2, 1]);
});

test('sends to a server without STARTTLS only with startTls: false', async () => {
  const { settings, mails } = await mailServer({ disabledCommands: ['STARTTLS', 'AUTH'] });
  expect((await sendTo(settings)).problem?.message).toContain('startTls: false');
  expect(await sendTo({ ...settings, user: undefined, startTls: false })).toEqual(DELIVERED);
  expect(mails).toMatchObject([{ secure: false }]);
});

test.each<[string, Partial<ReceiverSettings>, RegExp]>([
  ['a wrong password', { secret: 'wrong' }, /mail: 535 authentication failed; check the entry/],
  ['an unknown CA', { tls: {} }, /unknown CA.*receivers\[\]\.ca/],
  ['unknown recipients', { to: ['gone@example.com'] }, /550/],
])('explains %s, and keeps the alert for a retry', async (_name, change, message) => {
  const delivery = await sendTo({ ...(await mailServer()).settings, ...change });
  expect(delivery).toMatchObject({ isDelivered: false, isRetryable: true });
  expect(delivery.problem?.message).toMatch(message);
});

test('advises smtp:// if the server does not begin with TLS', async () => {
  const { settings } = await mailServer();
  const { problem } = await sendTo({ ...settings, url: settings.url.replace('smtp', 'smtps') });
  expect(problem?.message).toContain('use smtp://');
});

test.each([
  [451, true],
  [554, false],
])('decides from the SMTP reply code %i whether to retry a mail (retry: %s)', async (code, isRetryable) => {
  const { settings } = await mailServer({
    onData: (stream, _session, done) => void stream.resume().on('end', () => done(refusal(code))),
  });
  expect(await sendTo(settings)).toMatchObject({ isDelivered: false, isRetryable });
});

test('counts a mail as delivered if one recipient gets it, and names the others', async () => {
  const delivery = await sendTo({ ...(await mailServer()).settings, to: ['ann@example.com', 'gone@example.com'] });
  expect(delivery.isDelivered).toBe(true);
  expect(delivery.problem?.message).toContain('except for gone@example.com');
});

test.each([
  ['ftl.example.org', 'https://page.example.com', 'ftl@example.com', 'ftl.example.org'],
  ['ftl-5d8f7c-x2x9z', 'https://page.example.com:8443/ftl', 'ftl@example.com', 'page.example.com'],
  ['0123456789ab', '', 'ftl@example.com', 'example.com'],
  ['localhost.localdomain', 'http://192.0.2.1:3850', 'ftl@例子.cn', 'xn--fsqu00a.cn'],
])('sends a public host name in its SMTP greeting on the host %s', (host, pageUrl, from, hello) => {
  expect(helloOf({ pageUrl, from }, host)).toBe(hello);
});

test('never sends an IP address in its SMTP greeting, and uses the name in the `hello` setting', async () => {
  const names: string[] = [];
  const { settings } = await mailServer({
    onMailFrom(_address, { hostNameAppearsAs }, done) {
      names.push(hostNameAppearsAs);
      done();
    },
  });
  await sendTo(settings);
  await sendTo({ ...settings, hello: 'out.example.com' });
  expect(names).toEqual([expect.stringMatching(/^[\w.-]+\.[a-z]+$/i), 'out.example.com']);
});
