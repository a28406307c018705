import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { add, compareDecimals, formatDecimal, parseDecimal } from './decimal.ts';

it.each([
  ['007', '7'],
  ['-0.0', '0'],
  ['+1.50', '1.5'],
  ['1e+21', '1000000000000000000000'],
  ['-25E-3', '-0.025'],
  ['1,000', null],
  ['0x10', null],
  ['', null],
  ['1e999', null],
])('reads %j as %j', (text, number) => {
  expect(parseDecimal(text)).toBe(number);
});

const thousandths = (units: bigint) => parseDecimal(`${units}e-3`)!;

it('adds and compares as integers do', () => {
  fc.assert(
    fc.property(fc.bigInt(), fc.bigInt(-5000n, 5000n), (a, step) => {
      expect(add(thousandths(a), thousandths(step))).toBe(thousandths(a + step));
      expect(compareDecimals(thousandths(a + step), thousandths(a))).toBe(Math.sign(Number(step)));
    }),
  );
});

it('separates thousands only before the point', () => {
  expect(formatDecimal('-9007199254740993.12345')).toBe('-9,007,199,254,740,993.12345');
});
