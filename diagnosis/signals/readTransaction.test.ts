import { expect, test } from 'vitest';
import { callOf, stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { isInvalidRequest, readTransactions, waitedForEndorsers } from './readTransaction.ts';

const of = ({ kind = '', name = '' }) => `${kind} ${name}`.trim();
const step = (at: number, point: string, fields: object = {}) => ({
  at,
  point,
  by: { name: 'p' },
  called: null,
  error: null,
  ...fields,
});
const read = (...steps: object[]) =>
  readTransactions([stub({ at: 5, summary: summaryOf(1), details: { steps } })], stub({ of }))[0]!;

test('reads the gateway, the orderers and the times from the steps', () => {
  expect(
    read(
      step(10, 'gateway.endorse', { stage: 'gateway_call', durationUs: 7000 }),
      step(20, 'chaincode.invoke', { durationUs: 3000 }),
      step(21, 'chaincode.invoke'),
      step(22, 'chaincode.invoke', { by: null, durationUs: 3000 }),
      step(30, 'endorse.result'),
      step(70, 'gateway.submit', { by: { name: 'q' }, called: { name: 'o1' } }),
      step(75, 'broadcast.receive', { by: { name: 'o2' }, stage: 'response' }),
      step(90, 'broadcast.receive', { by: null, stage: 'response' }),
    ),
  ).toMatchObject({
    gateway: 'p',
    orderers: ['orderer o1', 'o2'],
    submission: { at: 70, ms: 5 },
    submittedAfter: 60,
    pauseMs: 40,
    hasResponses: true,
    endorseCallMs: 7,
    simulations: [{ node: 'p', at: 20, ms: 3 }],
    errors: [],
  });
});

test('knows as little without steps as without details', () => {
  const nothing = {
    endedAt: 5,
    gateway: null,
    submission: null,
    submittedAfter: null,
    pauseMs: 0,
    hasResponses: false,
    endorseCallMs: 0,
  };
  expect([read(), callOf(5, summaryOf(0))]).toMatchObject([nothing, nothing]);
});

test.for([
  ['gateway.submit', 503, 'orderer n', true],
  ['gateway.submit', undefined, 'orderer n', false],
  ['endorse.result', 503, 'peer n', false],
] as const)(
  'a connection error at %s with the status %s shows that %s was reached: %s',
  ([point, status, called, isReached]) => {
    const [error] = read(step(0, point, { status, called: { name: 'n' }, error: 'connection refused' })).errors;
    expect([error!.called, error!.failure === null]).toEqual([called, isReached]);
  },
);

test.for([
  ['gateway.submit', 'FORBIDDEN', true],
  ['gateway.submit', 'timeout', false],
  ['endorse.result', 'FORBIDDEN', false],
] as const)('at %s, %s marks an invalid request: %s', ([point, error, isInvalid]) => {
  expect(isInvalidRequest(read(step(0, point, { error: 'other' }), step(1, point, { error })))).toBe(isInvalid);
});

test.for([
  ['valid', 5000, 4e6, true],
  ['query', 5000, 4e6, true],
  ['rejected', 5000, 4e6, false],
  ['valid', 4999, 4e6, false],
  ['valid', 5000, 1000, false],
] as const)(
  'a %s call of %i ms with %i µs of endorsement waited for endorsers: %s',
  ([state, ms, endorse, hasWaited]) => {
    expect(waitedForEndorsers(summaryOf(ms, { state, stages: stub({ endorse }) }))).toBe(hasWaited);
  },
);
