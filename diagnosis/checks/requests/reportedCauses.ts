import { memoised } from '#base/memoised.ts';
import { type ReleaseAt, releasesOf } from '#trace/topology/releases.ts';
import type { Cause } from '../../causes/cause.ts';
import { isChaincodeText, isHearsay, isSpecific } from '../../causes/findCause.ts';
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import { reportOfCall } from '../../signals/loggedLines.ts';
import { causeOf } from '../../signals/causeOf.ts';
import { isUntraced, type Report } from '../../signals/reports.ts';
import { between, byTime } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { IncidentKind } from '../../incidents/kinds.ts';
import { type ReadTransaction, waitedForEndorsers } from '../../signals/readTransaction.ts';
import type { Signals } from '../check.ts';
import { isOfDeployment } from './deployments.ts';

/** An error of a node or of a transaction that reached no block. */
export interface ReportedCause {
  readonly at: number;
  /** `repeated_error` if the error proves no fault by itself. */
  readonly kind: IncidentKind;
  /** Null if the catalogue does not know the message. */
  readonly cause: Cause | null;
  readonly report: Report;
  readonly chaincode: string | null;
  readonly transaction: ReadTransaction | null;
}

/** The kinds of incidents that an error proves by itself. The other kinds also depend on the state of a node. */
const KINDS: ReadonlySet<IncidentKind> = new Set<IncidentKind>([
  'chaincode_unavailable',
  'state_database_unavailable',
  'certificate_expired',
  'certificate_revoked',
  'certificate_wrong_name',
  'clock_skew',
  'limit_reached',
  'misconfiguration',
]);
const BY_EVENT: Partial<Record<NodeEventKind, IncidentKind>> = {
  certificate_expired: 'certificate_expired',
  chaincode_unavailable: 'chaincode_unavailable',
  chaincode_overdue: 'chaincode_unavailable',
};
/** These events are handled as part of a node's outage. */
const OF_OUTAGES: ReadonlySet<NodeEventKind> = new Set<NodeEventKind>([
  'panic',
  'start_failed',
  'state_database_unreachable',
]);

const causesOf = memoised(allCauses);

/** Sorted by time. */
export const reportedCauses = (signals: Signals, ...kinds: readonly IncidentKind[]): ReportedCause[] =>
  causesOf(signals).filter(({ kind }) => kinds.includes(kind));

/** Whether an orderer rejected the transaction as forbidden. Orderers do not tell the caller why they reject its signature. */
export const isForbidden = ({ summary, errors }: ReadTransaction): boolean =>
  summary.state === 'rejected' && errors.some(({ says }) => says.has('forbidden'));

function allCauses({ timeline, transactions }: Signals): ReportedCause[] {
  const ofNodes = timeline.reports.flatMap((report): ReportedCause[] => {
    const cause = report.isEnd || OF_OUTAGES.has(report.kind) ? null : causeOf(report.message, report.release);
    const kind = kindOf(cause) ?? BY_EVENT[report.kind] ?? 'repeated_error';
    if (report.isEnd || isUntraced(report) || isExit(timeline, report) || isOfDeployment(timeline, report)) {
      return [];
    }
    if (cause !== null && isHearsay(report.message, cause)) {
      return [];
    }
    const chaincode =
      report.other !== null && timeline.names.kindOf(report.other) === 'chaincode'
        ? report.other
        : cause?.values['chaincode'];
    return [
      {
        at: report.at,
        kind,
        cause: kindOf(cause) === kind || kind === 'repeated_error' ? cause : null,
        report,
        chaincode: chaincodeName(chaincode),
        transaction: null,
      },
    ];
  });
  const releaseAt = releasesOf(timeline.evidence.network.facts, (record) =>
    timeline.names.ofWriter(record, record.ftl.sender),
  );
  return [...ofNodes, ...transactions.flatMap((transaction) => ofTransaction(transaction, releaseAt) ?? [])].toSorted(
    byTime,
  );
}

/** Whether a report comes from the line with which its node exited. That line also produces an event for its cause. */
const isExit = ({ reports }: Timeline, { at, node }: Report): boolean =>
  between(reports, at - 1, at).some(
    (one) => one.node === node && (one.kind === 'panic' || one.kind === 'start_failed'),
  );

/** Derives a chaincode's name from a package ID, which is a label and a hash. A label is usually the name and the version. */
const chaincodeName = (id: string | undefined): string | null =>
  id === undefined
    ? null
    : id
        .replace(/^.*\//, '')
        .replace(/:[0-9a-f]{8,}$|:[\d.]+$/, '')
        .replace(/[_-]v?\d[\d.]*$/, '');

function ofTransaction(transaction: ReadTransaction, releaseAt: ReleaseAt): ReportedCause | null {
  const { summary, errors, at } = transaction;
  if ((summary.block !== null && !waitedForEndorsers(summary)) || summary.state === 'lost') {
    return null;
  }
  const known = errors.flatMap((error) => {
    const cause = causeOf(error.message, releaseAt(error.called ?? error.by, error.at));
    return error.by !== null && cause !== null && !isHearsay(error.message, cause) ? [{ error, cause }] : [];
  });
  const proving = known.filter(({ cause }) => cause.incident !== null && KINDS.has(cause.incident));
  // An error that a chaincode returns is the application's concern, however often it occurs.
  const found =
    proving.find(({ cause }) => !cause.isAmbiguous) ??
    proving[0] ??
    known.find(({ cause, error }) => isSpecific(cause) && !isChaincodeText(error.message));
  // A transaction in a block counts only for unavailable chaincode, where the gateway asked another endorser after a timeout.
  if (found === undefined || (summary.block !== null && kindOf(found.cause) !== 'chaincode_unavailable')) {
    return null;
  }
  const { error, cause } = found;
  const named = chaincodeName(cause.values['chaincode']);
  const chaincode = error.says.has('of_called_chaincode') ? named : (summary.chaincode ?? named);
  return {
    at,
    kind: kindOf(cause) ?? 'repeated_error',
    cause,
    report: reportOfCall(transaction, error),
    chaincode,
    transaction,
  };
}

/** An ambiguous error proves only that calls fail. */
const kindOf = (cause: Cause | null): IncidentKind | null | undefined =>
  cause?.isAmbiguous === true && KINDS.has(cause.incident!) ? 'transactions_failing' : cause?.incident;
