import { MINUTE_MS } from '#base/timeUnits.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { APART_MS, REPORT_HOLDS_MS } from '../../signals/durations.ts';
import type { Report } from '../../signals/reports.ts';
import { between, firstAfter } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { CLIENT_QUIET_MS, type End, IN_A_ROW_MS, NODE_QUIET_MS, quietEnd } from '../../signals/episodes.ts';
import type { Errors, ReportedCause } from './reportedCauses.ts';
import { errorObserver, successEnd } from './errorEpisodes.ts';

/** Finds a node that fails calls because of a configured limit or its state database. */
export const nodeLimit = errorObserver({
  kinds: ['limit_reached', 'state_database_unavailable'],
  subjectOf(one, { timeline }) {
    const node = nodeOf(timeline, one);
    if (isOfOpenFiles(one)) {
      return `open_files ${node}`;
    }
    // Callers try one orderer after the other, so a limit of the orderers is one fault.
    return timeline.isOrderer(node) && one.report.says.has('too_many_requests')
      ? `${one.kind} ${JSON.stringify(one.cause?.title)}`
      : `${one.kind} ${node}`;
  },
  endOf,
  locate({ timeline }, { errors, to }) {
    const nodes = uniqueIds(errors.map((one) => nodeOf(timeline, one)));
    if (errors[0]!.report.says.has('deliver_over_limit')) {
      const refused = between(timeline.reports, errors[0]!.at - APART_MS, (to ?? Infinity) + MINUTE_MS).filter(
        isDeliveryRefused,
      );
      const element = { part: 'deliver_slot', nodes: uniqueIds(refused.map(({ node }) => node)) } as const;
      return { nodes, element, ifHarmless: 'notice' };
    }
    return {
      nodes,
      fitOfOthers: ({ summary: { state }, errors: own }) =>
        state === 'rejected' && own.some((one) => nodes.includes(one.called!) && one.failure !== null)
          ? 'by_node'
          : null,
    };
  },
});

/** An orderer gives this status both without a leader and at its limit of Deliver streams. */
export const isDeliveryRefused = ({ kind, says, isEnd }: Report): boolean =>
  !isEnd && kind === 'delivery_refused' && says.has('service_unavailable');

/** Whether the orderer that refused a delivery was at its limit. It logs that at most once a minute. */
export const isAtDeliverLimit = ({ reports }: Timeline, { at, other }: Report): boolean =>
  between(reports, at - REPORT_HOLDS_MS, at + APART_MS).some(
    ({ node, says }) => says.has('deliver_over_limit') && node === (other ?? node),
  );

export const isOfOpenFiles = ({ cause }: ReportedCause): boolean => cause?.id === 'too_many_open_files';

/** The node whose limit was reached. In a node's own report, `other` is only the caller. A call without a socket fails in the caller. */
function nodeOf(timeline: Timeline, error: ReportedCause): string {
  const { node, other, says } = error.report;
  const isOwn = isOfOpenFiles(error)
    ? error.transaction === null || !says.has('relayed')
    : error.transaction === null && says.has('too_many_requests') && !timeline.hasLog(other ?? node);
  return isOwn ? node : (other ?? node);
}

function endOf(timeline: Timeline, errors: Errors, overdueMs: number): End | null {
  const last = errors.at(-1)!;
  const { at: after, node, kind } = last.report;
  // Established connections work without a free file descriptor, so a successful call proves nothing.
  if (isOfOpenFiles(last)) {
    const quietMs = kind === 'request_refused' ? CLIENT_QUIET_MS : NODE_QUIET_MS;
    return quietEnd(timeline, last.report, Math.max(overdueMs, quietMs));
  }
  // Transactions succeed while Deliver streams are refused, so only the silence of the log shows an end.
  if (last.report.says.has('deliver_over_limit')) {
    return quietEnd(timeline, last.report, NODE_QUIET_MS);
  }
  const isLimit = last.kind === 'limit_reached';
  const success = timeline.evidence.firstSuccess({ after, participant: nodeOf(timeline, last) });
  const work = isLimit ? firstAfter(timeline.node(node).work, after) : undefined;
  // Some calls succeed while a limit refuses others, and the alert must not resolve and fire again with each success.
  const waitMs = Math.max(isLimit ? overdueMs : 0, timeline.isFollowedAt(after) ? IN_A_ROW_MS : 0);
  return successEnd(timeline, errors, success ?? work?.at ?? null, waitMs);
}
