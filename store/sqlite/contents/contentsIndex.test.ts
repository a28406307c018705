import { afterEach, beforeEach, expect, it } from 'vitest';
import { atOnce } from '#base/steps.ts';
import { parseTime } from '#base/timestamps.ts';
import type { Contents } from '#trace/record/contents.ts';
import { type ContentsTest, inContents } from '#trace/search/condition.ts';
import { type ContentsMatch, readFieldMatch } from '#trace/search/contentsMatch.ts';
import { matchesContents } from '#trace/search/searchedContents.ts';
import { ID_FORMS, RECORDED_CLIENTS } from '#test/kit/names/recordedClients.ts';
import { exampleContents, storedContents } from '../../conformance/contentsSuite.ts';
import { at, blockRecords } from '../../conformance/exampleRecords.ts';
import { Appender } from '../records/append.ts';
import { dropContents, type ListedTest } from './contents.ts';
import { openDatabase } from '../database/openDatabase.ts';
import { Parts } from '../parts.ts';
import { openSqliteStore } from '../sqliteStore.ts';
import { ContentsScan } from './contentsScan.ts';
import { indexContents, rowsWithTerms, SEGMENT_ROWS } from './segments.ts';
import { requiredTerms } from './terms.ts';

const OWNERS = ['Zoe Smith', '张三丰', '李四', 'ÄRGER 😀', 'a.b\tc', ''];
const contentsOf = (n: number, Owner = OWNERS[n % OWNERS.length]) =>
  exampleContents(
    n.toString(16).padStart(4, '0'),
    { ID: `item${n}`, Owner, Size: 5, items: [{ price: n - 100.5 }, { price: n * 1e20 }] },
    { txIndex: n, time: at(n) },
  );
const recordsOf = (all: readonly Contents[]) => [
  ...blockRecords({ number: 1, txs: Object.fromEntries(all.map(({ txId }) => [txId, 'VALID'])) }),
  ...all.map(storedContents),
];
const ALL = Array.from({ length: 250 }, (_, n) => contentsOf(n));

const TEXTS = [
  'z',
  'q',
  'oe',
  'e smi',
  'item17',
  'tem249',
  'item999',
  '三',
  '张三',
  '张三丰',
  '三张',
  'är',
  '😀',
  'b c',
];
const FIELDS = ['Owner:李四,张三丰', 'write.ID:item7', 'event.ID:item7', 'Owner:Zoe', 'Owner:nobody'];
const RANGES = ['Size>5', 'Size>=5', 'price<0', 'items.price:-1.5..0.5', 'price:0..0', 'price>1000', 'Owner>0'];
const MATCHES: readonly ContentsMatch[] = [
  ...TEXTS.map((text) => ({ text })),
  ...[...FIELDS, ...RANGES].map((field) => readFieldMatch(field)!),
  ...['', 'items.price', 'items'].map((exists) => ({ exists })),
];

let parts: Parts;
beforeEach(() => {
  parts = new Parts(openDatabase(':memory:'));
  new Appender(parts).append(recordsOf(ALL));
  index();
});
afterEach(() => parts.db.close());

function index(): void {
  while (atOnce(indexContents(parts.db, 100))) {}
}

function listed(match: ContentsTest['match']): string[] {
  const scan = new ContentsScan(parts.db, inContents(match));
  while (!scan.step()) {}
  const { listed: keys = [] } = scan.narrow(inContents(match)) as ListedTest;
  return keys.map((key) => parts.transactions.byKey(key)!.txId).toSorted();
}

/** Checks the matches, and checks them again after the segments are rebuilt. */
function expectMatchesOf(stored: readonly Contents[]): void {
  const expected = MATCHES.map((match) => stored.filter((one) => matchesContents(match, one)).map(({ txId }) => txId));
  expect(MATCHES.map(listed)).toEqual(expected);
  index();
  expect(MATCHES.map(listed)).toEqual(expected);
}

const indexed = (field: string): number[] =>
  parts.db
    .all('SELECT DISTINCT segment FROM contents_page')
    .flatMap(([segment]) => rowsWithTerms(parts.db, segment as number, requiredTerms(readFieldMatch(field)!)[0]![0]!));

it('finds the same transactions as matching in memory does, both in segments and in the newest rows', () => {
  expect([indexed('ID:item150'), indexed('Size>5'), indexed('Size>=5').length]).toEqual([[151], [], 200]);
  expectMatchesOf(ALL);
});

it('deletes the terms of replaced contents with them, and still finds their neighbours', () => {
  const masked = ALL.map((one, n) => (n % OWNERS.length === 2 ? contentsOf(n, 'nobody') : one));
  expect(indexed('Owner:李四')).toHaveLength(33);
  new Appender(parts).append(masked.map(storedContents));
  expect(indexed('Owner:李四')).toEqual([]);
  expectMatchesOf(masked);
  expect([indexed('Owner:李四'), indexed('ID:item7')]).toEqual([[], [8]]);
});

it.each([130, 250])('deletes the terms of %i expired contents, and finds contents that are added again', (count) => {
  dropContents(parts.db, parseTime(at(count)), 1000);
  expect(indexed('price:-200..29')).toEqual([]);
  new Appender(parts).append([storedContents(ALL[7]!)]);
  expectMatchesOf([ALL[7]!, ...ALL.slice(count)]);
});

it('pages and counts rare, old and common values in a store of more than one segment', async () => {
  const all = Array.from({ length: SEGMENT_ROWS + 200 }, (_, n) => contentsOf(n, n < 1500 ? 'early' : 'late'));
  const store = await openSqliteStore(':memory:');
  await store.append(recordsOf(all));
  await store.refresh();
  const count = (field: string) => store.countTraces({ field, withContents: true }, 10_000);
  const fields = ['ID:item7', 'ID:none', 'Owner:early', 'Size:5'];
  expect(await Promise.all(fields.map(count))).toEqual([1, 0, 1500, all.length]);
  const query = { text: 'early', withContents: true, limit: 1000 };
  const first = await store.traces(query);
  const second = await store.traces({ ...query, cursor: first.next! });
  await store.close();
  const found = [...first.items, ...second.items].map(({ txId }) => txId);
  expect(found.toSorted()).toEqual(all.slice(0, 1500).map(({ txId }) => txId));
});

it('finds each form of a client ID by its name in indexed rows', () => {
  const owners = RECORDED_CLIENTS.flatMap((one) => ID_FORMS.map((form) => ({ id: one[form], name: one.commonName })));
  const more = Array.from({ length: 100 }, (_, n) => contentsOf(ALL.length + n, owners[n]?.id));
  new Appender(parts).append(recordsOf(more));
  index();
  for (const { commonName: name } of RECORDED_CLIENTS) {
    const expected = more.filter((_, n) => owners[n]?.name === name).map(({ txId }) => txId);
    expect(listed({ field: 'owner', clients: [{ name }] })).toEqual(expected);
  }
});

it('saves no segment with the terms of a row that was deleted while it was built', () => {
  new Appender(parts).append(recordsOf(Array.from({ length: 50 }, (_, n) => contentsOf(250 + n))));
  const building = indexContents(parts.db, 100);
  expect(building.next().done).toBe(false);
  parts.db.write(() => parts.db.run('DELETE FROM contents WHERE key = 260'));
  new Appender(parts).append(recordsOf([contentsOf(300)]));
  expect(atOnce(building)).toBe(true);
  expect(parts.db.number('SELECT max(last) FROM contents_segment')).toBe(200);
  index();
  const [range] = requiredTerms(readFieldMatch('ID:item259')!)[0]!;
  expect(rowsWithTerms(parts.db, 301, range!)).toEqual([]);
  expect([259, 260].map((n) => listed(readFieldMatch(`ID:item${n}`)!).length)).toEqual([0, 1]);
});
