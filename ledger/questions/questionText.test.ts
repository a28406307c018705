import { expect, it } from 'vitest';
import { english, render } from '#trace/texts/render.ts';
import type { Column, Join, Question } from './question.ts';
import { answerCaveats, columnText, questionText, rowText } from './questionText.ts';

const from = { chaincode: 'shop', of: 'records', name: 'order' } as const;
const join: Join = { as: 'licence', table: { ...from, name: 'licence' }, on: [{ column: 'id', equals: 'key.1' }] };
const EXACT = { rows: [], count: 0, cannotTell: 0, undecidedGroups: 0, omissions: [] };

it('words a question about rows without a match', () => {
  expect(render(questionText({ from, block: 0, joins: [{ ...join, keep: 'unmatched' }] }))).toEqual({
    en: 'List the “order” records of shop, as of block 0, without a match in the “licence” records of shop as “licence” (id equals part 1 of the key of licence).',
    zh: '列出 shop 的“order”记录，截至区块 0，只保留在 shop 的“licence”记录中没有匹配的行（记为“licence”，id 等于 licence 的键的第 1 部分）。',
  });
});

it('words the conditions, groups, totals and formulas of a question', () => {
  const question: Question = {
    from: { ...from, of: 'versions' },
    computed: [{ as: 'cost', formula: 'multiply', of: [{ column: 'price' }, { value: 2 }] }],
    where: [
      {
        any: [
          { column: 'note', is: 'empty' },
          { column: 'price', is: 'above', other: 'before.price' },
        ],
      },
    ],
    groupBy: [{ column: 'tx.time', by: 'month' }],
    totals: [{ as: 'paid', total: 'sum', column: 'cost', where: [{ column: 'status', is: 'equals', value: '{x}' }] }],
    having: [{ column: 'paid', is: 'atLeast', value: 0 }],
    sort: { column: 'paid', order: 'desc' },
  };
  expect(english(questionText(question))).toBe(
    'For the versions of “order” records of shop, where (note is empty or price is above earlier price), grouped by month (UTC) of client’s timestamp, calculate the sum of cost (only where status equals “{x}”) as “paid”, keeping the groups where paid is at least 0, sorted by paid in descending order. “cost” is price × 2.',
  );
});

it.each<[Column, string]>([
  ['difference.a.b', 'change in a.b'],
  ['key.name', 'key.name'],
  ['value.tx.time', 'value.tx.time'],
  ['constructor', 'constructor'],
  [['buyer', 'tx.signer'], 'signer of buyer'],
])('labels the column %j as %s', (column, label) => {
  expect(english(columnText(column))).toBe(label);
});

it('warns of repeated records only if a join can multiply the rows of a total', () => {
  const totals = [{ as: 'rows', total: 'count' as const }];
  expect(english(rowText({ from, joins: [join], totals }))).toContain('the same record several times');
  expect(english(rowText({ from, joins: [join] }))).not.toContain('several times');
  expect(rowText({ from, joins: [{ ...join, keep: 'unmatched' }], totals })).toEqual(rowText({ from, totals }));
});

it('says that a bound of dates includes its day', () => {
  const where = [{ column: 'due', is: 'atMost' as const, value: '2027-01-31' }];
  expect(english(questionText({ from, where }))).toContain('due is up to and including “2027-01-31”');
});

it('says that an empty answer proves nothing only if something is unknown', () => {
  expect(answerCaveats(EXACT)).toEqual([]);
  for (const doubt of [{ cannotTell: 1 }, { undecidedGroups: 2 }, { omissions: [{ kind: 'hidden' as const }] }]) {
    expect(answerCaveats({ ...EXACT, ...doubt }).map(english)).toEqual([
      expect.stringContaining('does not prove'),
      expect.stringMatching(/cannot tell|May be incomplete/),
    ]);
  }
});

it('does not say that undecided rows are left out while it lists them', () => {
  const answer = { ...EXACT, count: 2, cannotTell: 2, question: { from, undecided: true } };
  expect(answerCaveats(answer).map(english)).toEqual([expect.stringContaining('may or may not belong')]);
});

const byMonth = (of: 'records' | 'versions', column: string) =>
  english(
    rowText({
      from: { ...from, of },
      groupBy: [{ column: 'tx.time', by: 'month' }],
      totals: [{ as: 'sum', total: 'sum', column }],
    }),
  );

it('says that a sum of whole values is not the amount of a period', () => {
  expect(byMonth('versions', 'price')).toContain('a raised amount counts in full again');
  expect(byMonth('records', 'price')).toContain('not the amount that was added in a period');
  expect(byMonth('versions', 'difference.price')).not.toContain('whole value');
});
