import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { Question, TableName } from '#ledger/questions/question.ts';
import { mergedSelector, type Selector, splitSelector } from '#ledger/tables/selector.ts';
import { GrowingEngine, PLACE, type Write } from '#test/kit/ledger/questions/growingEngine.ts';
import { contentValue } from '#test/kit/server/ledgerWithContents.ts';
import { Dice } from '#test/kit/simulation/dice.ts';
import { simulationSeeds } from '#test/kit/simulation/seeds.ts';
import { compositeKey, keyParts } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';

const table = (name: string, of: TableName['of'] = 'records', select?: Selector): TableName => ({
  ...PLACE,
  of,
  name,
  ...(select && { select }),
});
const hash = (n: unknown) => createHash('sha256').update(String(n)).digest('hex');
const some = (count: number, make: (n: number) => readonly [string, object | string]): Write[] =>
  Array.from({ length: count }, (_, n) => [make(n)[0], contentValue(make(n)[1])]);
const oneByOne = (engine: GrowingEngine, writes: readonly Write[]) =>
  writes.reduce((own, one) => own.write(one), engine);
const SUM = { as: 'sum', total: 'sum', column: 'amount' } as const;
const MASKED: ContentValue = { form: 'masked', text: '', size: 9 };

const people = (docType: string, fields: object) =>
  some(6, (n) => [hash([docType, n, Object.keys(fields)]), { docType, ...fields }]);

describe('suggested tables', () => {
  const oldOrders = some(3, (n) => [`order:${n}`, { buyer: 'ann', item: 'tea', status: 'done', amount: 100 }]);

  it.each([1, 2, 4])('keep the records of an upgrade that renames their fields (%i)', (count) => {
    const renamed = some(count, (n) => [`order:1${n}`, { customerId: n, sku: n, status: 'open', amount: 5000 }]);
    const engine = oneByOne(new GrowingEngine(), [...oldOrders, ...renamed]);
    expect(engine.counts()).toEqual({ order: 3 + count });
    expect(engine.ask({ from: table('order'), block: 3, totals: [SUM] }).cells).toEqual([['300']]);
    const large = engine.ask({ from: table('order'), where: [{ column: 'amount', is: 'above', value: 1000 }] });
    expect(large).toMatchObject({ count, omissions: [] });
  });

  it('tell kinds with one prefix apart by the words in their keys, or by a field for their type', () => {
    const engine = oneByOne(new GrowingEngine(), [
      ...some(3, (n) => [`order_${n}`, { buyer: n, amount: n }]),
      ...some(4, (n) => [`order_item_${n}`, { sku: n, pieces: n, amount: n }]),
      ...some(2, (n) => [`order_${n}_payment`, { bank: n, day: n }]),
      ['order_count', contentValue('3')],
      ...some(2, (n) => [`ID${n}`, { docType: 'car', seats: n, make: n }]),
      ...some(1, (n) => [`ID9${n}`, { docType: 'driver', born: n, licence: n }]),
    ]);
    expect(engine.counts()).toEqual({ order: 3, order_item: 4, order_payment: 2, order_count: 1, car: 2, driver: 1 });
  });

  const assets = some(8, (n) => [`asset${n}`, { id: n, colour: n, size: n }]);

  it.each<[string, Write[][], Record<string, number>]>([
    [
      'a field for the kind, whatever the other fields are',
      [
        people('doctor', { name: 1, spec: 1 }),
        people('patient', { name: 1, born: 1 }),
        people('nurse', { name: 1, spec: 1 }),
        people('patient', { full: 1, insurer: 1 }),
      ],
      { doctor: 6, nurse: 6, patient: 12 },
    ],
    [
      'the words at the end of keys',
      [
        some(4, (n) => [`user_${n}`, { name: n }]),
        ...['balance', 'frozen'].map((word) => some(3, (n) => [`user_${n}_${word}`, { amount: n }])),
        some(2, (n) => [`user_${n}_limit`, '5']),
      ],
      { user: 4, user_balance: 3, user_frozen: 3, user_limit: 2 },
    ],
    [
      'a numbered word at the end of keys',
      [assets, some(3, (n) => [`asset${n}_bid1`, { bidder: n }])],
      { asset: 8, asset_bid: 3 },
    ],
    [
      'fields, if some keys have a further word',
      [assets, some(2, (n) => [`asset${n}-leftover`, { id: n, colour: n, size: n }])],
      { asset: 10 },
    ],
    [
      'no word that is data',
      [
        ['ann', 'bob'].flatMap((who) => some(3, (n) => [`${who}_${n}`, { owner: who, size: n }])),
        ['ann', 'bob'].flatMap((who) => some(3, (n) => [`vote_${n}_${who}`, { voter: who }])),
        ['SAT', 'PUN'].flatMap((area) => some(2, (n) => [`MH-${area}-${n}`, { plot: n }])),
      ],
      { 'owner+size': 6, vote: 6, MH: 4 },
    ],
    [
      'keys, if a record is emptied',
      [
        some(3, (n) => [`cart:${'ghi'[n]}`, [{ sku: n }]]),
        some(2, (n) => [`profile:${'gh'[n]}`, { name: n }]),
        [
          ['cart:g', contentValue([])],
          ['profile:h', contentValue({})],
        ],
      ],
      { cart: 3, profile: 2 },
    ],
  ])('go by %s', (_how, blocks, counts) => {
    expect(blocks.reduce((own, writes) => own.write(...writes), new GrowingEngine()).counts()).toEqual(counts);
    expect(oneByOne(new GrowingEngine(), blocks.flat()).counts()).toEqual(counts);
  });

  it('give neither their name nor their selector to a later kind', () => {
    const engine = new GrowingEngine().write(...assets);
    const { from } = engine.tables()[0]!;
    engine.write(...some(3, (n) => [hash(n), { id: n, colour: n, size: n }]));
    engine.write(...some(2, (n) => [`asset${n}_audit`, { by: n, at: n }]));
    expect(engine.counts()).toEqual({ 'id+colour+size': 11, asset_audit: 2 });
    for (const named of [from, table('asset')]) {
      expect(engine.ask({ from: named })).toMatchObject({ count: 8, omissions: [{ kind: 'unselected', count: 3 }] });
    }
  });

  it('keep a name that FTL has replaced, and count the alike records that its selector leaves out', () => {
    const engine = oneByOne(
      new GrowingEngine(),
      some(2, (n) => [`asset${n}`, { id: n, amount: 1 }]),
    );
    const [{ from }] = engine.tables() as [ReturnType<typeof engine.tables>[0]];
    oneByOne(
      engine,
      some(9, (n) => [`${'x'.repeat(n + 1)}-1`, { id: n, amount: 1 }]),
    );
    expect(engine.counts()).toEqual({ 'id+amount': 11 });
    for (const named of [from, table('asset')]) {
      expect(engine.ask({ from: named, block: 2, totals: [SUM] })).toMatchObject({ cells: [['2']], omissions: [] });
      expect(engine.ask({ from: named, totals: [SUM] })).toMatchObject({
        rows: [{ cells: ['2'], partial: [0] }],
        omissions: [{ kind: 'unselected', count: 9 }],
      });
    }
  });

  it('doubt a table of fields for a masked record, unless its key says where it belongs', () => {
    const engine = new GrowingEngine().write(
      ...some(2, (n) => [hash(n), { docType: 'car', amount: n }]),
      ...some(2, (n) => [`fee:${n}`, { rate: n }]),
      ['fee:7', MASKED],
    );
    expect(engine.tables().map(({ count, omissions }) => [count, omissions])).toEqual([
      [3, []],
      [2, []],
    ]);
    const cars = engine
      .write([hash(7), MASKED])
      .tables()
      .find(({ table: { name } }) => name === 'docType+amount');
    expect([cars!.count, cars!.omissions]).toEqual([2, [{ kind: 'masked', count: 1 }]]);
    expect(engine.counts()['other']).toBe(1);
  });

  it('refuse a selector that takes no row, which as an empty table would accuse every row', () => {
    const engine = new GrowingEngine().write(...oldOrders);
    expect(() => engine.ask({ from: table('x', 'records', [{ prefix: 'orders:' }]) })).toThrow('It knows order.');
  });
});

const real = (engine: GrowingEngine) =>
  oneByOne(engine, [
    ...some(3, (n) => [`loan:${n}`, { bank: n, amount: 7 }]),
    ...some(1, (n) => [compositeKey('fine', [`${n}`]), { place: n, amount: 7 }]),
    ...some(4, (n) => [hash(`car${n}`), { make: n, seats: n, amount: 7 }]),
  ]);
const junk = (prefix: string, copies: number) =>
  some(10_000 * copies, (n) => [`${prefix}${hash(n)}`, { [`f${Math.floor(n / copies)}`]: 1 }]);
const inBlocks = (writes: readonly Write[], engine = new GrowingEngine()) => {
  for (let n = 0; n < writes.length; n += 100) {
    engine.write(...writes.slice(n, n + 100));
  }
  return engine;
};

const call = (name: string) => ({
  function: name,
  arguments: [contentValue('7')],
  event: { name, payload: MASKED },
});

describe('a client that makes up names', () => {
  it.each([
    ['in keys with a prefix', () => inBlocks(junk('note:', 1))],
    ['in keys without one', () => inBlocks(junk('', 1))],
    ['that are each written twice', () => inBlocks(junk('', 2))],
    [
      'in one record',
      () => inBlocks(some(1, () => ['x', Object.fromEntries(junk('', 1).map((_, n) => [`f${n}`, 1]))])),
    ],
    ['as object types', () => inBlocks(some(10_000, (n) => [compositeKey(`t${n}x`, ['1']), { [`f${n}`]: 1 }]))],
  ])('hides no later table or column with 10,000 fields %s', { timeout: 60_000 }, (how, flooded) => {
    const engine = real(flooded());
    // Among 10,000 object types with one record each, nothing singles out a further one.
    const wanted = { loan: 3, 'make+seats+amount': 4, ...(how !== 'as object types' && { fine: 1 }) };
    expect(engine.counts()).toMatchObject(wanted);
    for (const [name, count] of Object.entries(wanted)) {
      expect(engine.ask({ from: table(name), totals: [SUM] })).toMatchObject({
        cells: [[`${7 * count}`]],
        omissions: [],
      });
    }
    expect(engine.ask({ from: table('x', 'records', [{ objectType: 'fine' }]), show: ['key.1'] }).cells).toEqual([
      ['0'],
    ]);
  });

  it('hides nothing of another client by repeating its names', { timeout: 60_000 }, () => {
    const engine = inBlocks([...junk('', 3), ...junk('loan:', 3)]);
    engine.call(...Array.from({ length: 1500 }, (_, n) => call(`f${Math.floor(n / 3)}`)));
    engine.signer = 'Org2MSP/bob';
    engine.write(...some(1, () => [hash('car'), { make: 1, seats: 1 }]), ...some(2, (n) => [`loan:${n}`, { vat: n }]));
    engine.call(call('Refund'));
    expect([engine.counts(), engine.counts('calls'), engine.counts('events')]).toMatchObject([
      { 'make+seats': 1 },
      { Refund: 1 },
      { Refund: 1 },
    ]);
    expect(engine.columns(table('loan'))).toContain('vat');
  });

  it('hides no later field of the same table', { timeout: 60_000 }, () => {
    const engine = inBlocks(junk('loan:', 1)).write(
      ...some(3, (n) => [`loan:${n}`, { terms: { years: n }, amount: 7 }]),
    );
    const answer = engine.ask({ from: table('loan'), where: [{ column: 'amount', is: 'filled' }] });
    expect(answer.cells.map((cells) => cells.slice(0, 3))).toEqual([0, 1, 2].map((n) => [`loan:${n}`, `${n}`, '7']));
    expect(engine.ask({ from: table('loan'), where: [{ column: 'f9999', is: 'filled' }] }).count).toBe(1);
  });

  it('hides no later function or event', () => {
    const engine = new GrowingEngine().call(...Array.from({ length: 900 }, (_, n) => call(`f${n}`)));
    engine.call(call('Pay'), call('Pay'), call('Pay'));
    for (const of of ['calls', 'events'] as const) {
      expect(engine.counts(of)).toMatchObject({ Pay: 3, '*': 903 });
      expect(engine.ask({ from: table('f899', of), show: ['tx.block'] })).toMatchObject({ count: 1, omissions: [] });
    }
  });
});

describe('saved tables', () => {
  const engine = new GrowingEngine()
    .write(...some(5, (n) => [`order:${n}`, { region: n < 2 ? 'EU' : 'US', amount: 10 ** n }]))
    .write(...some(2, (n) => [`sale${n}`, { shop: n, amount: 1 }]))
    .write(['order:0', null], ['order:1', contentValue({ region: 'US', amount: 10 })]);
  const [orders, sales] = engine.tables().map(({ select }) => select) as [Selector, Selector];

  it('take the place of the table that was split, and follow each version by its own value', () => {
    const { taken, rest } = splitSelector(orders, { field: 'region', value: 'EU' });
    engine.saved = [
      { of: 'records', name: 'EU', select: taken },
      { of: 'records', name: 'order', select: rest },
    ];
    expect(engine.counts()).toEqual({ EU: 0, order: 4, sale: 2 });
    expect(engine.ask({ from: table('EU', 'versions'), show: ['key', 'version.change'] })).toMatchObject({
      cells: [
        ['order:0', 'created'],
        ['order:1', 'created'],
        ['order:0', 'deleted'],
      ],
      omissions: [],
    });
  });

  it('take the place of merged tables, which keep their names', () => {
    engine.saved = [{ of: 'records', name: 'trade', select: mergedSelector([orders, sales]) }];
    expect(engine.counts()).toEqual({ trade: 6 });
    expect(engine.ask({ from: table('sale') }).count).toBe(2);
  });

  it('hide no record by taking the name of a larger table', () => {
    engine.saved = [{ of: 'records', name: 'order', select: [{ key: 'order:4' }] }];
    expect(engine.counts()).toEqual({ order: 1, 'order-2': 4, sale: 2 });
    expect(engine.ask({ from: table('order-2') }).count).toBe(4);
  });

  it('take every key with a beginning when they are split by it', () => {
    const own = new GrowingEngine().write(
      ...['INVd47a', 'INV47ad', 'POd47a', 'PO47ad'].map((key): Write => [key, contentValue({ n: 1 })]),
    );
    const { taken, rest } = splitSelector(own.tables()[0]!.select, { prefix: 'INV' });
    expect([taken, rest].map((select) => own.ask({ from: table('x', 'records', select) }).count)).toEqual([2, 2]);
  });

  it('refuse the name of a column that a later field has too', () => {
    engine.saved = [{ of: 'records', name: 'order', select: orders, columns: [{ column: 'amount', name: 'region' }] }];
    expect(() => engine.ask({ from: table('order'), show: ['region'] })).toThrow('both a field and the name');
  });

  it('lend their names of columns to a question, which keeps those of the ledger', () => {
    engine.saved = [{ of: 'records', name: 'Orders', select: orders, columns: [{ column: 'amount', name: 'price' }] }];
    const { question, cells } = engine.ask({
      from: table('Orders', 'versions'),
      joins: [{ as: 'now', table: table('Orders'), on: [{ column: 'before.price', equals: 'price' }] }],
      totals: [{ as: 'price', total: 'sum', column: ['now', 'price'] }],
      sort: { column: 'price' },
    });
    expect(cells).toEqual([['10']]);
    expect(question).toMatchObject({
      joins: [{ table: { select: orders }, on: [{ column: 'before.amount', equals: 'amount' }] }],
      totals: [{ column: ['now', 'amount'] }],
      sort: { column: 'price' },
    });
    engine.saved = [];
    expect(engine.ask(question).cells).toEqual(cells);
  });
});

/** Few keys, fields and words, so that kinds collide, change and come back. */
function drawWrite(dice: Dice, progress: number): Write {
  const id = dice.below(6);
  const key = dice.pick([
    `order:${id}`,
    `order:item:${id}`,
    `order:${'abcdef'[id]}x`,
    `order:${id}_note`,
    `CAR${id}`,
    `CAR_${id}`,
    `CARRIER${id}`,
    hash(id),
    'CONFIG',
    `${'ghijklmnopqr'[dice.below(Math.ceil(12 * progress))]}-1`,
    compositeKey(dice.pick(['order', 'log_1', 'log_2']), [`${id}`]),
  ]);
  const shapes = [
    { docType: 'car', seats: id, amount: id },
    { docType: dice.pick(['van', 'van', 'car']), load: [id], doors: null, amount: `n${id}` },
    { buyer: { name: 'ann' }, status: 'open', amount: id },
    { customer: id, sku: id, status: 'paid', amount: [id], seats: '' },
    [{ amount: id }],
  ].slice(0, 1 + Math.floor(5 * progress));
  const damaged = [
    MASKED,
    { form: 'text', text: '{"docType":"car","se', size: 999, cut: true } as const,
    contentValue('5'),
  ];
  return [key, dice.chance(0.1) ? null : dice.chance(0.12) ? dice.pick(damaged) : contentValue(dice.pick(shapes))];
}

const QUESTIONS: readonly Omit<Question, 'from'>[] = [
  {},
  { totals: [SUM] },
  { where: [{ column: 'amount', is: 'above', value: 2 }], show: ['key', 'amount'] },
  { groupBy: [{ column: 'seats' }], totals: [{ as: 'rows', total: 'count' }] },
];

it.each(simulationSeeds(25))('never changes an answer about a block when the ledger grows (seed %i)', (seed) => {
  const [dice, engine, BLOCKS] = [new Dice(seed), new GrowingEngine(), 30];
  const answered: (readonly [Question, unknown])[] = [];
  const all: Write[][] = [];
  const refusals: string[] = [];
  for (let n = 1; n <= BLOCKS; n++) {
    all.push(Array.from({ length: 1 + dice.below(3) }, () => drawWrite(dice, n / BLOCKS)));
    const tables = engine.write(...all.at(-1)!).tables(dice.pick(['records', 'versions'] as const));
    for (let count = 0; count < 4 && tables.length > 0; count++) {
      const [from, other] = [dice.pick(tables), dice.pick(tables)].map((one) => dice.pick([one.from, one.table]));
      const joins = [
        { as: 'b', table: other!, on: [{ column: 'amount', equals: 'amount' }], keep: 'unmatched' as const },
      ];
      const question = {
        ...dice.pick(QUESTIONS),
        from: from!,
        block: dice.pick([n, n, 1 + dice.below(n)]),
        joins: dice.pick([[], joins]),
      };
      try {
        answered.push([question, engine.ask(question)]);
      } catch (error) {
        refusals.push(String(error));
      }
    }
  }
  expect(refusals.filter((one) => !/knows no column|is a list|no such table named “other”/.test(one))).toEqual([]);
  expect(answered.length).toBeGreaterThan(BLOCKS);
  // One engine has followed the blocks, and the other gets them all before its first question.
  const fresh = all.reduce((own, writes) => own.write(...writes), new GrowingEngine());
  for (const [question, answer] of answered) {
    expect([question, engine.ask(question), fresh.ask(question)]).toEqual([question, answer, answer]);
  }
  // No version is left without a table.
  const listed = engine.tables('versions').flatMap(({ from }) => engine.ask({ from, show: ['tx.id'] }).cells.flat());
  const undecided = engine.tables('versions').some(({ omissions }) => omissions.some(({ kind }) => kind === 'cut'));
  expect(all.flat().length - new Set(listed).size).toBeLessThanOrEqual(
    undecided ? all.flat().filter(([, value]) => value === null || value.cut).length : 0,
  );
});

it.each(simulationSeeds(25))('selects the versions that a plain loop selects (seed %i)', (seed) => {
  const dice = new Dice(seed);
  const writes = Array.from({ length: 80 }, () => drawWrite(dice, 1)).filter(([, one]) => one !== MASKED && !one?.cut);
  const engine = new GrowingEngine();
  type Test = (key: string, value: Record<string, unknown>) => boolean;
  const parts: readonly (readonly [Selector[number], Test])[] = [
    [{ objectType: 'log' }, (key) => keyParts(key)?.objectType.startsWith('log') === true],
    [{ objectType: 'log_1' }, (key) => keyParts(key)?.objectType === 'log_1'],
    [{ objectType: null }, (key) => keyParts(key) === null],
    [{ prefix: 'CAR' }, (key) => key.startsWith('CAR')],
    [{ prefix: 'CAR', thenDigit: true }, (key) => /^CAR\d/.test(key)],
    [{ prefix: 'order:', thenDigit: true }, (key) => /^order:\d/.test(key)],
    [{ word: 'item' }, (key) => key.includes('item')],
    [{ word: null }, (key) => !/item|note/.test(key)],
    [{ prefix: 'order' }, (key) => key.startsWith('order:')],
    [{ prefix: 'order:item' }, (key) => key.startsWith('order:item')],
    [{ key: 'CAR3' }, (key) => key === 'CAR3'],
    [{ has: ['doors'] }, (_, value) => value['doors'] === null],
    [{ has: ['buyer', 'amount'] }, (_, value) => value['buyer'] !== undefined],
    [{ equals: [{ field: 'docType', value: 'car' }] }, (_, value) => value['docType'] === 'car'],
    [{ equals: [{ field: 'seats', value: '2.0' }] }, (_, value) => value['seats'] === 2],
    [{ value: 'plain' }, (_, value) => typeof value === 'number'],
  ];
  const drawn = Array.from({ length: 12 }, () => [dice.pick(parts), dice.pick(parts), dice.pick(parts)] as const);
  const values = new Map<string, Record<string, unknown>>();
  const expected = drawn.map((): string[] => []);
  for (const [key, value] of writes.filter(([own], n) =>
    writes.slice(0, n + 1).some(([one, written]) => one === own && written),
  )) {
    const block = String(engine.write([key, value]).block);
    values.set(key, value === null ? values.get(key)! : (JSON.parse(value.text) as Record<string, unknown>));
    const holds = ([, test]: (typeof parts)[number]) => test(key, values.get(key)!);
    drawn.forEach(([a, b, c], n) => expected[n]!.push(...((holds(a) && !holds(b)) || holds(c) ? [block] : [])));
    for (const [n, [a, b, c]] of [...drawn.entries()].filter(([at]) => expected[at]!.length > 0 && dice.chance(0.1))) {
      const from = table('x', 'versions', [{ ...a[0], except: [b[0]] }, c[0]]);
      expect([from, engine.ask({ from, show: ['tx.block'] }).cells.flat()]).toEqual([from, expected[n]]);
    }
  }
  expect(expected.flat().length).toBeGreaterThan(50);
});
