import * as fc from 'fast-check';

/** Each character represents one byte. */
const soundPiece = fc.constantFrom(
  'a',
  'B',
  '_',
  '~',
  ' ',
  '<',
  '>',
  '&',
  '/',
  '\x7f',
  '\xc3\xa9',
  '\xe2\x80\xa8',
  '\xef\xbf\xbf',
  '\xf0\x9f\x98\x80',
  '\\n',
  '\\b',
  '\\f',
  '\\"',
  '\\\\',
  '\\/',
  '\\u0000',
  '\\u001f',
  '\\u005f',
  '\\u2029',
  '\\uE000',
  '\\uffff',
  '\\ud83d\\ude00',
);
/** One of these makes the whole value an attachment, so they are rare. */
const brokenPiece = fc.constantFrom(
  '\xff',
  '\xe2\x82',
  '\xed\xa0\x80',
  '\xc0\x80',
  '\xf4\x90\x80\x80',
  '\\ud83d',
  '\\uDE00',
);
const piece = fc.oneof({ weight: 40, arbitrary: soundPiece }, { weight: 1, arbitrary: brokenPiece });
const text = fc.array(piece, { maxLength: 4 }).map((pieces) => `"${pieces.join('')}"`);
const name = fc.oneof(
  { weight: 12, arbitrary: text },
  { weight: 6, arbitrary: fc.constantFrom('"a"', '"\\u0061"', '"10"', '"9"', '"constructor"', '"toJSON"') },
  { weight: 1, arbitrary: fc.constantFrom('"_id"', '"_deleted"', '"~version"', '"__proto__"', '"_attachments"') },
);
const number = fc.oneof(
  fc.constantFrom(
    '0',
    '-0',
    '-0.0',
    '1.0',
    '1E2',
    '1e21',
    '1e20',
    '1e-6',
    '1e-7',
    '5e-324',
    '1e-400',
    '9007199254740993',
  ),
  fc.double({ noNaN: true, noDefaultInfinity: true }).map(String),
  fc.bigInt({ min: -(10n ** 25n), max: 10n ** 25n }).map(String),
  fc.integer().map((value) => String(value / 1000)),
);
const space = fc.constantFrom('', '', ' ', '\n\t');

const { object } = fc.letrec<{ value: string; object: string }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.oneof(number, number, text, fc.constantFrom('null', 'true')),
    fc.array(tie('value'), { maxLength: 3 }).map((values) => `[${values.join(', ')}]`),
    tie('object'),
  ),
  object: fc
    .array(fc.tuple(name, space, tie('value')), { maxLength: 5 })
    .map((fields) => `{${fields.map(([key, gap, value]) => `${gap}${key}:${gap}${value}`).join(',')}}`),
}));

const SPECIAL = [
  'null',
  '[1.0]',
  '"a"',
  '{"a":1} x',
  '\xef\xbb\xbf{}',
  ' { } ',
  '{"a":"\\U0041"}',
  '{"a":"\n"}',
  '\x00\xff',
  '{"b": 1e999, "a": 1}',
  '{"a": 1e999, "a": 1}',
  '{"a": {"z": 1, "9": 2, "b": 3}}',
  '{"a": [1, {"b": 2, "b": 3}], "c": 4}',
  '{"a": [1, 2',
  '{"b": 1, "a": "\xff"}',
  '{"b": 1, "a": "\\ud83d"}',
  '{"a": "\\u2028"}',
  '{"_a": 1}',
  '{"~version": 1}',
  '{"a": {"_a": 1}}',
  `{"a": ${'['.repeat(200)}${']'.repeat(200)}}`,
  `{"b": "${'x'.repeat(70_000)}", "a": 1}`,
];

/** Values that Go and CouchDB may change or refuse: numbers, escapes, broken characters, nesting, equal and reserved names. */
export function generatedValues(count: number): readonly Buffer[] {
  return [...SPECIAL, ...fc.sample(object, count)].map((value) => Buffer.from(value, 'latin1'));
}
