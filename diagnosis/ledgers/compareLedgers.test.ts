import { afterEach, beforeEach, expect, test } from 'vitest';
import { at, blockRecords, P1, P2, P3, peer, record, stored, txIdOf } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { compareLedgers } from './compareLedgers.ts';

let store: TraceStore;
beforeEach(async () => {
  store = await openSqliteStore(':memory:');
});
afterEach(() => store.close());

const ALL = [P1, P2, P3];
const idOf = (name: string) => peer(name).id ?? '';
const NEVER = () => false as const;

/** @param change gives a peer another commit hash for a block, or none (null) */
async function commit(
  blocks: number,
  peersOf: (block: number) => readonly string[] = () => ALL,
  change: (name: string, block: number) => string | null | false = NEVER,
): Promise<void> {
  for (let number = 1; number <= blocks; number++) {
    const records = blockRecords({ number, txs: { [txIdOf(`${number}-`)]: 'VALID' }, peers: peersOf(number) });
    await store.append(records.map((one) => changed(one, change)));
  }
  await store.refresh();
}

function changed(one: StoredRecord, change: (name: string, block: number) => string | null | false): StoredRecord {
  const { ftl } = one.record;
  const { commit_hash: _hash, ...rest } = ftl;
  const other = change(one.record['service.node.name'] ?? '', ftl.block?.number ?? 0);
  if (other === false || ftl.point !== 'gossip.commit') {
    return one;
  }
  return stored({ ...one.record, ftl: other === null ? rest : { ...rest, commit_hash: other } });
}

const seen = (name: string, ms: number) =>
  record({ channel: 'mychannel', node: name, ms, point: 'tx.seen', tx_id: txIdOf('later'), source: 'log' });

test('reports equal ledgers when the commit hashes match at the last common block', async () => {
  await commit(9);
  const [channel, ...others] = await compareLedgers(store);
  expect(others).toEqual([]);
  expect(channel).toMatchObject({ channel: 'mychannel', height: 10, state: 'same', conflict: null });
  expect(channel?.upTo).toEqual({ number: 9, at: at(9152) });
  expect(channel?.peers).toEqual(
    ALL.map(idOf)
      .toSorted()
      .map((id) => ({
        id,
        lastBlock: 9,
        ledger: 'same',
        reason: null,
        progress: 'current',
        blocksBehind: 0,
        lacksSince: null,
      })),
  );
});

test('does not call a peer up to date if it stopped soon after the block that it lacks', async () => {
  await commit(9, (number) => (number > 3 ? [P1, P2] : ALL));
  await store.append([seen(P3, 5000)]);
  const progress = async (nowMillis: number) =>
    (await compareLedgers(store, undefined, nowMillis))[0]?.peers.find(({ id }) => id === idOf(P3))?.progress;
  expect(await progress(Date.parse(at(9000)))).toBe('current');
  expect(await progress(Date.parse(at(65_000)))).toBe('unknown');
});

test('compares ledgers only up to the last block of a peer that is behind', async () => {
  await commit(9, (number) => (number > 3 ? [P1, P2] : ALL));
  const silent = (await compareLedgers(store))[0];
  expect(silent).toMatchObject({ state: 'same', upTo: { number: 3 } });
  const behind = { id: idOf(P3), lastBlock: 3, ledger: 'same', lacksSince: at(4150) };
  // The peer's records end before the block that it lacks.
  expect(silent?.peers).toContainEqual({ ...behind, reason: null, progress: 'unknown', blocksBehind: 0 });
  await store.append([seen(P3, 20_000)]);
  expect((await compareLedgers(store))[0]?.peers).toContainEqual({
    ...behind,
    reason: null,
    progress: 'behind',
    blocksBehind: 6,
  });
});

test('does not call a peer up to date if its log ends before the other logs begin', async () => {
  await commit(30, (number) => (number <= 4 ? [P3] : number >= 20 ? [P1, P2] : []));
  const ofP3 = async () => (await compareLedgers(store))[0]?.peers.find(({ id }) => id === idOf(P3));
  expect(await ofP3()).toMatchObject({ lastBlock: 4, progress: 'unknown', reason: 'no_common_block' });
  await store.append([seen(P3, 60_000)]);
  expect(await ofP3()).toMatchObject({ progress: 'behind', lacksSince: at(30_150) });
});

const progressAt = async (ms: number) =>
  (await compareLedgers(store, undefined, Date.parse(at(ms))))[0]?.peers.map((one) => one.progress);

test('reports peers that all lack an ordered block as current at first, then as unknown', async () => {
  await commit(5, (number) => (number < 5 ? ALL : []));
  expect(await progressAt(6000)).toEqual(['current', 'current', 'current']);
  expect(await progressAt(70_000)).toEqual(['unknown', 'unknown', 'unknown']);
});

test('reports the first block whose commit hash differs, with its finding', async () => {
  await commit(30, undefined, (name, block) => (name === P2 && block >= 12 ? `other ${block}` : false));
  const channel = (await compareLedgers(store))[0];
  expect(channel).toMatchObject({
    state: 'different',
    conflict: { block: 12, finding: 'block_hash_diverges', txId: txIdOf('12-'), severalNetworks: false },
  });
  expect(channel?.conflict?.sides.map(({ kind, nodes }) => [kind, nodes])).toEqual([
    ['commit', [idOf(P1), idOf(P3)].toSorted()],
    ['commit', [idOf(P2)]],
  ]);
  expect(channel?.peers.filter(({ ledger }) => ledger === 'different').map(({ id }) => id)).toEqual([idOf(P2)]);
});

test('marks both peers as different when neither has a majority', async () => {
  const two = [P1, P2];
  await commit(
    4,
    () => two,
    (name, block) => (name === P2 && block >= 3 ? 'other' : false),
  );
  const channel = (await compareLedgers(store))[0];
  expect(channel).toMatchObject({ state: 'different', upTo: null, conflict: { block: 3 } });
  expect(channel?.peers.map(({ ledger }) => ledger)).toEqual(['different', 'different']);
});

test('finds a conflict between peers that share no recent block with the others', async () => {
  const [late, later] = ['peer0.org4', 'peer0.org5'];
  await commit(
    30,
    (number) => (number > 20 ? [late, later] : ALL),
    (name, block) => (name === later && block >= 25 ? `other ${block}` : false),
  );
  const channel = (await compareLedgers(store))[0];
  expect(channel).toMatchObject({ state: 'different', upTo: { number: 20 }, conflict: { block: 25 } });
  expect(channel?.peers.filter(({ ledger }) => ledger === 'different')).toHaveLength(2);
  expect(channel?.peers.filter(({ ledger }) => ledger === 'same')).toHaveLength(3);
});

test('reports a conflict before its finding has been computed', async () => {
  await commit(3);
  const records = blockRecords({ number: 4, txs: { [txIdOf('4-')]: 'VALID' }, peers: ALL });
  await store.append(records.map((one) => changed(one, (name) => (name === P1 ? 'other' : false))));
  expect((await compareLedgers(store))[0]).toMatchObject({
    state: 'different',
    conflict: { block: 4, finding: null, txId: null },
  });
});

test('marks the ledger of a peer without commit hashes as unknown', async () => {
  await commit(9, undefined, (name) => (name === P3 ? null : false));
  const partly = (await compareLedgers(store))[0];
  expect(partly).toMatchObject({ state: 'partly_known', upTo: { number: 9 } });
  expect(partly?.peers.find(({ id }) => id === idOf(P3))).toMatchObject({
    ledger: 'unknown',
    reason: 'no_commit_hash',
  });
});

test('marks the ledger of a peer whose commits are not collected as unknown', async () => {
  await commit(2, () => [P1, P2]);
  await store.append([
    record({
      channel: 'mychannel',
      node: P1,
      ms: 2005,
      point: 'endorse.request',
      tx_id: txIdOf('2-'),
      sender: peer(P1),
      receiver: peer(P3),
    }),
  ]);
  const channel = (await compareLedgers(store))[0];
  expect(channel).toMatchObject({ state: 'partly_known', upTo: { number: 2 } });
  expect(channel?.peers).toContainEqual({
    id: idOf(P3),
    lastBlock: null,
    ledger: 'unknown',
    reason: 'commits_not_collected',
    progress: 'unknown',
    blocksBehind: 0,
    lacksSince: null,
  });
});

test('reports an unknown state for a channel with only one peer', async () => {
  await commit(3, () => [P1]);
  const channel = (await compareLedgers(store))[0];
  expect(channel).toMatchObject({ state: 'unknown', upTo: null, peers: [{ reason: 'no_other_peer' }] });
  expect(await compareLedgers(store, 'other')).toEqual([]);
});
