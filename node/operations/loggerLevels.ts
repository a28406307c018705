import { getOrMake } from '#base/getOrMake.ts';

/** Fabric's log levels. The higher the level, the fewer messages are logged. */
export const LEVELS = { payload: -2, debug: -1, info: 0, warn: 1, error: 2, dpanic: 3, panic: 4, fatal: 5 } as const;

export type LevelName = keyof typeof LEVELS;

/** Names that a specification may use (fabric-lib-go, flogging `nameToLevel`), all lower-case or all upper-case. */
const NAMES = new Map<string, LevelName>([
  ...Object.keys(LEVELS).map((name) => [name, name as LevelName] as const),
  ['notice', 'info'],
  ['warning', 'warn'],
  ['critical', 'error'],
]);
const LOGGER = /^[A-Za-z\d_#:-]+(?:\.[A-Za-z\d_#:-]+)*$/;

/** An invalid logging specification, with Fabric's message. */
export class LogSpecError extends Error {
  override readonly name = 'LogSpecError';
  readonly code = 'bad_log_spec';
}

/**
 * The level of each logger: `[LOGGER[,LOGGER…]=]LEVEL[:…]`. A name also applies to all loggers that start with it and a dot. With a
 * trailing dot, it applies only to that logger. Source: fabric-lib-go, flogging `LoggerLevels`.
 */
export class LoggerLevels {
  #fallback: LevelName = 'info';
  #given: ReadonlyMap<string, LevelName> = new Map();
  #known = new Map<string, number>();

  /** @throws LogSpecError */
  constructor(spec = '') {
    this.activate(spec);
  }

  /** The current specification in Fabric's format: sorted, with the default level last. */
  get spec(): string {
    const given = Array.from(this.#given, ([logger, level]) => `${logger}=${written(level)}`);
    return [...given.toSorted(), written(this.#fallback)].join(':');
  }

  /** Takes effect immediately. An invalid specification changes nothing. @throws LogSpecError */
  activate(spec: string): void {
    const refuse = (why: string): never => {
      throw new LogSpecError(`invalid logging specification '${spec}': ${why}`);
    };
    let fallback: LevelName = 'info';
    const given = new Map<string, LevelName>();
    for (const segment of spec.split(':')) {
      const [loggers = '', level, ...more] = segment.split('=');
      if (more.length > 0) {
        refuse(`bad segment '${segment}'`);
      } else if (level === undefined) {
        // An empty specification means info.
        fallback = (segment === '' ? 'info' : levelOf(segment)) ?? refuse(`bad segment '${segment}'`);
      } else if (loggers === '') {
        refuse(`no logger specified in segment '${segment}'`);
      } else {
        const named = levelOf(level) ?? refuse(`bad segment '${segment}'`);
        for (const logger of loggers.split(',')) {
          given.set(LOGGER.test(logger.replace(/\.$/, '')) ? logger : refuse(`bad logger name '${logger}'`), named);
        }
      }
    }
    this.#fallback = fallback;
    this.#given = given;
    this.#known = new Map();
  }

  enabled(logger: string, level: LevelName): boolean {
    return LEVELS[level] >= getOrMake(this.#known, logger, () => LEVELS[this.#find(logger)]);
  }

  #find(logger: string): LevelName {
    let candidate = `${logger}.`;
    for (;;) {
      const level = this.#given.get(candidate);
      if (level !== undefined) {
        return level;
      }
      const dot = candidate.lastIndexOf('.');
      if (dot <= 0) {
        return this.#fallback;
      }
      candidate = candidate.slice(0, dot);
    }
  }
}

function levelOf(name: string): LevelName | null {
  const lower = name.toLowerCase();
  return name === lower || name === name.toUpperCase() ? (NAMES.get(lower) ?? null) : null;
}

/** Go's logging library has no name for levels below debug. */
function written(level: LevelName): string {
  return level === 'payload' ? 'Level(-2)' : level;
}
