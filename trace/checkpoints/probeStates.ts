import { tryOr } from '#base/tryOr.ts';
import { mapStrings } from '#base/mapStrings.ts';
import type { LimitedReader, WholeReader } from '../reader.ts';
import { PROBE_PREFIX, type ProbedNode, ProbeState } from '../record/probe.ts';
import { redactQuote } from '../record/redactQuote.ts';
import { STOPPED_AFTER_MS } from './heartbeats.ts';

export type ProbeReader = Pick<WholeReader, 'checkpoints'> | Pick<LimitedReader, 'probes'>;

const parse = (text: string) => tryOr(() => [redactErrors(ProbeState.parse(JSON.parse(text)))], []);

const redactErrors = (state: ProbeState): ProbeState =>
  mapStrings(state, (text, name) => (name === 'error' ? redactQuote(text) : text));

/** The state of each prober that has ever run, as far as the reader may see it. */
export async function readProbes(store: ProbeReader): Promise<ProbeState[]> {
  return 'probes' in store ? store.probes() : [...(await store.checkpoints(PROBE_PREFIX)).values()].flatMap(parse);
}

/** The answers that a stopped prober has left say nothing about the present. */
export async function readRunningProbes(store: ProbeReader): Promise<ProbeState[]> {
  return (await readProbes(store)).filter(({ savedAt }) => Date.now() - savedAt < STOPPED_AFTER_MS);
}

/** The nodes that are probed now. */
export const readProbedNodes = async (store: ProbeReader): Promise<ProbedNode[]> =>
  probedNodes(await readRunningProbes(store));

/** Each node once, even if several probers ask it. */
export function probedNodes(running: readonly ProbeState[]): ProbedNode[] {
  return [...new Map(running.flatMap(({ nodes }) => nodes).map((node) => [node.id, node])).values()];
}
