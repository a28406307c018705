import { hash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import type { UserAccount } from '#server/access/accounts.ts';
import type { Principal } from '#server/http/principal.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { CHANNEL, sampleRecords } from '#test/kit/server/sampleRecords.ts';
import { standIn } from '#test/kit/server/standIn.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { english } from '#trace/texts/render.ts';
import { checkSettings } from './settingNotices.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

const MISSPELT = `${CHANNEL}x`;
const optionsWith = (flags: object) => loadOptions({ flags, environment: {}, configFile: '' }).options;
const slack = (more: object) => ({ receivers: [{ format: 'slack', url: 'http://127.0.0.1:1', ...more }] });
const account = (limits: object) =>
  ({ name: 'ann', role: 'reader', organizations: null, channels: null, networks: null, ...limits }) as UserAccount;

async function add(store: TraceStore, channel: string): Promise<void> {
  const records = sampleRecords().map((one) =>
    Object.assign({}, one, { id: hash('sha256', one.id + channel).slice(0, 16) }),
  );
  await store.append(JSON.parse(JSON.stringify(records).replaceAll(`"${CHANNEL}"`, `"${channel}"`)));
  await store.refresh();
}

async function storeWith(channel: string | null): Promise<TraceStore> {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  await (channel === null ? null : add(store, channel));
  return store;
}

/** All networks have the same settings. */
function noticesOf(flags: object, stores: Record<string, TraceStore | null>, accounts: readonly UserAccount[] = []) {
  const options = optionsWith(flags);
  const named = new Map(Object.entries(stores).map(([name, store]) => [name === '-' ? null : name, store]));
  return checkSettings(
    options,
    [...named.keys()].map((name) => ({ name, options })),
  )(named, accounts);
}

const textsOf = async (...values: Parameters<typeof noticesOf>) =>
  (await noticesOf(...values)).map(({ text }) => english(text));

test("reports a receiver's unknown channel, except in an empty store or once the channel is known", async () => {
  const store = await storeWith(null);
  const texts = () => textsOf(slack({ channels: [CHANNEL, MISSPELT] }), { '-': store });
  expect(await texts()).toEqual([]);
  await add(store, CHANNEL);
  expect(await texts()).toEqual([
    expect.stringMatching(`^the entry “slack” of receivers .* ${MISSPELT}. Did you mean ${CHANNEL}`),
  ]);
  await add(store, MISSPELT);
  expect(await texts()).toEqual([]);
});

test('compares a shared setting with all of its networks', async () => {
  const stores = { a: await storeWith('trade'), b: await storeWith('food') };
  const flags = slack({ channels: ['trade', 'food', 'fod'] });
  expect(await textsOf(flags, stores)).toEqual([expect.stringContaining('fod. Did you mean food?')]);
  expect(await textsOf(flags, { ...stores, b: null })).toEqual([]);
});

test('reports unknown names in the contents settings, rules, accounts and sign-in rules', async () => {
  const store = await storeWith(CHANNEL);
  const chaincode = (await store.activity()).functions[0]!.chaincode;
  const rules = join(folder.path, 'rules.yaml');
  writeFileSync(rules, JSON.stringify([{ name: 'big', search: `channel:${MISSPELT}`, severity: 'warning' }]));
  const rights = [{ role: 'reader', organizations: ['Org1MSP', 'Org1MPS'] }];
  const openid = [{ name: 'corp', issuer: 'https://id.example.com', clientId: 'ftl', rights }];
  const accounts = [account({ channels: [MISSPELT] }), account({ name: 'bob', networks: ['trade'] })];
  const flags = { rules, openid, contents: [chaincode, `${chaincode}x`] };
  expect(await textsOf(flags, { '-': store }, accounts)).toEqual(
    [
      `^the setting contents .* Did you mean ${chaincode}`,
      `^the entry “big” of rules .* Did you mean ${CHANNEL}`,
      '^the entry “corp” of openid .*Org1MPS. Did you mean Org1MSP',
      `^the account “ann” .* Did you mean ${CHANNEL}`,
      '^the account “bob” .* no network trade',
    ].map((pattern) => expect.stringMatching(pattern)),
  );
});

test.each<readonly [string, string | null]>([
  ['CST', 'America/Chicago'],
  ['bst', 'Asia/Dhaka'],
  ['AST', 'America/Anchorage'],
  ['Etc/GMT+8', 'UTC-08:00'],
  ...['UTC', 'GMT', 'CET', 'PRC', 'Asia/Shanghai', '+08:00'].map((name) => [name, null] as const),
])('reports how the time zone %s is interpreted only if the name is misleading: %s', async (timeZone, zone) => {
  const texts = await textsOf(slack({ timeZone }), { '-': null });
  expect(/means (\S+)\./.exec(texts.join())?.[1] ?? null).toBe(zone);
});

test('warns that the unit m means minutes', async () => {
  expect(await textsOf({ since: '24m', hsts: '5min', pollInterval: '1m' }, { '-': null })).toEqual([
    expect.stringMatching(/^since is 24m.*24mo for months/),
  ]);
});

test.each<[Omit<Principal, 'name'>, number]>([
  [{ role: 'administrator' }, 2],
  [{ role: 'operator' }, 1],
  [{ role: 'reader' }, 0],
  [{ role: 'operator', visibility: { organizations: null, channels: ['other'] } }, 0],
  [{ role: 'operator', networks: [null] }, 0],
])('with the settings %j, a healthy /healthz shows %i notices', async (principal, count) => {
  const accounts = [account({ channels: [MISSPELT] })];
  const notices = await noticesOf(slack({ channels: [MISSPELT] }), { '-': await storeWith(CHANNEL) }, accounts);
  const server = await testServer({ settingNotices: () => notices, authorize: () => ({ name: 'x', ...principal }) });
  onTestFinished(() => server.stop());
  const response = await server.get('/healthz');
  const { failed_checks: failed = [] } = (await response.json()) as { failed_checks?: object[] };
  expect([response.status, failed.length]).toEqual([200, count]);
});

test('names an unknown channel in the test alert without listing the other channels', async () => {
  let sent = '';
  await using hook = await standIn((request, response) => {
    request.on('data', (part: Buffer) => (sent += part.toString())).on('end', () => response.end());
  });
  const receivers = [{ format: 'webhook', name: 'ops', url: hook.url.href, channels: ['other'] }] as const;
  const server = await testServer({
    monitoring: { push: { urls: [], format: 'webhook', receivers, pageUrl: '', network: null } },
  });
  onTestFinished(() => server.stop());
  const response = await fetch(`${server.url}/api/v1/alerts/test`, { method: 'POST' });
  expect(await response.json()).toMatchObject({ destinations: [{ problem: null }] });
  const words = /"description":"(Sent by[^"]*)/.exec(sent)?.[1];
  expect(words).toContain('no record of this network contains other');
  expect(words).not.toContain(CHANNEL);
});
