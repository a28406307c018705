import { expect, test } from 'vitest';
import { stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { isoOf } from './time.ts';
import { detailsOf, isTroubled } from './troubledTransaction.ts';

const USUAL = { tx_id: 't', point: 'endorse.request', sender: { id: 's' }, receiver: { id: 'r' } };
const read = (...all: object[]) =>
  detailsOf(
    all.map((ftl, n) =>
      stub({ record: { '@timestamp': isoOf(n), 'service.node.name': 'n', ftl: { ...USUAL, ...ftl } } }),
    ),
  );

test.for<[number, object, boolean]>([
  [4999, { findings: [{ severity: 'info' }] }, false],
  [5000, {}, true],
  [1, { state: 'rejected' }, true],
  [1, { findings: [{ severity: 'info' }, { severity: 'warning' }] }, true],
])('a call of %i ms with %j is troubled: %s', ([ms, fields, expected]) => {
  expect(isTroubled(summaryOf(ms, fields))).toBe(expected);
});

test.for<[object, ...object[]]>([
  [{}, { by: { id: 'r' }, called: null, error: null, refused: undefined }],
  [
    { point: 'gateway.submit', error: 'no' },
    { by: { id: 's' }, called: { id: 'r' }, error: 'no' },
  ],
  [{ point: 'chaincode.invoke' }, { by: { id: 's' }, called: null }],
  [{ refused_certificate: { msp: 'A', name: 'u' } }, { refused: 'A/u' }],
  [{ tx_id: undefined, tx_id_prefix: 't' }, {}],
  [{ tx_id: undefined }],
  [{ source: 'block' }],
])('reads the step of a record with %j', ([ftl, ...steps]) => {
  expect(read(ftl).steps).toMatchObject(steps);
});

test('reads a mismatch only with a difference and both endorsers', () => {
  const { mismatches } = read(
    { difference: {}, endorsers: ['a', 'b'] },
    { difference: {}, endorsers: ['a'] },
    { endorsers: ['a', 'b'] },
  );
  expect(mismatches).toMatchObject([{ initial: 'a', invoked: 'b' }]);
});

test('prefers the key that a peer named to the keys that were read and written', () => {
  const sets = {
    rw_sets: [{ namespace: 'n', reads: [{ key: 'a' }, { key: 'b' }], writes: [{ key: 'b' }, { key: 'c' }] }],
  };
  expect(read({}, sets).conflictKeys).toEqual([{ namespace: 'n', key: 'b' }]);
  expect(read(sets, { conflict: { namespace: 'm', key: 'a' } }).conflictKeys).toEqual([{ namespace: 'm', key: 'a' }]);
});
