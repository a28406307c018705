import type { PageRange } from '../shared/range/pageRange.ts';

/** The input with which the overview gets the figures of a time range. */
export const figuresInput = ({ from, to, bucketMs }: PageRange) =>
  ({
    from: new Date(from).toISOString(),
    to: new Date(to).toISOString(),
    bucketUs: bucketMs * 1000,
    by: ['function', 'organization', 'node'],
  }) as const;
