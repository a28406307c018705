import { expect, test } from 'vitest';
import { plainMessage } from './plainMessage.ts';

test.for([
  ['\u001b[31mred', 'red'],
  [String.raw`a\nb\"c\u003e`, 'a bc>'],
  ["'it'  can’t &lt;", "it can't <"],
] as const)('reads %j as %j', ([written, plain]) => {
  expect(plainMessage(written)).toBe(plain);
});

test('keeps only both ends of a message of more than 32,000 characters', () => {
  const [start, end] = ['a'.repeat(16_000), 'z'.repeat(16_000)];
  expect(plainMessage(start + end)).toBe(start + end);
  expect(plainMessage(`${start}m${end}`)).toBe(`${start} ${end}`);
});
