import { expect, test } from 'vitest';
import { earlier, rangeOf, readRecorded } from './pageRange.ts';
import { readAgainst, readChoice, searchTimes } from './rangeAddress.ts';
import { columnsOf, observedPart, STACKED, rateOf } from '../../overview/model/throughput.ts';

const NOW = Date.parse('2026-11-21T12:00:30Z');
const iso = (millis: number) => new Date(millis).toISOString();
const read = (text: string) => readChoice(new URLSearchParams(text));

test('divides a range that ends now into 60 bars, the last of which is complete', () => {
  const range = rangeOf(read('range=1h'), null, NOW);
  expect([range.kind, iso(range.from), iso(range.to), range.bucketMs]).toEqual([
    'live',
    '2026-11-21T11:01:00.000Z',
    '2026-11-21T12:01:00.000Z',
    60_000,
  ]);
  expect(searchTimes(range)).toEqual({ since: iso(range.from) });
  expect(iso(earlier(range, 'day').from)).toBe('2026-11-20T11:01:00.000Z');
});

test('an old recording is shown with its own time range, unless another range is chosen', () => {
  const recorded = {
    firstRecent: null,
    oldest: Date.parse('2026-10-01T00:20:18Z'),
    newest: Date.parse('2026-10-01T00:23:07Z'),
  };
  const range = rangeOf(read(''), recorded, NOW);
  expect([range.kind, iso(range.from), iso(range.to)]).toEqual([
    'recording',
    '2026-10-01T00:20:15.000Z',
    '2026-10-01T00:23:10.000Z',
  ]);
  expect(searchTimes(range)).toEqual({ since: iso(range.from), until: iso(range.to) });
  expect(rangeOf(read('range=15m'), recorded, NOW).kind).toBe('live');
  expect(rangeOf(read(''), { ...recorded, newest: NOW - 1000 }, NOW).kind).toBe('live');
});

const minutesOf = async (...ago: readonly number[]) => {
  const starts = ago.map((seconds) => NOW - seconds * 1000);
  const recorded = await readRecorded((order, { from = iso(0) }) => {
    const since = starts.filter((start) => start >= Date.parse(from));
    return Promise.resolve(since.at(order === 'asc' ? 0 : -1) ?? null);
  }, NOW);
  const { from, to } = rangeOf(read(''), recorded, NOW);
  return (to - from) / 60_000;
};

test('fits the automatic range to the transactions of the last hour, even if older transactions exist', async () => {
  expect(await minutesOf(20, 1)).toBe(1);
  expect(await minutesOf(86_400, 200, 1)).toBe(5);
  expect(await minutesOf(86_400, 3000, 1)).toBe(60);
});

test('reads a custom range from the URL, and ignores an invalid range', () => {
  const range = rangeOf(read('from=2026-10-01T00:00:00Z&to=2026-10-02T00:00:00Z'), null, NOW);
  expect([range.kind, range.bucketMs]).toEqual(['own', 1_800_000]);
  expect(readAgainst(new URLSearchParams(''), range)).toBe('day');
  expect(readAgainst(new URLSearchParams('against=week'), range)).toBe('week');
  expect(readAgainst(new URLSearchParams(''), rangeOf(read('range=7d'), null, NOW))).toBe('week');
  expect(read('from=2026-10-02T00:00:00Z&to=tomorrow')).toEqual({ span: null, own: null });
  expect(read('range=forever')).toEqual({ span: null, own: null });
});

test('computes the rates of the current bar from the time that has elapsed in it', () => {
  const range = rangeOf(read('range=1h'), null, NOW);
  const at = (minute: number) => iso(range.from + minute * 60_000);
  const columns = columnsOf(
    [
      { at: at(0), outcomes: {}, states: { valid: 60, invalid: 6 } },
      { at: at(59), outcomes: {}, states: { valid: 60, query: 30 } },
    ],
    range,
    { from: 0, to: NOW },
    NOW,
  );
  expect(columns).toHaveLength(60);
  const ratesOf = (bar: number) =>
    Object.fromEntries(columns[bar]!.rates.flatMap((rate, layer) => (rate > 0 ? [[STACKED[layer]!, rate]] : [])));
  expect([0, 1, 59].map(ratesOf)).toEqual([{ valid: 1, invalid: 0.1 }, {}, { valid: 2, query: 1 }]);
  expect(columnsOf([], range, range, range.to - 50_000)).toHaveLength(59);
  expect(rateOf({ states: { valid: 90, rejected: 10, query: 20 } }, range, range)).toBe(120 / 3600);
  // A network that was observed for only a minute of the hour.
  const observed = { from: range.from + 60_000, to: range.from + 120_000 };
  expect(rateOf({ states: { valid: 120 } }, range, observed)).toBe(2);
});

test.each([
  ['2026-08-15', 1],
  ['2025-10-01', 7],
  ['2023-10-01', 30],
])('a range from %s to October 2026 has bars of %d days', (from, days) => {
  expect(rangeOf(read(`from=${from}T00:00:00Z&to=2026-10-01T00:00:00Z`), null, NOW).bucketMs).toBe(days * 86_400_000);
});

test("narrows the chart's axis to the bars in which the network was observed", () => {
  const range = { from: 0, to: 600, bucketMs: 10, kind: 'live', span: null } as const;
  expect(observedPart(range, { from: 105, to: 300 })).toMatchObject({ from: 100, to: 310 });
  expect(observedPart(range, { from: -50, to: 900 })).toEqual(range);
  expect(observedPart(range, { from: 700, to: 900 })).toEqual(range);
});
