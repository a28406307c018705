import { expect, test } from 'vitest';
import type { Fault } from '#test/perf/faults/recording.ts';
import type { Diagnosis, FaultScore } from '#test/perf/faults/score/judge.ts';
import { ProductionJudge } from '#test/perf/faults/score/productionJudge.ts';

const [from, to] = ['2026-01-01T00:00:00Z', '2026-01-01T00:00:30Z'];
const FAULT: Fault = {
  kind: 'without_scenario',
  node: 'peer0',
  from,
  to,
  until: to,
  steps: [],
  quiet: false,
  harm: true,
  words: 'firewall',
  untrue: 'is down',
  decisive: 'cannot reach',
  seenBy: { BankMSP: true },
  affected: {},
};
const DIAGNOSIS: Diagnosis = {
  id: '1',
  kind: 'transactions_failing',
  severity: 'error',
  certainty: 'suspected',
  from: Date.parse(from),
  nodes: ['peer0'],
  parties: ['BankMSP'],
  title: 'Calls fail',
  cause: '',
  txIds: [],
};

function scoreOf(change: Partial<Diagnosis>, view: string | null = null): FaultScore {
  const nodes = ['peer0', 'peer1'].map((name) => ({ name, mspId: 'BankMSP', log: '' }));
  const judge = new ProductionJudge([FAULT], { nodes, harmedWithoutFault: [] }, view);
  return judge.score([{ ...DIAGNOSIS, ...change }]).faults[0]!;
}

test('counts only the first three clues and the first suspicion', () => {
  expect(scoreOf({ clues: ['a', 'b', 'cannot reach'] }).hasClue).toBe(true);
  expect(scoreOf({ clues: ['a', 'b', 'c', 'cannot reach'] }).hasClue).toBe(false);
  expect(scoreOf({ cause: 'Suspected: a firewall.' }).cause).toBe('suspected');
  expect(scoreOf({ cause: 'Suspected: the disk. Suspected: a firewall.' }).cause).toBe('not named');
});

test('distinguishes a false statement from a wrong suspicion', () => {
  expect(scoreOf({ cause: 'peer0 is down.' }).wrong).toHaveLength(1);
  expect(scoreOf({ cause: 'Suspected: peer0 is down.' }).wrong).toEqual([]);
});

test('refuses a place with an innocent node, and accepts the organisation only from a partial view', () => {
  expect(scoreOf({}).isPlaced).toBe(true);
  expect(scoreOf({ nodes: ['peer0', 'peer1'] }).isPlaced).toBe(false);
  expect(scoreOf({ nodes: [] }).isPlaced).toBe(false);
  expect(scoreOf({ nodes: [] }, 'BankMSP').isPlaced).toBe(true);
});
