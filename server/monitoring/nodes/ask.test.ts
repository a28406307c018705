import dns from 'node:dns';
import type { TLSSocket } from 'node:tls';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { answers, rawStandIn, standIn, type StandIn } from '#test/kit/server/standIn.ts';
import { ask, type Question } from './ask.ts';

const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());
const on = async (one: Promise<StandIn>): Promise<StandIn> => stack.use(await one);

const LONG: Question = { timeoutMs: 20_000, maxBytes: 1000 };
/** The timeout for servers that never respond. The other servers respond much sooner. */
const SHORT: Question = { timeoutMs: 300, maxBytes: 1000 };
const asked = (url: URL, question: Question = LONG) => ask(url, 'The node', question);

const NO_ANSWER =
  'it closed the connection without a response; it may require TLS (https, or the label __scheme__ of its target)';

describe('HTTP requests to a node', () => {
  it('sends the method, headers and body, and returns the status and text', async () => {
    const { url } = await on(
      standIn((request, response) => {
        request.setEncoding('utf8').on('data', (body: string) => {
          const { method, headers } = request;
          response.writeHead(418).end([method, headers['x-a'], headers['content-length'], body].join(' '));
        });
      }),
    );
    const answer = await asked(url, { ...LONG, method: 'PUT', headers: { 'X-A': 'b' }, body: 'é' });
    expect(answer).toEqual({ status: 418, text: 'PUT b 2 é' });
  });

  it('follows no redirect', async () => {
    let followed = false;
    const other = await on(standIn(() => (followed = true)));
    const { url } = await on(
      standIn((_, response) => void response.writeHead(302, { Location: other.url.href }).end('over there')),
    );
    expect(await asked(url)).toEqual({ status: 302, text: 'over there' });
    expect(followed).toBe(false);
  });

  it.each([
    ['never responds', () => {}],
    ['stops after the headers', (_request, response) => void response.writeHead(200).write('a')],
    ['streams slowly without end', (_request, response) => void setInterval(() => response.write('a'), 20).unref()],
  ] satisfies [string, Parameters<typeof standIn>[0]][])('times out when the server %s', async (_, answer) => {
    const { url } = await on(standIn(answer));
    await expect(asked(url, SHORT)).rejects.toMatchObject({
      code: 'timeout',
      message: 'The node did not respond within 300 ms',
    });
  });

  it.each([
    ['at once', (_request, response) => void response.end('x'.repeat(1001))],
    [
      'as an endless stream',
      (_request, response) => void setInterval(() => response.write('x'.repeat(400)), 1).unref(),
    ],
  ] satisfies [string, Parameters<typeof standIn>[0]][])(
    'rejects a response above maxBytes that is sent %s',
    async (_, answer) => {
      const { url } = await on(standIn(answer));
      await expect(asked(url)).rejects.toMatchObject({
        code: 'too_large',
        message: 'The node sent more than 1000 bytes',
      });
    },
  );

  it('accepts a response of exactly maxBytes', async () => {
    const { url } = await on(standIn((_, response) => void response.end('x'.repeat(1000))));
    expect((await asked(url)).text).toHaveLength(1000);
  });

  it.each([
    ['closes the connection', '', NO_ANSWER],
    ['truncates the response', 'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf', 'connection reset'],
    ['uses another protocol', 'SSH-2.0-OpenSSH_9.2\r\n', 'the response is not HTTP'],
    [
      'sends oversized headers',
      `HTTP/1.1 200 OK\r\nX: ${'x'.repeat(40_000)}\r\n\r\n`,
      'the response headers are too large',
    ],
  ])('reports the reason when the server %s', async (_, said, why) => {
    const { url } = await on(rawStandIn((socket) => void socket.once('data', () => socket.end(said))));
    await expect(asked(url)).rejects.toMatchObject({
      code: 'unreachable',
      message: `The node is unreachable: ${why}`,
    });
  });

  it('reports a refused connection', async () => {
    const gone = await standIn(() => {});
    await gone[Symbol.asyncDispose]();
    await expect(asked(gone.url)).rejects.toThrow('The node is unreachable: connection refused');
  });

  it.each([
    ['ENOTFOUND', 'no such host'],
    ['EAI_AGAIN', 'temporary DNS failure'],
  ])('reports the DNS error %s', async (code, why) => {
    // DNS is mocked, so that the tests contact no name server.
    const lookup = vi
      .spyOn(dns, 'lookup')
      .mockImplementation(((_name: string, _options: object, done: (error: Error) => void) =>
        done(Object.assign(new Error(code), { code }))) as typeof dns.lookup);
    try {
      await expect(asked(new URL('http://nobody.invalid/'))).rejects.toThrow(`The node is unreachable: ${why}`);
    } finally {
      lookup.mockRestore();
    }
  });

  it('rejects when the signal is aborted', async () => {
    const { url } = await on(standIn(() => {}));
    const stop = new AbortController();
    const answer = asked(url, { ...LONG, signal: stop.signal });
    stop.abort();
    await expect(answer).rejects.toMatchObject({ code: 'unreachable' });
  });
});

const withTls = (tls: Question['tls'], more: Partial<Question> = {}): Question => ({
  ...LONG,
  ...more,
  ...(tls ? { tls } : {}),
});

describe('TLS requests to a node', () => {
  const ours = tlsMaterial();
  const others = tlsMaterial();
  const answer = answers({ '/': 'well' });
  it('trusts only the configured CAs', async () => {
    const { url } = await on(standIn(answer, ours.server));
    expect(await asked(url, withTls({ ca: ours.ca }))).toEqual({ status: 200, text: 'well' });
    expect(await asked(url, withTls({ ca: [others.ca, ours.ca] }))).toEqual({ status: 200, text: 'well' });
    const unknown = 'its certificate is from an unknown CA; pass the CA certificate with --operations-ca';
    for (const tls of [undefined, { ca: others.ca }]) {
      await expect(asked(url, withTls(tls))).rejects.toMatchObject({
        code: 'unreachable',
        message: expect.stringContaining(unknown),
      });
    }
  });

  it('opens a new connection and resumes no session, so that it checks the certificate each time', async () => {
    const resumed: boolean[] = [];
    const sockets = new Set<unknown>();
    const { url } = await on(
      standIn(({ socket }, response) => {
        sockets.add(socket);
        resumed.push((socket as TLSSocket).isSessionReused());
        response.end();
      }, ours.server),
    );
    const question = withTls({ ca: ours.ca });
    await asked(url, question);
    await asked(url, question);
    expect([sockets.size, resumed]).toEqual([2, [false, false]]);
  });

  it('requires a server certificate for the address or the node’s name', async () => {
    // The server's certificate is valid only for the name `client`.
    const { url } = await on(standIn(answer, ours.client));
    await expect(asked(url, withTls({ ca: ours.ca }))).rejects.toThrow('its certificate is for another name');
    await expect(asked(url, withTls({ ca: ours.ca }, { name: 'peer0' }))).rejects.toThrow('for another name');
    expect(await asked(url, withTls({ ca: ours.ca }, { name: 'client' }))).toMatchObject({ status: 200 });
    await expect(asked(url, withTls({ ca: others.ca }, { name: 'client' }))).rejects.toThrow('unknown CA');
  });

  it.each(['TLSv1.2', 'TLSv1.3'] as const)(
    'reports a missing or rejected client certificate with %s',
    async (version) => {
      const { url } = await on(
        standIn(answer, {
          ...ours.server,
          ca: ours.ca,
          requestCert: true,
          rejectUnauthorized: true,
          minVersion: version,
          maxVersion: version,
        }),
      );
      expect(await asked(url, withTls({ ca: ours.ca, ...ours.client }))).toMatchObject({ status: 200 });
      await expect(asked(url, withTls({ ca: ours.ca }))).rejects.toThrow('it requires a client certificate');
      await expect(asked(url, withTls({ ca: ours.ca, ...others.client }))).rejects.toThrow(
        'connection reset; it may have rejected the client certificate',
      );
    },
  );

  // Go's servers send these TLS alerts, but Node's servers do not. The numbers are from RFC 8446, section 6.
  it.each([
    [116, 'it requires a client certificate'],
    [40, 'it requires a client certificate'],
    [48, 'it rejected the client certificate'],
    [42, 'it rejected the client certificate'],
    [45, 'it rejected the client certificate'],
    [46, 'it rejected the client certificate'],
    [80, 'EPROTO'],
  ])('explains the TLS alert %i', async (alert, why) => {
    const { address } = await on(
      rawStandIn((socket) => void socket.once('data', () => socket.end(Buffer.from([21, 3, 3, 0, 2, 2, alert])))),
    );
    await expect(asked(new URL(`https://${address}`))).rejects.toThrow(`The node is unreachable: ${why}`);
  });

  it('reports an HTTPS request to a server without TLS', async () => {
    const { url } = await on(standIn(answer));
    const secure = new URL(url.href.replace('http:', 'https:'));
    await expect(asked(secure, withTls({ ca: ours.ca }))).rejects.toThrow('it does not use TLS');
  });

  it('suggests TLS when an HTTPS server closes a plain HTTP connection', async () => {
    const { url } = await on(standIn(answer, ours.server));
    await expect(asked(new URL(url.href.replace('https:', 'http:')))).rejects.toMatchObject({
      code: 'unreachable',
      message: `The node is unreachable: ${NO_ANSWER}`,
    });
  });
});
