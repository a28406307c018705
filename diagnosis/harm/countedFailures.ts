import { memoised } from '#base/memoised.ts';
import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { type GatewayScrape, gatewayScrapes } from '#trace/checkpoints/counterScrapes.ts';
import { nodeOfTarget } from '#trace/metrics/metricLabels.ts';
import { between, overlaps, type Period, runsBy } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { MIN_STREAK } from './findHarms.ts';
import { exceedsChance, steadyShare } from '../signals/normal.ts';
import { sum } from '../basics/statistics.ts';

export const BASELINE_MS = 10 * MINUTE_MS;
/** This is longer than Prometheus' default interval between two scrapes. */
const APART_MS = 70 * SECOND_MS;
const MIN_SHARE = 0.1;
/** A client may cancel a call for its own reasons. */
const HARMLESS = new Set(['OK', 'Canceled']);
/** A chaincode that rejects a request also causes these codes, so they must last longer than someone's manual attempts. */
const OF_APPLICATION = new Set(['Aborted', 'Unknown']);
const ATTEMPTS_MS = 25 * SECOND_MS;

/** The runs of scrapes in which far more calls of a method ended with one error code than before. */
const excessRuns = memoised((scrapes: readonly GatewayScrape[]) => {
  const failed = scrapes.filter(({ code }) => !HARMLESS.has(code));
  const runs = runsBy(failed, ['method', 'code'], (a, b) => b.at - a.at > APART_MS);
  return runs.filter((run) => {
    const [{ at, method, code }, lastAt, count] = [run[0]!, run.at(-1)!.at, countOf(run)];
    const callsIn = (from: number, to: number) => between(scrapes, from, to).filter((one) => one.method === method);
    const [past, calls] = [callsIn(at - BASELINE_MS, at - 1), countOf(callsIn(at - 1, lastAt))];
    const outcomes = new Map([[code, countOf(past.filter((one) => one.code === code))]]);
    return (
      countOf(past) > MIN_STREAK &&
      count >= MIN_SHARE * calls &&
      exceedsChance(count, calls, steadyShare({ calls: countOf(past), outcomes }, code)) &&
      (!OF_APPLICATION.has(code) || (count >= MIN_STREAK && lastAt - at >= ATTEMPTS_MS))
    );
  });
});

const countOf = (scrapes: readonly GatewayScrape[]): number => sum(scrapes.map(({ count }) => count));

/** Whether a gateway's log may tell of its calls in a period. A target that names no known node may be any peer. */
function isLogged({ nodes, names, evidence }: Timeline, node: string, period: Period): boolean {
  const named = nodes.filter(({ id }) => id === node);
  return (named.length > 0 ? named : nodes.filter(({ id }) => names.kindOf(id) === 'peer')).some(
    ({ life }) =>
      life.length > 0 &&
      overlaps(period, { from: life[0]!.at, to: evidence.isBehind ? null : life.at(-1)!.at + APART_MS }),
  );
}

/** The runs of failed calls that only the metrics of their gateways show. */
export function countedFailures(timeline: Timeline) {
  const { metrics = [], nodes } = timeline.evidence;
  const all = gatewayScrapes(metrics).flatMap(({ target, scrapes, until }) => {
    const node = nodeOfTarget(target, nodes);
    return excessRuns(scrapes).map((run) => ({ node, target, run, until, from: run[0]!.at, to: run.at(-1)!.at }));
  });
  return all.filter(({ node, target, from, to }) => {
    // Two jobs may scrape the same node, and only the first of them counts.
    const first = all.find((one) => one.node === node && overlaps(one, { from: from - APART_MS, to: to + APART_MS }));
    return first!.target === target && !isLogged(timeline, node, { from, to });
  });
}
