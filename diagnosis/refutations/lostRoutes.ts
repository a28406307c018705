import { uniqueIds } from '../basics/distinct.ts';
import { type Observation, observedAt } from '../observations/observation.ts';
import { PROBE_TEXTS } from '../observations/ofNodes/probeTexts.ts';
import { nodeList, seenIn } from '../signals/seen.ts';
import { type Silence, silencesOf, workedDuring } from '../signals/silences.ts';
import { endOfAll, groupsOf, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { ownLinkSilences } from './nodeRefuters.ts';

/**
 * Replaces claims about nodes that only FTL could not reach by one blind spot for each loss of FTL's route. It takes the place of the blind
 * spots of `--probe` for the same silences, which leave open whether the nodes failed.
 */
export function withLostRoutes(
  timeline: Timeline,
  standing: readonly Observation[],
  unreached: readonly Observation[],
) {
  const silencesIn = (one: Observation) => one.nodes.flatMap((node) => ownLinkSilences(timeline, node, one));
  const isDecided = (one: Observation) =>
    one.type === 'probe' && one.kind === 'blind_spot' && silencesIn(one).length > 0;
  const ofProbes = standing.filter(isDecided);
  const cited = new Set(ofProbes.flatMap(({ evidence }) => evidence.flatMap(({ records }) => records)));
  const silences = new Set([
    ...unreached.flatMap(silencesIn),
    ...(cited.size === 0 ? [] : silencesOf(timeline).filter(({ report }) => cited.has(report.record))),
  ]);
  const losses = groupsOf(
    [...silences].toSorted((a, b) => a.from - b.from),
    overlaps,
  );
  return [...standing.filter((one) => !ofProbes.includes(one)), ...losses.map((all) => lostRoute(timeline, all))];
}

function lostRoute(timeline: Timeline, silences: readonly Silence[]): Observation<'route'> {
  const nodes = uniqueIds(silences.map(({ node }) => node));
  return observedAt(timeline, nodes, {
    type: 'route',
    fact: { working: uniqueIds(silences.map((one) => (workedDuring(timeline, one) ? one.node : null))) },
    kind: 'blind_spot',
    severity: 'warning',
    subject: `route ${silences[0]!.node}`,
    from: silences[0]!.from,
    to: endOfAll(silences),
    evidence: silences.map(({ node, report }) =>
      Object.assign(seenIn(report), { text: PROBE_TEXTS.own_link({ nodes: nodeList([node]) }) }),
    ),
  });
}
