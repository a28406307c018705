import { type NodeEventKind, wordsWithoutNumbers } from '#trace/record/nodeEvents.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { hasForeignText, isSpecific, isVague } from '../../causes/findCause.ts';
import { between, isWithin, MINUTE } from '../../signals/time.ts';
import type { Check, Signals } from '../check.ts';
import { BACKOFF_MS } from '../durations.ts';
import { uniqueIds } from '../hypothesis.ts';
import { CLIENT_QUIET_MS } from './episodes.ts';
import { episodesOfCause, type Errors, namedCause } from './namedCause.ts';
import { type ReportedCause, reportedCauses } from './reportedCauses.ts';

const TEXTS = defineTexts('incident.repetition', {
  caller: ['The caller presented itself as {client}.', '调用方自称为 {client}。'],
});

/** Fewer failed calls, or failures that last less than `CLIENT_QUIET_MS`, are treated as someone's manual attempts. */
const MIN_CALLS = 5;
/** An error needs this many reports, because errors that are caused by starting or joining stop before their third report. */
const MIN_REPORTS = 3;
const LASTING_MS = 2 * MINUTE;

/** The kinds of events that can become repeated errors. All other kinds are symptoms of an outage, or are not errors. */
const KINDS: ReadonlySet<NodeEventKind> = new Set<NodeEventKind>([
  'unrecognised',
  'request_refused',
  'handshake_failed',
  'state_database_error',
  'disk_slow',
  'object_storage_failed',
]);
/** Causes that another check or a finding already handles. */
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
export const repeatedError: Check = (signals) => {
  const { timeline } = signals;
  const all = reportedCauses(signals, 'repeated_error').filter(isEvidence);
  const bySubject = Map.groupBy(all, subjectOf);
  const lasting = episodesOfCause(
    timeline,
    all.filter((one) => !isOfOutage(signals, one, bySubject.get(subjectOf(one))!)),
    subjectOf,
  )
    .filter(({ errors }) => failsCalls(errors) || lasts(errors))
    .toSorted((a, b) => weightOf(b.errors) - weightOf(a.errors));
  // One fault often produces several log lines. The most informative line represents them all.
  return lasting
    .filter(
      ({ errors }, index) =>
        !isConsequence(
          signals,
          errors,
          lasting.slice(0, index).map((one) => one.errors[0]!),
        ),
    )
    .map((episode) => {
      const { errors } = episode;
      const [client, ...others] = uniqueIds(errors.map(({ report }) => report.refused ?? null));
      return namedCause(timeline, episode, {
        severity: failsCalls(errors) ? 'error' : 'warning',
        details: [client === undefined || others.length > 0 ? null : TEXTS.caller({ client: { client } })],
      });
    });
};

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

/**
 * While a node is unavailable, other nodes log all sorts of errors: failed connections, and errors soon after the node went down. A call's
 * specific reason still counts, unless the call's own node failed.
 */
const isOfOutage = ({ outages }: Signals, { at, transaction, report }: ReportedCause, alike: Errors): boolean =>
  outages
    .filter((outage) => isWithin(at, outage, CLIENT_QUIET_MS, CLIENT_QUIET_MS))
    .some(({ node, from }) =>
      transaction === null
        ? [report.node, report.other].includes(node) ||
          report.failure !== null ||
          between(alike, from - CLIENT_QUIET_MS, from + BACKOFF_MS).length > 0
        : node === (report.other ?? report.node),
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

/** Whether the error accompanied a more informative error. Failed calls state their own reason, so they are never a consequence. */
function isConsequence(signals: Signals, errors: Errors, clearer: Errors): boolean {
  const { at, report } = errors[0]!;
  const isNear = (time: number) => Math.abs(time - at) <= CLIENT_QUIET_MS;
  const named = reportedCauses(
    signals,
    'certificate_expired',
    'certificate_revoked',
    'certificate_wrong_name',
    'chaincode_unavailable',
    'misconfiguration',
    'transactions_failing',
  );
  return !failsCalls(errors) && [...named, ...clearer].some((one) => one.report.node === report.node && isNear(one.at));
}
