import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { faultOf } from '../checks/faultOf.ts';
import { type Hypothesis, nodeList, seenIn, uniqueIds } from '../checks/hypothesis.ts';
import { between, isWithin, MINUTE, runsBy, runsOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { isUntraced, MIN_STREAK, RARE } from './findHarms.ts';
import { sum } from './statistics.ts';
import { HARM, NEXT_STEPS, TITLES } from './texts.ts';
import { SLOT_MS } from './traffic.ts';

const TEXTS = defineTexts('incident.untracedCalls', {
  place: [' through {nodes}', '（经由 {nodes}）'],
  cause: [
    'The access log shows at least {count} failed or slow gateway calls, but does not name their transactions.',
    '访问日志显示至少 {count} 次失败或缓慢的网关调用，但未指明其交易。',
  ],
});

const QUIET_MS = 2 * MINUTE;
const BASELINE_MS = 10 * MINUTE;
/** A call is logged when it ends, and clients commonly wait for the commit status for a minute. */
const DEADLINE_MS = MINUTE + SLOT_MS;

/** Finds failed or slow gateway calls that have no trace, and that none of the stated incidents accounts for. */
export function untracedHarms(timeline: Timeline, stated: readonly Hypothesis[]): Hypothesis[] {
  const { traffic } = timeline.evidence;
  const scopes = timeline.channels.map((channel) => ({ channel, chaincode: null }));
  const faults = stated.filter(({ severity }) => severity !== 'warning');
  const all = timeline.reports.filter(isUntraced);
  const rest = all.filter(({ at }) => !faults.some((fault) => isWithin(at, fault, SLOT_MS, DEADLINE_MS)));
  return runsOf(rest, (a, b) => b.at - a.at > QUIET_MS).flatMap((run) => {
    const [from, lastAt] = [run[0]!.at, run.at(-1)!.at];
    // Each report has the count of its burst so far.
    const bursts = runsBy(run, ['node', 'message'], (a, b) => b.count! <= a.count!);
    const count = sum(bursts.map((burst) => burst.at(-1)!.count! - burst[0]!.count! + 1));
    const traced = sum(scopes.map((scope) => traffic.count(scope, from, lastAt)));
    const isNew =
      between(rest, from - BASELINE_MS, from - 1).length < MIN_STREAK &&
      scopes.some((scope) => traffic.normalAt(scope, from - SLOT_MS) !== null);
    if (!(isNew && count >= Math.max(MIN_STREAK, RARE * traced) && lastAt - from >= SLOT_MS)) {
      return [];
    }
    const gateways = uniqueIds(run.map(({ node }) => node));
    const isSlow = run.every(({ kind }) => kind === 'call_slow');
    return faultOf(timeline, gateways.length === 1 ? gateways : [], {
      kind: isSlow ? 'transactions_slow' : 'transactions_failing',
      from,
      to: timeline.at - lastAt > QUIET_MS ? lastAt : null,
      title: TITLES[isSlow ? 'slow' : 'rejected']({ place: TEXTS.place({ nodes: nodeList(gateways) }) }),
      cause: paragraph(HARM.unknown(), TEXTS.cause({ count })),
      remedy: NEXT_STEPS.client(),
      evidence: run.map(seenIn),
    });
  });
}
