import type { BlockView } from '#fabric/protos/blockView.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { filesIn, GO_RAFT_LOG, TAKE_OVER } from '../../../replacement/goFiles.ts';
import { REPLACE_CONSENTER } from '../../replaceConsenter.ts';
import { NO_NODE } from '../core/messages.ts';
import type { Restored } from '../core/nodeTypes.ts';
import { type OpenedStorage, RaftStorage, type RaftStorageOptions } from './raftStorage.ts';

/** What the ledger says about a channel's consensus. */
export interface LedgerState {
  readonly lastBlock: BlockView;
  /** `raft_index` in the metadata of the last block. */
  readonly raftIndex: number;
  /** The Raft IDs of the consenters in the configuration in force. */
  readonly consenterIds: readonly number[];
  /** The serialised identity with which this orderer signs blocks. */
  readonly identity: Uint8Array;
  /** `ConsenterSupport.hasGrown`. */
  readonly hasGrown: boolean;
  /** Whether Raft starts at `lastBlock`, because the channel has migrated with it. A genesis block need not say so. */
  readonly isFirst?: boolean;
}

type LastWritten = Pick<LedgerState, 'lastBlock' | 'raftIndex' | 'identity' | 'hasGrown'>;

/**
 * Opens the storage of a channel, and decides what a missing write-ahead log means:
 *
 * - the only consenter has every committed block in its ledger, so its log starts with a snapshot of the last one. This converts the
 *   channels of releases without Raft;
 * - in a cluster, the channel is new, has just migrated, or this orderer was added, and `restored` is null. But an orderer that has been a consenter under
 *   this ID has voted and acknowledged entries, and must not return without them.
 *
 * @throws OrdererError `corrupt`; errors of the file system
 */
export async function openChannelStorage(
  options: RaftStorageOptions,
  ledger: LedgerState,
  warn: (message: string) => void,
): Promise<OpenedStorage> {
  const { storage, restored } = await RaftStorage.open(options, warn);
  try {
    if (restored !== null && ledger.consenterIds.length > 1) {
      checkReachesLedger(restored, options.walFolder, ledger);
    }
    return { storage, restored: restored ?? (await startLog(storage, options.walFolder, ledger, warn)) };
  } catch (error) {
    await storage.close();
    throw error;
  }
}

/** Whether this orderer signed the last block. That does not count for pulled blocks, because orderers may share an identity. */
function hasWrittenLastBlock({ lastBlock, identity, hasGrown }: LastWritten): boolean {
  return (
    !hasGrown && lastBlock.signatures.some(({ creator }) => creator !== null && Buffer.compare(creator, identity) === 0)
  );
}

/**
 * Checks that the log has the entry of the last block, which was synced before the block. An orderer without it could elect a leader that
 * lacks the entry, which forks the chain.
 */
export function checkReachesLedger({ entries, snapshot }: Restored, folder: string, ledger: LastWritten): void {
  const last = entries.at(-1)?.index ?? snapshot?.index;
  if (last !== undefined && last < ledger.raftIndex && hasWrittenLastBlock(ledger)) {
    throw new OrdererError(
      'corrupt',
      `the write-ahead log in ${folder} ends at entry ${last}, but this orderer wrote block ${ledger.lastBlock.number} from entry ${ledger.raftIndex}: ${REPLACE_CONSENTER}`,
    );
  }
}

async function startLog(
  storage: RaftStorage,
  folder: string,
  ledger: LedgerState,
  warn: (message: string) => void,
): Promise<Restored | null> {
  const { lastBlock, raftIndex, consenterIds } = ledger;
  const hasGoLog = (await filesIn(folder, GO_RAFT_LOG)).length > 0;
  const goLog = `${folder} holds the write-ahead log of a Go orderer (*.wal), but the ledger folder is not that orderer's`;
  if (consenterIds.length > 1) {
    if (hasGoLog) {
      throw new OrdererError('corrupt', `${goLog}. ${TAKE_OVER}. Or ${REPLACE_CONSENTER}`);
    }
    if (ledger.isFirst === true) {
      return null;
    }
    if (hasWrittenLastBlock(ledger)) {
      throw new OrdererError(
        'corrupt',
        `${folder} has no write-ahead log, but this orderer wrote block ${lastBlock.number} as one of ${consenterIds.length} consenters. Check that Consensus.WALDir is on a persistent volume. If the log is lost, ${REPLACE_CONSENTER}`,
      );
    }
    if (lastBlock.number > 0) {
      // Save an empty hard state, so that the next start does not have to decide again.
      await storage.save({
        hardState: { term: 0, vote: NO_NODE, commit: 0 },
        entries: [],
        snapshot: null,
        mustSync: true,
      });
    }
    return null;
  }
  if (hasGoLog) {
    warn(`${goLog}. As the only consenter, this orderer continues after block ${lastBlock.number} of the ledger`);
  }
  if (lastBlock.number === 0) {
    return null;
  }
  // Continue above the last block's `raft_index`, whatever it counted, because Go's consenters skip entries up to that index.
  const index = Math.max(raftIndex, 1);
  const snapshot = { index, term: 1, voters: consenterIds, data: lastBlock.bytes };
  const restored = { hardState: { term: 1, vote: NO_NODE, commit: index }, snapshot, entries: [] };
  await storage.save({ ...restored, mustSync: true });
  return restored;
}
