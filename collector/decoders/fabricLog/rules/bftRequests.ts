import type { Entry } from '../entry.ts';
import { reportProblem } from '../nodeProblems.ts';
import type { Rule } from '../rule.ts';
import { eventMessage } from './eventRule.ts';

/** Rules for the requests that a BFT follower holds and the leader does not order. Its complaint does not say how long it has waited. */

const requestOf = ({ message }: Entry): string => /^Request \{([^}]{1,200})\}/.exec(message)?.[1] ?? '';

/** All requests have the same timers, so the first request that is forwarded after a block is the first to cause a complaint. */
export const forwardRule: Rule = {
  starts: 'Request ',
  has: ' timeout expired, forwarding request to leader',
  apply(entry, state) {
    const channel = entry.field('channel') ?? '';
    if (!state.overdue.has(channel)) {
      state.overdue.set(channel, { request: requestOf(entry), time: Date.parse(entry.time) });
    }
    return undefined;
  },
};

export const complaintRule: Rule = {
  starts: 'Request ',
  has: ' leader-forwarding timeout expired, complaining ',
  apply(entry, state) {
    const channel = entry.field('channel');
    const first = state.overdue.get(channel ?? '');
    state.overdue.delete(channel ?? '');
    const waitedMs = first?.request === requestOf(entry) ? Date.parse(entry.time) - first.time : 0;
    return reportProblem(entry, state, {
      event: 'no_leader',
      channel,
      error: eventMessage(entry),
      ...(waitedMs > 0 && { waitedMs }),
    });
  },
};
