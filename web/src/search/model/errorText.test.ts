import { expect, it } from 'vitest';
import { fitForAddress, mayBeError } from './errorText.ts';

it.each([
  ['connection refused', true],
  ['Rejecting broadcast on channel:trade because of an error', true],
  ['MVCC_READ_CONFLICT', false],
  ['state:invalid basic CreateAsset', false],
])('decides whether %s may be an error message: %s', (text, expected) => {
  expect(mayBeError(text)).toBe(expected);
});

it('shortens a long error by its stack trace first, and keeps its beginning and its end', () => {
  const stack = '    at call (/app/node_modules/grpc/call.js:31:19)\n'.repeat(500);
  expect(fitForAddress(`EndorseError\n${stack}details: no Raft leader`)).toBe('EndorseError\ndetails: no Raft leader');
  const shortened = fitForAddress(`first ${'错'.repeat(20_000)} last`);
  expect(shortened).toMatch(/^first [^]* last$/);
  expect(encodeURIComponent(shortened).length).toBeLessThan(6000);
});
