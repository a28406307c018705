import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { peer } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { RecordedBlock, RecordedSet } from '#test/kit/blocks/recordedBlocks.ts';
import { LevelStateDatabase } from '#node/ledger/state/levelStateDatabase.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import type { StateDatabase } from '#node/ledger/state/stateDatabase.ts';
import { commitHash } from '#fabric/state/updateBytes.ts';
import { validateAndPrepare } from './validateAndPrepare.ts';
import { wholeRecordings } from '#test/kit/blocks/wholeRecordings.ts';

const { VALID, MVCC_READ_CONFLICT, PHANTOM_READ_CONFLICT } = peer.TxValidationCode;
const FINAL_STATE = resolve(import.meta.dirname, '../../../localnet/recording/statedb.json');

const sets = wholeRecordings();
const v3 = sets.findLast(({ name }) => name.includes('v3.1.5')) as RecordedSet;

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'ftl-mvcc-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

let count = 0;
const kinds = {
  memory: async (): Promise<StateDatabase> => new MemoryStateDatabase(),
  leveldb: (): Promise<StateDatabase> => LevelStateDatabase.open(join(folder, String(count++))),
};

interface Replayed {
  readonly codes: readonly (readonly number[])[];
  /** In hex, from block 1 on. */
  readonly commitHashes: readonly string[];
  /** Blocks whose writes differed when they were replayed with their final codes. */
  readonly unequalAgain: readonly number[];
  readonly reasons: readonly string[];
}

/** Replays every block of a chain, starting from the codes that the checks before MVCC must have assigned. */
async function replay(blocks: readonly RecordedBlock[], state: StateDatabase): Promise<Replayed> {
  const codes: number[][] = [];
  const commitHashes: string[] = [];
  const unequalAgain: number[] = [];
  const reasons: string[] = [];
  let previous: Uint8Array | null = null;
  for (const recorded of blocks) {
    const block = BlockView.fromBytes(recorded.bytes);
    const before = Uint8Array.from(recorded.transactions, ({ code }) =>
      code === MVCC_READ_CONFLICT || code === PHANTOM_READ_CONFLICT ? VALID : code,
    );
    const result = await validateAndPrepare(block, before, state);
    codes.push([...result.codes]);
    reasons.push(...result.reasons.values());
    if (block.number > 0) {
      previous = commitHash(previous, result.codes, result.updateBytes);
      commitHashes.push(Buffer.from(previous).toString('hex'));
    }
    const again = await validateAndPrepare(block, result.codes, state, { mvcc: false });
    if (Buffer.compare(again.updateBytes, result.updateBytes) !== 0) {
      unequalAgain.push(block.number);
    }
    await state.apply(result.updates, { block: block.number, tx: block.envelopes.length - 1 });
  }
  return { codes, commitHashes, unequalAgain, reasons };
}

describe.each(Object.entries(kinds))('recorded blocks over %s', (_kind, open) => {
  it.each(sets.map((set) => [set.name, set] as const))(
    'computes the same validation codes and commit hashes as Go: %s',
    async (_, set) => {
      await using state = await open();
      const { blocks } = set;
      const replayed = await replay(blocks, state);
      const told = blocks.map(({ transactions }) => transactions.map(({ code }) => code));
      expect(replayed.codes).toEqual(told);
      expect(replayed.commitHashes).toEqual(
        blocks.slice(1).map(({ bytes }) => Buffer.from(BlockView.fromBytes(bytes).commitHash ?? []).toString('hex')),
      );
      expect(replayed.unequalAgain).toEqual([]);
      const conflicts = told.flat().filter((code) => code === MVCC_READ_CONFLICT || code === PHANTOM_READ_CONFLICT);
      expect(replayed.reasons).toHaveLength(conflicts.length);
      expect(await state.savepoint()).toEqual({
        block: blocks.length - 1,
        tx: (told.at(-1) as readonly number[]).length - 1,
      });
    },
  );

  it('ends with the state that the chaincode returned in the recording', async () => {
    await using state = await open();
    await replay(v3.blocks, state);
    const told = JSON.parse(readFileSync(FINAL_STATE, 'utf8')) as readonly { readonly ID: string }[];
    const { entries } = await state.page('basic', '', '', 0);
    expect(entries.map(({ value }) => JSON.parse(Buffer.from(value).toString()) as unknown)).toEqual(told);
    expect(entries.map(({ key }) => key)).toEqual(told.map(({ ID }) => ID));
  });
});
