import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { blockWorkOf } from './blockWork.ts';
import { isoOf } from './time.ts';

const ENDS = { sender: { id: 'sender' }, receiver: { id: 'receiver' } };
const workOf = (...all: object[]) =>
  blockWorkOf(
    1,
    all.map((ftl, n) =>
      stub({ id: `${9 - n}`, record: { '@timestamp': isoOf(n), 'service.node.name': 'n', ftl: { ...ENDS, ...ftl } } }),
    ),
  );

test('counts written and committed blocks, but not created ones', () => {
  const work = workOf(
    { point: 'order.block', stage: 'created' },
    { point: 'order.block', stage: 'written' },
    { point: 'gossip.commit', zone: 'CST', duration_us: 5 },
    { point: 'gossip.commit', source: 'block' },
  );
  expect(work).toMatchObject({ requestedAt: null, signers: [], headers: [] });
  expect(work.steps).toMatchObject([
    { at: 1, by: { id: 'sender' }, isZoneUnknown: false },
    { at: 2, by: { id: 'receiver' }, isZoneUnknown: true, durationUs: 5 },
  ]);
});

test('trusts only the headers that FTL read itself, and dates the block by the lowest record ID', () => {
  const copies = [
    {},
    { signatures: { state: 'invalid' } },
    { chain: 'a' },
    { unchecked: 'a' },
    { source: 'log' },
    { block: {} },
  ];
  const work = workOf(
    ...copies.map((ftl) => Object.assign({ point: 'block.header', source: 'block', block: { hash: 'h' } }, ftl)),
  );
  expect(work).toMatchObject({ requestedAt: 5, headers: [{ hash: 'h', isForged: false }, { isForged: true }] });
});

test('takes a header for forged if verification has found its signatures invalid', () => {
  const headers = ['h', 'other'].map((hash) => ({ point: 'block.header', source: 'block', block: { hash } }));
  const fault = { point: 'block.fault', source: 'block', block: { hash: 'h' }, faults: [{ kind: 'signatures' }] };
  expect(workOf(...headers, fault).headers.map(({ isForged }) => isForged)).toEqual([true, false]);
});
