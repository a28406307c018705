import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { loadOptions } from './loadOptions.ts';
import { networksOf } from './networks.ts';
import { readAlertPush } from './readAlertPush.ts';
import { environmentProxy } from './readProxy.ts';
import { readReceivers } from './readReceivers.ts';

const SLACK = 'format: slack, url: https://chat.example/HIDDEN';
const MAIL = 'format: email, url: smtp://mail.example, from: a@example.com, to: [b@example.com]';
const PROXY = 'http://proxy.example:3128/';

function load(yaml: string) {
  using folder = temporaryFolder();
  const configFile = join(folder.path, 'ftl.yaml');
  writeFileSync(configFile, yaml);
  return loadOptions({ flags: {}, environment: {}, configFile });
}

test('reads addresses and secrets from files beside the list of receivers', () => {
  using folder = temporaryFolder();
  const list = '[{ format: wecom, urlFile: url, language: zh }, { format: pagerduty, secretFile: key }]';
  for (const [name, content] of Object.entries({ list, url: 'https://chat.example/a\n', key: 'abc\n' })) {
    writeFileSync(join(folder.path, name), content);
  }
  expect(readReceivers(join(folder.path, 'list'), {})).toMatchObject([
    { name: 'wecom', url: 'https://chat.example/a', language: 'zh' },
    { name: 'pagerduty', url: 'https://events.pagerduty.com/v2/enqueue', secret: 'abc' },
  ]);
});

test.each([
  [`{ ${SLACK} }`, /is invalid/],
  ['https://chat.example/HIDDEN', /path of a file/],
  [`[{ ${SLACK} ]`, /at line 1/],
  ['[{ format: feishu, secret: *HIDDEN }]', /alias/],
  ['[{ format: teams }]', /one of the formats/],
  [`[{ ${SLACK}, secret:HIDDEN }]`, /only the keys/],
  [`[{ ${SLACK} }, { ${SLACK} }]`, /entry 2.*unique `name`/],
  [`[{ ${SLACK}, timeZone: Mars }]`, /time zone/],
  [`[{ ${SLACK}, urlFile: a }]`, /not both/],
  [`[{ ${SLACK}, proxy: 'socks5://a:HIDDEN@proxy.example' }]`, /HTTP proxy/],
  ['[{ format: slack, url: chat.example/HIDDEN }]', /starts with http/],
  ['[{ format: webhook, url: "https://a:HIDDEN@chat.example" }]', /user or password/],
  [`[{ ${SLACK}, channels: ['#ops'] }]`, /Fabric channel/],
  ['[{ format: slack, url: "https://chat.example/HIDDEN # ops" }]', /spaces/],
  ['[{ format: pagerduty, secret: " " }]', /is empty/],
  [`[{ format: pagerduty, secret: "\${HIDDEN}" }]`, /does not expand/],
  [`[{ ${MAIL.replace('mail.example', 'mail.example:465')} }]`, /Use smtps/],
  ['[]\nalertHeartbeat: switch.example/HIDDEN', /starts with http/],
  ['[]\nalertPush: [https://chat.example/HIDDEN, other]', /starts with http/],
  ['[{ format: pagerduty }]', /integration key/],
  ['[{ format: pagerduty, secretFile: HIDDEN }]', /cannot read secretFile/],
  [`[{ ${MAIL}, secret: HIDDEN }]`, /set user/],
  [`[{ ${MAIL}, user: a, secret: HIDDEN, startTls: false }]`, /only with TLS/],
  [`[]\nnetworks: [{ receivers: [{ ${SLACK} }] }]`, /networks/],
])('refuses the receivers %j without showing a secret', (yaml, message) => {
  const read = () => readReceivers(load(`receivers: ${yaml}`).options.receivers, {});
  expect(read).toThrow(message);
  expect(read).not.toThrow(/HIDDEN/);
});

test('gives the top-level receivers to networks without their own list', () => {
  const { named } = networksOf(load(`receivers: [{ ${MAIL} }]\nnetworks: { trade: {}, food: { receivers: [] } }`));
  expect(named.map(({ options }) => readAlertPush(options))).toMatchObject([{ receivers: [{ name: 'email' }] }, null]);
});

test('refuses a heartbeat setting that no network would use', () => {
  const loaded = load('store: sqlite:none/ftl.db\nalertHeartbeat: https://switch.example\nnetworks: { trade: {} }');
  expect(() => networksOf(loaded)).toThrow('do not inherit `alertHeartbeat`');
});

test('uses the proxy from the environment, except for e-mail and for receivers with their own proxy', () => {
  const { options } = load(`receivers: [{ ${SLACK} }, { ${MAIL} }, { ${SLACK}, name: b, proxy: none }]`);
  const receivers = readReceivers(options.receivers, { https_proxy: 'proxy.example:3128', HTTP_PROXY: PROXY });
  expect(receivers.map(({ proxy }) => proxy)).toEqual([PROXY, undefined, undefined]);
});

test.each([
  ['a.corp.example', 'other, CORP.example', undefined],
  ['a.corp.example', '*.corp.example:443', undefined],
  ['a.corp.example', '.corp.example:8443', PROXY],
  ['acorp.example', 'corp.example,192.0.2.0/24', PROXY],
  ['a.example', '*', undefined],
  ['192.0.2.7', '192.0.2.0/24', undefined],
  ['192.0.2.7', '192.0.2.8,192.0.2.0/x,::1', PROXY],
  ['[2001:db8::1]', '2001:db8::/32', undefined],
  ['127.0.0.1', '', undefined],
])('selects the proxy for the host %s with NO_PROXY=%s: %s', (host, NO_PROXY, proxy) => {
  expect(environmentProxy(new URL(`https://${host}`), { HTTPS_PROXY: PROXY, NO_PROXY })).toBe(proxy);
});
