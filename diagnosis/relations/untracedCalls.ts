import { MINUTE_MS } from '#base/timeUnits.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { mspIdOf, starterOf } from '#trace/organizationOf.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { commonValues, shareOf, sum } from '../basics/statistics.ts';
import { BASELINE_MS, countedFailures } from '../harm/countedFailures.ts';
import { MIN_STREAK, RARE } from '../harm/findHarms.ts';
import { onlyFailing } from '../harm/place.ts';
import { type Observation, observedAt } from '../observations/observation.ts';
import type { Signals } from '../observations/signals.ts';
import { changesOf } from '../signals/changes.ts';
import { type LoggedLine, loggedLines, totalOf } from '../signals/loggedLines.ts';
import { readMessage } from '../signals/readMessage.ts';
import { isUntraced, type Report } from '../signals/reports.ts';
import { nodeList, seenAt, seenIn } from '../signals/seen.ts';
import { between, byTime, endOf, firstAfter, isWithin, runsOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { type Call, SLOT_MS } from '../signals/traffic.ts';

const TEXTS = defineTexts('incident.untracedCalls', {
  idle: ['The calls of clients to {nodes} stopped', '客户端对 {nodes} 的调用已停止'],
  counted: ['The metrics of {node} count failed calls: “{quote}”', '{node} 的指标统计到失败的调用：“{quote}”'],
});

const QUIET_MS = 2 * MINUTE_MS;
const MIN_MISSED_CALLS = 10;

/** A line with `scrapedUntil` stands for calls that metrics count. It has no record. */
type Line = LoggedLine & { readonly scrapedUntil?: number };
type Lines = readonly Line[];

const countedRuns = (timeline: Timeline): Lines[] =>
  countedFailures(timeline).map(({ node, run, until }) =>
    run.map(({ at, method, code, count }) => {
      const message = `${method} returned ${code}`;
      const origin = { kind: 'call_failed', source: 'probe', channel: null, other: null, record: '' } as const;
      const report = { ...readMessage(message), ...origin, at, node, isEnd: false };
      return { at, count, report, template: message, scrapedUntil: until };
    }),
  );

export const countedText = ({ node, message }: Report) =>
  TEXTS.counted({ node: { node }, quote: { quote: message, by: node } });

const runsIn = (lines: Lines, ms = QUIET_MS) => runsOf(lines, (a, b) => b.at - a.at > ms);
const isHandshake = ({ says }: Report): boolean => says.has('caller_address') && says.has('tls');

/** Leaves out the lines that a fault accounts for: their first call was under way during it, and is linked to it by time, place or harm. */
function withoutExplained(run: Lines, groups: readonly Observation[]): Lines {
  const { at, node, waitedMs, kind } = run[0]!.report;
  // Clients commonly wait for a minute.
  const tookMs = waitedMs ?? (kind.startsWith('call_') ? MINUTE_MS : 0);
  const faults = groups.filter(
    (one) =>
      one.ifHarmless !== 'notice' &&
      (one.severity !== 'warning' || one.harm !== undefined) &&
      at - tookMs <= endOf(one) + SLOT_MS &&
      // Errors that begin late in a fault and outlast it have another cause.
      (at - one.from <= QUIET_MS || run.at(-1)!.at - tookMs <= endOf(one) + 2 * SLOT_MS) &&
      (at - one.from <= QUIET_MS ||
        one.harm !== undefined ||
        one.severity === 'critical' ||
        one.nodes.concat(one.affectedNodes ?? []).includes(node)),
  );
  // A brief restart must not hide the failures that it begins or ends.
  const masks = (one: Observation, time: number) =>
    one.ifHarmless ? isWithin(time, one, 0, tookMs) : isWithin(time, one, SLOT_MS, MINUTE_MS + SLOT_MS);
  return run.filter((line) => !faults.some((one) => masks(one, line.at)));
}

const callsIn = ({ evidence, channels }: Timeline, from: number, to: number): Call[] =>
  channels.flatMap((channel) => evidence.traffic.calls({ channel, chaincode: null }, from, to)).toSorted(byTime);

const isOwn = (node: string, { summary }: Call): boolean =>
  summary.endorsers.includes(node) && (summary.state === 'query' || starterOf(summary) === mspIdOf(node));

/** Whether the calls of a gateway's own clients have stopped. A port scanner also fails handshakes, but stops no calls. */
function haveCallsStopped(timeline: Timeline, run: Lines): boolean {
  const { at, node } = run[0]!.report;
  const ms = Math.min(QUIET_MS, run.at(-1)!.at - at);
  const count = (from: number, to: number) => callsIn(timeline, from, to).filter((one) => isOwn(node, one)).length;
  return (count(at - QUIET_MS, at) * ms) / QUIET_MS >= MIN_STREAK * (1 + count(at, at + ms));
}

/** Finds clients' calls and handshakes that newly keep failing, that have no trace, and that no group accounts for. */
export function untracedHarms(signals: Signals, groups: readonly Observation[]): Observation[] {
  const { timeline } = signals;
  const { traffic } = timeline.evidence;
  const scopes = timeline.channels.map((channel) => ({ channel, chaincode: null }));
  const all = loggedLines(signals).filter(
    ({ report }) =>
      isUntraced(report) ||
      (timeline.isPeer(report.node) && (isHandshake(report) || report.says.has('reader_refused'))),
  );
  // Judge each method and status by itself, so that a steady error hides no new one.
  const kinds = Map.groupBy(all, ({ report, template }) => `${report.node} ${template.split(' after ')[0]}`);
  const fresh = [...kinds.values()].flatMap((alike) => {
    const rest = runsIn(alike, MINUTE_MS).flatMap((run) => withoutExplained(run, groups));
    const isNew = ({ at }: LoggedLine) =>
      between(rest, at - BASELINE_MS, at - 1).length < MIN_STREAK &&
      scopes.some((scope) => traffic.normalAt(scope, at - SLOT_MS) !== null);
    return runsIn(rest).filter(
      (run) => isNew(run[0]!) && (!isHandshake(run[0]!.report) || haveCallsStopped(timeline, run)),
    );
  });
  const counted = countedRuns(timeline).map((run) => withoutExplained(run, groups));
  return runsIn([...fresh, ...counted].flat().toSorted(byTime)).flatMap((run) => {
    const [from, lastAt, count] = [run[0]!.at, run.at(-1)!.at, totalOf(run)];
    const traced = sum(scopes.map((scope) => traffic.count(scope, from, lastAt)));
    if (count < Math.max(MIN_STREAK, RARE * traced) || lastAt - from < SLOT_MS) {
      return [];
    }
    const reports = run.map(({ report }) => report);
    const gateways = uniqueIds(reports.map(({ node }) => node));
    const isSlow = reports.every(({ kind }) => kind === 'call_slow');
    const [typical] = commonValues(run, ({ template }) => [template], 0);
    const example = run.find(({ template }) => template === typical)!;
    return observedAt(timeline, gateways.length === 1 ? gateways : onlyFailing(timeline, gateways, run), {
      type: 'untraced',
      fact: { gateways, example: example.report, count, isCounted: example.scrapedUntil !== undefined },
      kind: isSlow ? 'transactions_slow' : 'transactions_failing',
      from,
      to: Math.max(timeline.at, run.at(-1)!.scrapedUntil ?? 0) - lastAt > QUIET_MS ? lastAt : null,
      evidence: reports.map((one) => (one.record === '' ? seenAt(one.at, one.node, countedText(one)) : seenIn(one))),
    });
  });
}

/** Finds peers that commit blocks with new settings, but lost their clients. It only warns, because clients may have moved to another peer. */
export const idleGateways = (timeline: Timeline, groups: readonly Observation[]): Observation[] =>
  changesOf(timeline).flatMap(({ at: from, node, element, isUndoing }) => {
    const ready = element === 'settings' && !isUndoing ? firstAfter(timeline.node(node!).work, from)?.at : undefined;
    if (node === undefined || ready === undefined) {
      return [];
    }
    const later = callsIn(timeline, ready, ready + BASELINE_MS);
    const end = later.find((one) => isOwn(node, one))?.at ?? ready + BASELINE_MS;
    const share = shareOf(callsIn(timeline, from - MINUTE_MS, from), (one) => isOwn(node, one));
    // Clients need some time to connect again.
    const due = ready + SLOT_MS;
    const isTold = groups.some((one) => one.nodes.includes(node) && isWithin(due + SLOT_MS, one, SLOT_MS, 0));
    if (isTold || end - due < SLOT_MS || share * between(later, due, end).length < MIN_MISSED_CALLS) {
      return [];
    }
    const [to, evidence] = [
      end > timeline.at ? null : end,
      [seenAt(from, node, TEXTS.idle({ nodes: nodeList([node]) }))],
    ];
    const kind = 'node_unreachable';
    return observedAt(timeline, [node], { type: 'idle', fact: null, kind, severity: 'warning', from, to, evidence });
  });
