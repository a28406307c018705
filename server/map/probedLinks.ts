import { STOPPED_AFTER_MS } from '#trace/checkpoints/heartbeats.ts';
import { type ProbeReader, readProbes } from '#trace/checkpoints/probeStates.ts';
import type { ProbedNode } from '#trace/record/probe.ts';
import type { Link } from './schemas.ts';

/** The nodes that were ever probed, without their answers about other channels. */
export async function probedOn(store: ProbeReader, channel: string | undefined): Promise<ProbedNode[]> {
  const isAbout = (other: string | undefined) => channel === undefined || (other ?? channel) === channel;
  return (await readProbes(store)).flatMap(({ nodes, savedAt }) =>
    nodes.map((node) => {
      // A failure holds while the prober runs, because some questions are repeated only after minutes.
      const answers = node.answers.map((one) => Object.assign(one, one.outcome === 'failed' && { at: savedAt }));
      return Object.assign(node, { answers: answers.filter((one) => isAbout(one.channel)) });
    }),
  );
}

/** The latest answers of a node that say something about a time range, in milliseconds since 1970. */
export const answersIn = ({ answers }: ProbedNode, since: number, until: number) =>
  answers.filter((one) => one.since <= until && one.at >= since);

/** Whether FTL reached a node, and which peers the node listed as alive. A refusal of FTL's identity is not a failed link. */
export function probedLinks(node: ProbedNode, since: number, until: number): Link[] {
  return answersIn(node, since, until).flatMap(({ question, channel, outcome, reason, at, sees = [] }): Link[] => {
    if (channel !== undefined) {
      // Only the latest list is saved, and it may have been different before.
      return question === 'peers' && at <= until ? sees.map((to) => ({ from: node.id, to, state: 'seen' })) : [];
    }
    if (outcome === 'failed') {
      const state = Math.min(until, Date.now()) - at < STOPPED_AFTER_MS ? 'failed' : 'failed_earlier';
      return [{ from: 'FTL', to: node.id, state, probe: reason ? `${question}: ${reason}` : question }];
    }
    return question === 'respond' && outcome === 'ok' ? [{ from: 'FTL', to: node.id, state: 'reached' }] : [];
  });
}
