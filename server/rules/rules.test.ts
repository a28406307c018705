import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { exampleContents, storedContents } from '#store/conformance/contentsSuite.ts';
import { at, record, START, txIdOf } from '#store/conformance/exampleRecords.ts';
import { AlertWebhook } from '#test/kit/monitoring/alertWebhook.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import type { z } from 'zod';
import type { Principal } from '../http/principal.ts';
import type { RuleList } from './schemas.ts';

const ofOrg = (msp: string) => ({ organizations: [msp], channels: null });
const USERS = {
  holder: { name: 'holder', role: 'operator', contents: true },
  administrator: { name: 'administrator', role: 'administrator' },
  reader: { name: 'reader', contents: true },
  org1: { name: 'org1', role: 'operator', contents: true, visibility: ofOrg('Org1MSP') },
  org1Plain: { name: 'org1Plain', role: 'operator', visibility: ofOrg('Org1MSP') },
  org2: { name: 'org2', role: 'operator', contents: true, visibility: ofOrg('Org2MSP') },
} as const satisfies Record<string, Principal>;
type User = keyof typeof USERS;

/** A transfer that peers of both organisations endorsed, so both see it. */
function transfer(number: number, client: string, Value: number, minute = number) {
  const [msp = '', name = ''] = client.split('/');
  const [ms, txId] = [minute * 60_000, txIdOf(`a${number}`)];
  const endorsers = ['Org1MSP', 'Org2MSP'].map((own) => ({
    id: `${own}/peer0`,
    kind: 'peer' as const,
    msp: own,
    name: 'peer0',
  }));
  const sender = { id: client, kind: 'client', msp, name } as const;
  const call = { chaincode: 'basic', function: 'Transfer', code: 'VALID', sender, endorsers, client_time: at(ms) };
  return [
    record({
      ...call,
      ms,
      point: 'block.tx',
      source: 'block',
      channel: 'mychannel',
      tx_id: txId,
      block: { number },
      tx_index: 0,
    }),
    storedContents(
      exampleContents('', { Value, Owner: 'Zoe' }, { txId, block: number, msp, time: at(ms), arguments: [] }),
    ),
  ];
}

const LARGE = { name: 'Large for Zoe', search: 'Value>1000', severity: 'error', includesPast: true };
const THRESHOLD = { moreThan: 2, within: '1h', per: 'client' };

let server: TestServer;
let webhook: AlertWebhook;
beforeEach(async () => {
  webhook = await AlertWebhook.start();
  const push = { urls: [webhook.url], format: 'webhook', network: null, pageUrl: 'https://ftl' } as const;
  vi.useFakeTimers({ toFake: ['Date'], now: START + 10 * 60_000 });
  const rules = [{ name: 'Of Org2', search: 'org:Org2MSP', severity: 'info' } as const];
  server = await testServer(
    { authorize: (request) => USERS[request.get('x-user') as User], rules, monitoring: { push } },
    [
      ...[1, 2, 3].flatMap((number) => transfer(number, 'Org1MSP/Ann', 5000)),
      ...transfer(4, 'Org1MSP/Ann', 5),
      ...transfer(5, 'Org2MSP/Bob', 5000),
    ],
  );
});
afterEach(async () => {
  vi.useRealTimers();
  await server.stop();
  await webhook[Symbol.asyncDispose]();
});

interface Answer<T> {
  readonly status: number;
  readonly text: string;
  readonly body: T;
}

async function ask<T = Record<string, unknown>>(user: User, path: string, body?: object): Promise<Answer<T>> {
  const response = await fetch(`${server.url}/api/v1/${path}`, {
    headers: { 'x-user': user, 'content-type': 'application/json' },
    ...(body !== undefined && { method: 'POST', body: JSON.stringify(body) }),
  });
  const text = await response.text();
  return { status: response.status, text, body: (path.endsWith('.csv') ? null : JSON.parse(text)) as T };
}
const rulesOf = async (user: User) => (await ask<z.infer<typeof RuleList>>(user, 'rules')).body.items;
const totalAbove = async (limit: string) =>
  (await ask('holder', `rules/preview?sum=write.Value&moreThan=${limit}`)).body['total'];
const alertsOf = async (user: User) =>
  (await ask<{ items: { name: string; summary: string }[] }>(user, 'alerts')).body.items.flatMap(({ name, summary }) =>
    name === 'FtlRuleMatched' ? [summary] : [],
  );

test('previews past matches, raises findings only from the time when the rule is saved, and forgets a removed rule', async () => {
  const preview = await ask('reader', 'rules/preview?search=Value>1000&moreThan=2');
  expect(preview.body).toMatchObject({ matches: 4, total: 1, findings: [{ subject: 'Org1MSP/Ann', count: 3 }] });
  const { id } = (await ask('holder', 'rules', { ...LARGE, includesPast: false, threshold: THRESHOLD })).body;
  expect((await rulesOf('reader'))[1]).toMatchObject({
    id,
    saved: { by: 'holder' },
    outcome: { matches: 4, total: 0 },
  });
  await server.add([11, 12].flatMap((number) => transfer(number, 'Org2MSP/Bob', 2000)));
  expect((await rulesOf('reader'))[1]?.outcome).toMatchObject({
    matches: 6,
    findings: [{ subject: 'Org2MSP/Bob', count: 3 }],
  });
  expect((await ask('reader', 'rules/removals', { id })).status).toBe(403);
  expect((await ask('holder', 'rules/removals', { id })).status).toBe(200);
  const [ofFile, ...others] = await rulesOf('reader');
  expect([ofFile?.saved, ofFile?.outcome?.total, others]).toEqual([null, 3, []]);
  expect((await ask('holder', 'rules/removals', { id: ofFile?.id })).text).toContain('Change or remove it there');
});

test('raises a finding and an alert for a transition, also in later blocks, and only for users who may see contents', async () => {
  const changes = { channel: 'mychannel', chaincode: 'basic' };
  const rule = { ...LARGE, name: 'Devalued', search: 'field:Value before:5000 after<100', changes };
  const preview = `rules/preview?changes=basic&search=${rule.search}`;
  expect((await ask('administrator', preview)).status).toBe(403);
  expect((await ask('administrator', 'rules', rule)).status).toBe(403);
  expect((await ask('reader', preview)).body).toMatchObject({
    matches: 1,
    findings: [{ subject: 'Org1MSP/Ann', transactions: [{ txId: txIdOf('a4'), key: 'item22', block: { number: 4 } }] }],
  });
  const { id } = (await ask('holder', 'rules', rule)).body;
  expect((await rulesOf('reader'))[1]).toMatchObject({ id, changes, usesContents: true, outcome: { total: 1 } });
  await server.add([...transfer(6, 'Org2MSP/Bob', 7), ...transfer(7, 'Org2MSP/Bob', 8)]);
  const findings = (await rulesOf('reader'))[1]?.outcome?.findings;
  expect(findings?.map(({ transactions }) => transactions[0]?.txId)).toEqual([txIdOf('a6'), txIdOf('a4')]);
  expect(await alertsOf('holder')).toContain('Rule “Devalued” has new findings');
  expect(await rulesOf('administrator')).toHaveLength(1);
});

test('says that a rule on changes may be incomplete, and refuses one that cannot work', async () => {
  const rule = { ...LARGE, search: 'field:Value', changes: { channel: 'mychannel', chaincode: 'other' } };
  expect((await ask('holder', 'rules', { ...rule, search: '(field:Value' })).status).toBe(400);
  const threshold = { ...THRESHOLD, sum: 'write.Value' };
  expect((await ask('holder', 'rules', { ...rule, threshold })).text).toContain('has no sum');
  await ask('holder', 'rules', rule);
  expect((await rulesOf('reader'))[1]?.outcome).toMatchObject({ matches: 0, omissions: [{ kind: 'contents' }] });
  expect(
    (await ask('reader', `report?appendix=true&quotes=true&from=${at(0)}&to=${at(9 * 60_000)}`)).body,
  ).toMatchObject({
    appendix: { rules: [{ isPartial: false }, { total: 0, isPartial: true }] },
  });
  const limited = await ask('org2', 'rules/preview?changes=basic&search=field:Value before:5');
  expect(limited.body).toMatchObject({ matches: 0, omissions: expect.arrayContaining([{ kind: 'hidden' }]) });
});

test('raises a finding above a sum, and keeps it from alerts and from users without the right to see contents', async () => {
  // All these transfers use one key.
  const threshold = { ...THRESHOLD, sum: 'write.Value', moreThan: 15_004.5, everyWrite: true };
  const rule = { ...LARGE, search: 'function:Transfer', threshold };
  expect((await ask('administrator', 'rules', rule)).status).toBe(403);
  const limits = ['15005&everyWrite=true', '15004&everyWrite=true', '15004'];
  expect(await Promise.all(limits.map(totalAbove))).toEqual([0, 1, 0]);
  expect((await ask('org2', 'rules/preview?sum=write.Value&moreThan=1&per=all')).body).toMatchObject({
    unsummed: 4,
    findings: [{ sum: '5000' }],
  });
  await ask('holder', 'rules', rule);
  expect((await rulesOf('holder'))[1]?.outcome?.findings).toMatchObject([
    { subject: 'Org1MSP/Ann', count: 4, sum: '15005' },
  ]);
  expect(await rulesOf('administrator')).toHaveLength(1);
  expect(await alertsOf('holder')).toContain('Rule “Large for Zoe” has new findings');
});

test('adds only the values of a transaction that the search of a rule asks about', async () => {
  const items = [
    { to: 'ann', net: 2 },
    { to: 'bob', net: 70 },
  ];
  const batch = exampleContents('', { items }, { txId: txIdOf('a4'), block: 4, time: at(4 * 60_000), arguments: [] });
  await server.store.append([storedContents(batch)]);
  await server.store.refresh();
  const { body } = await ask('holder', 'rules/preview?search=items.to:ann&sum=items.net&moreThan=1');
  expect(body).toMatchObject({ findings: [{ sum: '2' }] });
});

test('keeps the ID, scope and acknowledgements of an edited rule with the same search, and includes past matches on request', async () => {
  const { id } = (await ask('org1', 'rules', { ...LARGE, includesPast: false })).body;
  expect(await rulesOf('org1')).toMatchObject([{ outcome: { total: 0 } }]);
  await ask('org1', 'rules', { ...LARGE, replaces: id });
  const subject = { type: 'rule_finding', id: (await rulesOf('org1'))[0]?.outcome?.findings[0]?.id };
  await ask('org1', 'acknowledgements', { subject });
  await ask('holder', 'rules', { name: 'Large', search: LARGE.search, severity: 'info', replaces: id });
  expect(await rulesOf('org1')).toMatchObject([
    { id, name: 'Large', severity: 'info', saved: { by: 'holder' }, outcome: { total: 3, open: 2 } },
  ]);
});

test('keeps the notes on a contents rule hidden when an edit removes its condition on contents', async () => {
  const { id } = (await ask('holder', 'rules', LARGE)).body;
  const [ofFile, saved] = await rulesOf('holder');
  const subject = { type: 'rule_finding', id: saved?.outcome?.findings[0]?.id };
  await ask('holder', 'acknowledgements', { subject, note: 'About Zoe' });
  const edit = async (user: User, replaces = id) =>
    (await ask(user, 'rules', { ...LARGE, search: 'state:valid', replaces })).status;
  expect([await edit('reader'), await edit('administrator'), await edit('holder', ofFile?.id)]).toEqual([
    403, 404, 400,
  ]);
  expect([await edit('holder'), await edit('holder')]).toEqual([200, 200]);
  expect((await rulesOf('holder')).slice(1)).toMatchObject([{ id, search: 'state:valid', outcome: { open: 4 } }]);
  expect((await ask('administrator', 'acknowledgements')).text).not.toContain('Zoe');
});

test('counts only the findings of a time range or of an organisation, if the query names one', async () => {
  await ask('holder', 'rules', LARGE);
  const totalOf = async (query: string) =>
    (await ask<z.infer<typeof RuleList>>('holder', `rules?${query}`)).body.items[1]?.outcome?.total;
  const queries = ['', `from=${at(120_000)}&to=${at(300_000)}`, 'organization=Org2MSP', `to=${at(60_000)}`];
  expect(await Promise.all(queries.map(totalOf))).toEqual([4, 2, 1, 0]);
});

test("alerts on a new transaction's finding even if no page is open, and resolves the alert on acknowledgement", async () => {
  const { id } = (await ask('holder', 'rules', { name: 'Of Eve', search: 'client:Org1MSP/Eve', severity: 'warning' }))
    .body;
  await server.add(transfer(11, 'Org1MSP/Eve', 1, 10));
  // Keep the fake clock moving, because rules are evaluated again only as time passes.
  const clock = setInterval(() => vi.isFakeTimers() && vi.setSystemTime(Date.now() + 5000), 1000);
  onTestFinished(() => clearInterval(clock));
  await webhook.alert(({ labels, status }) => labels['rule'] === id && status === 'firing');
  const subject = { type: 'rule_finding', id: (await rulesOf('holder'))[1]?.outcome?.findings[0]?.id };
  expect((await ask('holder', 'acknowledgements', { subject })).status).toBe(200);
  expect(await webhook.alert(({ labels, status }) => labels['rule'] === id && status === 'resolved')).toMatchObject({
    annotations: { summary: 'Rule “Of Eve” has new findings: 1' },
  });
});

test('fires an alert until the findings are acknowledged or an hour old', async () => {
  const [rule] = await rulesOf('administrator');
  expect(await alertsOf('administrator')).toEqual(['Rule “Of Org2” has new findings: 1']);
  const subject = { type: 'rule_finding', id: rule?.outcome?.findings[0]?.id };
  await ask('administrator', 'acknowledgements', { subject });
  expect((await rulesOf('administrator'))[0]?.outcome).toMatchObject({ open: 0, findings: [{ isOpen: false }] });
  expect(await alertsOf('administrator')).toEqual([]);
  await ask('administrator', 'acknowledgements', { subject, acknowledged: false });
  await rulesOf('administrator');
  expect(await alertsOf('administrator')).toHaveLength(1);
  vi.setSystemTime(START + 66 * 60_000);
  expect(await alertsOf('administrator')).toEqual([]);
  expect((await ask('holder', 'follow-ups', { subject: { ...subject, id: `${rule?.id}-0` } })).status).toBe(404);
});

test('sends only the name in the alert of a rule on contents, and sends no alert for the rule of a limited account', async () => {
  const limited = (await ask<{ id: string }>('org1', 'rules', { ...LARGE, name: 'Limited' })).body.id;
  const { id } = (await ask('holder', 'rules', { ...LARGE, name: 'Large' })).body;
  expect(await webhook.alert(({ labels }) => labels['rule'] === id)).toMatchObject({
    labels: { alertname: 'FtlRuleMatched', severity: 'critical' },
    annotations: { summary: 'Rule “Large” has new findings' },
    startsAt: new Date(START + 10 * 60_000).toISOString(),
    generatorURL: `https://ftl/rules?rule=${String(id)}`,
  });
  expect(JSON.stringify(webhook.told)).not.toMatch(new RegExp(`Zoe|Value|Ann|${limited}`));
});

test.each([
  { author: 'holder', matches: 4, hiddenFrom: ['administrator', 'org1', 'org1Plain', 'org2'] },
  { author: 'org1', matches: 3, hiddenFrom: ['administrator', 'org1Plain', 'org2'] },
] as const)('hides a rule on contents by $author from $hiddenFrom', async ({ author, matches, hiddenFrom }) => {
  const id = (await ask<{ id: string }>(author, 'rules', LARGE)).body.id;
  const outcome = (await rulesOf('reader')).find((rule) => rule.id === id)?.outcome;
  expect(outcome?.matches).toBe(matches);
  const subject = { type: 'rule_finding', id: outcome?.findings[0]?.id };
  for (const path of ['acknowledgements', 'follow-ups']) {
    expect((await ask(author, path, { subject, note: 'About Zoe' })).status).toBe(200);
    expect((await ask(author, path)).text).toContain('About Zoe');
  }
  expect(await alertsOf(author)).toContain('Rule “Large for Zoe” has new findings');
  for (const user of hiddenFrom) {
    for (const path of ['rules', 'alerts', 'acknowledgements', 'follow-ups', 'follow-ups.csv']) {
      const { status, text } = await ask(user, path);
      expect([user, path, status, new RegExp(`Zoe|Value|${id}`).test(text)]).toEqual([user, path, 200, false]);
    }
    const refused = [
      await ask(user, 'acknowledgements', { subject, acknowledged: false }),
      await ask(user, 'follow-ups', { subject, seen: null }),
      await ask(user, 'rules/removals', { id }),
    ];
    expect(refused.map(({ status }) => status)).toEqual([404, 404, 404]);
  }
  expect(JSON.stringify(server.log)).not.toMatch(/Zoe|Value/);
});

test('a preview searches no contents without the right to see them, and counts no contents or clients of other organisations', async () => {
  for (const search of ['Value>1000', 'content:5000', '-field:Value>1000']) {
    expect((await ask('administrator', `rules/preview?search=${search}`)).status).toBe(403);
    expect((await ask('administrator', 'rules', { ...LARGE, search })).status).toBe(403);
  }
  // Without the right, a word is not searched in contents, even if a later viewer of the rule has the right.
  await ask('administrator', 'rules', { ...LARGE, search: 'Zoe' });
  expect((await rulesOf('holder'))[1]).toMatchObject({ usesContents: false, outcome: { matches: 0 } });
  expect((await ask('holder', 'rules/preview?search=Zoe')).body).toMatchObject({ matches: 5 });
  expect((await ask('org2', 'rules/preview?search=Value>1000')).body).toMatchObject({ matches: 1 });
  expect((await ask('org2', 'rules/preview?moreThan=1')).body).toMatchObject({ matches: 5, unattributed: 4, total: 0 });
});

test.each([
  [{ search: 'status:failed' }, 'did you mean state:failed?'],
  [{ search: 'state:gone' }, 'this state does not exist'],
  [{ search: 'state:failed since:1h' }, 'remove since:'],
  [{ search: 'Value>much' }, 'Compare with a number'],
  [{ search: '' }, 'must not be empty'],
  [{ threshold: { ...THRESHOLD, within: 'an hour' } }, 'from 1s to 31d'],
  [{ name: 'Of Org2' }, 'another rule has this name'],
])('refuses a rule with %j', async (mistake, message) => {
  expect(await ask('holder', 'rules', { ...LARGE, ...mistake })).toMatchObject({
    status: 400,
    text: expect.stringContaining(message) as string,
  });
});

test('says why a rule cannot match: an unknown function, or no stored contents', async () => {
  await server.store.dropContentsBefore(at(3_600_000));
  const { text } = await ask('holder', 'rules/preview?search=function:Tranfer+Value>1000');
  expect(text).toMatch(/no transaction is known to call the function Tranfer.*no contents of transactions are stored/);
});

test('evaluates a rule with boolean operators, and also validates the nested conditions', async () => {
  const preview = (user: User, search: string) => ask(user, `rules/preview?search=${encodeURIComponent(search)}`);
  expect((await preview('holder', 'org:Org2MSP OR NOT Value>1000')).body).toMatchObject({ matches: 2 });
  expect((await preview('holder', 'org:Org2MSP OR Vaule>1000')).text).toContain('Did you mean Value?');
  expect((await preview('holder', 'org:Org2MSP OR since:1h')).text).toContain('a rule applies at all times');
  expect((await preview('org1Plain', 'org:Org2MSP OR NOT Value>1000')).status).toBe(403);
  expect((await preview('org1Plain', 'NOT Zoe')).body).toMatchObject({ matches: 5 });
  await ask('holder', 'rules', { ...LARGE, search: 'state:lost OR Zoe' });
  expect((await rulesOf('holder'))[1]?.outcome?.matches).toBe(5);
  expect(await rulesOf('administrator')).toHaveLength(1);
});

test('says that a rule which was saved as a plain word needs the right to see contents', async () => {
  const content = { name: 'Not Zoe', search: 'Owner!=Zoe', severity: 'info', from: null, usesContents: false };
  await server.store.addToJournal({
    kind: 'rule.saved',
    subject: 'old',
    at: at(0),
    by: 'administrator',
    verified: true,
    content: { ...content, scope: { organizations: null, channels: null } },
  });
  const [, saved] = await rulesOf('holder');
  expect(saved?.outcome?.notices).toMatchObject([
    { message: expect.stringContaining('save it again with that right') },
  ]);
});
