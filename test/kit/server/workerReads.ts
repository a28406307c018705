import { OPERATIONS } from '#server/operations.ts';

/** The IDs of the long operations, and of those that have a long part. The tests that use it fail if it leaves a long read out. */
export const REACH_WORKERS: ReadonlySet<string> = new Set([
  ...OPERATIONS.flatMap(({ id, long }) => (long === undefined ? [] : id)),
  'getReport',
  'exportReport',
  'listTiles',
  'listWorthALook',
  'exportEvidence',
  'listMissingEvidence',
]);

/** The IDs of the long reads that a worker thread was given, according to the lines of a debug log. */
export const readsInWorkers = (log: readonly string[]): Set<string> =>
  new Set(log.flatMap((line) => (JSON.parse(line) as { readonly read?: string }).read ?? []));
