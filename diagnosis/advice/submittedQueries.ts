import { type AdviceOf, type AdviceResult, exampleOf } from './advice.ts';
import { CONFLICT_CODES } from './conflicts.ts';
import { mean, type OrderedTransaction } from './orderedTransaction.ts';

const MIN_TRANSACTIONS = 5;
const MAX_FUNCTIONS = 5;

/** Finds the functions whose transactions were ordered although none of them wrote anything. */
export function submittedQueries(all: readonly OrderedTransaction[]): AdviceResult<'submitted_queries'> {
  if (all.every(({ keys }) => keys === null)) {
    return 'no_blocks';
  }
  const named = all.filter(({ summary }) => summary.chaincode !== null && summary.function !== null);
  return [...Map.groupBy(named, ({ summary }) => JSON.stringify([summary.chaincode, summary.function])).values()]
    .filter((calls) => calls.length >= MIN_TRANSACTIONS && calls.every(({ keys }) => keys?.writes.size === 0))
    .toSorted((a, b) => b.length - a.length)
    .slice(0, MAX_FUNCTIONS)
    .map((calls): AdviceOf<'submitted_queries'> => {
      const last = calls.at(-1)!;
      const summaries = calls.map(({ summary }) => summary);
      const timed = summaries.filter(({ stages }) => stages.endorse !== null && stages.commit !== null);
      return {
        kind: 'submitted_queries',
        channel: last.summary.channel,
        chaincode: last.summary.chaincode!,
        function: last.summary.function!,
        transactions: calls.length,
        conflicts: summaries.filter(({ code }) => CONFLICT_CODES.some((one) => one === code)).length,
        latencyUs: mean(timed.flatMap(({ durationUs }) => durationUs ?? [])),
        endorseUs: mean(timed.map(({ stages }) => stages.endorse!)),
        example: exampleOf(last),
      };
    });
}
