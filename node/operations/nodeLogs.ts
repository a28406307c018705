import type { Registry } from 'prom-client';
import type { LogSink } from '#base/logSink.ts';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';
import type { LevelName, LoggerLevels } from './loggerLevels.ts';

type Written = 'debug' | 'info' | 'warn' | 'error';

type LogMetrics = ReturnType<typeof logMetrics>;

/** Metrics of a node's log, under Fabric's names (fabric-lib-go, flogging `metrics.Observer`). */
export function logMetrics(registry: Registry) {
  const { counter } = labelledMetrics(registry, ['level']);
  return {
    checked: counter('logging_entries_checked', 'Number of log entries checked against the active logging level'),
    written: counter('logging_entries_written', 'Number of log entries that are written'),
  };
}

/**
 * The loggers of a node's components. Each has Fabric's name if Fabric has one, and its level from the current specification. The sink
 * writes everything that it receives.
 */
export class NodeLogs {
  readonly #sink: LogSink;
  readonly #levels: LoggerLevels;
  readonly #metrics: LogMetrics;

  constructor(modules: { readonly sink: LogSink; readonly levels: LoggerLevels; readonly metrics: LogMetrics }) {
    this.#sink = modules.sink;
    this.#levels = modules.levels;
    this.#metrics = modules.metrics;
  }

  /** Lets callers skip log lines that are expensive to build even if they are not written. */
  isEnabled(logger: string, level: Written): boolean {
    return this.#levels.enabled(logger, level);
  }

  named(logger: string): LogSink {
    const at = (level: Written & LevelName) => {
      const label = { level };
      return (fields: object, message: string): void => {
        this.#metrics.checked.inc(label);
        if (this.#levels.enabled(logger, level)) {
          this.#metrics.written.inc(label);
          this.#sink[level]({ logger, ...fields }, message);
        }
      };
    };
    return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
  }
}
