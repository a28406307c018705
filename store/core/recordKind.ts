import { isChannelPoll } from '#trace/record/channelPoll.ts';
import { type PointInfo, POINTS } from '#trace/record/points.ts';
import type { TraceRecord } from '#trace/record/record.ts';

/**
 * The subject of a record. `full` and `shortened` are about a transaction, which is identified by its ID or a prefix of it. `block` is
 * about one block, `range` about several. `network` contains a fact. `loose` is not shown anywhere, because the record contains neither a
 * transaction nor a block, or is about the records themselves or FTL's own polling.
 */
export type RecordKind = 'full' | 'shortened' | 'block' | 'range' | 'network' | 'loose';

const SCOPES: ReadonlyMap<string, PointInfo['scope']> = new Map(
  Object.entries(POINTS).map(([point, { scope }]) => [point, scope]),
);
const LONGEST_TX_ID = 256;

export function isTxId(id: string): boolean {
  return id.length > 0 && id.length <= LONGEST_TX_ID;
}

export function kindOf({ ftl }: Pick<TraceRecord, 'ftl'>): RecordKind {
  const scope = SCOPES.get(ftl.point);
  if (scope === 'network') {
    return 'network';
  }
  if (scope === 'tx' && !isChannelPoll(ftl)) {
    if (ftl.tx_id !== undefined && isTxId(ftl.tx_id)) {
      return 'full';
    }
    if (ftl.tx_id_prefix !== undefined && isTxId(ftl.tx_id_prefix)) {
      return 'shortened';
    }
  } else if (scope === 'block' && ftl.block !== undefined) {
    return ftl.block.last !== undefined && ftl.block.last > ftl.block.number ? 'range' : 'block';
  }
  return 'loose';
}

/** The trace points of transaction records and of block records. Queries use points, because documents do not store the kind. */
export const TX_POINTS = pointsOf('tx');
export const BLOCK_POINTS = pointsOf('block');

function pointsOf(scope: 'tx' | 'block'): readonly string[] {
  return [...SCOPES].filter(([, of]) => of === scope).map(([point]) => point);
}
