import { expect, test } from 'vitest';
import { readMessage } from '../signals/readMessage.ts';
import type { Outage } from '../outages/outages.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { fitOfOrderer } from './orderingFit.ts';

const outageAfter = (symptom: object) =>
  ({ node: 'orderer1', from: 10_000, to: 16_000, symptoms: [symptom], own: [] }) as unknown as Outage;

const delayedUntil = (endedAt: number) =>
  ({
    at: 0,
    endedAt,
    submittedAfter: 0,
    errors: [],
    orderers: ['orderer1'],
    summary: { state: 'valid', block: { number: 1 }, stages: { order: endedAt * 1000 } },
  }) as unknown as ReadTransaction;

test('does not blame the stop of an orderer for the delay of a transaction that was committed before it', () => {
  const fit = fitOfOrderer(outageAfter({ type: 'own', report: { kind: 'stopped', ...readMessage('') } }), []);
  expect([fit(delayedUntil(7000)), fit(delayedUntil(17_000))]).toEqual([null, 'by_node']);
});

test('blames an outage that others noticed for a delay shortly before their first report', () => {
  expect(fitOfOrderer(outageAfter({ type: 'complaint' }), [])(delayedUntil(7000))).toBe('by_node');
});

test('does not blame a killed orderer for a transaction that was committed before it wrote its last block', () => {
  const fit = fitOfOrderer(outageAfter({ type: 'complaint' }), [], 9000);
  expect([fit(delayedUntil(7000)), fit(delayedUntil(17_000))]).toEqual([null, 'by_node']);
});
