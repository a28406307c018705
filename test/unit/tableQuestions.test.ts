import type { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import type { Question, TableName } from '#ledger/questions/question.ts';
import { at, stored } from '#store/conformance/exampleRecords.ts';
import { CHANNEL, MVCC } from '#store/conformance/keyBlocks.ts';
import { appendAndRefresh } from '#store/conformance/readEverything.ts';
import { MAX_ROWS } from '#store/questions/limits.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { CHAINCODE, MadeLedger } from '../kit/ledger/madeLedger.ts';
import { endEngine, tablesIn } from '../kit/ledger/questions/askTables.ts';
import { compareAnswers, QUESTIONS } from '../kit/ledger/questions/compareAnswers.ts';
import { naiveAnswer, plain } from '../kit/ledger/questions/naiveAnswer.ts';
import { shopScenario } from '../kit/ledger/questions/shop.ts';
import type { WithStore } from '../kit/ledger/reference/compare.ts';
import { BlockCollector } from '../kit/ledger/reference/generator/ledgerRecords.ts';
import { trueLedger } from '../kit/ledger/reference/generator/trueLedger.ts';
import { simulationSeeds } from '../kit/simulation/seeds.ts';

const LEDGERS = 30;

afterAll(() => endEngine());

const inMemory: WithStore = async (use) => {
  const store = await openSqliteStore(':memory:');
  try {
    return await use(store);
  } finally {
    await store.close();
  }
};

test('answers generated questions as plain loops over the true ledger do, or says what it cannot tell', {
  timeout: 600_000,
}, async () => {
  const seeds = simulationSeeds(LEDGERS);
  const { counts, faults } = await compareAnswers(inMemory, seeds);
  expect(faults.length).toBe(0);
  // The comparison proves nothing if omissions or refusals excuse every answer, or if the damage never shows. A few seeds may lack some.
  const wanted = {
    exact: (LEDGERS * QUESTIONS) / 4,
    'damaged rows': 10,
    'damaged totals': 10,
    'incomplete ledger': 10,
    'incomplete table': 1,
  };
  const lacking = Object.entries(wanted).filter(([name, count]) => (counts[name] ?? 0) < count);
  expect(seeds.length < LEDGERS ? [] : lacking).toEqual([]);
});

test('follows new blocks, a new mask and the end of its process between two questions', async () => {
  const blocks = trueLedger(shopScenario(3));
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  using tables = tablesIn(store);
  const question: Question = { from: { chaincode: 'shop', of: 'versions', name: 'order' }, show: ['key', 'amount'] };
  const after = async (count: number, mask: string | null) => {
    const [some, collector] = [blocks.slice(0, count), new BlockCollector(mask)];
    await appendAndRefresh(
      store,
      some.flatMap((block) => collector.records(block)),
    );
    const { rows } = await tables.query(question);
    const truth = naiveAnswer(
      some.flatMap(({ transactions }) => transactions),
      question,
    );
    const hidden = truth.map(([key, amount]) => [key, mask === null || amount === '' ? amount : null]);
    expect(rows.map(({ cells }) => cells.map((text) => text && plain(text)))).toEqual(hidden);
    return rows.length;
  };
  expect(await after(2, null)).toBeLessThan(await after(blocks.length, null));
  await after(blocks.length, 'amount');
  await endEngine();
  await after(blocks.length, 'amount');
});

async function storeWith(...blocks: readonly StoredRecord[][]) {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  await appendAndRefresh(store, blocks.flat());
  return store;
}

const table = (of: TableName['of'], name: string, channel = CHANNEL): TableName => ({
  channel,
  chaincode: CHAINCODE,
  of,
  name,
});
const COUNT = { as: 'rows', total: 'count' } as const;

const attempt = (code: string, msp: string) => ({
  writes: { lot1: { code } },
  event: ['Sold', {}] as const,
  code,
  msp,
});

test('has invalid calls only in their own table, which follows visibility and retention', async () => {
  const made = new MadeLedger();
  const store = await storeWith(
    made.next(attempt('VALID', 'Org1MSP'), attempt(MVCC, 'Org1MSP')),
    made.next(attempt('ENDORSEMENT_POLICY_FAILURE', 'Org2MSP')),
  );
  using tables = tablesIn(store);
  using limited = tablesIn(store, 'Org2MSP');
  const failed: Question = { from: table('invalidCalls', 'all'), show: ['tx.code', 'tx.organization'] };
  const [first, second] = [{ cells: [MVCC, 'Org1MSP'] }, { cells: ['ENDORSEMENT_POLICY_FAILURE', 'Org2MSP'] }];
  expect(await tables.query(failed)).toMatchObject({ rows: [first, second], omissions: [] });
  expect(await tables.query({ ...failed, block: 0 })).toMatchObject({ rows: [], omissions: [] });
  expect(await limited.query(failed)).toMatchObject({ rows: [second], omissions: [{ kind: 'hidden' }] });
  for (const from of [table('calls', ''), table('events', 'Sold'), table('versions', 'lot')]) {
    expect(await tables.query({ from })).toMatchObject({ count: 1, omissions: [] });
  }
  await store.dropContentsBefore(at(1500));
  expect(await tables.query(failed)).toMatchObject({ rows: [second], omissions: [{ kind: 'contents', count: 1 }] });
});

test('joins the records of another channel as they were, and cannot tell if two blocks are close in time', async () => {
  const [lots, sales] = [new MadeLedger(), new MadeLedger()];
  // The blocks of both channels are a second apart. The lot changes in blocks 2 and 4.
  const stages = [null, 'TESTED', null, 'RECALLED', null];
  const store = await storeWith(
    ...stages.map((stage) => lots.next({ writes: stage === null ? {} : { lot1: { stage } } })),
    ...stages.map((_, n) =>
      sales
        .next({ writes: { [`sale${n + 1}`]: { lot: 'lot1' } } })
        .map(({ record }) => stored(JSON.parse(JSON.stringify(record).replaceAll(CHANNEL, 'market')))),
    ),
  );
  using tables = tablesIn(store);
  const question: Question = {
    from: table('records', 'sale', 'market'),
    joins: [{ as: 'then', table: table('records', 'lot'), on: [{ column: 'lot', equals: 'key' }], asItWas: true }],
    show: ['key', ['then', 'stage']],
  };
  expect(await tables.query(question)).toMatchObject({
    rows: [{ cells: ['sale3', 'TESTED'] }, { cells: ['sale5', 'RECALLED'] }],
    omissions: [{ kind: 'undated' }],
  });
  const undecided = await tables.query({ ...question, undecided: true });
  expect(new Set(undecided.rows.map(({ cells }) => cells[0]))).toEqual(new Set(['sale2', 'sale4']));
});

/** Each of the lots matches all others, so four joins would give 10 billion rows. */
const alikeLots = () =>
  storeWith(
    new MadeLedger().next(...Array.from({ length: 100 }, (_, n) => ({ writes: { [`lot${n}`]: { grade: 'A' } } }))),
  );
const LOTS: Question = { from: table('records', 'lot'), totals: [COUNT] };
const RUNAWAY: Question = {
  ...LOTS,
  joins: ['a', 'b', 'c', 'd'].map((as) => ({ as, table: LOTS.from, on: [{ column: 'grade', equals: 'grade' }] })),
};

/** Starts the account's process anew, and returns once the runaway question has been sent to it. */
async function startRunaway(query: (question: Question) => Promise<unknown>) {
  await endEngine();
  const started: ChildProcess[] = [];
  const note = (message: unknown) => started.push((message as { process: ChildProcess }).process);
  subscribe('child_process', note);
  await query(LOTS).finally(() => unsubscribe('child_process', note));
  const send = vi.spyOn(started[0]!, 'send');
  const outcome = query(RUNAWAY).catch((error: Error) => `${String(error)} ${String(error.cause)}`);
  await vi.waitUntil(() => send.mock.calls.some(([sent]) => (sent as { method: string }).method === 'answer'), {
    timeout: 20_000,
    interval: 5,
  });
  return { child: started[0]!, outcome };
}

test('answers the next question after its process was killed in the middle of one', async () => {
  using tables = tablesIn(await alikeLots());
  const { child, outcome } = await startRunaway(tables.query);
  const waiting = tables.query(LOTS);
  child.kill('SIGKILL');
  expect(await outcome).toContain('ended with SIGKILL');
  expect((await waiting).rows).toEqual([{ cells: ['100'] }]);
});

test('refuses a runaway question with advice, and answers another account meanwhile', async () => {
  const store = await alikeLots();
  using tables = tablesIn(store);
  using others = tablesIn(store, null, 'other');
  onTestFinished(() => endEngine('other'));
  await others.query(LOTS);
  const { child, outcome } = await startRunaway(tables.query);
  expect(await Promise.race([outcome, others.query(LOTS)])).toMatchObject({ rows: [{ cells: ['100'] }] });
  // The limit of rows ends it, long before the limit of time would.
  expect(await outcome).toContain(`more than ${MAX_ROWS} rows. Add a condition`);
  expect([(await tables.query(LOTS)).count, child.killed]).toEqual([1, false]);
});
