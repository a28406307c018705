import type { WholeReader } from '../reader.ts';

/** A checkpoint with the time before which retention has deleted data. The remaining facts alone would look like a sparse log. */
export const RETENTION_MARK = 'retention:before';

/** Milliseconds. The time before which retention has deleted records; `-Infinity` if it never has. */
export async function readRetentionMark(store: Pick<WholeReader, 'checkpoints'>): Promise<number> {
  const time = (await store.checkpoints(RETENTION_MARK)).get(RETENTION_MARK);
  return time === undefined ? -Infinity : Date.parse(time);
}
