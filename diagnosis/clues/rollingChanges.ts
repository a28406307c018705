import type { Rollout } from '#trace/settings/transitions.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { type Group, spanning } from '../observations/group.ts';
import { outageOf } from '../observations/observation.ts';
import { APART_MS } from '../signals/durations.ts';
import { rolloutsIn } from '../signals/nodeSettings.ts';
import { isWithin, maxBy } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { type Examined, tiesOfAll } from './commonSuspects.ts';

/** Whether a node was told to stop, and has not been away for longer than a restart takes. A channel that stands still is never planned. */
export const isRestart = ({ main, severity }: Group): boolean =>
  outageOf(main)?.own.some(({ kind }) => kind === 'stopped') === true &&
  main.ifHarmless != null &&
  severity !== 'critical';

/** One node that starts with an edited setting is not a rolling change. */
function rolloutOf(timeline: Timeline, group: Group): Rollout | undefined {
  const outage = isRestart(group) ? outageOf(group.main) : undefined;
  return rolloutsIn(timeline).find(
    ({ isOfRelease, transitions }) =>
      (isOfRelease || transitions.length > 1) &&
      transitions.some(({ node, at }) => node === outage?.node && isWithin(at, outage, 0, APART_MS)),
  );
}

/** Joins the restarts of one upgrade, or of one edit on several nodes, so that it is one incident with its whole cost. */
export function withRollouts(timeline: Timeline, all: readonly Examined[]): Examined[] {
  const steps = Map.groupBy(all, ({ group }) => rolloutOf(timeline, group));
  return [...steps].flatMap(([rollout, own]) => (rollout === undefined ? own : joined(rollout, own)));
}

function joined(rollout: Rollout, steps: readonly Examined[]): Examined {
  const main = maxBy(steps, ({ ties }) => ties.harmed.length);
  const others = steps.filter((one) => one !== main);
  const costly = steps.filter(({ ties }) => ties.harmed.length > 0);
  const group = others.reduce((all, one) => spanning(all, one.group, 'rollout'), main.group);
  const nodes = uniqueIds((costly.length > 0 ? costly : steps).flatMap((one) => one.group.nodes));
  return {
    group: { ...group, nodes, rollout },
    // The change is what the incident is about, and no suspect.
    clues: main.clues.filter(({ type }) => type !== 'change'),
    ties: tiesOfAll(steps),
  };
}
