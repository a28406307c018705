import { expect, test } from 'vitest';
import { isKnownLine } from '../registry.ts';
import { prefixNamed, prefixOf } from './prefix.ts';

const ENTRY = '2026-11-21 01:24:48.082 UTC 0001 INFO [endorser] callChaincode -> finished chaincode: a duration: 5ms';
const before = (length: number) => `${'some text '.repeat(50).slice(0, length - 1)} `;

test("a checkpoint keeps enough of a line's prefix to recognise it again", () => {
  const wrapper = prefixOf(`${before(400)}${ENTRY}`, isKnownLine);
  expect(prefixNamed(wrapper?.saved ?? '')?.open(`${before(400)}${ENTRY}`, isKnownLine)?.text).toBe(ENTRY);
  // A longer prefix would be truncated, so it is refused.
  expect(prefixOf(`${before(410)}${ENTRY}`, isKnownLine)).toBeUndefined();
});
