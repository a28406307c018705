import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { verifyLedger } from '#node/commit/verifyLedger.ts';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import { isPrivateNamespace } from '#fabric/state/namespaces.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import { openExpiryChain } from './expiryChain.ts';

let folder: string;
let blocks: BlockReader;
/** The state that results from the blocks. */
const entries: VersionedEntry[] = [];
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'ftl-verified-'));
  blocks = await openExpiryChain(folder);
  await using scratch = new MemoryStateDatabase();
  await verifyLedger({ blocks, scratch, state: null });
  for await (const entry of scratch.scan()) {
    entries.push(entry);
  }
});
afterAll(async () => {
  await blocks.close();
  await rm(folder, { recursive: true, force: true });
});

/** Verifies the ledger's blocks against the given state. */
async function verified(state: readonly VersionedEntry[]) {
  await using stored = new MemoryStateDatabase();
  await stored.load(state, { block: 37, tx: 0 });
  await using scratch = new MemoryStateDatabase();
  const { keys, discrepancies } = await verifyLedger({ blocks, scratch, state: stored });
  return { keys, found: discrepancies.map((one) => (one.kind === 'state' ? `${one.key} ${one.detail}` : one.kind)) };
}

it('reports no discrepancies for a state that matches the blocks', async () => {
  const shared = entries.filter(({ namespace }) => !isPrivateNamespace(namespace));
  expect(shared.length).toBeGreaterThan(10);
  expect(await verified(entries)).toEqual({ keys: shared.length, found: [] });
});

/** Returns the same blocks, but with different validation codes and a different commit hash in one block. */
function differing(number: number): BlockReader {
  const stored = {
    channelId: blocks.channelId,
    lastHash: blocks.lastHash,
    iterate: (from: number) => blocks.iterate(from),
    byTxId: (txId: string) => blocks.byTxId(txId),
    byNumber: async (asked: number) => {
      const block = await blocks.byNumber(asked);
      return block === null || asked !== number
        ? block
        : block.withMetadata(
            block.metadata.map((one, index) => (index === 2 || index === 4 ? new Uint8Array(0) : one)),
          );
    },
  };
  return stored as unknown as BlockReader;
}

it('reports a block whose validation codes or commit hash differ', async () => {
  await using scratch = new MemoryStateDatabase();
  const { discrepancies, keys, more } = await verifyLedger({ blocks: differing(7), scratch, state: null });
  const transactions = (await blocks.byNumber(7))!.envelopes.length;
  expect([keys, more, discrepancies.length]).toEqual([null, 0, transactions + 1]);
  expect(discrepancies[0]).toMatchObject({ kind: 'code', block: 7, index: 0, stored: '(none)', computed: 'VALID' });
  expect(discrepancies.at(-1)).toMatchObject({ kind: 'commit_hash', block: 7, stored: '' });
});

it('lists the first hundred differences, and only counts the rest', async () => {
  const strange = Array.from({ length: 103 }, (_, n) =>
    Object.assign({}, entries[0]!, { namespace: 'zz', key: `${1000 + n}` }),
  );
  await using stored = new MemoryStateDatabase();
  await stored.load([...entries, ...strange], { block: 37, tx: 0 });
  await using scratch = new MemoryStateDatabase();
  const { discrepancies, more } = await verifyLedger({ blocks, scratch, state: stored });
  expect([discrepancies.length, more]).toEqual([100, 3]);
});

const FOREIGN = new Uint8Array([1, 2, 3]);
it.each<[what: string, change: (entry: VersionedEntry) => readonly VersionedEntry[], told: RegExp]>([
  ['lacks a key', () => [], /missing in the state database$/],
  [
    'has one more',
    (one) => [one, { ...one, key: `${one.key}~` }],
    /~ exists in the state database, but no block wrote it$/,
  ],
  ['has the key elsewhere', (one) => [{ ...one, namespace: `${one.namespace}~` }], /(?:is missing|no block wrote it)/],
  ['has another value', (one) => [{ ...one, value: FOREIGN }], /has a different value than in the blocks$/],
  ['has it from another block', (one) => [{ ...one, version: { ...one.version, block: 99 } }], /has version 99:/],
  [
    'has it from another transaction',
    (one) => [{ ...one, version: { ...one.version, tx: 99 } }],
    /has version \d+:99,/,
  ],
  ['has other metadata', (one) => [{ ...one, metadata: FOREIGN }], /has different metadata than in the blocks$/],
])('reports a state that %s', async (_what, change, told) => {
  const at = entries.findIndex(({ namespace }) => namespace === 'cc');
  const { found } = await verified(entries.flatMap((one, index) => (index === at ? change(one) : [one])));
  expect(found.length).toBeGreaterThan(0);
  for (const text of found) {
    expect(text).toMatch(told);
  }
});
