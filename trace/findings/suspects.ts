import { isWithoutResponse } from '../assemble/failures.ts';
import { parseMicros } from '../assemble/time.ts';
import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import { USUAL_COMMIT_TIME_US } from '../commitTime.ts';
import type { Edge } from '../trace.ts';
import { distinct } from './wording.ts';

/** Where and when the cause of a finding must lie. */
export interface Suspect {
  /** `gateway`: finding and calling endorsers. `submit`: a call of an orderer that no record shows. `commit` includes the delivery. */
  readonly step: 'gateway' | 'endorse' | 'submit' | 'order' | 'commit';
  readonly nodes: readonly string[];
  /** Microseconds, after clock correction. Null if unknown. */
  readonly from: number | null;
  readonly to: number | null;
  /** No response is known, so the step went on after `to`. */
  readonly isWaiting?: boolean;
  /** The step succeeded, but late. */
  readonly isSlow?: boolean;
}

/** Clients submit a transaction as soon as it is endorsed. */
const SUBMITS_WITHIN_US = 500_000;

type Times = Pick<TraceWithoutFindings, 'startedAt' | 'endedAt'>;

const micros = (time: string | null | undefined): number | null =>
  time === null || time === undefined ? null : parseMicros(time);

export const atGateway = ({ startedAt, endedAt }: Times, peer: string): Suspect => ({
  step: 'gateway',
  nodes: [peer],
  from: micros(startedAt),
  to: micros(endedAt ?? startedAt),
});

/** The node that was asked to endorse or to order, for as long as the call lasted. */
export const inCall = ({ startedAt, endedAt }: Times, { point, to, at, respondedAt, error }: Edge): Suspect => ({
  step: point === 'endorse' ? 'endorse' : 'order',
  nodes: [to],
  from: micros(at ?? startedAt),
  to: micros(respondedAt ?? endedAt ?? at),
  isWaiting: respondedAt === null && !isWithoutResponse(error),
});

/** An orderer that hangs does not log what it receives, so if none is known to have received the transaction, it may be any of them. */
export function inOrdering({ edges, orderers, stages, startedAt, endedAt }: TraceWithoutFindings): Suspect {
  const sent = edges.filter(({ point }) => point === 'broadcast');
  if (sent.length === 0) {
    const last = micros(endedAt ?? startedAt);
    return {
      step: 'submit',
      nodes: orderers,
      from: last,
      to: last === null ? null : last + SUBMITS_WITHIN_US,
      isWaiting: true,
    };
  }
  return {
    step: 'order',
    nodes: distinct([...sent, ...edges.filter(({ point }) => point === 'forward')].map(({ to }) => to)),
    from: micros(sent[0]?.at ?? startedAt),
    to: micros(stages.order.endedAt ?? endedAt ?? startedAt),
    isWaiting: sent.every(({ status, error }) => status === null && error === undefined),
  };
}

/** A peer that committed the block late or not at all, until it did or should have. */
export function inCommit({ commits, startedAt, endedAt }: TraceWithoutFindings, peer: string): Suspect {
  const first = micros(commits[0]?.at ?? endedAt ?? startedAt);
  const own = micros(commits.find((commit) => commit.peer === peer)?.at);
  return {
    step: 'commit',
    nodes: [peer],
    from: micros(startedAt) ?? first,
    to: own ?? (first === null ? null : first + USUAL_COMMIT_TIME_US),
    isSlow: own !== null,
    isWaiting: own === null,
  };
}
