import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { HOUR_MS } from '#base/timeUnits.ts';
import type { Question } from '#ledger/questions/question.ts';
import { blockRecords, START } from '#store/conformance/exampleRecords.ts';
import { StoreError } from '#store/errors.ts';
import { EngineClient } from '#store/questions/engineClient.ts';
import { AlertWebhook } from '#test/kit/monitoring/alertWebhook.ts';
import { type LedgerTransaction, ledgerWithContents, txIdAt } from '#test/kit/server/ledgerWithContents.ts';
import { replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { SEEN_ROWS_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import type { Principal } from '../../http/principal.ts';
import { RuleList } from '../schemas.ts';
import { MIN_PAUSE_MS } from './questionWatch.ts';
import { MAX_WATCHED_ROWS } from './readRows.ts';

const USERS = {
  holder: { name: 'holder', role: 'operator', contents: true },
  administrator: { name: 'administrator', role: 'administrator' },
  org1: { name: 'org1', role: 'operator', contents: true, visibility: { organizations: ['Org1MSP'], channels: null } },
} as const satisfies Record<string, Principal>;
type User = keyof typeof USERS;

const records = (name: string) => ({ chaincode: 'basic', of: 'records', name }) as const;
const UNLICENSED = {
  from: records('shipment'),
  joins: [{ as: 'licence', table: records('licence'), on: [{ column: 'key', equals: 'shipment' }], keep: 'unmatched' }],
  where: [{ column: 'buyer', is: 'differs', value: 'Zoe' }],
} satisfies Question;
const HEAVY = { from: records('shipment'), where: [{ column: 'tons', is: 'above', value: 50 }] } satisfies Question;

const shipment = (n: number, tons: number | string = 1, buyer = 'Mill'): LedgerTransaction => ({
  writes: { [`shipment-${n}`]: { buyer, tons } },
});
const licence = (n: number): LedgerTransaction => ({ writes: { [`licence-${n}`]: { shipment: `shipment-${n}` } } });

let ledger: LedgerTransaction[];
beforeEach(() => {
  ledger = [shipment(1), licence(1), shipment(2)];
  vi.useFakeTimers({ toFake: ['Date'], now: START + 48 * HOUR_MS });
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const authorize = (request: { get(name: string): string | undefined }) => USERS[request.get('x-user') as User];

async function serve(...[options, , wrap]: Parameters<typeof testServer>) {
  const server = await testServer({ authorize, ...options }, ledgerWithContents(ledger), wrap);
  let stopping: Promise<void> | undefined;
  const stop = () => (stopping ??= server.stop());
  onTestFinished(stop);
  return { ...server, stop };
}

async function ask(server: TestServer, path: string, body?: object, user: User = 'holder') {
  const response = await fetch(`${server.url}/api/v1/${path}`, {
    headers: { 'x-user': user, 'content-type': 'application/json' },
    ...(body !== undefined && { method: 'POST', body: JSON.stringify(body) }),
  });
  return { status: response.status, text: await response.text() };
}

async function addRule(server: TestServer, question: Question, more = {}, user: User = 'holder'): Promise<string> {
  const { status, text } = await ask(
    server,
    'rules',
    { name: 'Not for Zoe', severity: 'error', question, ...more },
    user,
  );
  expect(status, text).toBe(200);
  return (JSON.parse(text) as { id: string }).id;
}

const ruleOf = async (server: TestServer, user?: User) =>
  RuleList.parse(JSON.parse((await ask(server, 'rules', undefined, user)).text)).items[0]!;
const hasAlert = async (server: TestServer) => (await ask(server, 'alerts')).text.includes('FtlRuleMatched');

/** Waits for the rule's answer about the whole ledger. The clock moves, because rules pause between their answers. */
async function answered(server: TestServer, user?: User) {
  return vi.waitFor(
    async () => {
      vi.setSystemTime(Date.now() + MIN_PAUSE_MS);
      const { outcome } = await ruleOf(server, user);
      expect(outcome?.answer?.blocks[0]?.block).toBe(ledger.length);
      return outcome!;
    },
    { timeout: 20_000 },
  );
}

async function commit(server: TestServer, ...transactions: LedgerTransaction[]) {
  ledger.push(...transactions);
  await server.add(ledgerWithContents(ledger));
  return answered(server);
}

const rowsOf = ({ findings }: Awaited<ReturnType<typeof answered>>) =>
  findings.map(({ row }) => row?.cells?.join(' ') ?? row?.state);

it('notifies of a new row with the name of the rule and no value, and not of the rows that it began with', async () => {
  await using webhook = await AlertWebhook.start();
  const push = { urls: [webhook.url], format: 'webhook', network: null, pageUrl: 'https://ftl' } as const;
  const server = await serve({ monitoring: { push } });
  const id = await addRule(server, UNLICENSED, { name: 'Unlicensed' });
  expect(await ruleOf(server)).toMatchObject({
    question: { from: { channel: 'mychannel' } },
    outcome: { total: 0, answer: { count: 1, earlier: 1 } },
  });
  expect(await hasAlert(server)).toBe(false);

  // Nobody opens a page, so the server must ask by itself.
  ledger.push(shipment(2, 7), shipment(3));
  await server.add(ledgerWithContents(ledger));
  const clock = setInterval(() => vi.isFakeTimers() && vi.setSystemTime(Date.now() + MIN_PAUSE_MS), 500);
  onTestFinished(() => clearInterval(clock));
  expect(await webhook.alert(({ labels }) => labels['rule'] === id)).toMatchObject({
    labels: { alertname: 'FtlRuleMatched', severity: 'critical' },
    annotations: { summary: 'Rule “Unlicensed” has new findings' },
    generatorURL: `https://ftl/rules?rule=${id}`,
  });
  const { findings } = await answered(server);
  expect(findings).toMatchObject([{ isOpen: true, row: { cells: ['shipment-3'], txId: txIdAt(5) } }]);
  await ask(server, 'acknowledgements', { subject: { type: 'rule_finding', id: findings[0]!.id } });
  await webhook.alert(({ labels, status }) => labels['rule'] === id && status === 'resolved');
  const kept = [webhook.told, server.log, [...(await server.store.checkpoints(SEEN_ROWS_PREFIX))]];
  expect(JSON.stringify(kept)).not.toMatch(/Zoe|shipment|Mill/);
}, 60_000);

it('lists the rows that it began with on request, without an alert', async () => {
  const server = await serve();
  await addRule(server, UNLICENSED, { includesPast: true });
  expect((await answered(server)).findings).toMatchObject([{ row: { cells: ['shipment-2'], isEarlier: true } }]);
  expect(await hasAlert(server)).toBe(false);
});

it('keeps the finding of a row that leaves, and raises another when an old row loses its match', async () => {
  const server = await serve();
  await addRule(server, UNLICENSED);
  const [first] = (await commit(server, shipment(3))).findings;
  await ask(server, 'acknowledgements', { subject: { type: 'rule_finding', id: first!.id } });
  expect(rowsOf(await commit(server, licence(3)))).toEqual(['left']);
  expect(await hasAlert(server)).toBe(false);
  const outcome = await commit(server, { writes: { 'licence-3': null } });
  expect([rowsOf(outcome), outcome.open, await hasAlert(server)]).toEqual([['shipment-3', 'left'], 1, true]);
});

it('keeps the findings of a rule whose question is edited, and alerts on no row that only the edit brings', async () => {
  const server = await serve();
  const id = await addRule(server, HEAVY, {}, 'org1');
  const [first] = (await commit(server, shipment(3, 60), shipment(4, 20), { ...shipment(5, 20), msp: 'Org2MSP' }))
    .findings;
  await ask(server, 'acknowledgements', { subject: { type: 'rule_finding', id: first!.id } });
  expect(await addRule(server, { ...HEAVY, where: [{ ...HEAVY.where[0]!, value: 10 }] }, { replaces: id })).toBe(id);
  expect((await ruleOf(server, 'org1')).outcome).toMatchObject({
    findings: [{ id: first!.id, isOpen: false }],
    answer: { count: 2, earlier: 1 },
  });
  expect(rowsOf(await commit(server, shipment(6, 20)))).toEqual(['shipment-6', 'shipment-3']);
});

it('raises one finding for a group whose total passes a limit, however it grows afterwards', async () => {
  const server = await serve();
  await addRule(server, {
    from: records('shipment'),
    groupBy: [{ column: 'buyer' }],
    totals: [{ as: 'sum', total: 'sum', column: 'tons' }],
    having: [{ column: 'sum', is: 'above', value: 100 }],
  });
  expect(rowsOf(await commit(server, shipment(3, 98)))).toEqual([]);
  expect(rowsOf(await commit(server, shipment(4, 1)))).toEqual(['Mill']);
  expect(rowsOf(await commit(server, shipment(5, 30), shipment(6, 101, 'Harbour')))).toEqual(['Harbour', 'Mill']);
});

it('accuses nobody while the other table may lack rows, and counts the rows that it could not judge', async () => {
  const server = await serve();
  await addRule(server, UNLICENSED);
  const outcome = await commit(server, { ...licence(3), missing: 'contents' }, shipment(3));
  expect(outcome).toMatchObject({ total: 0, answer: { count: 0, cannotTell: 2 }, omissions: [{ kind: 'contents' }] });
  expect(await hasAlert(server)).toBe(false);
});

it('judges the collected blocks while logs show a later one, and says that it lacks that block', async () => {
  const server = await serve();
  await addRule(server, UNLICENSED);
  await server.add(blockRecords({ number: ledger.length + 2, txs: {}, header: false }));
  const outcome = await commit(server, shipment(3));
  expect([rowsOf(outcome), outcome.omissions]).toMatchObject([['shipment-3'], [{ kind: 'blocks' }]]);
});

it('tells a row that is in doubt from one that has left', async () => {
  const server = await serve();
  await addRule(server, HEAVY);
  await commit(server, shipment(3, 60), shipment(4, 60));
  expect(rowsOf(await commit(server, shipment(3, 'n/a'), shipment(4, 1)))).toEqual(['unknown', 'left']);
  expect(rowsOf(await commit(server, shipment(3, 70), shipment(4, 70)))).toEqual(['shipment-4', 'shipment-3', 'left']);
});

it('gives the same findings on two servers, and after a restart adds only the rows that came meanwhile', async () => {
  const folder = temporaryFolder();
  onTestFinished(() => folder.remove());
  const storeFile = join(folder.path, 'ftl.db');
  const [one, other] = [await serve({ storeFile }), await serve({ storeFile })];
  const id = await addRule(one, UNLICENSED);
  const { findings } = await commit(one, shipment(3));
  expect([findings.length, (await answered(other)).findings]).toEqual([1, findings]);
  await Promise.all([one.stop(), other.stop()]);

  vi.setSystemTime(Date.now() + 5 * HOUR_MS);
  ledger.push(shipment(4));
  const restarted = await serve({ storeFile });
  const outcome = await answered(restarted);
  expect([rowsOf(outcome), outcome.findings[1]]).toEqual([['shipment-4', 'shipment-3'], findings[0]]);
  expect(await hasAlert(restarted)).toBe(true);

  await ask(restarted, 'rules/removals', { id });
  await ask(restarted, 'rules');
  await expect.poll(async () => [...(await restarted.store.checkpoints(SEEN_ROWS_PREFIX)).values()]).toEqual(['null']);
});

it('asks again only after its pause, and only if its tables have changed', async () => {
  const server = await serve();
  await addRule(server, UNLICENSED);
  await commit(server, shipment(3));
  const requests = vi.spyOn(EngineClient.prototype, 'request');
  ledger.push({ ...shipment(4), code: 'MVCC_READ_CONFLICT' });
  await server.add(ledgerWithContents(ledger));
  for (const pause of [HOUR_MS, HOUR_MS]) {
    vi.setSystemTime(Date.now() + pause);
    await ruleOf(server);
  }
  ledger.push(shipment(5));
  await server.add(ledgerWithContents(ledger));
  expect((await ruleOf(server)).outcome?.total).toBe(1);
  expect(requests).not.toHaveBeenCalled();
  expect((await answered(server)).total).toBe(2);
});

it('says why a rule of the file cannot be answered, and alerts on the first row of a table that appears', async () => {
  const server = await serve({
    rules: [{ name: 'Recalls', search: '', severity: 'error', question: { from: records('recall') } }],
  });
  await expect
    .poll(() => ruleOf(server), { timeout: 20_000 })
    .toMatchObject({ outcome: null, hasFailed: true, refusal: { message: expect.stringContaining('recall') } });
  expect((await ask(server, 'inbox')).text).toContain('Recalls');
  expect(JSON.stringify(server.log)).not.toContain('recall');
  expect(rowsOf(await commit(server, { writes: { 'recall-1': { lot: 1 } } }))).toEqual(['recall-1']);
  expect([(await ruleOf(server)).hasFailed, await hasAlert(server)]).toEqual([false, true]);
});

it('says that it cannot remember its rows in a read-only store, and still finds new ones', async () => {
  const readOnly = replacing({ append: () => Promise.reject(new StoreError('read_only', 'read-only')) });
  const server = await serve(
    { rules: [{ name: 'Heavy', search: '', severity: 'info', question: HEAVY }] },
    [],
    readOnly,
  );
  await answered(server);
  expect(await commit(server, shipment(3, 60))).toMatchObject({
    findings: [{ row: { isEarlier: false } }],
    answer: { isRemembered: false },
  });
});

it('refuses a question that is pinned, wrong or too large, or that cannot gain a row', async () => {
  const parts = Array.from({ length: Math.sqrt(MAX_WATCHED_ROWS) + 1 }, (_, n) => [`part-${n}`, { lot: 'a' }] as const);
  ledger.push({ writes: Object.fromEntries(parts) });
  const server = await serve();
  const pairs = [{ as: 'other', table: records('part'), on: [{ column: 'lot', equals: 'lot' }] }];
  for (const [more, reason] of [
    [{ question: { ...HEAVY, block: 1 } }, 'remove `block` and `time`'],
    [{ question: { ...HEAVY, undecided: true } }, 'remove `undecided`'],
    [{ question: { ...HEAVY, totals: [{ as: 'n', total: 'count' }] } }, 'exactly one row'],
    [{ question: HEAVY, search: 'state:valid' }, 'has no search'],
    [{ question: { from: records('shipmnet') } }, 'shipmnet'],
    [{ question: { from: records('part'), joins: pairs } }, 'a rule watches at most'],
  ] as const) {
    expect(await ask(server, 'rules', { name: 'A', severity: 'info', ...more })).toEqual({
      status: 400,
      text: expect.stringContaining(reason),
    });
  }
});

it('answers a limited account from what it may see, and shows a rule only to accounts that see as much', async () => {
  const server = await serve();
  const rule = { name: 'A', severity: 'info', question: HEAVY };
  expect((await ask(server, 'rules', rule, 'administrator')).status).toBe(403);
  await addRule(server, HEAVY, { name: 'Own' }, 'org1');
  const id = await addRule(server, HEAVY);
  expect(rowsOf(await commit(server, { ...shipment(3, 60), msp: 'Org2MSP' }, shipment(4, 60)))).toEqual(['shipment-4']);
  await expect.poll(async () => (await ask(server, 'rules')).text, { timeout: 20_000 }).toContain('shipment-3');
  for (const user of ['org1', 'administrator'] as const) {
    for (const path of ['rules', 'alerts', 'inbox']) {
      expect((await ask(server, path, undefined, user)).text).not.toMatch(new RegExp(`${id}|Zoe|shipment-3`));
    }
  }
});
