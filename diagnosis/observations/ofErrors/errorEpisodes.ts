import { MINUTE_MS } from '#base/timeUnits.ts';
import { firstAfter, isWithin } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { seenIn } from '../../signals/seen.ts';
import { theOnly, uniqueIds } from '../../basics/distinct.ts';
import { CLIENT_QUIET_MS, type End, episodesOf, IN_A_ROW_MS, NODE_QUIET_MS, quietEnd } from '../../signals/episodes.ts';
import { type CauseEpisode, type Errors, type ReportedCause, reportedCauses } from './reportedCauses.ts';
import { isSpecific } from '../../causes/findCause.ts';
import { locateFailure } from '../../harm/locate.ts';
import { onlyFailing } from '../../harm/place.ts';
import { sum } from '../../basics/statistics.ts';
import { APART_MS } from '../../signals/durations.ts';
import { type Group, membersBy } from '../group.ts';
import { factOf, type Observation, type Observer, statedError } from '../observation.ts';
import type { Signals } from '../signals.ts';

/** After this time without an error, the failing call is considered abandoned, like the installation of a package that was given up. */
const ABANDONED_MS = 15 * MINUTE_MS;

/** How errors that state their own cause become observations. */
interface EpisodeRule {
  readonly kinds: readonly ReportedCause['kind'][];
  /** Errors with one subject form episodes, by default those of one kind. Null skips an error. */
  readonly subjectOf?: (error: ReportedCause, signals: Signals, all: Errors) => string | null;
  readonly endOf?: typeof refusalEnd;
  /** Returns null if the episode is not a fault. */
  readonly locate: (signals: Signals, episode: CauseEpisode, all: readonly CauseEpisode[]) => Particulars | null;
}

export function errorObserver({
  kinds,
  subjectOf = ({ kind }) => kind,
  endOf = refusalEnd,
  locate,
}: EpisodeRule): Observer {
  return (signals) => {
    const { timeline } = signals;
    const all = reportedCauses(signals, ...kinds);
    return episodesOf(
      all,
      (error) => subjectOf(error, signals, all),
      (errors, overdueMs) => (errors.some(hasReportedEnd) ? reportedEnd : endOf)(timeline, errors, overdueMs),
    ).flatMap((episode, _, episodes) => {
      const particulars = locate(signals, episode, episodes);
      return particulars === null ? [] : observe(timeline, episode, particulars);
    });
  };
}

/** FTL's own nodes report the end of a problem, unless they restart first. */
const hasReportedEnd = ({ report }: ReportedCause) => report.source === 'node' && report.kind !== 'request_refused';

export function reportedEnd(timeline: Timeline, errors: Errors): End | null {
  const ends = errors.filter(hasReportedEnd).map(({ report: { at, node, kind, other } }) => {
    const end = timeline.reportsBy(node, at - 1).find((one) => one.isEnd && one.kind === kind && one.other === other);
    return (end ?? firstAfter(timeline.node(node).starts, at))?.at;
  });
  return lastEnd([...ends, errors.at(-1)!.report.at]);
}

/** Returns the latest of the times as an end, or null if any of them is unknown. */
export function lastEnd(times: readonly (number | null | undefined)[]): End | null {
  const at = times.reduce<number>((latest, end) => Math.max(latest, end ?? Infinity), -Infinity);
  return at === Infinity ? null : { at, holdsAt: at };
}

/** @param at when a call like the failed ones succeeded */
export function successEnd(timeline: Timeline, errors: Errors, at: number | null, overdueMs = 0): End | null {
  const { report } = errors.at(-1)!;
  if (at === null) {
    return quietEnd(timeline, report, ABANDONED_MS);
  }
  const isDue = overdueMs > 0 && timeline.at < report.at + overdueMs;
  return isDue ? null : { at, holdsAt: Math.max(at, report.at + Math.max(IN_A_ROW_MS, overdueMs)) };
}

/** Successful calls of other clients do not end a refusal. A refusal that names no transaction is recorded only once a minute. */
export function refusalEnd(timeline: Timeline, errors: Errors, overdueMs: number): End | null {
  const { report } = errors.at(-1)!;
  const isEachSeen = errors.some(({ transaction, at }) => transaction !== null && report.at - at < CLIENT_QUIET_MS);
  return quietEnd(timeline, report, Math.max(overdueMs, isEachSeen ? CLIENT_QUIET_MS : NODE_QUIET_MS));
}

/** The main observation of a group, with the errors of its relapses too. */
export function withRelapses(group: Group<'errors'>): Observation<'errors'> {
  const errors = [group, ...membersBy(group, 'relapse')].flatMap((one) => factOf(one, 'errors')!.errors);
  return { ...group.main, fact: { errors } };
}

/** The reason that held longest. A later failed connection or timeout is only a consequence of the first reason. */
export function clearestOf(errors: Errors): ReportedCause {
  const reasons = errors
    .filter(({ cause }) => cause?.isAmbiguous === false)
    .toSorted((a, b) => a.report.at - b.report.at)
    .map((error, n, all) => ({ error, ms: (all[n + 1] ?? error).report.at - error.report.at }));
  const [longest] = [...Map.groupBy(reasons, ({ error }) => error.cause!.id).values()]
    .map((alike) => ({ error: alike[0]!.error, ms: sum(alike.map(({ ms }) => ms)) }))
    .filter(
      ({ error: { report, cause }, ms }, n) =>
        n === 0 ||
        (ms > IN_A_ROW_MS && isSpecific(cause!) && !report.says.has('not_connected') && !report.says.has('timed_out')),
    )
    .toSorted((a, b) => b.ms - a.ms);
  return longest?.error ?? errors.find(({ cause }) => cause !== null) ?? errors[0]!;
}

/** The only peer at which calls failed. An error that its siblings return too, an ambiguous one or a refused caller says nothing about it. */
function originOf(timeline: Timeline, errors: Errors): readonly string[] {
  const calls = errors.filter(({ transaction }) => transaction?.isSampled);
  const peers = uniqueIds(calls.flatMap(({ transaction }) => locateFailure(timeline, transaction!).nodes));
  const isOfPeer = calls.every(({ cause, report }) => !cause!.isAmbiguous && !report.refused);
  return isOfPeer && calls.length > 1 && peers.length === 1 ? onlyFailing(timeline, peers, calls) : [];
}

/** Whether endorsers refused the certificate of a client. Only clients sign proposals. */
export const refuseClient = (timeline: Timeline, errors: Errors): boolean =>
  errors.some(({ transaction }) => transaction?.submittedAfter === null) &&
  errors.every(({ report }) => timeline.isPeer(report.node) && !report.says.has('tls_failed'));

export const chaincodeOf = (errors: Errors): string | null =>
  errors.find(({ chaincode }) => chaincode !== null)?.chaincode ?? null;

export interface Particulars extends Partial<Omit<Observation, 'fit' | 'type' | 'fact'>> {
  /** Matches the transactions of the same period whose errors do not name the cause. */
  readonly fitOfOthers?: Observation['fit'];
}

function observe(timeline: Timeline, { subject, errors, to }: CauseEpisode, known: Particulars): Observation<'errors'> {
  const { evidence = [], fitOfOthers = () => null, ...particulars } = known;
  const from = errors[0]!.at;
  const { kind, cause, report } = clearestOf(errors);
  const reporters = uniqueIds(errors.map((one) => one.report.node));
  const named = uniqueIds(errors.map((one) => one.report.channel));
  const part = report.says.has('too_few_peers') ? 'endorsement' : 'client';
  const own = new Set(errors.map(({ transaction }) => transaction));
  return {
    type: 'errors',
    fact: { errors },
    kind,
    area: reporters.every((id) => timeline.isOrderer(id)) ? 'ordering' : 'peers',
    severity: 'error',
    channel: theOnly(named.length === 0 ? timeline.channels : named),
    nodes: originOf(timeline, errors),
    affectedNodes: reporters,
    subject,
    from,
    to,
    isAmbiguous: kind === 'repeated_error' && cause?.isAmbiguous === true,
    error: statedError(cause, report.message),
    evidence: [...evidence, ...errors.map((one) => seenIn(one.report))],
    fit: (call) => (own.has(call) ? 'by_cause' : isWithin(call.at, { from, to }, APART_MS) ? fitOfOthers(call) : null),
    ...particulars,
    // Calls that fail for an unknown reason are a symptom, which any fault behind their stage can explain.
    ...(kind === 'transactions_failing' && { element: { ...particulars.element, part, nodes: reporters } }),
  };
}
