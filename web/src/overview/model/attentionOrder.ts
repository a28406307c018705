import type { Statistics } from '../../shared/api/types.ts';
import { gravestFirst } from '../../shared/model/outcome.ts';

type Found = Pick<Statistics['findings'][number], 'code' | 'severity' | 'count'>;

/** Acknowledged findings come last, because a wall screen shows only the beginning of the list. */
export function attentionOrder<One extends Found>(findings: readonly One[], acknowledged: ReadonlySet<string>): One[] {
  // A kind of finding may occur with several severities, but is listed only once.
  const kinds = Array.from(Map.groupBy(gravestFirst(findings), ({ code }) => code).values(), (all) => ({
    ...all[0]!,
    count: all.reduce((sum, { count }) => sum + count, 0),
  }));
  const sorted = gravestFirst(kinds.toSorted((a, b) => b.count - a.count));
  return sorted.toSorted((a, b) => Number(acknowledged.has(a.code)) - Number(acknowledged.has(b.code)));
}
