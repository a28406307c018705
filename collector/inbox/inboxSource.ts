import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import type { Inbox, InboxPage } from '#store/inbox.ts';
import { BEATS_DEFAULTS } from '../beats/beatsOptions.ts';
import type { BeatsSourceModules } from '../beats/beatsSource.ts';
import type { BeatsStream } from '../beats/beatsStream.ts';
import { BeatsStreams } from '../beats/beatsStreams.ts';
import { Peer } from '../beats/peer.ts';
import { readEvent } from '../beats/shippedLine.ts';
import { Window } from '../beats/window.ts';
import type { CollectorMetrics } from '../metrics.ts';
import type { Source } from '../source.ts';
import { createInboxMetrics, type InboxMetrics } from './metrics.ts';

export interface InboxSourceModules extends Omit<BeatsSourceModules, 'maxLineBytes'> {
  readonly inbox: Inbox;
  readonly metrics: CollectorMetrics;
}

/** A page is read again after a crash, so it must not exceed the number of lines that a stream recognises as repeated (sentLines.ts). */
const PAGE_EVENTS = 4000;
const MAX_PAUSE_MS = 10_000;

/**
 * Reads the lines that Logstash has written to the store's inbox. They take the same path as the lines of the Beats input, so they are
 * decoded and checked in the same way. See docs/operate/ship-logs.md.
 */
export class InboxSource implements Source {
  readonly carries = 'logs';
  hasBacklog = true;
  readonly #pollMs: number;
  readonly #modules: InboxSourceModules & { readonly streams: BeatsStreams };
  readonly #metrics: InboxMetrics;
  readonly #stopping = new AbortController();
  readonly #sender = new Peer();
  #running: Promise<void> = Promise.resolve();
  #caughtUp = false;

  /** @param streams the Beats input's streams, so that a log continues if its Filebeat switches between the two inputs */
  constructor(
    { pollMs, maxLineBytes }: { readonly pollMs: number; readonly maxLineBytes: number },
    modules: InboxSourceModules,
    streams = new BeatsStreams({ orderMs: BEATS_DEFAULTS.orderMs, maxLineBytes }, { ...modules, onRepeated: () => {} }),
  ) {
    this.#pollMs = pollMs;
    this.#modules = { ...modules, streams };
    this.#metrics = createInboxMetrics(modules.registry);
  }

  /** @throws StoreError if the inbox cannot be created or used */
  async start(): Promise<void> {
    await this.#modules.inbox.prepare();
    this.#modules.logger.info('reading the inbox');
    await this.#modules.streams.resumeHolding();
    this.#running = this.#run();
  }

  /** Whether the inbox was empty at the last check. */
  get caughtUp(): boolean {
    return this.#caughtUp;
  }

  /** Completes the current page. The rest stays in the inbox. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#running;
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    const { inbox, logger, metrics } = this.#modules;
    const { signal } = this.#stopping;
    let failures = 0;
    while (!signal.aborted) {
      let pause = this.#pollMs;
      try {
        if (failures > 0) {
          await inbox.prepare();
        }
        // Ask for fewer events after each failure, because a page of very long lines may be too large for one response.
        const limit = Math.max(1, Math.floor(PAGE_EVENTS / 4 ** failures));
        const { taken, waiting } = await inbox.take(limit, (page) => this.#consume(page));
        this.#metrics.events.inc(taken);
        this.#metrics.waiting.set(waiting);
        this.#caughtUp = taken === 0 && waiting === 0;
        if (failures > 0) {
          logger.info('inbox reads recovered');
        }
        failures = 0;
        if (taken > 0 && waiting > 0) {
          continue;
        }
      } catch (error) {
        this.#caughtUp = false;
        metrics.sourceErrors.inc();
        logger[failures++ === 0 ? 'warn' : 'debug']({ err: error }, 'failed to read the inbox, retrying');
        pause = backoffDelay(failures, { firstMs: this.#pollMs, maxMs: MAX_PAUSE_MS });
      }
      this.hasBacklog = false;
      await sleep(pause, signal);
    }
    if (failures === 0) {
      // Release the lease, or the next reader would have to wait until it expires.
      await inbox.release().catch((error: unknown) => logger.debug({ err: error }, 'failed to release the inbox'));
    }
  }

  /** Resolves with true when the records and dead letters of all events are stored. */
  async #consume({ events, isContinued }: InboxPage): Promise<boolean> {
    const { streams, pipeline, deadLetters } = this.#modules;
    this.#caughtUp = false;
    if (!isContinued) {
      await streams.reload();
    }
    const window = new Window(2, events.length);
    const touched = new Set<BeatsStream>();
    for (const text of events) {
      const line = readEvent(text);
      if ('dead' in line) {
        deadLetters.add({ origin: { file: 'inbox' }, ...line.dead, line: text });
      } else {
        const found = streams.of(line);
        const stream = found instanceof Promise ? await found : found;
        touched.add(stream);
        // The inbox is strictly ordered, so there is no need to wait for earlier lines.
        stream.take({ line, window, peer: this.#sender }, false);
      }
      window.received++;
    }
    for (const stream of touched) {
      stream.count();
    }
    window.settle();
    return (await window.through) && pipeline.written();
  }
}
