import type { OpenFinding, Statistics } from '../api/types.ts';
import { SEVERITIES, type Severity } from '../model/outcome.ts';
import { firstBucketOf, type PageRange } from '../range/pageRange.ts';

type Figures = NonNullable<NonNullable<Statistics['breakdown']>['finding']>;
type Code = Figures[number]['code'];

/** All findings of a time range with one code. */
export interface FindingKind {
  readonly code: Code;
  /** The gravest. */
  readonly severity: Severity;
  /** Number of transactions. */
  readonly count: number;
  /** Number that nobody has acknowledged; null while unknown. */
  readonly open: number | null;
  /** Transactions per bar of a chart. */
  readonly bars: readonly number[];
  readonly organizations: readonly { readonly msp: string | null; readonly count: number }[];
  readonly identities: readonly { readonly id: string; readonly count: number }[];
  readonly review: OpenFinding | null;
}

const rank = (severity: Severity) => SEVERITIES.indexOf(severity);

interface Parts {
  readonly figures: Figures;
  readonly reviews: readonly OpenFinding[] | undefined;
  readonly range: PageRange;
}

/** What nobody has acknowledged comes first, then the gravest and the most frequent. */
export function findingKinds({ figures, reviews, range }: Parts): FindingKind[] {
  const kinds = [...Map.groupBy(figures, ({ code }) => code)].map(([code, own]): FindingKind => {
    const review = reviews?.find((one) => one.code === code) ?? null;
    const count = sum(own);
    return {
      code,
      severity: own.map(({ severity }) => severity).toSorted((a, b) => rank(b) - rank(a))[0] ?? 'info',
      count,
      open: reviews === undefined ? null : (review?.open ?? count),
      bars: barsOf(own, range),
      organizations: added(
        own.flatMap(({ organizations }) => organizations),
        ({ msp }) => msp,
      ),
      identities: added(
        own.flatMap(({ identities }) => identities),
        ({ id }) => id,
      ),
      review,
    };
  });
  return kinds.toSorted(
    (a, b) =>
      Number(b.open !== 0) - Number(a.open !== 0) ||
      rank(b.severity) - rank(a.severity) ||
      b.count - a.count ||
      (a.code < b.code ? -1 : 1),
  );
}

const sum = (counted: readonly { readonly count: number }[]) => counted.reduce((all, { count }) => all + count, 0);

export const countOfCode = (figures: Figures, code: Code): number => sum(figures.filter((one) => one.code === code));

/** A transaction has each code at most once, so the numbers of its severities can be added. */
function added<One extends { readonly count: number }>(all: readonly One[], keyOf: (one: One) => string | null): One[] {
  return [...Map.groupBy(all, keyOf).values()]
    .map((same) => Object.assign({}, same[0] as One, { count: sum(same) }))
    .toSorted((a, b) => b.count - a.count);
}

/** Transactions per bucket of the range, also for buckets without any. */
export function barsOf(figures: Figures, range: PageRange): number[] {
  const { to, bucketMs } = range;
  const from = firstBucketOf(range);
  const bars = Array.from({ length: Math.max(1, Math.ceil((to - from) / bucketMs)) }, () => 0);
  for (const { at, count } of figures.flatMap(({ times }) => times)) {
    const index = Math.floor((Date.parse(at) - from) / bucketMs);
    if (index >= 0 && index < bars.length) {
      bars[index] = (bars[index] ?? 0) + count;
    }
  }
  return bars;
}
