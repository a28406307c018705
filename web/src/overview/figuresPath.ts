import { paths } from '../shared/api/client.ts';
import type { PageRange } from '../shared/range/pageRange.ts';

/** The API path from which the overview gets the figures of a time range. */
export const figuresPath = ({ from, to, bucketMs }: PageRange): string =>
  paths.statistics({
    from: new Date(from).toISOString(),
    to: new Date(to).toISOString(),
    bucketUs: bucketMs * 1000,
    by: ['function', 'organization', 'node'],
  });
