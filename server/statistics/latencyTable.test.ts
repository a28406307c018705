import { expect, it } from 'vitest';
import { commitStagesOf } from '#trace/commitStages.ts';
import type { TraceReader } from '#trace/reader.ts';
import { latencyTable, MAX_TABULATED_BLOCKS } from './latencyTable.ts';

const traceOf = (name: string, block: number, us: number) => ({
  channel: 'c',
  chaincode: 'fabcoin',
  function: name,
  block: { number: block },
  startedAt: '2026-01-01T00:00:00.000000Z',
  durationUs: 10 * us,
  stages: { endorse: us, order: 2 * us, deliver: null, commit: 3 * us },
});
const commitOf = (us: number, catchUp = false) => ({
  catchUp,
  stagesUs: { validation: us, readWriteCheck: 2 * us, ledger: 3 * us },
});

function storeOf(traces: readonly object[], commitsOf: (block: number) => readonly object[]) {
  const asked: number[] = [];
  const store = {
    traces: async ({ limit }: { limit: number }) => ({ items: traces.slice(0, limit), next: null }),
    countTraces: async () => traces.length,
    block: async (_: string, number: number) => {
      asked.push(number);
      return { commits: commitsOf(number) };
    },
  };
  return { store: store as unknown as TraceReader, asked };
}

it('reports mean and percentile latency by function, and counts commit stages per transaction and peer', async () => {
  const traces = [traceOf('mint', 3, 7), traceOf('spend', 1, 10), traceOf('spend', 1, 20), traceOf('spend', 2, 60)];
  const blocks = [[], [commitOf(100), commitOf(200), commitOf(9000, true)], [commitOf(900)], [{ catchUp: false }]];
  const { total, functions } = await latencyTable(storeOf(traces, (block) => blocks[block]!).store, {});
  expect(total).toBe(4);
  expect(functions).toMatchObject([
    {
      function: 'spend',
      count: 3,
      latency: {
        endorse: { count: 3, mean: 30, p50: 20, p99: 60 },
        deliver: { count: 0, mean: null, p99: null },
        validation: { count: 3, mean: 300, p99: 900 },
        readWriteCheck: { mean: 600 },
        ledger: { mean: 900 },
        total: { mean: 300, p99: 600 },
      },
    },
    { function: 'mint', latency: { commit: { count: 1, mean: 21 }, validation: { count: 0, mean: null } } },
  ]);
});

it('reads evenly spread blocks if there are too many, and counts only their transactions', async () => {
  const traces = Array.from({ length: 3 * MAX_TABULATED_BLOCKS }, (_, block) => traceOf('spend', block, 1));
  const { store, asked } = storeOf(traces, () => [commitOf(5)]);
  const { functions } = await latencyTable(store, {});
  expect(asked).toEqual(Array.from({ length: MAX_TABULATED_BLOCKS }, (_, n) => 3 * n));
  expect(functions[0]?.latency).toMatchObject({ total: { count: traces.length }, ledger: { count: asked.length } });
});

it('groups the recorded steps of a commit into stages, and returns none for a block that the peer did not validate', () => {
  const written = { mvcc: 4, privateData: 1, blockStore: 20, state: 300, history: 4000 };
  expect(commitStagesOf({ durations_us: { verify: 2, signatures: 8, policies: 3, ...written } })).toEqual({
    validation: 11,
    readWriteCheck: 4,
    ledger: 4321,
  });
  expect([commitStagesOf({}), commitStagesOf({ durations_us: written })]).toEqual([null, null]);
});
