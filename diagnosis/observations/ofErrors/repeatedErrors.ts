import { memoised } from '#base/memoised.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { wordsWithoutNumbers } from '#base/wordsWithoutNumbers.ts';
import { type NodeEventKind } from '#trace/record/nodeEvents.ts';
import { hasForeignText, isSpecific, isVague } from '../../causes/findCause.ts';
import { between, isWithin } from '../../signals/time.ts';
import { BACKOFF_MS } from '../../signals/durations.ts';
import { CLIENT_QUIET_MS } from '../../signals/episodes.ts';
import {
  type CauseEpisode,
  type Errors,
  isForbidden,
  PROVED_KINDS,
  type ReportedCause,
  reportedCauses,
} from './reportedCauses.ts';
import type { Observation } from '../observation.ts';
import type { Signals } from '../signals.ts';
import { errorObserver } from './errorEpisodes.ts';

/** Fewer failed calls, or failures that last less than `CLIENT_QUIET_MS`, are treated as someone's manual attempts. */
const MIN_CALLS = 5;
/** An error needs this many reports, because errors that are caused by starting or joining stop before their third report. */
const MIN_REPORTS = 3;
const LASTING_MS = 2 * MINUTE_MS;

/** The kinds of events that can become repeated errors. All other kinds are signals of an outage, or are not errors. */
const KINDS: ReadonlySet<NodeEventKind> = new Set<NodeEventKind>([
  'unrecognised',
  'request_refused',
  'handshake_failed',
  'state_database_error',
  'disk_slow',
  'object_storage_failed',
]);
/** Causes that another observer or a finding already handles. */
const NO_EVIDENCE: ReadonlySet<string> = new Set([
  'committer_silent',
  'consenter_error',
  'couchdb_no_index',
  'endorsement_policy_failure',
  'endorsements_differ',
  'endorsers_down',
  'kafka_unavailable',
  'no_raft_leader',
  'private_data_missing',
]);

/** An error that proves no fault by itself becomes an incident when it persists, whether or not the catalogue knows it. */
export const repeatedError = errorObserver({
  kinds: ['repeated_error'],
  subjectOf: (error, signals, all) => (isEvidence(error) && !isOfOutage(signals, error, all) ? subjectOf(error) : null),
  locate(signals, episode, all) {
    const { errors } = episode;
    // Failed calls state their own reason, so they are never a consequence.
    if (failsCalls(errors)) {
      return { fitOfOthers: fitOfSubmissions(errors) };
    }
    return lasts(errors) && !isConsequence(signals, episode, all) ? { severity: 'warning' } : null;
  },
});

/** Orderers refuse the same callers as endorsers do, but do not tell them why. */
function fitOfSubmissions(errors: Errors): Observation['fit'] {
  const denied = errors.flatMap(({ transaction }) => (transaction && isForbidden(transaction) ? transaction : []));
  const gateways = new Set(denied.map(({ gateway }) => gateway));
  return (call) => (call.submittedAfter !== null && isForbidden(call) && gateways.has(call.gateway) ? 'by_time' : null);
}

function isEvidence({ cause, report: { kind, other, says, failure, message }, transaction }: ReportedCause): boolean {
  // A failed handshake counts only if a certificate was checked, because a port scanner also fails handshakes but presents none.
  if (!KINDS.has(kind) || (kind === 'handshake_failed' && (other !== null || !says.has('certificate_checked')))) {
    return false;
  }
  if (cause === null) {
    return failure === null && !says.has('warning') && !hasForeignText(message);
  }
  // A failed call counts only with a specific reason. Other failed calls are reported as harm with an unknown cause.
  return !cause.isRoutine && !NO_EVIDENCE.has(cause.id) && (transaction === null ? !isVague(cause) : isSpecific(cause));
}

const subjectOf = ({ cause, report }: ReportedCause): string =>
  `repeated ${cause?.id ?? wordsWithoutNumbers(report.message)}`;

const bySubject = memoised((all: Errors) => Map.groupBy(all.filter(isEvidence), subjectOf));

/**
 * While a node is unavailable, other nodes log all sorts of errors: failed connections, and errors soon after the node went down. A call's
 * specific reason still counts, unless the call's own node failed.
 */
const isOfOutage = ({ outages }: Signals, error: ReportedCause, all: Errors): boolean =>
  outages
    .filter((outage) => isWithin(error.at, outage, CLIENT_QUIET_MS, CLIENT_QUIET_MS))
    .some(({ node, from }) =>
      error.transaction === null
        ? [error.report.node, error.report.other].includes(node) ||
          error.report.failure !== null ||
          between(bySubject(all).get(subjectOf(error))!, from - CLIENT_QUIET_MS, from + BACKOFF_MS).length > 0
        : node === (error.report.other ?? error.report.node),
    );

const spanOf = (errors: Errors): number => errors.at(-1)!.at - errors[0]!.at;

function failsCalls(errors: Errors): boolean {
  const calls = errors.filter(({ transaction }) => transaction?.summary.state === 'rejected');
  return calls.length >= MIN_CALLS && spanOf(calls) >= CLIENT_QUIET_MS;
}

/** The error must persist on one node, because nodes that start one after another each log the same error. */
const lasts = (errors: Errors): boolean =>
  Map.groupBy(errors, ({ report }) => report.node)
    .values()
    .some((own) => own.length >= MIN_REPORTS && spanOf(own) >= LASTING_MS);

function weightOf(errors: Errors): number {
  const { cause } = errors[0]!;
  return Number(failsCalls(errors)) + (cause === null ? 0 : isSpecific(cause) ? 2 : 1);
}

/** One fault often produces several log lines. The most informative line represents them all. */
function isConsequence(signals: Signals, episode: CauseEpisode, all: readonly CauseEpisode[]): boolean {
  const { at, report } = episode.errors[0]!;
  const isNear = (one: ReportedCause) => one.report.node === report.node && Math.abs(one.at - at) <= CLIENT_QUIET_MS;
  const [clearest] = all
    .filter(({ errors }) => isNear(errors[0]!) && (failsCalls(errors) || lasts(errors)))
    .toSorted((a, b) => weightOf(b.errors) - weightOf(a.errors));
  return clearest !== episode || reportedCauses(signals, ...PROVED_KINDS, 'transactions_failing').some(isNear);
}
