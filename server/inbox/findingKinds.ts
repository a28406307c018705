import type { z } from 'zod';
import { gravestFirst } from '#trace/severities.ts';
import type { Frozen } from '#base/frozen.ts';
import type { FindingFigures } from '#trace/statistics.ts';
import type { OpenFinding } from '../decisions/openFindingRoutes.ts';
import type { FindingKind } from './schemas.ts';

export type Figures = readonly Frozen<z.infer<typeof FindingFigures>>[];

/** Joins the figures of each code, which the statistics split by severity. The most frequent code comes first. */
export function findingKinds(figures: Figures, reviews: readonly OpenFinding[]): FindingKind[] {
  const kinds = Array.from(
    Map.groupBy(figures, ({ code }) => code),
    ([code, own]): FindingKind => {
      const review = reviews.find((one) => one.code === code);
      const count = sum(own);
      const organizations = own.flatMap((one) => one.organizations);
      const identities = own.flatMap((one) => one.identities);
      return {
        code,
        severity: gravestFirst(own)[0]!.severity,
        count,
        organizations: sumByKey(organizations, ({ msp }) => msp),
        identities: sumByKey(identities, ({ id }) => id),
        open: review?.open ?? count,
        explained: Math.min(count, review?.explained ?? 0),
        latest: review?.latest ?? [],
        ...(review?.search !== undefined && { search: review.search }),
      };
    },
  );
  return kinds.toSorted((a, b) => b.count - a.count || (a.code < b.code ? -1 : 1));
}

const sum = (counted: readonly { readonly count: number }[]) => counted.reduce((all, { count }) => all + count, 0);

/** A transaction has each code at most once, so the counts of different severities can be added. */
function sumByKey<T extends { readonly count: number }>(all: readonly T[], keyOf: (one: T) => string | null): T[] {
  return [...Map.groupBy(all, keyOf).values()]
    .map((same) => Object.assign({}, same[0] as T, { count: sum(same) }))
    .toSorted((a, b) => b.count - a.count);
}
