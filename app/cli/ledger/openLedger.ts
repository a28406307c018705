import { mkdtemp, rm } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fabricXError, isFabricX } from '#collector/blocks/fabricX.ts';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { openGoLedger, type ReadOnlyBlockStore } from '#fabric/blockFiles/goLedger.ts';
import { LevelStateDatabase } from '#node/ledger/state/levelStateDatabase.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import type { StateDatabase } from '#node/ledger/state/stateDatabase.ts';
import { LedgerError } from '#node/ledger/ledgerError.ts';
import { hasRemoteState, LEDGER_FOLDERS } from '#node/ledger/ledgerStores.ts';
import { definedCollections } from '#node/ledger/blockCollections.ts';
import { BlocksToLive } from '#node/ledger/blockExpiry.ts';
import { replayedUpdates, savepointOf, storedCodes } from '#node/ledger/blockUpdates.ts';
import { hashesWritten } from '#node/ledger/mvcc/expiredUpdates.ts';
import { PeerLedger, type PeerLedgerOptions } from '#node/ledger/peerLedger.ts';
import type { Dialect } from '#fabric/protos/blockDialect.ts';
import { readerOnDemand } from './peerArchive.ts';

/** A ledger that is opened read-only. */
export interface ReadLedger extends AsyncDisposable {
  readonly channelId: string;
  readonly blocks: BlockReader;
  readonly dialect: Dialect;
  /** The folder with the databases of an FTL ledger; null for the ledger of a Go peer. */
  readonly own: string | null;
}

/**
 * Opens the block files of an FTL peer or a Go peer read-only.
 * @param channel optional if the folder contains only one
 * @throws BlockStoreError, LedgerError `which_channel`, BlockError `fabric_x`
 */
export async function openReadOnly(folder: string, channel: string | undefined): Promise<ReadLedger> {
  const found = await openGoLedger(folder, readerOnDemand());
  const channelId = channel ?? (found.channels.length === 1 ? found.channels[0] : undefined);
  if (channelId === undefined) {
    throw new LedgerError(
      'which_channel',
      `${folder} contains several channels (${found.channels.join(', ')}). Select one with --channel`,
    );
  }
  const blocks = await found.open(channelId);
  try {
    await refuseFabricX(blocks);
  } catch (error) {
    await blocks.close();
    throw error;
  }
  // The path is derived from `found`, because `folder` may be a peer's `fileSystemPath`, which has the databases in a subfolder.
  const databases = dirname(resolve(found.folder));
  return {
    channelId,
    blocks,
    dialect: blocks.dialect === 'sm3' ? 'sm3' : 'fabric',
    own:
      existsSync(join(databases, LEDGER_FOLDERS.state, channelId)) && !hasRemoteState(databases, channelId)
        ? databases
        : null,
    [Symbol.asyncDispose]: () => blocks.close(),
  };
}

/** Refuses only if the first and the last block are both Fabric-X, so that a Fabric ledger with one altered block can be examined. */
async function refuseFabricX(blocks: ReadOnlyBlockStore): Promise<void> {
  const first = blocks.firstView;
  if (first !== null && isFabricX(first) && isFabricX((await blocks.byNumber(blocks.height - 1)) ?? first, true)) {
    throw fabricXError(first);
  }
}

/**
 * Rebuilds the world state in memory from the blocks and their stored validation codes.
 * @throws LedgerError `not_validated`
 */
export async function stateFromBlocks(blocks: BlockReader): Promise<StateDatabase> {
  const state = new MemoryStateDatabase();
  const lives = new BlocksToLive();
  const expiring = async (number: number) => {
    const block = await blocks.byNumber(number);
    return block === null ? null : { number, hashes: hashesWritten(block, storedCodes(block)), privateWriteSets: [] };
  };
  for await (const block of blocks.iterate(0)) {
    const result = await replayedUpdates(block, state);
    await lives.addExpired(block.number, result, { state, expiring });
    const defined = await definedCollections(block.number, result, state);
    await state.apply(result.updates, savepointOf(block));
    lives.define(defined);
  }
  return state;
}

/**
 * Opens an FTL ledger with its databases.
 * @throws LedgerError `in_use` if a running peer has locked it, `not_there` if its state is in CouchDB, and errors of the stores
 */
export async function openFtlLedger(options: PeerLedgerOptions): Promise<PeerLedger> {
  try {
    return await PeerLedger.open({ ...options, blockFiles: { archive: readerOnDemand() } });
  } catch (cause) {
    if (cause instanceof BlockStoreError && cause.code === 'in_use') {
      throw new LedgerError(
        'in_use',
        `${options.folder} is in use by a running peer or another ftl process. Stop it and try again.`,
        { cause },
      );
    }
    throw cause;
  }
}

/** Creates an empty temporary state database, in memory or, for large ledgers, on disk. */
export async function scratchState(kind: 'leveldb' | 'memory'): Promise<{
  readonly state: StateDatabase;
  close(): Promise<void>;
}> {
  if (kind === 'memory') {
    const state = new MemoryStateDatabase();
    return { state, close: () => state.close() };
  }
  const folder = await mkdtemp(join(tmpdir(), 'ftl-verify-'));
  const state = await LevelStateDatabase.open(join(folder, 'state'));
  return {
    state,
    async close() {
      await state.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
}
