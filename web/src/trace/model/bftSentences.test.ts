import { expect, test } from 'vitest';
import { bftTrace } from '../../../../test/kit/trace/ownBftRecords.ts';
import { sentencesOf } from './sentences.ts';
import { criticalPath, timelineOf } from './timeline.ts';

const trace = bftTrace();

test('lists forwards, complaints and the view change of BFT in order of time', () => {
  const told = sentencesOf(trace).map(({ text }) => text);
  expect(told.filter((text) => /leader/.test(text)).slice(2)).toEqual([
    'orderer2 forwarded it to orderer1, the leader. It had waited 2.06 s for a block.',
    'orderer3 complained that the leader orderer1 had not ordered this transaction in time.',
    'orderer2 complained that the leader orderer1 had not ordered this transaction in time.',
    'orderer4 complained that the leader orderer1 had not ordered this transaction in time.',
    'View 1 began with the leader orderer2, after a view change of 29.3 ms.',
  ]);
});

test('routes the critical path through the proposer, not through the frozen leader', () => {
  const critical = criticalPath(trace);
  const calls = trace.edges.filter(({ seq, to }) => critical.has(seq) && to.includes('orderer'));
  expect(calls.map(({ point, to }) => [point, to])).toEqual([['broadcast', 'OrdererMSP/orderer2.example.com']]);
});

test('shows a BFT orderer that forwarded the transaction as waiting for the block, not for a leader', () => {
  const row = timelineOf(trace).rows.find(({ id }) => id.includes('orderer3'));
  expect(row?.waits.map(({ label }) => label)).toEqual([expect.stringMatching(/^waiting for the block/)]);
});
