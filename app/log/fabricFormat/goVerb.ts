/** The directives of Go's package `fmt` without their `%`, such as `.4s`, `-20s` or `04x`, for texts and positive integers. */

const DIRECTIVE = /^([-+# 0]*)(\d{0,4})(?:\.(\d{0,4}))?([a-zA-Z])(.*)$/s;
const BASES: Readonly<Record<string, readonly [base: number, prefix: string]>> = {
  d: [10, ''],
  v: [10, ''],
  x: [16, '0x'],
  X: [16, '0X'],
  o: [8, '0'],
  b: [2, '0b'],
};

interface Directive {
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
  readonly verb: string;
  readonly suffix: string;
}

/** @returns null if the directive does not apply to a text */
export function textFormatter(source: string): ((text: string) => string) | null {
  const directive = parse(source);
  if (directive === null || !'svqxX'.includes(directive.verb)) {
    return null;
  }
  const { precision, verb } = directive;
  return (whole) => {
    const text = precision === undefined ? whole : Array.from(whole).slice(0, precision).join('');
    if (verb === 'x' || verb === 'X') {
      return padded(inCaseOf(verb, Buffer.from(text).toString('hex')), directive);
    }
    return padded(verb === 'q' ? JSON.stringify(text) : text, directive);
  };
}

/** @returns null if the directive does not apply to an integer */
export function integerFormatter(source: string): ((value: number) => string) | null {
  const directive = parse(source);
  const numerals = directive === null ? undefined : BASES[directive.verb];
  if (directive === null || numerals === undefined) {
    return null;
  }
  const { flags, width, precision, verb } = directive;
  const sign = ['+', ' '].find((flag) => flags.includes(flag)) ?? '';
  const minDigits = precision ?? (flags.includes('0') && !flags.includes('-') ? width - sign.length : 0);
  const prefix = sign + (flags.includes('#') ? numerals[1] : '');
  const withSpaces = { ...directive, flags: flags.replaceAll('0', '') };
  return (value) => padded(prefix + inCaseOf(verb, value.toString(numerals[0])).padStart(minDigits, '0'), withSpaces);
}

function parse(source: string): Directive | null {
  const [, flags = '', width, precision, verb, suffix = ''] = DIRECTIVE.exec(source) ?? [];
  return verb === undefined
    ? null
    : { flags, width: Number(width), precision: precision === undefined ? undefined : Number(precision), verb, suffix };
}

const inCaseOf = (verb: string, digits: string): string => (verb === 'X' ? digits.toUpperCase() : digits);

function padded(text: string, { flags, width, suffix }: Directive): string {
  const missing = width === 0 ? 0 : Math.max(0, width - Array.from(text).length);
  return flags.includes('-')
    ? text + ' '.repeat(missing) + suffix
    : (flags.includes('0') ? '0' : ' ').repeat(missing) + text + suffix;
}
