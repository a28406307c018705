import { expect, test } from 'vitest';
import { deedOf, type Entry, trailsOf } from './history.ts';

function version(block: number, owner: string | null, more: Partial<Entry> = {}): Entry {
  const text = JSON.stringify({ ID: 'item22', Owner: owner });
  return {
    txId: `tx${block}`,
    block,
    index: 0,
    time: null,
    chaincode: 'basic',
    function: 'TransferAsset',
    creator: null,
    endorsers: [],
    code: 'VALID',
    outcome: 'applied',
    action: 'write',
    previous: block === 1 ? null : { txId: 'earlier', block: block - 1, index: 0, isDelete: false },
    followsPrevious: true,
    ...(owner !== null && { value: { form: 'json', text, size: text.length } }),
    ...more,
  };
}

const trails = (oldestFirst: readonly Entry[], isCertain = true) =>
  trailsOf(oldestFirst.toReversed(), isCertain).map(
    ({ field, steps }) => `${field}: ${steps.map((step) => (step.kind === 'value' ? step.text : step.kind)).join(' ')}`,
  );

test('lists each value of a field once, and leaves out the values of failed attempts', () => {
  const failed = version(3, 'Eve', { outcome: 'failed' });
  expect(trails([version(1, 'Ann'), version(2, 'Ann'), failed, version(4, 'Zoe')])).toEqual(['Owner: Ann Zoe']);
});

test('the trail of a field shows where versions or values are missing', () => {
  const afterGap = version(7, 'Zoe', { followsPrevious: false });
  expect(trails([version(2, 'Ann'), version(3, null), version(4, 'Max'), afterGap], false)).toEqual([
    'Owner: unknown Ann unknown Max unknown Zoe unknown',
  ]);
});

test('labels the first known version of a key as its creation only if no gap precedes it', () => {
  expect(deedOf(version(1, 'Ann'))).toBe('created');
  expect(deedOf(version(1, 'Ann', { followsPrevious: false }))).toBe('applied_write');
});

test('does not call the values unknown that a long trail leaves out', () => {
  const [trail] = trails(Array.from({ length: 20 }, (_, n) => version(n + 1, `o${n}`)));
  expect(trail).toMatch(/^Owner: earlier o9 .* o19$/);
});
