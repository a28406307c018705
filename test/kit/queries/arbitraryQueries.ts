import * as fc from 'fast-check';

/** Few distinct values, so that queries often match documents. The strings differ in case, accents, composition, script and punctuation. */
const STRINGS = [
  '',
  'a',
  'A',
  'b',
  'B',
  'ab',
  'a b',
  'a-b',
  '_x',
  '\u00e9',
  'e\u0301',
  'z',
  '10',
  '9',
  '中',
  '😀',
  '<&>',
];
const KEYS = [
  'a',
  'B',
  'b',
  'k1',
  'k10',
  'k2',
  'Z',
  '\u00e9',
  '中',
  '\uff5e',
  '😀',
  '\0type\0a\0',
  'a/b',
  'a b',
  '~',
  'm',
];
const FIELDS = ['a', 'a', 'b', 'b', 'c', 'n.x', 'n', 'c.0', 'c.x', 'd\\.e', 'none'];
const PATTERNS = ['^a', 'b$', '(?i)^A', '^.$', '^...$', '[0-9]+', 'a|z', '中', '\\s', ''];

const string = fc.constantFrom(...STRINGS);
const scalar = fc.oneof(string, fc.constantFrom(null, true, false), fc.constantFrom(-3, 0, 1, 2, 2.5, 10, 1e21, 1e-7));
const object = fc.dictionary(fc.constantFrom('x', 'y', 'X'), scalar, { maxKeys: 2, noNullPrototype: true });
const list = fc.array(fc.oneof({ arbitrary: scalar, weight: 4 }, object, fc.array(scalar, { maxLength: 1 })), {
  maxLength: 3,
});
const value = fc.oneof({ arbitrary: scalar, weight: 6 }, list, object);
const field = fc.constantFrom(...FIELDS);
const only = (name: string | fc.Arbitrary<string>, argument: fc.Arbitrary<unknown>): fc.Arbitrary<object> =>
  fc.tuple(typeof name === 'string' ? fc.constant(name) : name, argument).map(([one, given]) => ({ [one]: given }));
const merged = (parts: fc.Arbitrary<object>, maxLength: number): fc.Arbitrary<object> =>
  fc.array(parts, { minLength: 1, maxLength }).map((all) => Object.assign({}, ...all) as object);

const document = fc
  .record(
    { a: value, b: scalar, c: fc.oneof(list, value), n: fc.oneof(object, value), 'd.e': scalar },
    { requiredKeys: [] },
  )
  .map((fields) => JSON.stringify(fields, null, 1));

/** Keys with their values. Some values are not JSON objects. */
export const arbitraryState = fc
  .tuple(...KEYS.map(() => fc.oneof({ arbitrary: document, weight: 12 }, fc.constantFrom('plain', '[1]', '\0'))))
  .map((values) => values.map((one, at) => [KEYS[at] as string, one] as const));

const comparison = fc.constantFrom('$eq', '$ne', '$lt', '$lte', '$gt', '$gte');
const valueTest = fc.oneof(
  { arbitrary: only(comparison, value), weight: 6 },
  { arbitrary: fc.constant({ $gte: null }), weight: 2 },
  only(fc.constantFrom('$in', '$nin', '$all'), fc.array(value, { maxLength: 4 })),
  only('$exists', fc.boolean()),
  only('$type', fc.constantFrom('null', 'boolean', 'number', 'string', 'array', 'object')),
  only('$size', fc.nat(3)),
  only('$mod', fc.tuple(fc.constantFrom(2, -2, 3), fc.constantFrom(0, 1, -1))),
  only('$regex', fc.constantFrom(...PATTERNS)),
);
const elementTest = fc.oneof(merged(valueTest, 2), only('x', valueTest));
const condition = fc.oneof(
  { arbitrary: merged(valueTest, 2), weight: 6 },
  { arbitrary: value, weight: 2 },
  only('$not', valueTest),
  only(fc.constantFrom('$or', '$and', '$nor'), fc.array(valueTest, { maxLength: 2 })),
  only(fc.constantFrom('$elemMatch', '$allMatch', '$keyMapMatch'), fc.oneof(elementTest, only('$not', elementTest))),
);
const fieldTest = fc.oneof(
  { arbitrary: only(field, condition), weight: 8 },
  only('_id', only(comparison, fc.constantFrom(null, ...KEYS))),
);
const { selector } = fc.letrec<{ selector: object }>((tie) => ({
  selector: fc.oneof(
    { maxDepth: 3 },
    { arbitrary: merged(fieldTest, 2), weight: 5 },
    only(fc.constantFrom('$and', '$or', '$or', '$nor'), fc.array(tie('selector'), { maxLength: 3 })),
    only('$not', tie('selector')),
  ),
}));

const columns = fc.uniqueArray(fc.constantFrom('a', 'b', 'c', 'n.x', '_id'), { minLength: 1, maxLength: 2 });

/** Generates index files. Two indexes may have the same name. */
export const arbitraryIndexes = fc.array(
  fc.record({
    index: fc.oneof(
      { arbitrary: fc.record({ fields: columns }), weight: 5 },
      fc.record({ fields: columns, partial_filter_selector: only(field, valueTest) }),
    ),
    ddoc: fc.constantFrom('one', '_design/two'),
    name: fc.constantFrom('p', 'q', 'r'),
  }),
  { minLength: 1, maxLength: 4 },
);

const rarely = <T>(one: fc.Arbitrary<T>) => fc.oneof({ arbitrary: fc.constant(undefined), weight: 3 }, one);

/** @param indexed the fields of each index, so that most sorts have a matching index */
export function arbitraryQuery(indexed: readonly (readonly string[])[]): fc.Arbitrary<object> {
  const sortFields = fc.constantFrom(
    ['_id'],
    ['b'],
    ...indexed.flatMap((one) => [one, one.slice(0, 1), one.slice(-1)]),
  );
  const sort = fc
    .tuple(sortFields, fc.constantFrom('asc', 'desc'))
    .map(([fields, direction]) => fields.map((name) => ({ [name]: direction })));
  return fc.record({
    selector: fc.oneof({ arbitrary: selector, weight: 12 }, fc.constant({})),
    sort: fc.oneof(fc.constant(undefined), rarely(sort), sort),
    fields: rarely(
      fc.uniqueArray(fc.constantFrom('a', 'b', 'c.0', 'n.x', 'n.y', 'd\\.e', 'none', '_id'), { maxLength: 3 }),
    ),
    skip: rarely(fc.nat(2)),
    limit: rarely(fc.constant(1)),
    use_index: rarely(fc.constantFrom<unknown>('one', '_design/two', 'two/p', ['one', 'q'], ['_design/two'])),
  });
}
