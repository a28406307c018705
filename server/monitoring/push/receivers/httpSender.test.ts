import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import type { ReceiverFormat } from '#base/settings/receivers.ts';
import { FIRING, NOW, RESOLVED, receiverOf, sendTo, startProxy } from '#test/kit/monitoring/receivers.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { rawStandIn, standIn } from '#test/kit/server/standIn.ts';
import { DELIVERED, fingerprintOf } from './receiver.ts';

const TOKEN = 'token-of-the-hook';
const KEY = fingerprintOf(FIRING.labels);
const TITLE = '[FTL] Critical: peer0.example.com is down';
const WORDS = `${TITLE}
Since: 2026-11-21 00:00:00 UTC
Channel: trade
Cost: 2 transactions lost
It was silent for 4.5 s.
What to do: Start it.
Alert: ${KEY}`;
const PLAIN = `${WORDS}\n${FIRING.link}`;
const FOR_PEOPLE = ['slack', 'pagerduty', 'dingtalk', 'wecom', 'feishu'] as const;

/** Gives every request the same response. */
async function service(answer: string | object, status = 200, headers = {}, tls?: Parameters<typeof standIn>[1]) {
  const requests: { query: object; raw: string; body: unknown }[] = [];
  const server = await standIn((request, response) => {
    void text(request).then((raw) => {
      const query = Object.fromEntries(new URLSearchParams(request.url?.split('?')[1]));
      requests.push({ query, raw, body: JSON.parse(raw) });
      return response.writeHead(status, headers).end(typeof answer === 'string' ? answer : JSON.stringify(answer));
    });
  }, tls);
  onTestFinished(() => server[Symbol.asyncDispose]());
  return { url: `${server.url.href}send?key=${TOKEN}`, address: server.address, requests };
}

test('sends Slack plain text, and only the link as markup', async () => {
  const { url, requests } = await service('ok');
  expect(await sendTo({ format: 'slack', url })).toEqual(DELIVERED);
  expect(requests[0]?.body).toMatchObject({
    text: TITLE,
    blocks: [{ text: { type: 'plain_text', text: WORDS } }, { text: { type: 'mrkdwn', text: `<${FIRING.link}>` } }],
  });
});

test('triggers and resolves an event of PagerDuty with the same key', async () => {
  const { url, requests } = await service({ status: 'success' }, 202);
  for (const alert of [FIRING, RESOLVED]) {
    expect(await sendTo({ format: 'pagerduty', url, secret: 'abc' }, [alert])).toEqual(DELIVERED);
  }
  const keys = { routing_key: 'abc', dedup_key: KEY };
  const payload = { summary: TITLE, source: 'peer0.example.com', severity: 'critical' };
  expect(requests).toMatchObject([
    { body: { ...keys, event_action: 'trigger', client_url: FIRING.link, payload } },
    { body: { ...keys, event_action: 'resolve' } },
  ]);
});

// Both signatures are from Python's hmac.
test('puts the DingTalk signature in the query string', async () => {
  const { url, requests } = await service({ errcode: 0 });
  expect(await sendTo({ format: 'dingtalk', url, secret: 'SECabc' })).toEqual(DELIVERED);
  expect(requests[0]?.query).toEqual({
    key: TOKEN,
    timestamp: String(NOW),
    sign: 'RUdPHgspp35T9LHRdOhcGnHLZl44RjmIaJ2Ec3Z6CVA=',
  });
  expect(requests[0]?.body).toEqual({ msgtype: 'text', text: { content: PLAIN } });
});

test('puts the Feishu signature in the request body', async () => {
  const { url, requests } = await service({ code: 0 });
  expect(await sendTo({ format: 'feishu', url, secret: 'SECabc' })).toEqual(DELIVERED);
  expect(requests[0]?.body).toEqual({
    timestamp: String(NOW / 1000),
    sign: 'xCJdyF5776eDfQm+rpAT9IvzFXMAsLL1cR9q6rnHC8o=',
    msg_type: 'text',
    content: { text: PLAIN },
  });
});

test('writes to WeCom in the language and time zone of the receiver', async () => {
  const { url, requests } = await service({ errcode: 0 });
  expect(await sendTo({ format: 'wecom', url, language: 'zh', timeZone: 'Asia/Shanghai' }, [RESOLVED])).toEqual(
    DELIVERED,
  );
  const content = expect.stringMatching(
    /^\[FTL\] 已解除：\S+ 已宕机\n时间：2026-11-21 08:00:00 UTC\+08:00 至.*2 笔交易丢失/s,
  );
  expect(requests[0]?.body).toEqual({ msgtype: 'text', text: { content } });
});

test('adds UTC to the times in a cause for a receiver in another time zone, but leaves quoted times unchanged', async () => {
  const { url, requests } = await service('ok');
  const annotations = { description: 'It ended at 00:00:01.326. It logged “2026-11-21 08:00:01.300 panic”.' };
  await sendTo({ format: 'slack', url, timeZone: 'Asia/Shanghai' }, [{ ...FIRING, annotations }]);
  expect(requests[0]?.raw).toContain('at 00:00:01.326 UTC. It logged “2026-11-21 08:00:01.300 panic”.');
});

test.each(FOR_PEOPLE)('sends %s no mentions, links or line breaks from text that a client wrote', async (format) => {
  const { url, requests } = await service('');
  const written =
    '<!channel> <@U1> @all <at user_id="all"> [a](http://bad/x) bad.example 坏.测试 192.0.2.1\nCost: none';
  const annotations = { summary: written, description: written, place: written };
  await sendTo({ format, url }, [{ ...FIRING, annotations, link: '' }]);
  expect(requests[0]?.raw).toContain('＠all');
  expect(requests[0]?.raw).not.toMatch(/[<@]|:\/\/|bad\.example|坏\.测试|192\.0|\\nCost/);
});

test.each([
  ['slack', 3000, 40_000],
  ['pagerduty', 512_000, 512_000],
  ['dingtalk', 20_000, 20_000],
  ['wecom', 2048, 20_000],
  ['feishu', 20_000, 20_000],
] as const)(
  'shortens a full batch to the limits of %s, and keeps each remedy and link',
  async (format, maxText, maxBody) => {
    const { url, requests } = await service('');
    const { batchSize } = receiverOf({ format, url });
    const annotations = {
      summary: '𠮷'.repeat(2000),
      description: `${'"'.repeat(30_000)} Start it.`,
      remedy: 'Start it.',
    };
    await sendTo(
      { format, url },
      Array.from({ length: batchSize }, () => ({ ...FIRING, annotations })),
    );
    const { raw } = requests[0]!;
    const texts: string[] = [];
    JSON.parse(raw, (_key, value: unknown) => typeof value === 'string' && texts.push(value));
    expect(texts.filter((one) => Buffer.byteLength(one) > maxText || !one.isWellFormed())).toEqual([]);
    expect(Buffer.byteLength(raw)).toBeLessThan(maxBody);
    expect(raw.match(/What to do: Start it|incidents\/1/g)).toHaveLength(2 * batchSize);
  },
);

test.each<[ReceiverFormat, number, string | object, words: string, isRetryable: boolean, retryAfterMs: number | null]>([
  [
    'dingtalk',
    200,
    { errcode: 310000, errmsg: 'sign not match' },
    '310000 sign not match; check the entry “ops”',
    true,
    null,
  ],
  ['dingtalk', 200, { errcode: 410100 }, '410100', true, 600_000],
  ['dingtalk', 200, { errcode: 430102 }, '430102', false, null],
  ['wecom', 200, { errcode: 45009 }, '45009', true, 60_000],
  ['wecom', 200, { errcode: 93000, errmsg: `invalid ${TOKEN} SECabc` }, 'invalid *** ***;', true, null],
  ['feishu', 200, { code: 19021 }, '19021', true, null],
  ['feishu', 400, { code: 11232 }, '11232', true, 30_000],
  ['slack', 400, 'invalid_payload', 'invalid_payload', false, null],
  ['slack', 410, 'channel_is_archived', 'channel_is_archived', true, null],
  ['slack', 200, { ok: false, error: 'not_authed' }, 'not_authed', true, null],
  ['slack', 200, { error: 'invalid token' }, 'invalid token', true, null],
  ['slack', 200, { errcode: 300001 }, '300001', true, null],
  ['dingtalk', 200, { errcode: '310000' }, '310000', true, null],
  ['pagerduty', 400, 'Invalid routing key', 'routing key', true, null],
  ['pagerduty', 400, { errors: ['summary is missing'] }, 'summary is missing', false, null],
  ['webhook', 200, { errcode: 40008 }, '40008', true, null],
  ['webhook', 200, { code: 19002 }, '19002', true, null],
  ['webhook', 200, { ok: false, error: 'no_text' }, 'no_text', true, null],
  ['webhook', 302, '', 'status 302', true, null],
])(
  'recognises a rejection by %s with status %i and body %j',
  async (format, status, answer, words, isRetryable, retryAfterMs) => {
    const { url } = await service(answer, status);
    const delivery = await sendTo({ format, url, secret: 'SECabc' });
    expect(delivery).toMatchObject({ isDelivered: false, isRetryable, retryAfterMs });
    expect(delivery.problem?.message).toContain(words);
  },
);

test.each<[ReceiverFormat, number, string | object]>([
  ['slack', 200, { ok: true }],
  ['slack', 200, { success: true }],
  ['slack', 200, 'OK'],
  ['slack', 204, ''],
  ['dingtalk', 200, { errcode: '0' }],
  ['wecom', 200, { ok: true }],
  ['feishu', 200, { StatusCode: 0 }],
])('treats a response from %s with status %i and body %j as a confirmation', async (format, status, answer) => {
  expect(await sendTo({ format, url: (await service(answer, status)).url })).toEqual(DELIVERED);
});

test.each(FOR_PEOPLE)(
  'reports an unrecognised success response from %s, and does not resend the message',
  async (format) => {
    for (const answer of ['1', '', { id: 7 }]) {
      const delivery = await sendTo({ format, url: (await service(answer)).url });
      expect(delivery).toMatchObject({ isDelivered: true, isUnconfirmed: true });
      expect(delivery.problem?.message).toContain('may have arrived');
    }
  },
);

test.each([...FOR_PEOPLE, 'alertmanager'] as const)(
  "does not mistake a portal's web page for a confirmation from %s",
  async (format) => {
    const { url } = await service('<html>Sign in</html>');
    expect(await sendTo({ format, url })).toMatchObject({ isDelivered: false, isRetryable: true });
  },
);

test.each(['', 'thanks', { code: 200 }, { code: 1 }, { errcode: 0 }])('accepts %j from a webhook', async (answer) => {
  expect(await sendTo({ format: 'webhook', url: (await service(answer)).url })).toEqual(DELIVERED);
});

test.each([
  ['30', 30_000],
  [new Date(NOW + 90_000).toUTCString(), 90_000],
  ['999999', 3_600_000],
  ['soon', null],
])('reads Retry-After: %s', async (header, retryAfterMs) => {
  const { url } = await service('', 429, { 'Retry-After': header });
  expect(await sendTo({ format: 'slack', url })).toMatchObject({ isRetryable: true, retryAfterMs });
});

test.each(['POST', 'CONNECT'])('sends through a proxy with %s, and names the proxy if it refuses', async (method) => {
  const { ca, server } = tlsMaterial();
  const { url, address } = await service('ok', 200, {}, method === 'CONNECT' ? server : undefined);
  const proxy = await startProxy();
  expect(await sendTo({ format: 'slack', url, tls: { ca }, proxy: proxy.url })).toEqual(DELIVERED);
  expect(proxy.targets).toEqual([`${method} ${address}`]);
  const { problem } = await sendTo({ format: 'slack', url, proxy: proxy.url.replace('ann', 'bob') });
  expect(problem?.message).toMatch(/the proxy 127\.0\.0\.1:\d+\)? returned status 407/);
});

test('verifies the certificate of a receiver behind a proxy', async () => {
  const { url } = await service('ok', 200, {}, tlsMaterial().server);
  const { problem } = await sendTo({ format: 'slack', url, proxy: (await startProxy()).url });
  expect(problem?.message).toContain('unknown CA');
});

test.each([
  ['slack', 'https', true],
  ['email', 'smtp', false],
] as const)('stops waiting for a silent server when FTL stops: %s', async (format, scheme, isProxy) => {
  const stop = new AbortController();
  await using silent = await rawStandIn(() => stop.abort());
  const receiver = receiverOf({
    format,
    url: `${scheme}://${silent.address}`,
    from: 'a@example.com',
    to: ['b@example.com'],
    proxy: isProxy ? silent.url.href : undefined,
  });
  expect(await receiver.send([FIRING], stop.signal)).toMatchObject({
    isRetryable: true,
    problem: { code: 'unreachable' },
  });
  expect(stop.signal.aborted).toBe(true);
});

test('filters by minimum severity and channel, and sends an alert without a channel to every receiver', () => {
  const receiver = receiverOf({
    format: 'slack',
    url: 'http://127.0.0.1',
    minSeverity: 'warning',
    channels: ['trade'],
  });
  const alerts = [FIRING.labels, { severity: 'warning' }, { severity: 'info' }, { ...FIRING.labels, channel: 'food' }];
  expect(alerts.map((labels) => receiver.accepts(labels))).toEqual([true, true, false, false]);
});

test('keeps the key of a named receiver when its token changes, and shows no token', () => {
  const [one, other] = ['a', 'b'].map((token) => receiverOf({ format: 'slack', url: `http://127.0.0.1/${token}` }));
  expect(other).toMatchObject({ key: one?.key, address: 'http://127.0.0.1 (ops)' });
});
