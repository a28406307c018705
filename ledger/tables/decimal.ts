/** An exact number in its shortest decimal form, such as `-12.5`. Equal numbers have equal texts. */
export type Decimal = string;

const WHOLE = /^(?:0|-?[1-9]\d{0,99})$/;
/** Clients choose the numbers, so their length is limited. The limit is well above the 78 digits of a 256-bit integer. */
const NUMBER = /^([-+]?\d{1,100})(?:\.(\d{1,100}))?(?:[eE]([-+]?\d{1,2}))?$/;

/** Reads a number as JSON or a chaincode writes it. Null for any other text. */
export function parseDecimal(text: string): Decimal | null {
  if (WHOLE.test(text)) {
    return text;
  }
  const [, whole, fraction = '', exponent = '0'] = NUMBER.exec(text) ?? [];
  return whole === undefined ? null : fromUnits(BigInt(whole + fraction), fraction.length - Number(exponent));
}

export function add(a: Decimal, b: Decimal): Decimal {
  const scale = Math.max(scaleOf(a), scaleOf(b));
  return fromUnits(unitsOf(a, scale) + unitsOf(b, scale), scale);
}

export const isNegative = (a: Decimal): boolean => a.startsWith('-');

export const negate = (a: Decimal): Decimal => (a === '0' ? a : isNegative(a) ? a.slice(1) : `-${a}`);

export const subtract = (a: Decimal, b: Decimal): Decimal => add(a, negate(b));

export const multiply = (a: Decimal, b: Decimal): Decimal =>
  fromUnits(unitsOf(a, scaleOf(a)) * unitsOf(b, scaleOf(b)), scaleOf(a) + scaleOf(b));

const QUOTIENT_PLACES = 18;

/** A quotient is rounded half away from zero, 18 places after those of the dividend. Null for a division by zero. */
export function divide(a: Decimal, b: Decimal): Decimal | null {
  if (b === '0') {
    return null;
  }
  const scale = scaleOf(a) + QUOTIENT_PLACES;
  const twice = (2n * unitsOf(a, scale + scaleOf(b))) / unitsOf(b, scaleOf(b));
  return fromUnits((twice + (twice < 0n ? -1n : 1n)) / 2n, scale);
}

export const sum = (numbers: readonly Decimal[]): Decimal => numbers.reduce((a, b) => add(a, b), '0');

export function compareDecimals(a: Decimal, b: Decimal): number {
  // Rounding keeps the order, so only numbers that round to the same value need the exact difference.
  return a === b ? 0 : Math.sign(Number(a) - Number(b)) || (isNegative(subtract(a, b)) ? -1 : 1);
}

/** Separates the thousands, and keeps every digit: `22,000.125`. */
export const formatDecimal = (a: Decimal): string =>
  a.replace(/\d+/, (whole) => whole.replaceAll(/\B(?=(?:\d{3})+$)/g, ','));

const scaleOf = (a: Decimal): number => (a.includes('.') ? a.length - a.indexOf('.') - 1 : 0);

const unitsOf = (a: Decimal, scale: number): bigint =>
  BigInt(scale === 0 ? a : a.replace('.', '') + '0'.repeat(scale - scaleOf(a)));

function fromUnits(units: bigint, scale: number): Decimal {
  if (scale <= 0) {
    return String(scale === 0 ? units : units * 10n ** BigInt(-scale));
  }
  const digits = String(units < 0n ? -units : units).padStart(scale + 1, '0');
  const fraction = digits.slice(-scale).replace(/0+$/, '');
  return `${units < 0n ? '-' : ''}${digits.slice(0, -scale)}${fraction && `.${fraction}`}`;
}
