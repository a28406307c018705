import { mspIdOf } from '#trace/organizationOf.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { IN_FLIGHT_MS, STALL_MS, STARTUP_MS } from '../signals/durations.ts';
import { type Failure, isWithoutResponse } from '../signals/failures.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { between, indexAfter, lastUntil } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';

/** A time in which no collected node got a block of a channel. `to` is Infinity while it lasts. */
export interface BlockGap {
  readonly channel: string;
  readonly from: number;
  readonly to: number;
}

/** The gaps in which a fault began, on its channel or else on any. A fault may be dated by a call that began just before the last block. */
export function blockGapsAt(timeline: Timeline, fault: { readonly channel: string | null; readonly from: number }) {
  return (fault.channel === null ? timeline.channels : [fault.channel]).flatMap((channel): BlockGap | [] => {
    const blocks = timeline.blocks(channel);
    const last = lastUntil(blocks, fault.from + STALL_MS / 2);
    const to = blocks[indexAfter(blocks, last?.at ?? Infinity)]?.at ?? Infinity;
    return last === undefined || Math.min(to, timeline.at) - last.at < STALL_MS ? [] : { channel, from: last.at, to };
  });
}

/** What the peers' logs show of the orderers in the first minute of a gap. */
export interface OrderersInGap {
  /** The orderers that were called in vain, and gave no response at all. */
  readonly silent: readonly string[];
  /** An orderer accepted a transaction, returned a status or refused a connection, so the path to its host worked. */
  readonly wasReached: boolean;
}

/** A connection that breaks says nothing about the side that broke it. */
const showsHost = (failure: Failure | null): boolean => failure !== 'closed' && !isWithoutResponse(failure);

export function orderersInGap(
  timeline: Timeline,
  transactions: readonly ReadTransaction[],
  { channel, from, to }: BlockGap,
): OrderersInGap {
  // Responses may already come again shortly before the first block does.
  const [start, end] = [from + IN_FLIGHT_MS, Math.min(to - STALL_MS, from + STARTUP_MS)];
  const failed = between(transactions, start, end).filter(
    ({ summary, errors }) => summary.channel === channel && errors.some(({ isOfOrdering }) => isOfOrdering),
  );
  const attempts = [
    ...failed.flatMap(({ errors, orderers }) =>
      errors.flatMap(({ isOfOrdering, called, failure, at }) =>
        isOfOrdering && at < end ? { orderer: called ?? orderers.at(-1) ?? null, failure } : [],
      ),
    ),
    ...between(timeline.reports, start, end).flatMap(({ other, failure, isEnd }) =>
      other !== null && timeline.isOrderer(other) && !isEnd ? { orderer: other, failure } : [],
    ),
  ];
  // Logs do not show that an orderer accepted a transaction, except that its call did not fail while later ones did.
  const failedIds = new Set(failed.map(({ summary }) => summary.txId));
  const own = new Set(failed.map(({ gateway }) => mspIdOf(gateway ?? '')));
  const wasAccepted = timeline.evidence.traffic
    .calls({ channel, chaincode: null }, start, failed.at(-1)?.at ?? start)
    .filter(({ summary }) => summary.creator === null || own.has(mspIdOf(summary.creator)))
    .some(({ summary }) => !failedIds.has(summary.txId) && summary.participants.some((id) => timeline.isOrderer(id)));
  return {
    silent: uniqueIds(attempts.map(({ orderer, failure }) => (isWithoutResponse(failure) ? orderer : null))),
    wasReached: wasAccepted || attempts.some(({ failure }) => showsHost(failure)),
  };
}
