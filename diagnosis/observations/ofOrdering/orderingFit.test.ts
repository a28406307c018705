import { expect, test } from 'vitest';
import { readMessage } from '../../signals/readMessage.ts';
import type { Outage } from '../../outages/outage.ts';
import type { ReadTransaction } from '../../signals/readTransaction.ts';
import { fitOfOrderer, fitOfStandstill } from './orderingFit.ts';
import { callOf, stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';

const outageAfter = (signal: object) =>
  ({ node: 'orderer1', from: 10_000, to: 16_000, signals: [signal], own: [] }) as unknown as Outage;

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
  expect(fitOfOrderer(outageAfter({ type: 'failed_contact' }), [])(delayedUntil(7000))).toBe('by_node');
});

test('does not blame a killed orderer for a transaction that was committed before it wrote its last block', () => {
  const fit = fitOfOrderer(outageAfter({ type: 'failed_contact' }), [], 9000);
  expect([fit(delayedUntil(7000)), fit(delayedUntil(17_000))]).toEqual([null, 'by_node']);
});

const sent = (at: number, summary: object, fields: object = {}) =>
  callOf(at - 5, summaryOf(1, { channel: 'c', ...summary }), { submittedAfter: 5, endedAt: at, ...fields });
const [LOST, REJECTED] = [{ state: 'lost' }, { state: 'rejected' }];
const waited = (order: number) => ({ block: { number: 1 }, stages: { order } });
const unknown = (severity: string) => ({ block: null, findings: [{}, { code: 'outcome_unknown', severity }] });
const refusedBy = (called: string) => ({
  errors: [stub({ ...readMessage('connection refused'), called, isOfOrdering: true })],
});

test.for([
  ['a loss 12 s before', sent(38_000, LOST), true],
  ['an earlier loss', sent(37_999, LOST), false],
  ['a loss on another channel', sent(50_000, { ...LOST, channel: 'd' }), false],
  ['a loss on an unknown channel', sent(50_000, { ...LOST, channel: '' }), true],
  ['a rejection by an orderer', sent(50_000, REJECTED, refusedBy('o')), true],
  ['another rejection', sent(50_000, REJECTED), false],
  ['a wait of 5 s', sent(50_000, waited(5e6)), true],
  ['a shorter wait', sent(50_000, waited(5e6 - 1)), false],
  ['a wait that ended before', sent(49_999, waited(5e6)), false],
  ['a wait 20 s after', sent(80_000, waited(5e6)), true],
  ['a later wait', sent(80_001, waited(5e6)), false],
  ['a doubtful outcome', sent(50_000, unknown('warning')), true],
  ['an outcome that was not collected', sent(50_000, unknown('info')), false],
] as const)('whether a standstill accounts for %s', ([, call, expected]) => {
  expect(fitOfStandstill('c', { from: 50_000, to: 60_000 })(call)).toBe(expected ? 'by_time' : null);
});

test.for([
  ['a loss at the orderer', sent(10_000, LOST, { orderers: ['o', 'orderer1'] }), [], 'by_node'],
  ['a loss after a failover', sent(10_000, LOST, refusedBy('orderer1')), [], null],
  ['a loss on a channel that it led', sent(10_000, LOST), ['c', 'd'], 'by_time'],
  ['a refusal during the backoff', sent(136_000, REJECTED, refusedBy('orderer1')), [], 'by_time'],
  ['a later refusal', sent(136_001, REJECTED, refusedBy('orderer1')), [], null],
  ['a refusal elsewhere', sent(10_000, REJECTED, refusedBy('o')), [], null],
  ['a wait elsewhere', sent(10_000, waited(5e6)), [], null],
] as const)('how the outage of an orderer fits %s', ([, call, led, fit]) => {
  expect(fitOfOrderer(outageAfter({ type: 'failed_contact' }), led)(call)).toBe(fit);
});
