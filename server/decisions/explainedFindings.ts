import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { filterIncidents } from '../incidents/findIncidents.ts';

/** An incident explains these findings only for the transactions that count towards its cost. */
const FAILURES: ReadonlySet<FindingCode> = new Set<FindingCode>([
  'endorsement_failed',
  'endorsements_differ',
  'policy_failed',
  'mvcc_conflict',
  'phantom_read',
  'invalid_transaction',
  'rejected_by_gateway',
  'rejected_by_orderer',
]);
/** An incident explains these findings also for transactions that are only linked to it. */
const WAITS: ReadonlySet<FindingCode> = new Set<FindingCode>([
  'never_ordered',
  'outcome_unknown',
  'not_committed_by',
  'late_commit',
  'no_response',
  'slow_stage',
]);

/** Returns a counter of the transactions whose finding an incident explains. No outage explains findings such as altered records. */
export async function explainedCounter(
  store: UserStore,
  range: Pick<TraceQuery, 'from' | 'to' | 'channel'>,
): Promise<(code: FindingCode) => Promise<number>> {
  const report = await shownIncidents(store);
  const incidents = filterIncidents(report.incidents, { from: range.from, to: range.to });
  const affected = incidents.flatMap(({ id }) => report.affected.get(id) ?? []);
  const tied = [...affected, ...incidents.flatMap(({ id }) => report.related?.get(id) ?? [])];
  return async (finding) => {
    const among = FAILURES.has(finding) ? affected : WAITS.has(finding) ? tied : [];
    return among.length === 0 ? 0 : store.countTraces({ ...range, finding, among }, among.length);
  };
}
