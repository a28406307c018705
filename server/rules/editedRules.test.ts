import { expect, it, onTestFinished, vi } from 'vitest';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { at, START } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { ADMIN, recordsOfAll, TRADER } from '#test/kit/behaviour/habitRecords.ts';
import { AlertWebhook } from '#test/kit/monitoring/alertWebhook.ts';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { ALERT_OUTBOX_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { EVERYTHING } from '#trace/rules/rule.ts';
import type { Principal } from '../http/principal.ts';
import { AlertList } from '../monitoring/schemas.ts';
import { SilenceList } from '../silences/schemas.ts';
import type { FileRule } from './fileRules.ts';
import { RuleList } from './schemas.ts';

const USERS = {
  regulator: { name: 'regulator', role: 'operator', contents: true },
  plain: { name: 'plain', role: 'operator' },
  org2: { name: 'org2', role: 'operator', visibility: { organizations: ['Org2MSP'], channels: null } },
} as const satisfies Record<string, Principal>;
type User = keyof typeof USERS;

const RECORDS = recordsOfAll([
  { by: TRADER, ms: MINUTE_MS, name: 'Sell', key: 'a', value: 5000 },
  { by: TRADER, ms: 2 * MINUTE_MS, name: 'Buy', key: 'b', value: 1 },
  { by: ADMIN, ms: 3 * MINUTE_MS, name: 'Buy', key: 'c', value: 1 },
]);
const NOW = 10 * MINUTE_MS;
const SALES = { name: 'Sales', search: 'function:Sell', severity: 'error' } as const;
const LARGE = { name: 'Large for Zoe', search: 'Price>1000', severity: 'error' } as const;
const TRADES = 'function:Sell,Buy';

/** One store, on which servers with different files of rules can start. */
async function network() {
  vi.useFakeTimers({ toFake: ['Date'], now: START + NOW });
  const store = await openSqliteStore(':memory:');
  await store.append(RECORDS);
  await store.refresh();
  let running: TestServer | undefined;
  onTestFinished(async () => {
    vi.useRealTimers();
    await running?.stop();
    await store.close();
  });
  async function start(rules: readonly FileRule[] = [], webhook?: AlertWebhook) {
    await running?.stop();
    const push = webhook && ({ urls: [webhook.url], format: 'webhook', network: null, pageUrl: '' } as const);
    const server = await testServer(
      { authorize: (request) => USERS[request.get('x-user') as User], rules, monitoring: { ...(push && { push }) } },
      [],
      () => store,
    );
    running = server;
    const get = (path: string, user: User = 'regulator') => server.get(`/api/v1/${path}`, { 'x-user': user });
    const post = (path: string, body: object, user: User = 'regulator') =>
      fetch(`${server.url}/api/v1/${path}`, {
        method: 'POST',
        headers: { 'x-user': user, 'content-type': 'application/json' },
        body: JSON.stringify(body),
      });
    const listed = async (user?: User) => (await expectAnswer(await get('rules', user), RuleList)).items;
    return {
      post,
      listed,
      alerts: async () =>
        (await expectAnswer(await get('alerts'), AlertList)).items.filter(({ labels }) => labels['rule']),
      silenced: async () => (await expectAnswer(await get('silences'), SilenceList)).items.flatMap((one) => one.rules),
      /** Acknowledges the first rule's latest finding, and silences the rule. */
      decide: async () => {
        const { id, outcome } = (await listed())[0]!;
        await post('acknowledgements', { subject: { type: 'rule_finding', id: outcome!.findings[0]!.id } });
        await post('silences', { match: { rule: [id] }, duration: '1h' });
        return id;
      },
    };
  }
  const saveAs050 = (id: string, rule: object, verified = true) =>
    store.addToJournal({
      at: at(0),
      by: 'plain',
      verified,
      kind: 'rule.saved',
      subject: id,
      content: { from: null, scope: EVERYTHING, usesContents: false, ...rule },
    });
  return { store, start, saveAs050 };
}

it('keeps the ID, author, scope, decisions and silences of a rule whose search another account edits', async () => {
  const { post, listed, decide, silenced } = await (await network()).start();
  await post('rules', { ...SALES, includesPast: true }, 'org2');
  const id = await decide();
  expect(await (await post('rules', { ...SALES, search: TRADES, replaces: id })).json()).toMatchObject({ id });
  expect(await listed('org2')).toMatchObject([
    { id, search: TRADES, author: { by: 'org2' }, saved: { by: 'regulator' }, outcome: { total: 2, open: 1 } },
  ]);
  expect(await silenced()).toEqual([id]);
});

it('keeps the decisions and silences of a rule that 0.5.0 stored', async () => {
  const { start, saveAs050 } = await network();
  await saveAs050('00000000000a', { ...SALES, search: 'state:failed' });
  await saveAs050('00000000000b', { ...SALES, replaces: '00000000000a' });
  const { post, listed, decide, silenced } = await start();
  const id = await decide();
  await post('rules', { ...SALES, search: TRADES, replaces: id });
  expect(await listed()).toMatchObject([
    { id: '00000000000b', author: { by: 'plain' }, outcome: { total: 3, open: 2 } },
  ]);
  expect(await silenced()).toEqual([id]);
});

it('does not take a rule from an author without the right to see contents', async () => {
  const { post, listed } = await (await network()).start();
  await post('rules', SALES, 'plain');
  const { id: replaces } = (await listed())[0]!;
  const refused = await post('rules', { ...LARGE, replaces });
  expect([refused.status, await refused.text()]).toEqual([400, expect.stringContaining('its author plain')]);
  await post('rules', { ...SALES, search: 'basic', replaces });
  expect(await listed('plain')).toMatchObject([{ id: replaces, search: 'basic' }]);
});

it('does not take a rule from an author whose rights 0.5.0 did not store', async () => {
  const { start, saveAs050 } = await network();
  const replaces = '00000000000a';
  await saveAs050(replaces, SALES);
  const { post, listed } = await start();
  await post('rules', { ...SALES, search: 'basic', replaces });
  const refused = await post('rules', { ...LARGE, replaces });
  expect([refused.status, await refused.text()]).toEqual([400, expect.stringContaining('its author plain')]);
  expect(await listed('plain')).toMatchObject([{ id: replaces, search: 'basic' }]);
});

it('lets a rule of 0.5.0 test contents if it was saved without sign-in, or already tests them', async () => {
  const { start, saveAs050 } = await network();
  await saveAs050('00000000000a', SALES, false);
  await saveAs050('00000000000b', { ...LARGE, usesContents: true });
  const { post, listed } = await start();
  for (const { id: replaces, name } of await listed()) {
    expect((await post('rules', { ...LARGE, name, search: 'Price>2000', replaces })).status).toBe(200);
  }
  expect(await listed()).toMatchObject([{ usesContents: true }, { usesContents: true }]);
});

it('keeps the ID that 0.5.0 gave a rule of the file when its search changes, and then its name', async () => {
  const { start } = await network();
  const id = await (await start([SALES])).decide();
  expect(id).toBe('44928e6c45fa');
  const renamed = { ...SALES, name: 'Trades', search: TRADES };
  for (const rule of [{ ...SALES, search: TRADES }, renamed]) {
    const { listed, silenced } = await start([rule]);
    expect(await listed()).toMatchObject([{ ...rule, id, outcome: { total: 3, open: 2 } }]);
    expect(await silenced()).toEqual([id]);
  }
  const [again, kept] = await (await start([SALES, renamed])).listed();
  expect([again!.id === id, again!.outcome!.open, kept!.id]).toEqual([false, 1, id]);
});

it('keeps a rule of the file hidden that was on contents, and writes nothing while the file stays the same', async () => {
  const { start, store } = await network();
  await start([LARGE]);
  const edited = [{ ...LARGE, search: SALES.search }];
  await start(edited);
  const { length } = await store.journal(0);
  expect(await (await start(edited)).listed('plain')).toEqual([]);
  expect(await store.journal(0)).toHaveLength(length);
});

it('calls the alerts of new rules by their names, and lets none begin before its rule', async () => {
  await using webhook = await AlertWebhook.start();
  const { post, alerts } = await (await network()).start([{ ...LARGE, name: 'In the file' }], webhook);
  await post('rules', { ...SALES, includesPast: true });
  await post('rules', { ...LARGE, includesPast: true });
  await expect.poll(async () => (await alerts()).length).toBe(3);
  const shown = Object.fromEntries((await alerts()).map(({ summary, since }) => [summary, since]));
  expect(shown).toEqual({
    'Rule “In the file” has new findings': null,
    'Rule “Large for Zoe” has new findings': null,
    'Rule “Sales” has new findings: 1': new Date(START + NOW).toISOString(),
  });
  for (const summary of Object.keys(shown)) {
    const sent = await webhook.alert(({ annotations }) => annotations['summary'] === summary);
    expect(sent).toMatchObject({ startsAt: expect.toSatisfy((time: string) => Date.parse(time) >= START + NOW) });
  }
});

it('sends the name of a rule on contents from 0.5.0 only after it was saved again or renamed', async () => {
  const { start, store, saveAs050 } = await network();
  await saveAs050('00000000000a', { ...LARGE, usesContents: true });
  await store.append([], new Map([[`${ALERT_OUTBOX_PREFIX}earlier`, '{}']]));
  await using webhook = await AlertWebhook.start();
  const ofFile = { ...LARGE, name: 'Zoe in the file' };
  const { listed, alerts, post } = await start([ofFile], webhook);
  for (const { id } of await listed()) {
    await webhook.alert(({ annotations }) => annotations['summary'] === `Rule ${id} has new findings`);
  }
  expect(JSON.stringify(webhook.told)).not.toContain('Zoe');
  expect((await alerts()).filter(({ summary }) => summary.includes('Zoe'))).toHaveLength(2);
  await post('rules', { ...LARGE, replaces: '00000000000a' });
  const areSent = async (rules: readonly FileRule[]) =>
    (await (await start(rules)).listed()).map((one) => one.isNameSent);
  expect(await areSent([ofFile])).toEqual([false, true]);
  expect(await areSent([{ ...ofFile, name: 'Large' }])).toEqual([true, true]);
});
