import { existsSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { channelFolder } from '#fabric/blockFiles/channelId.ts';
import { ReadOnlyBlockStore } from '#fabric/blockFiles/goLedger.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { findDamage } from '#node/ledger/blocks/blockDamage.ts';
import { readFormerHeight } from '#node/ledger/blocks/formerHeight.ts';
import { storedCodes } from '#node/ledger/blockUpdates.ts';
import { LEDGER_FOLDERS } from '#node/ledger/ledgerStores.ts';
import type { LedgerFolders } from '../ledgerFolders.ts';
import { folderBytes } from './goFolder.ts';
import type { GoChannel, GoLedgers } from './goLedgers.ts';
import { TakeoverError } from './takeoverError.ts';
import { progressOf, type TakeoverModules } from './takeoverProgress.ts';

const MIB = 1024 * 1024;
const UNJOIN = "remove the channel with the Go peer's peer node unjoin";

const idOf = ({ hash, commitHash }: BlockView): Buffer => Buffer.concat([hash, commitHash ?? new Uint8Array(0)]);

/** A channel that can be taken over. */
export interface ChannelPlan extends GoChannel {
  /** Whether FTL has no ledger of the channel yet. */
  readonly isNew: boolean;
  /** The first of Go's blocks that FTL lacks. */
  readonly from: number;
  /** The height of Go's ledger, without a last block that was partly written. */
  readonly height: number;
  /** An estimate of the disk space that it needs. */
  readonly bytes: number;
}

/**
 * Checks everything that a takeover depends on, including each block that it will copy. Changes no ledger.
 * @throws TakeoverError
 */
export async function planTakeover(
  go: GoLedgers,
  folders: LedgerFolders,
  modules: TakeoverModules,
): Promise<readonly ChannelPlan[]> {
  refuseOwnLedgers(go);
  await checkFormats(go);
  await go.check('transientStore', 'bookkeeping');
  const own = await folders.channels();
  const databasesPerBlockByte = await databaseShare(go);
  const plans: ChannelPlan[] = [];
  for (const channel of await go.channels()) {
    const { channelId, status } = channel;
    if (status === 'unknown') {
      throw new TakeoverError('format', `channel ${channelId} has a status of a later Fabric release. Upgrade FTL`);
    }
    if (status === 'active' || status === 'paused') {
      const ownBlocks = own.includes(channelId) ? join(folders.ledgers, LEDGER_FOLDERS.blocks) : null;
      const plan = await planChannel(channel, go, ownBlocks, modules);
      plans.push({ ...plan, bytes: plan.bytes * (1 + databasesPerBlockByte) });
    } else {
      modules.log.warn({ channel: channelId, status }, 'skipping a channel that the Go peer removes at its next start');
    }
  }
  await checkSpace(go.folder.root, folders.root, plans);
  return plans;
}

/** Refuses FTL's ledgers on which a Go peer was started. That peer does not see FTL's channels, so a takeover would hide them. */
function refuseOwnLedgers({ folder }: GoLedgers): void {
  if (existsSync(join(folder.path('ledgers'), 'privateData'))) {
    throw new TakeoverError(
      'conflict',
      `a Go peer was started on FTL's ledgers in ${folder.root}, which it cannot use. To run FTL on them again, remove ${folder.path('channels')} and ${join(folder.path('index'), 'CURRENT')}`,
    );
  }
}

async function checkFormats(go: GoLedgers): Promise<void> {
  const { root } = go.folder;
  const { channels, privateData } = await go.formats();
  if (channels === '') {
    throw new TakeoverError(
      'format',
      `${root} has the data format of Fabric 1.x. Run peer node upgrade-dbs of Go Fabric 2.5, and start that peer once`,
    );
  }
  // Both formats of the private data store are readable, because Fabric 2.5 only added an index to it.
  if (channels !== '2.0' || !['', '2.5'].includes(privateData ?? '')) {
    throw new TakeoverError(
      'format',
      `${root} has the data formats ${channels} and ${privateData} of a later Fabric release. FTL reads 2.0 and 2.5. Upgrade FTL, or join a new peer`,
    );
  }
  if (privateData === null) {
    throw new TakeoverError(
      'damaged',
      `the private data store ${go.folder.path('privateData')} is missing. Restore it from a backup`,
    );
  }
}

async function planChannel(
  channel: GoChannel,
  go: GoLedgers,
  ownBlocks: string | null,
  modules: TakeoverModules,
): Promise<ChannelPlan> {
  const { channelId } = channel;
  const folder = channelFolder(go.folder.path('blocks'), channelId);
  const damaged = (reason: string): TakeoverError =>
    new TakeoverError('damaged', `${folder} is damaged: ${reason}. Restore it from a backup, or ${UNJOIN}`);
  await using stack = new AsyncDisposableStack();
  const open = async (path: string) =>
    stack.adopt(await ReadOnlyBlockStore.open(path, channelId, { cacheBytes: 0 }), (store) => store.close());
  const blocks = await open(go.folder.path('blocks')).catch((error: unknown) => {
    throw error instanceof BlockStoreError ? damaged(error.message) : error;
  });
  const own = ownBlocks === null ? null : await open(ownBlocks);
  const from = own?.height ?? blocks.firstBlock;

  const reached = progressOf(modules, "checking the Go peer's blocks", {
    channel: channelId,
    from,
    height: blocks.height,
  });
  const damage = await findDamage(blocks, { from, reached, read: storedCodes });
  // Tolerate a damaged last block: a power cut can leave it with the right length and wrong bytes, and orderers deliver it again.
  if (damage !== null && damage.block < blocks.height - 1) {
    throw damaged(damage.reason);
  }
  const height = damage?.block ?? blocks.height;
  if (height === 0) {
    throw damaged('it has no blocks');
  }
  if (own !== null) {
    await checkSameChain(blocks, height, own, channelFolder(ownBlocks as string, channelId));
  } else if (blocks.firstBlock > 0) {
    await checkSnapshotState(channel, go, blocks.firstBlock, height);
  }
  // Allow private data to be one block ahead, because Go stores it before the block. That data is also in Go's transient store.
  const formerHeight = Math.max((await go.privateDataHeight(channelId)) - 1, await readFormerHeight(folder));
  if (formerHeight > Math.max(height, from)) {
    throw new TakeoverError(
      'incomplete',
      `the Go peer had at least ${formerHeight} blocks of channel ${channelId}, but has only ${height}, as after a reset or a rollback. Run the Go peer until it has caught up`,
    );
  }
  const share = Math.max(0, height - from) / Math.max(1, height - blocks.firstBlock);
  return { ...channel, isNew: own === null, from, height, bytes: share * (await folderBytes(folder)) };
}

/** Compares the last common block, whose hash and commit hash cover all blocks before it, with their validation codes. */
async function checkSameChain(
  go: ReadOnlyBlockStore,
  goHeight: number,
  own: ReadOnlyBlockStore,
  ownFolder: string,
): Promise<void> {
  const conflict = (reason: string): TakeoverError =>
    new TakeoverError(
      'conflict',
      `${reason}. Compare both ledgers with other peers. To keep FTL's, ${UNJOIN}. To keep Go's, move FTL's folder ftl away (it contains ${ownFolder})`,
    );
  const { channelId } = go;
  if (own.height < go.firstBlock) {
    throw conflict(
      `FTL's ledger of channel ${channelId} ends before block ${own.height}, and the Go peer's begins with block ${go.firstBlock}`,
    );
  }
  const last = Math.min(goHeight, own.height) - 1;
  if (last < Math.max(go.firstBlock, own.firstBlock)) {
    return;
  }
  // Skip a block that is only in object storage. The next block's previous hash is still checked when it is committed.
  const ours = await own
    .byNumber(last)
    .catch((error: unknown) => (own.files.hasArchived ? null : Promise.reject(error)));
  const theirs = (await go.byNumber(last)) as BlockView;
  if (ours !== null && !idOf(ours).equals(idOf(theirs))) {
    throw conflict(
      `FTL and the Go peer differ in the hash or the commit hash of block ${last} of channel ${channelId}`,
    );
  }
}

/** Checks Go's state of a channel that began with a snapshot. Without the first blocks, the state can only come from that database. */
async function checkSnapshotState(
  { channelId, snapshot }: GoChannel,
  go: GoLedgers,
  firstBlock: number,
  height: number,
): Promise<void> {
  await go.check('index', 'collections');
  const last = await go.stateBlock(channelId);
  const hasDatabases = [go.folder.path('index'), go.folder.path('collections')].every((path) => existsSync(path));
  if (snapshot === null || !hasDatabases || last === null || last < firstBlock - 1 || last >= height) {
    throw new TakeoverError(
      'incomplete',
      `the Go peer joined channel ${channelId} from a snapshot, so its blocks do not contain the state, and ${go.folder.path('state')} does not either (FTL does not read Go's state from CouchDB). Create a snapshot with peer snapshot submitrequest and join a peer with an empty folder from it, or ${UNJOIN}`,
    );
  }
}

/** The size of Go's databases as a multiple of its block files. FTL's are about as large. */
async function databaseShare({ folder }: GoLedgers): Promise<number> {
  const blocks = await folderBytes(join(folder.path('blocks'), 'chains'));
  return blocks === 0 ? 0 : (await folderBytes(folder.path('ledgers'))) / blocks - 1;
}

async function checkSpace(root: string, own: string, plans: readonly ChannelPlan[]): Promise<void> {
  const needed = plans.reduce((sum, { bytes }) => sum + bytes, 0);
  const { bavail, bsize } = await statfs(existsSync(own) ? own : root);
  if (needed > bavail * bsize) {
    throw new TakeoverError(
      'no_space',
      `FTL's copy of the Go peer's ledgers needs about ${Math.ceil(needed / MIB)} MiB, but ${Math.floor((bavail * bsize) / MIB)} MiB are free. Enlarge the disk, or mount another one at ${own}`,
    );
  }
}
