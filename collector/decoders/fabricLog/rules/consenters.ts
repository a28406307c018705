import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { hasReported, type NodeProblem, reportProblem, reportRecovery } from '../nodeProblems.ts';
import { isReachable, makeRecord } from '../record.ts';
import type { Rule } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { eventMessage, joinOutcomes } from './eventRule.ts';

/** Rules for what an orderer logs about the other consenters of a channel. */

const seatOf = (channel: string, id: number | string) => ({ kind: 'orderer', seat: `${channel}/${id}` }) as const;

const unreachable = (channel: string, id: number | string, error: string): NodeProblem => ({
  event: 'consenter_unreachable',
  channel,
  receiver: seatOf(channel, id),
  error,
});

/** A line that names the other consenter by its ID, directly after `starts`. */
export function consenterRule(starts: string, { ended = false } = {}): Rule {
  return {
    starts,
    apply(entry, state) {
      const [id] = /^\d{1,16}/.exec(entry.message.slice(starts.length)) ?? [];
      const channel = entry.field('channel');
      const error = eventMessage(entry);
      const problem: NodeProblem =
        id === undefined || channel === undefined || channel === ''
          ? { event: 'consenter_unreachable', channel, error }
          : unreachable(channel, id, error);
      return ended
        ? reportRecovery(entry, state, problem)
        : joinOutcomes(reportProblem(entry, state, problem), failedFirstElection(entry, state, channel));
    },
  };
}

const FIRST_ELECTION = ' is starting a new election at term 1 ';

/** Only notes a channel's first election. Every new channel has one, so it is a problem only if a vote cannot be requested. */
export const firstElectionRule: Rule = {
  starts: '',
  wanted: (line, at) => line.includes(FIRST_ELECTION.trimEnd(), at),
  apply(entry, state) {
    if (`${entry.text} `.includes(FIRST_ELECTION)) {
      state.seen.set(`candidate:${entry.field('channel')}`, true);
    }
    return undefined;
  },
};

export function noteLeader(state: FabricState, channel: string): void {
  state.seen.delete(`candidate:${channel}`);
}

/** Reports `no_leader` during a channel's first election, because an orderer that never had a leader does not log the loss of one. */
function failedFirstElection(entry: Entry, state: FabricState, channel: string | undefined): TraceRecord | undefined {
  const error = `${entry.field('node') ?? 'It'}${FIRST_ELECTION.trimEnd()}`;
  return state.seen.has(`candidate:${channel}`)
    ? reportProblem(entry, state, { event: 'no_leader', channel, error })
    : undefined;
}

/** Reads failed sends. No other log line names an unreachable consenter by the name in its certificate. */
export const failedSendRule: Rule = {
  starts: 'Send of ',
  has: ' but failed due to ',
  apply(entry, state) {
    const [, name, address] = / to ([^\s(]+)\(([^\s)]+)\) took /.exec(entry.message) ?? [];
    if (name === undefined || address === undefined) {
      return 'unreadable';
    }
    const receiver = { kind: 'orderer', name, ...(isReachable(address) && { address }) } as const;
    return reportProblem(entry, state, { event: 'consenter_unreachable', receiver, error: eventMessage(entry) });
  },
};

/** Clusters are small, and consenter IDs are assigned sequentially. */
const MAX_ID = 32;

/** Fabric 3.x: a follower logs which consenters responded to the leader. This shows a frozen follower, to which sending does not fail. */
export const activeNodesRule: Rule = {
  starts: 'Store ActiveNodes [',
  apply(entry, state) {
    const active = idsIn(entry.message);
    const channel = entry.field('channel');
    if (active.length === 0 || channel === undefined || channel === '') {
      return undefined;
    }
    const error = eventMessage(entry);
    const records: (TraceRecord | undefined)[] = [];
    for (let id = 1; id <= MAX_ID; id++) {
      const problem = unreachable(channel, id, error);
      const key = `active:${channel}/${id}`;
      if (active.includes(id)) {
        state.seen.set(key, true);
        records.push(reportRecovery(entry, state, problem));
      } else if (state.seen.has(key) && !hasReported(state, removed(channel, id))) {
        records.push(reportProblem(entry, state, problem));
      }
    }
    return joinOutcomes(...records);
  },
};

const removed = (channel: string, id: number | string): NodeProblem => ({
  event: 'consenter_removed',
  channel,
  receiver: seatOf(channel, id),
});

export const removalRule: Rule = {
  starts: 'Applied config change to remove node ',
  apply(entry, state) {
    const id = /remove node (\d{1,16})/.exec(entry.message)?.[1];
    const channel = entry.field('channel');
    if (id === undefined || channel === undefined || channel === '') {
      return 'unreadable';
    }
    const problem = { ...removed(channel, id), error: eventMessage(entry) };
    // Report each removal only once, because Raft applies its whole log again after a restart.
    if (hasReported(state, problem)) {
      return undefined;
    }
    // Record the orderer's own consenter ID now, because a removed orderer writes no further block that would reveal it.
    const isUnknownSelf = entry.field('node') === id && !state.seen.has(`seat:${channel}/${id}:${state.name}`);
    const own = { channel, sender: state.self(), consensus: { node: Number(id) } };
    return joinOutcomes(
      reportProblem(entry, state, problem),
      isUnknownSelf && Number.isSafeInteger(Number(id)) ? makeRecord(entry, state, 'node.identity', own) : undefined,
    );
  },
};

/** Ends the connection problems with a block's signers. BFT logs no recovery, but a signature shows that the consenter was reached. */
export function reachedSigners(entry: Entry, state: FabricState, channel: string): TraceRecord[] {
  if (state.troubles.size === 0) {
    return [];
  }
  const signers = idsIn(/ signatures from (\[[\d ]*\])/.exec(entry.message)?.[1] ?? '');
  return signers.flatMap((id) => reportRecovery(entry, state, unreachable(channel, id, eventMessage(entry))) ?? []);
}

const idsIn = (text: string): number[] => (/\[([\d ]{1,200})\]/.exec(text)?.[1]?.split(' ') ?? []).map(Number);
