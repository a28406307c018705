import { EXACT_LINE_COUNT } from '#trace/record/nodeEvents.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { firstAfter, runsOf } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { declareFigures } from '../../hypotheses/runningFigures.ts';
import { CLIENT_QUIET_MS, type End, IN_A_ROW_MS, NODE_QUIET_MS, quietEnd } from '../../signals/episodes.ts';
import { causeCheck, successEnd } from './namedCause.ts';
import type { Errors, ReportedCause } from './reportedCauses.ts';

const TEXTS = defineTexts('incident.limit', {
  noFiles: ['{node} has too many open files', '{node} 打开的文件过多'],
  hadNoFiles: ['{node} had too many open files', '{node} 曾打开过多文件'],
  refused: ['{count} calls were refused.', '有 {count} 次调用被拒绝。'],
  manyRefused: ['At least {count} calls were refused.', '至少有 {count} 次调用被拒绝。'],
});
declareFigures({ count: 'total' }, TEXTS.refused, TEXTS.manyRefused);

/** Finds a node that fails calls because of a configured limit or its state database. */
export const nodeLimit = causeCheck({
  kinds: ['limit_reached', 'state_database_unavailable'],
  subjectOf: (one, { timeline }) => `${isOfOpenFiles(one) ? 'open_files' : one.kind} ${nodeOf(timeline, one)}`,
  endOf,
  describe({ timeline }, { errors, to }) {
    const node = nodeOf(timeline, errors[0]!);
    return {
      nodes: [node],
      ...(isOfOpenFiles(errors[0]!) && { title: (to === null ? TEXTS.noFiles : TEXTS.hadNoFiles)({ node: { node } }) }),
      details: [refusedCalls(errors)],
      fitOfOthers: ({ summary: { state }, errors: own }) =>
        state === 'rejected' && own.some((one) => one.called === node && one.failure !== null) ? 'by_node' : null,
    };
  },
});

const isOfOpenFiles = ({ cause }: ReportedCause): boolean => cause?.id === 'too_many_open_files';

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
  const isLimit = last.kind === 'limit_reached';
  const success = timeline.evidence.firstSuccess({ after, participant: nodeOf(timeline, last) });
  const work = isLimit ? firstAfter(timeline.node(node).work, after) : undefined;
  // Some calls succeed while a limit refuses others, and the alert must not resolve and fire again with each success.
  const waitMs = Math.max(isLimit ? overdueMs : 0, timeline.isFollowedAt(after) ? IN_A_ROW_MS : 0);
  return successEnd(timeline, errors, success ?? work?.at ?? null, waitMs);
}

/** A peer refuses a call over its limit before reading it, so the log does not name the transaction. */
function refusedCalls(errors: Errors): Text | null {
  const reports = errors.map(({ report }) => report).filter(({ says }) => says.has('call_over_limit'));
  const count = [...Map.groupBy(reports, ({ message }) => message).values()]
    .map((all) => all.toSorted((a, b) => a.at - b.at || (a.count ?? 1) - (b.count ?? 1)))
    .flatMap((all) => runsOf(all, (a, b) => (b.count ?? 1) <= (a.count ?? 1)))
    .reduce((sum, burst) => sum + (burst.at(-1)!.count ?? 1), 0);
  // The total is exact if it is small or all reports have a count. Only the first lines of a burst are recorded without one.
  const isExact = count < EXACT_LINE_COUNT || reports.every((one) => one.count !== undefined);
  return count < 2 ? null : (isExact ? TEXTS.refused : TEXTS.manyRefused)({ count });
}
