import type { LimitFunction } from 'p-limit';
import type { Logger } from 'pino';
import { orTimeout } from '#base/race.ts';
import type { NetworkFigures, RangeName } from './figures.ts';

interface Cached {
  figures: NetworkFigures | null;
  readAt: number;
  /** Milliseconds that the last reading took. */
  took: number;
  reading: Promise<void> | null;
}

/** Figures older than this are read again. */
const FRESH_MS = 5000;
/** The pause between readings is this multiple of a reading's duration, so that a slow store has time for other requests. */
const EASE = 20;
const LONGEST_PAUSE_MS = 60_000;
/** Older figures are not shown. */
const OLDEST_MS = 180_000;
/** How long a request waits for the first figures. */
const PATIENCE_MS = 2000;

/** Keeps the figures of one network, so that a comparison of many networks does not wait for the slowest store. */
export class FigureCache {
  readonly #read: (range: RangeName) => Promise<NetworkFigures>;
  readonly #turns: LimitFunction;
  readonly #logger: Logger;
  readonly #ranges = new Map<RangeName, Cached>();

  /** @param turns shared with the other networks, so that some figures are ready before all networks are read */
  constructor(read: (range: RangeName) => Promise<NetworkFigures>, turns: LimitFunction, logger: Logger) {
    this.#read = read;
    this.#turns = turns;
    this.#logger = logger;
  }

  /** The latest figures; null while there are none that are recent enough. */
  async get(range: RangeName): Promise<NetworkFigures | null> {
    const cached = this.#ranges.get(range) ?? { figures: null, readAt: -Infinity, took: 0, reading: null };
    this.#ranges.set(range, cached);
    const age = () => performance.now() - cached.readAt;
    if (age() > Math.min(Math.max(FRESH_MS, cached.took * EASE), LONGEST_PAUSE_MS)) {
      cached.reading ??= this.#refresh(range, cached);
    }
    if (age() > OLDEST_MS && cached.reading !== null) {
      await orTimeout(cached.reading, PATIENCE_MS, () => {});
    }
    return age() > OLDEST_MS ? null : cached.figures;
  }

  async #refresh(range: RangeName, cached: Cached): Promise<void> {
    try {
      await this.#turns(async () => {
        const began = performance.now();
        cached.figures = await this.#read(range);
        cached.readAt = performance.now();
        cached.took = cached.readAt - began;
      });
    } catch (error) {
      this.#logger.warn({ err: error }, 'failed to read figures for the comparison of networks');
    } finally {
      cached.reading = null;
    }
  }
}
