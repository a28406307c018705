export interface ChainLog {
  info(message: string): void;
  warn(message: string): void;
}

/** The log of one channel's consenter, whose lines end as Go's do. */
export function logOfChannel(log: ChainLog | undefined, channelId: string, id: number): ChainLog {
  const suffix = ` channel=${channelId} node=${id}`;
  return { info: (message) => log?.info(message + suffix), warn: (message) => log?.warn(message + suffix) };
}

export function microsecondsSince(started: number): number {
  return Math.round((performance.now() - started) * 1000);
}
