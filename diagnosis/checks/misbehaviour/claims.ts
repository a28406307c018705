import type { Misbehaviour } from '#trace/record/misbehaviour.ts';
import type { Timeline } from '../../signals/timeline.ts';

/** An orderer's report about another orderer. Nothing in it has been verified. */
export interface Claim {
  readonly at: number;
  readonly channel: string;
  readonly reporter: string;
  readonly suspect: string;
  readonly misbehaviour: Misbehaviour;
  readonly error: string;
  readonly record: string;
}

/** Sorted by time. */
export function claimsOf({ evidence, names }: Timeline): Claim[] {
  return evidence.network.facts.flatMap(({ id, record }): Claim | [] => {
    const { point, channel, sender, misbehaviour, error = '' } = record.ftl;
    if (point !== 'consensus.misbehaviour' || channel === undefined || misbehaviour === undefined) {
      return [];
    }
    return {
      at: Date.parse(record['@timestamp']),
      channel,
      reporter: names.ofWriter(record, sender),
      suspect: names.ofSeat(channel, misbehaviour.suspect),
      misbehaviour,
      error,
      record: id,
    };
  });
}
