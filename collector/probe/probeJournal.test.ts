import { expect, it } from 'vitest';
import type { ProbeAnswer, ProbedNode } from '#trace/record/probe.ts';
import { ProbeJournal } from './probeJournal.ts';

const NODE = { id: 'O/orderer', kind: 'orderer', msp: 'O', address: 'orderer:7050', hasResponded: true } as const;
const answering = (outcome: ProbeAnswer['outcome'], at: number): ProbedNode[] => [
  { ...NODE, channels: ['c'], answers: [{ question: 'deliver', channel: 'c', outcome, at, since: at }] },
];

it('records only failures, and covers only the time in which an orderer delivered', () => {
  const journal = new ProbeJournal(undefined);
  const records = (['ok', 'ok', 'failed', 'failed', 'failed', 'ok', 'ok', 'ok'] as const).flatMap((outcome, step) =>
    journal.observe(answering(outcome, step * 30_000), step * 30_000, true),
  );
  expect(records.map(({ record }) => record.ftl.stage)).toEqual(['began', 'lasts', 'ended']);
  expect(journal.covered['c']).toEqual([
    [0, 30_000],
    [150_001, 210_000],
  ]);
});

it('ends the failure of an earlier run as unknown if a whole round did not ask its node', () => {
  const journal = new ProbeJournal({ scope: 'all', savedAt: 0, covered: {}, nodes: answering('failed', 0) });
  expect(journal.observe([], 1, false)).toEqual([]);
  expect(journal.observe([], 2, true)).toMatchObject([
    { record: { ftl: { stage: 'ended', probe: { outcome: 'unknown' } } } },
  ]);
});
