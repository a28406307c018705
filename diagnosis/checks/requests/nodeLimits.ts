import { EXACT_LINE_COUNT } from '#trace/record/nodeEvents.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { firstAfter, runsOf } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Check } from '../check.ts';
import { uniqueIds } from '../hypothesis.ts';
import { declareFigures } from '../runningFigures.ts';
import { type End, IN_A_ROW_MS } from './episodes.ts';
import { episodesOfCause, type Errors, namedCause, successEnd } from './namedCause.ts';
import { isOfOpenFiles, type ReportedCause, reportedCauses } from './reportedCauses.ts';

const TEXTS = defineTexts('incident.limit', {
  refused: [
    '{count} calls were refused. The log does not name their transactions.',
    '有 {count} 次调用被拒绝。日志未记录其交易。',
  ],
  manyRefused: [
    'At least {count} calls were refused. The log does not name their transactions.',
    '至少有 {count} 次调用被拒绝。日志未记录其交易。',
  ],
});
declareFigures({ count: 'total' }, TEXTS.refused, TEXTS.manyRefused);

/** Finds a node that fails calls because of a configured limit or its state database. */
export const nodeLimit: Check = (signals) => {
  const { timeline } = signals;
  return episodesOfCause(
    timeline,
    reportedCauses(signals, 'limit_reached', 'state_database_unavailable').filter((one) => !isOfOpenFiles(one)),
    ({ kind, report }) => `${kind} ${report.kind === 'request_refused' ? (report.other ?? report.node) : report.node}`,
    endOf,
  ).map((episode) =>
    namedCause(timeline, episode, {
      nodes: uniqueIds(episode.errors.map((one) => nodeOf(timeline, one))),
      details: [refusedCalls(episode.errors)],
    }),
  );
};

/** Returns the node whose limit was reached. In a node's own report of its limit, `other` is only the caller. */
const nodeOf = (timeline: Timeline, { transaction, report: { node, other, says } }: ReportedCause): string =>
  other === null || (transaction === null && says.has('too_many_requests') && timeline.node(other).life.length === 0)
    ? node
    : other;

function endOf(timeline: Timeline, errors: Errors, overdueMs: number): End | null {
  const last = errors.at(-1)!;
  const { at: after, node } = last.report;
  const isLimit = last.kind === 'limit_reached';
  const at =
    timeline.evidence.firstSuccess({ after, participant: nodeOf(timeline, last) }) ??
    (isLimit ? firstAfter(timeline.node(node).work, after)?.at : null);
  // Some calls succeed while a limit refuses others, and the alert must not resolve and fire again with each success.
  return successEnd(
    timeline,
    errors,
    at ?? null,
    Math.max(isLimit ? overdueMs : 0, timeline.isFollowedAt(after) ? IN_A_ROW_MS : 0),
  );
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
