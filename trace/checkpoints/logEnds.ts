/**
 * Checkpoints with the time of the last line of each imported log. Most lines give no record, so the records of an idle network end long
 * before its logs.
 */
export const LOG_END_PREFIX = 'log-end:';

/** @param writer the node's name in its records; empty for a log of several nodes */
export const logEndKey = (writer: string): string => LOG_END_PREFIX + writer;

/** Returns the end of each log in milliseconds, by the name of its node. */
export function readLogEnds(checkpoints: ReadonlyMap<string, string>): Map<string, number> {
  const ends = [...checkpoints].map(([key, time]) => [key.slice(LOG_END_PREFIX.length), Date.parse(time)] as const);
  return new Map(ends.filter(([, at]) => !Number.isNaN(at)));
}
