import type { Entry } from '../entry.ts';
import { blockNumberOf, makeRecord } from '../record.ts';
import type { Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { joinOutcomes, reachedOrderer } from './eventRule.ts';

/** A peer has connected to an orderer. @param from the first block that it asks for, if the line names it */
export function subscription(entry: Entry, state: FabricState, channel: string, address: string, from?: number) {
  state.orderers.set(channel, address);
  const height = state.heights.get(channel);
  const next = from ?? (height === undefined ? undefined : height + 1);
  return joinOutcomes(
    reachedOrderer(entry, state, channel),
    makeRecord(entry, state, 'deliver.subscribe', {
      channel,
      sender: { kind: 'orderer', address },
      receiver: state.self(),
      ...(next === undefined ? {} : { block: { number: next } }),
    }),
  );
}

/** A peer has received a block from an orderer. @param pattern its first group is the block's number */
export function blockArrived(
  entry: Entry,
  state: FabricState,
  pattern: RegExp,
  ordererOf = (channel: string) => state.orderers.get(channel),
): Outcome {
  const number = blockNumberOf(pattern.exec(entry.message)?.[1]);
  const channel = entry.field('channel');
  if (number === undefined || channel === undefined || channel === '') {
    return 'unreadable';
  }
  const address = ordererOf(channel);
  return makeRecord(entry, state, 'deliver.block', {
    channel,
    block: { number },
    ...(address === undefined || address === '' ? {} : { sender: { kind: 'orderer', address } }),
    receiver: state.self(),
  });
}
