import type { StarvationWatch } from '#base/starvation.ts';
import type { ProbeAnswer, ProbedNode } from '#trace/record/probe.ts';

type Result = Omit<ProbeAnswer, 'question'>;

export const STARVED = {
  outcome: 'unknown',
  starved: true,
  error: 'FTL’s own machine was too busy to read the response in time',
} as const;

/** Turns a timeout into an unknown result if FTL itself could not run. Any other result is a definite answer. */
export const unlessStarved = (
  result: Result,
  watch: StarvationWatch,
  hasTimedOut = result.reason === 'timeout',
): Result => (hasTimedOut && watch.isStarved ? STARVED : result);

/**
 * The answers to show for a node whose latest attempt was starved. Its earlier successes no longer show that it responds. Failures stay
 * until the node refutes them, and so does the handshake, because it contains the certificate.
 */
export function withStarvation(node: ProbedNode, at: number | undefined): ProbedNode {
  if (at === undefined) {
    return node;
  }
  const kept = node.answers.filter(
    ({ question, channel, outcome }) => outcome !== 'ok' || (channel === undefined && question !== 'respond'),
  );
  return { ...node, answers: [...kept, { question: 'respond', ...STARVED, at, since: at }] };
}
