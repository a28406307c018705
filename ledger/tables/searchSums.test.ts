import { expect, test } from 'vitest';
import { SUMMARY_EXAMPLE } from '#server/traces/examples.ts';
import { traceQueryOf } from '#server/traces/traceConditions.ts';
import { contentValue } from '#test/kit/server/ledgerWithContents.ts';
import type { RecordedContents } from '#trace/record/contents.ts';
import { matchOf } from '#trace/rules/ruleFindings.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { AccountNames } from '../names/accountNames.ts';
import { cellTexts, columnCell } from './columnCells.ts';
import { countsValidOnly } from './countsValidOnly.ts';
import { GroupedSums } from './groupedSums.ts';
import { SearchSums } from './searchSums.ts';
import { amountsOf, sumBursts, withRecords } from './sumBursts.ts';
import { sumsCsv } from './sumsCsv.ts';
import { joinContents, type Transaction } from './transactionFields.ts';

const NAMES = new AccountNames([]);

function transaction(parts: Partial<RecordedContents>, summary: Partial<TraceSummary> = {}): Transaction {
  const trace = { ...SUMMARY_EXAMPLE, ...summary };
  const place = {
    channel: trace.channel,
    txId: trace.txId,
    block: trace.block!.number,
    txIndex: trace.block!.index ?? 0,
  };
  return { trace, contents: { ...place, chaincode: 'basic', time: '', arguments: [], writes: [], ...parts } };
}
const event = (payload: object, name = 'Paid') => ({ event: { name, payload: contentValue(payload) } });
const writes = (...values: object[]) => ({
  writes: values.map((value, n) => ({ namespace: 'basic', key: `k${n}`, value: contentValue(value) })),
});

function summed(transactions: readonly Transaction[], sum: string | null, ...groupBy: string[]) {
  const sums = new SearchSums({ groupBy, sum }, true);
  transactions.forEach((one) => sums.add(one));
  const result = sums.result(NAMES);
  const rows = result.tables
    .flatMap(({ groups }) => groups)
    .map((one) => `${one.values[0]?.text ?? '-'} ${one.count} ${one.sum}`);
  return { ...result, rows };
}

test('adds fractions and numbers beyond 2^53 exactly', () => {
  const payload = { form: 'json', text: '{"v":9007199254740993}', size: 22 } as const;
  const all = [{ event: { name: 'Paid', payload } }, event({ v: 0.1 }), event({ v: '0.2' })];
  expect(
    summed(
      all.map((one) => transaction(one)),
      'EVENT.V',
    ).rows,
  ).toEqual(['- 3 9007199254740993.3']);
});

test('keeps channels, chaincodes, events, functions and paths apart', () => {
  const given = { arguments: [contentValue({ v: 1 })] };
  const all = [
    transaction({ ...event({ v: 1 }), ...writes({ v: 1 }), ...given }),
    transaction(event({ v: 1 }), { channel: 'other' }),
    transaction(event({ v: 1 }), { chaincode: 'other' }),
    transaction(event({ v: 1 }, 'Approved')),
    transaction(given, { function: 'Other' }),
    transaction({ writes: [{ namespace: 'called', key: 'k', value: contentValue({ v: 1 }) }] }),
  ];
  expect(summed(all, 'v').rows).toEqual(Array.from({ length: 8 }, () => '- 1 1'));
});

test('groups each amount by its own write or element, and does not guess among several groups', () => {
  const orders = transaction({
    ...writes(
      {
        owner: 'Zoe',
        items: [
          { kind: 'a', v: 1 },
          { kind: 'b', v: 2 },
        ],
      },
      { owner: 'Max', items: [{ kind: 'a', v: 4 }] },
      { items: [{ v: 8 }] },
    ),
    ...event({ total: 15 }),
  });
  expect(summed([orders], 'v', 'owner').rows).toEqual(['- 1 8', 'Max 1 4', 'Zoe 1 3']);
  expect(summed([orders], 'v', 'kind').rows).toEqual(['- 1 8', 'a 1 5', 'b 1 2']);
  expect(summed([orders], null, 'kind').rows).toEqual(['a 1 null', 'b 1 null']);
  expect(summed([orders], 'total', 'owner')).toMatchObject({ rows: ['- 1 15'], omissions: [{ kind: 'unreadable' }] });
});

const written = (more: object) =>
  transaction({ writes: [{ namespace: 'basic', key: 'k', value: { ...contentValue({ a: '***' }), ...more } }] });

test.each([
  ['masked', written({ masked: ['a'] })],
  ['masked', written({ form: 'masked', text: '' })],
  ['cut', written({ form: 'text', text: '{"a":{"v":12', cut: true })],
  ['unreadable', transaction(writes({ a: { v: 'many' } }))],
  ['too_many_keys', transaction({ omitted: 3 })],
  ['unvalidated', transaction(writes({ a: { v: 1 } }), { code: null })],
  ['contents', { trace: SUMMARY_EXAMPLE, contents: undefined }],
])('adds nothing and reports the omission %s', (kind, one) => {
  for (const field of ['write.a.v', 'v']) {
    expect(summed([one], field)).toMatchObject({ rows: [], omissions: [{ kind, count: 1 }] });
  }
});

test.each([
  ['write.v', '7', []],
  ['v', '7', [{ kind: 'cut' }]],
  ['write.parts', '3', [{ kind: 'cut' }]],
])('adds the leading field %s of cut JSON, and says whether the rest may have more', (field, total, omissions) => {
  const one = written({ form: 'text', text: '{"v":7,"parts":[1,2,3', cut: true });
  expect(summed([one], field)).toMatchObject({ rows: [expect.stringMatching(`1 ${total}$`)], omissions });
});

test('ignores the contents of a second copy of a transaction', () => {
  const { trace, contents } = transaction({});
  expect(joinContents([trace], [{ ...contents!, block: 999 }, contents!])).toEqual([{ trace, contents }]);
});

test.each([
  ['state:valid OR org:Org1MSP', true],
  ['NOT code:MVCC_READ_CONFLICT', true],
  ['NOT state:valid', false],
  ['-code:VALID', false],
  ['state:failed OR org:Org1MSP', false],
  ['is:wrong', false],
])('counts only valid transactions for the search %s: %s', (q, expected) => {
  expect(countsValidOnly(traceQueryOf({ q }))).toBe(expected);
});

test('keeps the known groups exact once there is no room for more', () => {
  const sums = new GroupedSums(1);
  expect(['a', 'b', 'a'].map((key) => sums.add([key], '2'))).toEqual([true, false, true]);
  expect([sums.isFull, sums.groups()]).toEqual([true, [{ key: ['a'], count: 2, sum: '4' }]]);
});

test('writes formulas as text, negative sums as numbers, and imitated clients in quotes', () => {
  const one = transaction(event({ to: '=1+1', from: 'bob (Org1MSP)', v: -2 }));
  expect([...sumsCsv(summed([one], 'v', 'to'))][1]).toContain(",'=1+1,1,-2,yes,");
  const cells = { from: columnCell(one, 'from', NAMES), a: columnCell(written({ masked: ['a'] }), 'a', NAMES) };
  expect(cellTexts(cells, ['from', 'a'])).toEqual(['"bob (Org1MSP)"', '(masked)']);
});

test('raises a sum only above the threshold, within one window and one event name', () => {
  const payments = [
    [0, 6],
    [9, 4],
    [9, 9, 'Approved'],
    [10, 5],
    [11, -50],
    [12, 1.5],
    [13, 1],
    [19, 10],
  ] as const;
  const matches = payments.map(([time, v, name]) =>
    Object.assign(matchOf(SUMMARY_EXAMPLE)!, { time, summed: amountsOf(transaction(event({ v }, name)), 'event.v') }),
  );
  expect([...sumBursts(matches, 10, 10)]).toMatchObject([
    { raised: 12, sum: '11.5', matches: [9, 10, 12, 13].map((time) => ({ time })) },
  ]);
});

test('gives the sum of a finding with each record once too, and counts a key anew that was created again', () => {
  const versions = [
    [0, 6],
    [1, 2],
    [2, 4, null],
    [3, 3],
  ] as const;
  const matches = versions.map(([time, v, version = '1:0']) => {
    const amounts = amountsOf(transaction(writes({ v })), 'write.v', [{ namespace: 'basic', key: 'k0', version }]);
    return Object.assign(matchOf(SUMMARY_EXAMPLE)!, { time, summed: amounts });
  });
  const counted = withRecords(matches, false).matches;
  expect([...sumBursts(counted, 10, 10, true)]).toMatchObject([{ raised: 2, sum: '15', sumOnce: '10' }]);
  expect([...sumBursts(counted, 10, 10)]).toEqual([]);
  expect([...sumBursts(counted, 9, 10)]).toMatchObject([{ raised: 2, sum: '15', sumOnce: '10' }]);
});

test('counts a record with the highest number that is still in the window', () => {
  const versions = [
    [0, { v: 9 }],
    [5, { v: 4 }],
    [6, { v: 3 }],
    [12, { other: 1 }, { v: 7 }],
  ] as const;
  const matches = versions.map(([time, ...values]) =>
    Object.assign(matchOf(SUMMARY_EXAMPLE)!, { time, summed: amountsOf(transaction(writes(...values)), 'write.v') }),
  );
  expect([...sumBursts(withRecords(matches, false).matches, 10, 10)]).toMatchObject([
    { raised: 12, sum: '14', sumOnce: '11' },
  ]);
});

test.each([
  ['arg1', '{"id":7,"buyer":{"name":"Zoe"}}'],
  ['arg2', '0x0a0142'],
  ['arg1.buyer', '{"name":"Zoe"}'],
  ['BUYER', '{"name":"Zoe"}'],
  ['write', '{"items":[{"v":1}],"tags":["a","b"]}'],
  ['write.items', '[{"v":1}]'],
  ['write.tags', 'a; b'],
  ['response', '[{"ok":true}]'],
  ['event', 'Paid'],
  ['event.*', '{"v":1}'],
  ['arg2.price', '(binary)'],
  ['arg1.price', ''],
])('shows the column %s as %s', (name, text) => {
  const one = transaction({
    arguments: [contentValue({ id: 7, buyer: { name: 'Zoe' } }), { form: 'bytes', text: '0a0142', size: 3 }],
    response: contentValue([{ ok: true }]),
    ...writes({ items: [{ v: 1 }], tags: ['a', 'b'] }),
    ...event({ v: 1 }),
  });
  expect(cellTexts({ [name]: columnCell(one, name, NAMES) }, [name])).toEqual([text]);
});

test('says that an object is not a number, and marks a whole value that has a mask', () => {
  expect(summed([transaction(writes({ v: { value: 1 } }))], 'v').omissions).toEqual([{ kind: 'unreadable', count: 1 }]);
  expect(cellTexts({ write: columnCell(written({ masked: ['a'] }), 'write', NAMES) }, ['write'])).toEqual([
    '{"a":"***"}; (masked)',
  ]);
});
