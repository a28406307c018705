import { afterEach, beforeEach, expect, test } from 'vitest';
import type { FindOptions } from '#trace/reader.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import { ALIKE, blockRecords, type Given, P1, P2, record, txIdOf } from '../../conformance/exampleRecords.ts';
import { BLOCK_RULES } from '../../core/listings/blockRules.ts';
import { NETWORK_RULES } from '../../core/listings/networkRules.ts';
import { LOOKUP_RULES } from '../../core/lookup.ts';
import { PAUSE, runSync } from '../../core/task.ts';
import { Appender } from './append.ts';
import type { Database } from '../database/database.ts';
import { openDatabase } from '../database/openDatabase.ts';
import { Parts } from '../parts.ts';
import { refreshChunk } from '../refresh/refresh.ts';
import { rowsOf } from './rows.ts';

let db: Database;
let parts: Parts;
beforeEach(() => {
  db = openDatabase(':memory:');
  parts = new Parts(db);
});
afterEach(() => db.close());

const channel = 'mychannel';
const findKeys = (id: string, options: FindOptions) => runSync(LOOKUP_RULES.find(rowsOf(parts), id, options));
const recordsOf = (key: TraceKey) => runSync(LOOKUP_RULES.records(rowsOf(parts), key));
const listChannels = () => runSync(NETWORK_RULES.channelSummaries(rowsOf(parts)));
const append = (...given: readonly Given[]) => new Appender(parts).append(given.map(record));
const seen = (txId: string, more: Partial<Given> = {}): Given => ({ node: P2, point: 'tx.seen', tx_id: txId, ...more });
const shortened = (prefix: string, more: Partial<Given> = {}): Given => ({
  channel,
  node: P2,
  point: 'chaincode.invoke',
  tx_id_prefix: prefix,
  ...more,
});
/** The traces listed after a refresh, each as its channel and the first 8 characters of its ID. */
function listed(): string[] {
  while (refreshChunk(parts, 500).remaining > 0) {}
  return db
    .all('SELECT summary.tx FROM summary')
    .map(([key]) => parts.transactions.byKey(key as number)!)
    .map((tx) => `${tx.channel} ${tx.txId.slice(0, 10)}`)
    .toSorted();
}

test('finds IDs that sort after shortened IDs which belong to another trace', () => {
  const whole = txIdOf('abcdefabcdefabcd');
  append(
    seen(whole, { channel }),
    ...Array.from({ length: 11 }, (_, n) => shortened(whole.slice(0, n + 4))),
    shortened('abcdff'),
  );
  expect(findKeys('abcd', { limit: 2 })).toEqual([
    { channel, txId: whole },
    { channel, txId: 'abcdff' },
  ]);
  expect(findKeys('abcd', { limit: 1 })).toEqual([{ channel, txId: whole }]);
});

test('finds nothing for a full ID that matches two shortened IDs', () => {
  append(shortened('abcdef01'));
  expect(findKeys(ALIKE[0], {})).toEqual([{ channel, txId: ALIKE[0] }]);
  append(shortened('abcdef'));
  expect(findKeys(ALIKE[0], {})).toEqual([]);
  expect(findKeys('abcdef', {}).map(({ txId }) => txId)).toEqual(['abcdef', 'abcdef01']);
});

const points = (of: string, txId: string) =>
  recordsOf({ channel: of, txId })
    .map((one) => one.record.ftl.point)
    .toSorted();

test('attaches a shortened ID to a matching transaction of its channel, not to one without a channel', () => {
  const [third] = [txIdOf('abcdef0122')];
  append(seen(ALIKE[0], { channel }), seen(third), shortened('abcdef01'));
  expect([points(channel, ALIKE[0]), points('', third)]).toEqual([['chaincode.invoke', 'tx.seen'], ['tx.seen']]);
  // It is not attached either if it may belong to two transactions of its channel.
  append(seen(ALIKE[1], { channel, ms: 1 }));
  expect([points(channel, ALIKE[1]), points('', third)]).toEqual([['chaincode.invoke', 'tx.seen'], ['tx.seen']]);
  expect(listed()).toEqual(
    [` ${third.slice(0, 10)}`, ...ALIKE.map((id) => `${channel} ${id.slice(0, 10)}`)].toSorted(),
  );
});

test('attaches a shortened ID to both matching IDs that have no channel', () => {
  append(...ALIKE.map((id) => seen(id)), shortened('abcdef01'));
  expect(ALIKE.map((id) => points('', id))).toEqual(ALIKE.map(() => ['chaincode.invoke', 'tx.seen']));
});

test('attaches a shortened ID without a channel to the only matching full ID without a channel', () => {
  const nowhere = { channel: undefined as unknown as string };
  append(shortened('abcdef01', nowhere));
  expect(listed()).toEqual([' abcdef01']);
  append(seen(ALIKE[0]));
  expect(listed()).toEqual([' abcdef0100']);
  expect(recordsOf({ channel: '', txId: ALIKE[0] })).toHaveLength(2);
  // Later records are shown too.
  append(shortened('abcdef01', { ...nowhere, ms: 5, node: P1 }));
  expect(db.all('SELECT tx FROM dirty')).toContainEqual([parts.transactions.rowsOf(ALIKE[0])[0]?.key]);
  expect(recordsOf({ channel: '', txId: ALIKE[0] })).toHaveLength(3);
  append(seen(ALIKE[1]));
  expect(listed()).toEqual([' abcdef0100', ' abcdef0111']);
});

test.each([
  [0, 6],
  [0, 7],
  [3, 6],
  [5, 6],
  [6, 7],
  [6, 1000],
  [0, 2 ** 20],
])('attaches the block range %i to %i to block 6, but not to the block after the range', (first, last) => {
  const range = { channel, point: 'gossip.transfer', stage: 'requested', block: { number: first, last } } as const;
  append(
    seen('abcd', { channel, block: { number: 6 } }),
    seen('other', { channel, block: { number: last + 1 } }),
    range,
  );
  expect(recordsOf({ channel, txId: 'abcd' })).toHaveLength(2);
  expect(recordsOf({ channel, txId: 'other' })).toHaveLength(1);
});

test('refreshes later transactions of every channel when a node restarts', () => {
  const start = { node: P1, point: 'node.start', sender: { kind: 'peer', name: P1 } } as const;
  const blocks = ['one', 'two'].flatMap((of) =>
    [1000, 9000].flatMap((ms): Given[] => [
      seen(`${of}${ms}`, { channel: of, ms, block: { number: ms } }),
      { channel: of, ms, point: 'gossip.commit', block: { number: ms } },
    ]),
  );
  append({ ...start, ms: 0 }, ...blocks);
  listed();
  append({ ...start, ms: 5000 });
  expect(refreshChunk(parts, 500)).toEqual({ refreshed: 2, remaining: 0 });
});

test('lists a channel without blocks with height 0', () => {
  append(seen('abcd', { channel }));
  expect(listChannels()).toEqual([{ channel, height: 0, peers: [], traces: 0 }]);
  listed();
  expect(listChannels()).toEqual([{ channel, height: 0, peers: [], traces: 1 }]);
});

test('a block list omits blocks that are deleted while it is read', () => {
  new Appender(parts).append([1, 2, 3].flatMap((number) => blockRecords({ number, txs: { [ALIKE[0]]: 'VALID' } })));
  const listing = BLOCK_RULES.blocks(rowsOf(parts), { limit: 2 });
  expect(listing.next().value).toBe(PAUSE);
  db.run('DELETE FROM block WHERE number = 2');
  const { items, next } = runSync(listing);
  expect(items.map(({ number }) => number)).toEqual([3]);
  const rest = runSync(BLOCK_RULES.blocks(rowsOf(parts), { limit: 2, cursor: next ?? '' }));
  expect(rest).toMatchObject({ items: [{ number: 1 }], next: null });
});
