import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { sameBytes } from '#base/bytes.ts';
import { channelFolder } from '#fabric/blockFiles/channelId.ts';
import { ReadOnlyBlockStore } from '#fabric/blockFiles/goLedger.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { findDamage } from '#node/ledger/blocks/blockDamage.ts';
import { blockProgress } from '#node/ledger/blocks/blockProgress.ts';
import { consenterMetadataOf, lastConfigOf } from '../blockWriter.ts';
import { usableBundle } from '../channelLedger.ts';
import { BFT } from '#fabric/ordering/bftConfig.ts';
import { BftLog } from '../consensus/bft/bftLog.ts';
import { encodeMessage } from '../consensus/bft/core/wire.ts';
import type { ConsensusType } from '../consensus/consenter.ts';
import type { Restored } from '../consensus/raft/core/nodeTypes.ts';
import { consentersOf, readBlockMetadata } from '#fabric/ordering/membership.ts';
import { raftFolders } from '../consensus/raft/raftConsensus.ts';
import { checkReachesLedger } from '../consensus/raft/storage/channelStorage.ts';
import { RaftStorage } from '../consensus/raft/storage/raftStorage.ts';
import { checkJoinBlock } from '../joinCheck.ts';
import { ownIndexFolder } from '../ledgerFolder.ts';
import { consensusOf } from '../orderingChain.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { readGoBftLog } from './goBftLog.ts';
import { filesIn, GO_BFT_LOG, GO_RAFT_LOG } from './goFiles.ts';
import { readGoRaftLog } from './goRaftLog.ts';
import { LogHandOver, type WriteLog } from './logHandOver.ts';

export interface ReplacementOptions {
  /** `FileLedger.Location`. */
  readonly folder: string;
  /** `Consensus.WALDir`. */
  readonly walFolder: string;
  /** Where our snapshots go. Null: with each channel's log. */
  readonly snapshotFolder: string | null;
  /** `Consensus.SnapDir`. */
  readonly goSnapshotFolder: string;
}

export interface ReplacementModules {
  readonly consensusTypes: ReadonlyMap<string, ConsensusType>;
  /** The serialised identity with which this orderer signs blocks. */
  readonly identity: Uint8Array;
  readonly info: (message: string) => void;
}

/** A channel that can be taken over. */
export interface CheckedChannel {
  readonly channelId: string;
  readonly isFollower: boolean;
  readonly handOver: LogHandOver;
  /** Null if there is no log to convert. It reads Go's log again, because the logs of all channels may not fit into memory together. */
  readonly writeLog: WriteLog | null;
}

interface Ledger {
  readonly store: ReadOnlyBlockStore;
  readonly lastBlock: BlockView;
  readonly bundle: ChannelBundle;
}

/**
 * Reads all of a Go orderer's files for a channel, and writes nothing.
 * @param joinBlock if the join is pending
 * @throws OrdererError, BlockStoreError or ProtoError if it cannot be taken over; errors of the file system
 */
export async function checkChannel(
  { channelId, joinBlock }: { readonly channelId: string; readonly joinBlock: Uint8Array | null },
  options: ReplacementOptions,
  modules: ReplacementModules,
): Promise<CheckedChannel> {
  const handOver = new LogHandOver(join(options.walFolder, channelId));
  const unchanged = { channelId, isFollower: false, handOver, writeLog: null };
  if (joinBlock !== null) {
    checkJoinBlock(BlockView.fromBytes(joinBlock), modules.consensusTypes);
  }
  if (!existsSync(channelFolder(options.folder, channelId))) {
    return unchanged;
  }
  // Nothing to convert: a Go tool has only indexed FTL's own ledger. The block store checks any blocks that the tool appended.
  if (existsSync(ownIndexFolder(options.folder, channelId)) && (await handOver.isDone())) {
    return unchanged;
  }
  const store = await ReadOnlyBlockStore.open(options.folder, channelId, { cacheBytes: 0 });
  try {
    const lastBlock = await checkBlocks(store, modules);
    if (lastBlock === null) {
      return unchanged;
    }
    const bundle = usableBundle((await store.byNumber(lastConfigOf(lastBlock))) ?? lastBlock, store);
    const isMember = isConsenter(bundle, modules);
    const checked = { ...unchanged, isFollower: !isMember };
    if (await handOver.isDone()) {
      return checked;
    }
    const isBft = bundle.orderer?.consensusType === BFT;
    const consenters = (isBft ? bundle.orderer?.consenters : consentersOf(bundle))?.length ?? 0;
    if (isMember && joinBlock === null && consenters > 1 && (await handOver.goFiles()).length === 0) {
      throw new OrdererError(
        'corrupt',
        `${handOver.folder} has no write-ahead log, but this orderer is one of ${consenters} consenters. Set Consensus.WALDir to the folder that the Go orderer used`,
      );
    }
    if ((await filesIn(handOver.folder, isBft ? GO_BFT_LOG : GO_RAFT_LOG)).length === 0) {
      return checked;
    }
    const writeLog = isBft
      ? await checkBftLog(handOver.folder)
      : await checkRaftLog({ store, lastBlock, bundle }, isMember && consenters > 1, options, modules);
    return { ...checked, writeLog };
  } finally {
    await store.close();
  }
}

/** @returns the last block */
async function checkBlocks(store: ReadOnlyBlockStore, { info }: ReplacementModules): Promise<BlockView | null> {
  const { channelId, firstBlock: from, height } = store;
  const reached = blockProgress({ from, height }, ({ block }) =>
    info(`channel ${channelId}: checked ${block} of ${height} blocks`),
  );
  const damage = await findDamage(store, { reached });
  if (damage !== null) {
    throw new OrdererError('corrupt', damage.reason);
  }
  return height === 0 ? null : store.byNumber(height - 1);
}

function isConsenter(bundle: ChannelBundle, { consensusTypes }: ReplacementModules): boolean {
  const name = bundle.orderer?.consensusType;
  if (name !== BFT && name !== 'etcdraft') {
    throw new OrdererError('unsupported_consensus', `its consensus type is ${name}. Migrate it to etcdraft first`);
  }
  return consensusOf(bundle, consensusTypes).isMember(bundle);
}

async function checkBftLog(goFolder: string): Promise<WriteLog> {
  await readGoBftLog(goFolder);
  return async (folder) => {
    const records = (await readGoBftLog(goFolder)).map(encodeMessage);
    const { log } = await BftLog.open(folder);
    try {
      await log.save(records, true);
    } finally {
      await log.close();
    }
  };
}

async function checkRaftLog(
  { store, lastBlock, bundle }: Ledger,
  isInCluster: boolean,
  options: ReplacementOptions,
  { identity }: ReplacementModules,
): Promise<WriteLog | null> {
  const { walFolder, snapshotFolder } = raftFolders(options, store.channelId);
  const read = () => readGoRaftLog(walFolder, join(options.goSnapshotFolder, store.channelId));
  const restored = await read();
  if (restored === null) {
    return null;
  }
  await checkSameChain(restored, store, walFolder);
  if (isInCluster) {
    const { raftIndex } = readBlockMetadata(consenterMetadataOf(lastBlock), consentersOf(bundle) ?? []);
    checkReachesLedger(restored, walFolder, { lastBlock, raftIndex, identity, hasGrown: false });
  }
  return async (folder) => {
    const { storage } = await RaftStorage.open({ walFolder: folder, snapshotFolder });
    try {
      await storage.save({ ...((await read()) as Restored), mustSync: true });
    } finally {
      await storage.close();
    }
  };
}

/** The blocks committed in the log must match the ledger or continue it. A snapshot may be far ahead, because its blocks are pulled. */
async function checkSameChain(restored: Restored, store: ReadOnlyBlockStore, walFolder: string): Promise<void> {
  const { snapshot, entries, hardState } = restored;
  const committed = entries.filter(
    ({ type, index, data }) => type === 'normal' && index <= hardState.commit && data.length > 0,
  );
  let height = Math.max(store.height, snapshot === null ? 0 : BlockView.fromBytes(snapshot.data).number);
  for (const { data } of snapshot === null ? committed : [snapshot, ...committed]) {
    const block = BlockView.fromBytes(data);
    const written = await store.byNumber(block.number);
    if (block.number > height || (written !== null && !sameBytes(written.hash, block.hash))) {
      throw new OrdererError(
        'corrupt',
        `block ${block.number} of the log in ${walFolder} does not match the ledger, whose height is ${store.height}. Check Consensus.WALDir and Consensus.SnapDir`,
      );
    }
    height = Math.max(height, block.number + 1);
  }
}
