import { describe, expect, it, vi } from 'vitest';
import { DatabaseSync } from '#base/sqlite.ts';
import type { Column, Comparison, Join, Question, TableName } from '#ledger/questions/question.ts';
import { type FactTransaction, type FactWrite, REPLACED } from '#ledger/tables/ledgerFacts.ts';
import { contentValue } from '#test/kit/server/ledgerWithContents.ts';
import { Dice } from '#test/kit/simulation/dice.ts';
import { simulationSeeds } from '#test/kit/simulation/seeds.ts';
import { MAX_KEY_LENGTH } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { startOf } from '../ledgerIndex/indexDatabase.ts';
import { MAX_ROWS } from './limits.ts';
import { sourceId } from './sourceExtent.ts';
import { TableEngine } from './tableEngine.ts';

const PLACE = { channel: 'mychannel', chaincode: 'basic' };
const table = (name: string, of: TableName['of'] = 'records', list?: string): TableName => ({
  ...PLACE,
  of,
  name,
  list,
});
const keyOf = (type: string, id: string | number) => String.raw`\u0000${type}\u0000${id}\u0000`;

const json = (text: string, ...masked: string[]): ContentValue => ({
  form: 'json',
  text,
  size: text.length,
  ...(masked.length > 0 && { masked }),
});
const value = (fields: object, ...masked: string[]) => json(JSON.stringify(fields), ...masked);
const cut = (text: string): ContentValue => ({ form: 'text', text, size: 9999, cut: true });
const MASKED: ContentValue = { form: 'masked', text: '', size: 9 };
const BINARY = contentValue(Buffer.from([0xff, 0xfe, 0xfd]));

type Write = readonly [key: string, value: ContentValue | null];
const records = (type: string, ...values: ContentValue[]) => values.map((one, n): Write => [keyOf(type, n + 1), one]);

const transaction = (n: number, call: string | null): FactTransaction => [
  startOf(n + 1),
  `tx${n + 1}`,
  `2024-01-0${(n % 9) + 1}T00:00:00Z`,
  'Org1MSP/ann',
  'Put',
  0,
  call,
];

/** Each write, and each call, is in a block of its own. A question is about the records of `a`, unless it says otherwise. */
function engineWith(writes: readonly Write[], calls: readonly object[] = []) {
  const engine = new TableEngine();
  const extents = Array.from(['writes', 'calls'] as const, (type) => ({ ...PLACE, type, block: 9999, omissions: [] }));
  engine.add(sourceId(extents[0]!), {
    transactions: writes.map((_, n) => transaction(n, null)),
    writes: writes.map(
      ([key, one], n): FactWrite => [
        startOf(n + 1),
        key,
        one && JSON.stringify(one),
        REPLACED.previous,
        writes.findIndex(([other]) => other === key) + 1,
      ],
    ),
    end: 0,
  });
  engine.add(sourceId(extents[1]!), {
    transactions: calls.map((call, n) => transaction(n, JSON.stringify({ function: 'Put', ...call }))),
    writes: [],
    end: 0,
  });
  const ask = (question: Partial<Question>) => {
    const answer = engine.db.limited(() =>
      engine.answer(extents, { from: table('a'), ...question }, { limit: 100, offset: 0 }),
    );
    return {
      ...answer,
      cells: answer.rows.map(({ cells }) => cells),
      kinds: answer.omissions.map(({ kind }) => kind).toSorted(),
    };
  };
  return {
    ask,
    /** Each table with its columns and the answer that has all of them. */
    everything: () =>
      engine.list(extents).map(({ table: from }) => {
        const columns = engine.describe(extents, from).columns;
        return [from, columns, ask({ from, show: columns.map(({ name }) => name) })] as const;
      }),
    column: (name: string, from = table('a')) => ask({ from, show: [name] }).cells.flat(),
    /** The IDs of the records that meet a condition, as one text. */
    where: (column: string, is: Comparison['is'], given?: Comparison['value']) =>
      ask({ where: [{ column, is, value: given }], show: ['key.1'] }).cells.join(''),
  };
}

const withValues = (...values: unknown[]) => engineWith(records('a', ...values.map((x) => value({ x, other: 1 }))));
const COUNT = { as: 'rows', total: 'count' } as const;
const SUM = { as: 'sum', total: 'sum', column: 'x' } as const;

describe('values', () => {
  it('adds, compares and sorts numbers of 78 digits exactly', () => {
    const large = 2n ** 256n - 1n;
    const { ask, where } = engineWith(records('a', ...[large, large - 1n, -large].map((x) => json(`{"x":${x}}`))));
    expect(ask({ totals: [SUM, { as: 'max', total: 'max', column: 'x' }] }).cells).toEqual([
      [`${large - 1n}`, `${large}`],
    ]);
    expect(where('x', 'above', `${large - 1n}`)).toBe('1');
    expect(ask({ show: ['key.1'], sort: { column: 'x' } }).cells.join('')).toBe('321');
  });

  it('cannot tell whether a text is above a number, and marks the sum without it', () => {
    const { ask } = withValues('n/a', 200, 50);
    const where = [{ column: 'x', is: 'above', value: 100 } as const];
    expect(ask({ where, show: ['x'] })).toMatchObject({ cells: [['200']], cannotTell: 1, kinds: ['uncompared'] });
    expect(ask({ where, show: ['x'], undecided: true }).cells).toEqual([['n/a']]);
    expect(ask({ totals: [SUM] })).toMatchObject({ rows: [{ cells: ['250'], partial: [0] }], kinds: ['unreadable'] });
  });

  it('takes 5 and "5.0" for one number, and 007 and 7 for two IDs', () => {
    const { ask, where } = withValues(5, '5.0', '007', 7);
    expect([where('x', 'equals', 5), where('x', 'equals', 7), where('x', 'equals', '007')]).toEqual(['12', '4', '3']);
    expect(ask({ groupBy: [{ column: 'x' }], totals: [COUNT] }).cells).toEqual([
      ['5', '2'],
      ['007', '1'],
      ['7', '1'],
    ]);
    expect(ask({ joins: [{ as: 'b', table: table('a'), on: [{ column: 'x', equals: 'x' }] }] }).count).toBe(6);
  });

  it('takes the exponents that Java writes for numbers', () => {
    const { ask, where } = withValues(10_000_000, '1.0E7', '1e+7', '1e7');
    expect([where('x', 'equals', 10_000_000), where('x', 'differs', 10_000_000)]).toEqual(['123', '4']);
    expect(ask({ totals: [{ as: 'values', total: 'distinct', column: 'x' }] }).cells).toEqual([['2']]);
  });

  it('marks the totals of a field that is a list in some records and an object in others', () => {
    const { ask } = withValues([{ n: 1 }, { n: 2 }], { n: 4 }, null);
    expect(ask({ from: table('a', 'records', 'x'), totals: [{ ...SUM, column: 'element.n' }] })).toMatchObject({
      rows: [{ cells: ['3'], partial: [0] }],
      omissions: [{ kind: 'unreadable', count: 1 }],
    });
    expect(ask({ totals: [{ ...SUM, column: 'x.n' }] }).rows).toEqual([{ cells: ['4'], partial: [0] }]);
    expect(ask({ where: [{ column: 'x.n', is: 'empty' }], show: ['key.1'] })).toMatchObject({
      cells: [['3']],
      cannotTell: 1,
    });
  });

  it.each([
    ['holder', { cells: [], cannotTell: 1, kinds: ['other_kind'] }],
    ['applicant', { cells: [['y']], cannotTell: 0, kinds: [] }],
  ])(
    'doubts a missing match only if a record of another kind has a similar key and the joined column: %s',
    (field, expected) => {
      const { ask } = engineWith([
        ...records('a', value({ id: 'x' }), value({ id: 'y' })),
        ['licence1', value({ holder: 'x', by: 1, fee: 2, form: 3 })],
        ['licence2', value({ holder: 'x', by: 2, fee: 2, form: 3 })],
        ['licence3_special', value({ [field]: 'y', minister: 1, reason: 2, until: 3 })],
        ['licence4_special', value({ [field]: 'z', minister: 1, reason: 2, until: 3 })],
      ]);
      const on = [{ column: 'id', equals: 'holder' }];
      const answer = ask({ joins: [{ as: 'b', table: table('licence'), on, keep: 'unmatched' }], show: ['id'] });
      expect(answer).toMatchObject(expected);
    },
  );

  it.each([
    ['licence2', { cells: [], cannotTell: 1, kinds: ['binary'] }],
    ['photo2', { cells: [['y']], cannotTell: 0, kinds: [] }],
  ])('doubts a missing match only if a binary record has the prefix of the joined kind: %s', (key, expected) => {
    const { ask } = engineWith([
      ...records('a', value({ id: 'x' }), value({ id: 'y' })),
      ['licence1', value({ holder: 'x' })],
      [key, BINARY],
    ]);
    const on = [{ column: 'id', equals: 'holder' }];
    const answer = ask({ joins: [{ as: 'b', table: table('licence'), on, keep: 'unmatched' }], show: ['id'] });
    expect(answer).toMatchObject(expected);
  });

  it('cannot tell whether an ambiguous date is a given day', () => {
    const { ask, where } = withValues('2027-02-01', '01/02/2027', '2027-02-02', 'n/a');
    expect([where('x', 'equals', '2027-02-01'), where('x', 'equals', '01/02/2027')]).toEqual(['1', '2']);
    expect(ask({ where: [{ column: 'x', is: 'differs', value: '2027-02-01' }], show: ['key.1'] })).toMatchObject({
      cells: [['3'], ['4']],
      cannotTell: 1,
      kinds: ['uncompared'],
    });
  });

  it('divides without rounding to whole numbers, and not by zero', () => {
    const computed: Question['computed'] = [{ as: 'share', formula: 'divide', of: [{ value: 7 }, { column: 'x' }] }];
    expect(withValues(2, 0, null).ask({ computed, show: ['share'] })).toMatchObject({
      cells: [['3.5'], [null], ['']],
      kinds: ['unreadable'],
    });
  });

  it('takes each way to write nothing for empty, but neither zero nor an object', () => {
    const texts = ['null', '""', '[]', '[ ]', '{ }', '0', 'false', '{"by":"Ann"}', '[1]'];
    const { where } = engineWith(records('a', value({ y: 1 }), ...texts.map((text) => json(`{"x":${text}}`))));
    expect(where('x', 'empty')).toBe('123456');
    const { column } = engineWith(records('a', value({ items: [{ ok: null }, { ok: { by: 'Ann' } }] })));
    expect(column('element.ok', table('a', 'records', 'items'))).toEqual(['', '{"by":"Ann"}']);
  });

  it('searches the values in a list, and neither its punctuation nor the names of its fields', () => {
    const { where } = withValues([{ by: 'Ann', tags: ['a"b', 'c'] }], ['by', 'x,y'], 'Anna', [[]]);
    const found = ['ann', 'by', ',', '"', '[', 'tags'].map((part) => where('x', 'contains', part));
    expect(found).toEqual(['13', '2', '2', '1', '', '']);
    expect(where('x', 'lacks', 'by')).toBe('134');
  });

  it('compares and groups dates of any zone in UTC', () => {
    const { ask, where } = withValues('2024-02-01T01:00:00+02:00', '2024-01-31T23:00:00Z', '2024-01-31T20:00:00-05:00');
    expect([where('x', 'equals', '2024-01-31T23:00:00Z'), where('x', 'above', '2024-01-31')]).toEqual(['12', '3']);
    expect(ask({ groupBy: [{ column: 'x', by: 'month' }], totals: [COUNT] }).cells).toEqual([
      ['2024-01', '2'],
      ['2024-02', '1'],
    ]);
    const computed: Question['computed'] = [
      { as: 'days', formula: 'daysBetween', of: [{ value: '2024-01-30T11:00:00Z' }, { column: 'x' }] },
    ];
    expect(ask({ computed, show: ['days'] }).cells.slice(0, 2)).toEqual([['1.5'], ['1.5']]);
  });

  it('joins a composite key inside a value with the key', () => {
    const { ask, where } = engineWith([
      ...records('a', value({ x: '\0b\0é\\1\0' }), value({ x: '' })),
      [keyOf('b', 'é\\\\1'), value({ y: 3 })],
    ]);
    expect(
      ask({ joins: [{ as: 'b', table: table('b'), on: [{ column: 'x', equals: 'key' }] }], show: [['b', 'y']] }).cells,
    ).toEqual([['3']]);
    expect(where('x', 'equals', '\0b\0é\\1\0')).toBe('1');
  });
});

const kindsWith = (field: string, ...words: string[]) =>
  engineWith(words.map((word, n) => [`${n}-lot`, value({ [field]: word, n })]))
    .everything()
    .map(([{ name }]) => name);

describe('values that repeat a layout', () => {
  const NAMES = ['x', 'y', 'docType', 'x.y', 'key', 'value', '', 'a"b'].map((name) => JSON.stringify(name));
  const SCALARS = [
    '1',
    '-1.50e+2',
    `${2n ** 256n}`,
    'null',
    'true',
    '[]',
    '{ }',
    '""',
    '"null"',
    '"***"',
    '"Lot"',
    '"Box"',
  ];
  const TRICKY = ['a\\', '","x":"', '\0b\0', '\n', '金', '\ud800'].map((text) => JSON.stringify(text));

  /** JSON in which `?` stands for each scalar. Names may repeat. */
  function drawLayout(dice: Dice, depth = 0): string {
    const isList = dice.chance(depth === 0 ? 0.1 : 0.5);
    const members = Array.from({ length: 1 + dice.below(3) }, () => {
      const member = depth < 2 && dice.chance(0.3) ? drawLayout(dice, depth + 1) : '?';
      return isList ? member : `${dice.pick(NAMES)}:${member}`;
    });
    return isList ? `[${members.join()}]` : `{${members.join(dice.pick([',', ' , ']))}}`;
  }

  it.each(simulationSeeds(20))(
    'get the same kinds and cells as values that are divided one by one (seed %i)',
    (seed) => {
      const dice = new Dice(seed);
      const layouts = Array.from({ length: 3 }, () => drawLayout(dice));
      const scalar = () =>
        dice.chance(0.05) ? dice.pick([' 1', '[1]', '{"z":1}']) : dice.pick([...SCALARS, ...TRICKY]);
      const writes = Array.from({ length: 80 }, (): [string, ContentValue] => [
        dice.pick([`a${dice.below(9)}`, `${dice.below(9)}`, keyOf('b', dice.below(9))]),
        json(dice.pick(layouts).replaceAll('?', scalar), ...dice.pick([[], [], ['x'], ['x.y', 'key']])),
      ]);
      // JSON ignores spaces at its end, but they give each value a layout of its own.
      const divided = writes.map(([key, one], n): Write => [key, { ...one, text: one.text + ' '.repeat(n) }]);
      expect(engineWith(writes).everything()).toEqual(engineWith(divided).everything());
    },
  );

  it('lose the name that a field gave their kind, if a later one has another word there', () => {
    expect(kindsWith('sort', 'lot', 'lot', 'lot')).toContain('lot');
    expect(kindsWith('sort', 'lot', 'lot', 'box')).not.toContain('lot');
  });

  it('are of two kinds if their docType differs', () => {
    expect(new Set(kindsWith('docType', 'lot', 'lot', 'box', 'box'))).toEqual(new Set(['lot', 'box']));
  });
});

describe('names', () => {
  it.each(["it's", '"; DROP TABLE fact0; --', 'a\0b', '$.c0', '__proto__', '金额'])(
    'keeps %j as a name and as a value',
    (name) => {
      const fields = { [name]: name, items: [{ [name]: 1 }] };
      const { column, where } = engineWith(records('a', value(fields), value({ [name]: '***' }, name)));
      expect(where(name, 'equals', name)).toBe('1');
      expect(column(name)[1]).toBeNull();
      expect(column(`element.${name}`, table('a', 'records', 'items'))).toEqual(['1']);
    },
  );

  it.each(['tx.id', 'key', 'key.1', 'element', 'before.x', 'version.change', 'list.position'])(
    'lets no field imitate %s',
    (name) => {
      const { column } = engineWith(
        records('a', value({ [name]: 'false' }), value({ [name]: '***' }, name), cut('{"y":1,')),
      );
      expect(column(`value.${name}`)).toEqual(['false', null, null]);
      expect([column('tx.id'), column('key.1')]).toEqual([
        ['tx1', 'tx2', 'tx3'],
        ['1', '2', '3'],
      ]);
    },
  );

  it('refuses unknown names, which as empty tables or columns would accuse every row', () => {
    const { ask } = withValues(1);
    expect(() => ask({ from: table('b') })).toThrow('no such table named “b”. It knows a.');
    expect(() => ask({ from: table('a', 'records', 'x') })).toThrow('no list “x”');
    expect(() => ask({ where: [{ column: 'y', is: 'empty' }] })).toThrow('no column “y”');
    expect(() => ask({ show: [['b', 'x']] })).toThrow('No earlier join');
  });
});

describe('rows', () => {
  it('lists the elements of a value that is a list, and none of a masked one', () => {
    const { ask } = engineWith(records('a', value([{ x: 1 }, { x: '***' }], 'x'), value([]), MASKED));
    expect(ask({ from: table('a', 'records', 'value'), show: ['list.position'] })).toMatchObject({
      cells: [['1'], ['2']],
      kinds: ['masked'],
    });
  });

  it('follows a key that is deleted and created again', () => {
    const { ask, column } = engineWith([5, 7, null, 2].map((x) => [keyOf('a', 1), x === null ? null : value({ x })]));
    const show = ['version.change', 'x', 'before.x', 'difference.x', 'version.until'];
    expect(ask({ from: table('a', 'versions'), show }).cells).toEqual([
      ['created', '5', '', '5', '2024-01-02T00:00:00Z'],
      ['changed', '7', '5', '2', '2024-01-03T00:00:00Z'],
      ['deleted', '', '7', '-7', '2024-01-04T00:00:00Z'],
      ['created', '2', '', '2', ''],
    ]);
    expect(column('x')).toEqual(['2']);
    expect(ask({ totals: [SUM] })).toMatchObject({
      cells: [['2']],
      other: { of: 'versions', rows: [{ cells: ['14'] }] },
    });
  });

  it('doubts the number of records whose keys were cut, because they look like one', () => {
    const key = `a-${'x'.repeat(MAX_KEY_LENGTH)}…`;
    const { ask } = engineWith([
      ['a-1', value({ x: 1 })],
      [key, value({ x: 2 })],
      [key, value({ x: 4 })],
    ]);
    expect(ask({ totals: [SUM] })).toMatchObject({ rows: [{ partial: [0] }], kinds: ['cut'] });
  });

  it('doubts a table of events if the name of another event is masked', () => {
    const { ask } = engineWith(
      [],
      ['Paid', '***'].map((name) => ({ event: { name, payload: value({ x: 1 }) } })),
    );
    expect(ask({ from: table('Paid', 'events'), totals: [SUM] })).toMatchObject({
      rows: [{ partial: [0] }],
      kinds: ['masked'],
    });
  });

  it('refuses a join with too many rows, and answers the next question', { timeout: 120_000 }, () => {
    const { ask } = withValues(...Array.from({ length: 130 }, () => 1));
    const joins = ['b', 'c'].map((as) => ({ as, table: table('a'), on: [{ column: 'x', equals: 'x' }] }));
    expect(() => ask({ joins, show: ['x'] })).toThrow(`more than ${MAX_ROWS} rows`);
    expect(ask({}).count).toBe(130);
  });
});

/** Four joins, each with a key and some conditions that use the previous one. */
const chain = (keep: Join['keep'], conditions: number): Join[] =>
  [1, 2, 3, 4].map((n) => {
    const previous = (column: string): Column => (n === 1 ? column : [`j${n - 1}`, column]);
    const where = Array.from(
      { length: conditions },
      (_, at): Comparison => ({ column: previous('n'), is: 'differs', value: String(100 + at) }),
    );
    return { as: `j${n}`, table: table('a'), keep, on: [{ column: previous('id'), equals: 'id' }], where };
  });

describe('a chain of four joins', () => {
  const fields = Object.fromEntries(Array.from({ length: 30 }, (_, n) => [`f${n}`, n]));
  const { ask } = engineWith(records('a', ...[0, 1, 2].map((n) => value({ id: `i${n}`, n, ...fields }))));

  it.each(['all', 'matched'] as const)('with a condition each shows all usual columns (%s)', (keep) => {
    const { cells, cannotTell } = ask({ joins: chain(keep, 1) });
    expect(cells.map((row) => row.filter((cell) => /^i\d$/.test(cell!)).join(' '))).toEqual(
      ['i0', 'i1', 'i2'].map((id) => [id, id, id, id, id].join(' ')),
    );
    expect(cannotTell).toBe(0);
  });

  it.each([10, 20])('is refused before SQLite sees it if each join has %i conditions on the previous one', (count) => {
    using exec = vi.spyOn(DatabaseSync.prototype, 'exec');
    expect(() => ask({ joins: chain('all', count) })).toThrow('refer to earlier joins');
    expect(exec.mock.calls.filter(([sql]) => sql.includes('verdict'))).toEqual([]);
    expect(ask({ show: ['id'] }).count).toBe(3);
  });
});

describe('unknown cells', () => {
  const WHOLE = value({
    id: 1,
    site: { city: 'Bern' },
    none: null,
    tags: ['a'],
    items: [{ price: 2 }],
    f1: 3,
    last: { time: 4 },
  });
  const COLUMNS = ['id', 'site.city', 'none', 'tags', 'items', 'f1', 'last.time'];

  it.each<[string, ContentValue, string[], string[]]>([
    ['a masked value', MASKED, COLUMNS, ['masked']],
    ['a masked object', value({ id: 1, site: '***' }, 'site'), ['site.city'], ['masked']],
    ['a masked field of an object', value({ none: { by: '***' } }, 'none.by'), ['none'], ['masked']],
    ['a masked element', value({ tags: ['a', '***'] }, 'tags'), ['tags'], ['masked']],
    ['a masked field of an element', value({ items: [{ price: '***' }] }, 'items.price'), ['items'], ['masked']],
    [
      'a masked field that is named like a column of the state',
      value({ last: { time: '***' } }, 'last.time'),
      ['last.time'],
      ['masked'],
    ],
    ['stars that are no mask', value({ id: '***' }), [], []],
    ['JSON that is cut in a list', cut('{"id":1,"site":{"city":"Bern"},"tags":["a","b'), COLUMNS.slice(2), ['cut']],
    ['JSON that is cut in a number', cut('{"id":12'), COLUMNS, ['cut']],
    ['a binary value', BINARY, COLUMNS, ['binary']],
    [
      'protobuf without a schema',
      { ...BINARY, protobuf: '{"f1":3}' },
      COLUMNS.filter((one) => one !== 'f1'),
      ['binary'],
    ],
    ['protobuf that may leave out a zero', { ...BINARY, protobuf: '{"f2":3}' }, COLUMNS, ['binary', 'numbered']],
    ['protobuf with a schema', { ...BINARY, protobuf: '{"id":3}', messageType: 'Order' }, [], []],
  ])('are those that %s may hide, in a record, an argument and an event', (_name, damaged, unknown, kinds) => {
    const calls = [WHOLE, damaged].map((one) => ({
      arguments: [contentValue('x'), one],
      event: { name: 'Paid', payload: one },
    }));
    const { ask } = engineWith(records('a', WHOLE, damaged), calls);
    for (const [from, prefix] of [
      [table('a'), ''],
      [table('Put', 'calls'), 'arg2.'],
      [table('Paid', 'events'), ''],
    ] as const) {
      const answer = ask({ from, show: COLUMNS.map((name) => prefix + name) });
      expect([COLUMNS.filter((_, n) => answer.cells[1]![n] === null), answer.kinds]).toEqual([unknown, kinds]);
      expect(ask({ from, show: [prefix === '' ? 'tx.id' : 'arg1'] }).kinds).toEqual([]);
    }
  });

  it('include a field whose other spelling precedes the cut', () => {
    expect(engineWith(records('a', value({ id: 1 }), cut('{"ID":1,"x'))).column('id')).toEqual(['1', null]);
  });

  it('invent no element of a masked list', () => {
    const { ask } = engineWith(
      records('a', value({ items: [{ x: 1, y: '***' }] }, 'items.y'), value({ items: '***' }, 'items')),
    );
    expect(ask({ from: table('a', 'records', 'items'), show: ['element.x', 'element.y'] })).toMatchObject({
      cells: [['1', null]],
      kinds: ['masked'],
    });
  });

  describe('in a join', () => {
    const { ask } = engineWith([
      ...records('a', value({ x: 'p' }), value({ x: 'q' }), value({ x: '' })),
      ...records('b', value({ x: 'p', y: 1, z: '***' }, 'z'), value({ x: '***', y: 2 }, 'x')),
    ]);
    const join = { as: 'b', table: table('b'), on: [{ column: 'x', equals: 'x' }] };

    it('accuse only the row that can have no match', () => {
      expect(ask({ joins: [{ ...join, keep: 'unmatched' }], show: ['key.1'] })).toMatchObject({
        cells: [['3']],
        cannotTell: 1,
      });
    });

    it('may be a further match of a row that has one', () => {
      const where = [{ column: 'x', is: 'equals', value: 'p' } as const];
      for (const keep of ['matched', 'all'] as const) {
        expect(ask({ joins: [{ ...join, keep }], where, totals: [COUNT] }).rows).toEqual([
          { cells: ['1'], partial: [0] },
        ]);
        const ofOther = ask({
          joins: [{ ...join, keep }],
          where: [...where, { column: ['b', 'y'], is: 'equals', value: 2 }],
        });
        expect(ofOther).toMatchObject({ count: 0, cannotTell: 1 });
      }
    });

    it('may leave a row without its only match', () => {
      const on = [{ column: 'key.1', equals: 'key.1' }];
      const joins: Question['joins'] = [{ ...join, on, keep: 'all', where: [{ column: ['b', 'z'], is: 'filled' }] }];
      expect(ask({ joins, where: [{ column: ['b', 'y'], is: 'empty' }], show: ['key.1'] })).toMatchObject({
        cells: [['2'], ['3']],
        cannotTell: 1,
      });
    });
  });
});
