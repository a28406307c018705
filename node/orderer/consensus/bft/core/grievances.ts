import type { LeaderWatch } from './leaderWatch.ts';
import type { NodeState } from './nodeState.ts';
import type { BftEvent, ComplaintReason, Request } from './nodeTypes.ts';
import type { RequestPool } from './requestPool.ts';
import type { Round } from './round.ts';

/** What a follower knows about its leader's work. */
export interface Evidence<R extends Request> {
  readonly state: NodeState<R>;
  readonly pool: RequestPool<R>;
  readonly leaderWatch: LeaderWatch<R>;
  readonly round: Round<R>;
}

/** Returns the reason why this node wants to replace the leader, if there is one. */
export function grievanceOf<R extends Request>({ pool, leaderWatch, round }: Evidence<R>): ComplaintReason | null {
  if (round.refused) {
    return 'invalidProposal';
  }
  if (leaderWatch.timedOut) {
    return 'heartbeatTimeout';
  }
  return pool.overdue !== undefined || round.stalled ? 'requestTimeout' : null;
}

export function complaintEvent<R extends Request>(evidence: Evidence<R>, reason: ComplaintReason): BftEvent<R> {
  const { state, pool, leaderWatch, round } = evidence;
  const { target: view, seq, now } = state;
  const overdue = reason === 'requestTimeout' ? pool.overdue : undefined;
  // The leader is not free to propose the next requests while its current proposal lacks a quorum.
  const free = reason !== 'heartbeatTimeout' && !state.changingView && !round.stuck;
  const since = overdue?.forwardedAt ?? now;
  // Do not blame a leader that may still be waiting for a full batch. The configuration can allow it longer than its followers wait.
  const mayWait = overdue !== undefined && now - since <= state.options.requestBatchMaxInterval;
  return {
    type: 'complained',
    view,
    seq,
    leader: state.leaderOf(view),
    reason,
    request: overdue?.request ?? null,
    leaderActive: free && !mayWait && leaderWatch.activeSince(since),
    decisionsSince: overdue === undefined ? 0 : seq - overdue.forwardedAtSeq,
    overtaken: overdue !== undefined && pool.overtaken(overdue),
    waitedMs: overdue === undefined ? 0 : now - overdue.arrivedAt,
    silentMs: leaderWatch.silentMs,
  };
}
