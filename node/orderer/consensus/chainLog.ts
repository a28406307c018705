/** Log lines that operators' scripts wait for use Go's wording. */
export interface ChainLog {
  /** Check this first if a log message would otherwise be built for each block or message. */
  readonly isDebug: boolean;
  debug(message: string): void;
  info(message: string): void;
  warn(message: string): void;
}

/** The log of one channel's consenter, whose lines end as Go's do. */
export function logOfChannel(log: ChainLog | undefined, channelId: string, id?: number): ChainLog {
  const suffix = ` channel=${channelId}${id === undefined ? '' : ` node=${id}`}`;
  return {
    get isDebug() {
      return log?.isDebug ?? false;
    },
    debug: (message) => log?.debug(message + suffix),
    info: (message) => log?.info(message + suffix),
    warn: (message) => log?.warn(message + suffix),
  };
}

export function microsecondsSince(started: number): number {
  return Math.round((performance.now() - started) * 1000);
}
