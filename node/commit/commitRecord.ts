import { hex } from '#base/bytes.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import { RECORD_VERSION, type TraceRecord } from '#trace/record/record.ts';
import type { CommittedBlock } from './blockStages.ts';

/** The peer that committed the block, and the time. */
export interface CommitContext {
  /** UTC with microseconds. */
  readonly at: string;
  readonly self: PartialIdentity;
  /** The node that delivered the block, if known. */
  readonly sender?: PartialIdentity;
}

/**
 * The record of a commit (trace point `gossip.commit`): block, hashes, ID and code of every transaction, reasons for the invalid ones, and
 * the duration of each step. The pipeline provides everything, so nothing is decoded again.
 */
export function commitRecord(block: CommittedBlock, { at, self, sender }: CommitContext): TraceRecord {
  const { signatures = 0, verify = 0 } = block.durations;
  // Count only the longer of the two signature checks (orderers and transactions), because they run at the same time.
  const total = Object.values(block.durations).reduce((sum, one) => sum + one, 0) - Math.min(signatures, verify);
  return {
    '@timestamp': at,
    ftl: {
      version: RECORD_VERSION,
      point: 'gossip.commit',
      channel: block.channelId,
      block: {
        number: block.number,
        hash: hex(block.hash),
        previous_hash: hex(block.previousHash),
        ...(block.dataHash.length === 32 ? { data_hash: hex(block.dataHash) } : {}),
      },
      tx_count: block.transactions.length,
      txs: block.transactions.map(({ id, type, codeName, reason }) => ({
        id,
        type,
        code: codeName,
        ...(reason === null ? {} : { reason }),
      })),
      duration_us: total,
      durations_us: block.durations,
      ...(block.commitHash === null ? {} : { commit_hash: hex(block.commitHash) }),
      receiver: self,
      ...(sender === undefined ? {} : { sender }),
      source: 'record',
    },
  };
}
