import type { WholeReader } from '../reader.ts';

/** A checkpoint with the time before which retention has deleted data. The remaining facts alone would look like a sparse log. */
export const RETENTION_MARK = 'retention:before';

/** A checkpoint with a channel's last collected block before the latest deletion. Blocks that expire at the end leave no gap otherwise. */
export const lastBlockMark = (channel: string): string => `${RETENTION_MARK}:${channel}`;

/** Milliseconds. The time before which retention has deleted records; `-Infinity` if it never has. */
export async function readRetentionMark(store: Pick<WholeReader, 'checkpoints'>): Promise<number> {
  const time = (await store.checkpoints(RETENTION_MARK)).get(RETENTION_MARK);
  return time === undefined ? -Infinity : Date.parse(time);
}
