import type { Response } from 'express';
import type { Logger } from 'pino';
import { onTicks } from '#base/ticks.ts';
import type { Rounds } from '#base/round.ts';
import type { Changes } from '#trace/reader.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { VisibleStore } from '#store/visible/visibleStore.ts';
import type { ServerMetrics } from '../http/metrics.ts';
import type { LiveOptions } from './options.ts';
import { ApiProblem } from '../http/problems.ts';
import { Audience, type Known, type Subject } from './audience.ts';
import { type LiveEvent, type Notice, NOTICES } from './eventNames.ts';
import { BatchEvents } from './events.ts';
import { LiveListener } from './liveListener.ts';
import { type Look, Poll } from './poll.ts';
import type { ChangeFollower, StoreChanges } from './storeChanges.ts';
import type { TraceConditions } from './traceFilter.ts';

interface FeedModules {
  readonly store: TraceStore;
  readonly changes: StoreChanges;
  readonly looks: Readonly<Record<Notice, Look>>;
  readonly storeState: Look;
  readonly round?: Rounds | undefined;
  readonly logger: Logger;
  readonly metrics: ServerMetrics;
}

/** A listener's subscription. */
export interface LiveRequest {
  readonly events: readonly LiveEvent[];
  readonly conditions: TraceConditions;
  /** The last revision that the client has seen. With null, the client gets only new changes. */
  readonly after: number | null;
  /** The store as a limited account sees it. Absent if the listener may see everything. */
  readonly visible?: VisibleStore;
}

/**
 * Sends the store's changes to all open event streams. Listeners with the same filter and visibility form an audience, so each batch is
 * filtered and serialised once for all of them. A listener that resumes first reads the changes that it missed, and then joins its
 * audience.
 */
export class LiveFeed {
  readonly #options: LiveOptions;
  readonly #modules: FeedModules;
  readonly #listeners = new Set<LiveListener>();
  /** Keyed by the events, filter and visibility that their listeners share. */
  readonly #audiences = new Map<string, Audience>();
  readonly #notices: readonly (readonly [Notice, Poll])[];
  readonly #storeState: Poll;
  readonly #follower: ChangeFollower;
  /** Streams being opened; they count towards the limit. */
  #opening = 0;
  #isClosed = false;

  constructor(options: LiveOptions, modules: FeedModules) {
    this.#options = options;
    this.#modules = modules;
    // All looks of a tick share one round, and so do the requests with which a page reacts to their notices.
    const lookAfterRound = (notice: Notice) => async () => {
      await modules.round?.request();
      return modules.looks[notice]();
    };
    this.#notices = NOTICES.map((notice) => [notice, new Poll(options.noticeMs, lookAfterRound(notice))]);
    this.#storeState = new Poll(options.storeMs, modules.storeState);
    this.#follower = {
      everyMs: options.pollMs,
      receive: (changes) => this.#broadcast(changes),
      restart: (revision) => {
        for (const { listeners } of this.#audiences.values()) {
          for (const listener of listeners) {
            if (listener.live) {
              listener.skipTo(revision, 'unknown_revision');
            }
          }
        }
      },
      fail: (error, isFirst) => this.#readFailed(error, isFirst),
    };
  }

  get listeners(): number {
    return this.#listeners.size + this.#opening;
  }

  /**
   * Opens an event stream on this response, and returns once the listener has received the changes that it missed.
   * @throws ApiProblem `too_many_listeners`, `shutting_down`; StoreError if the store cannot be read, before anything is written
   */
  async join(response: Response, { events, conditions, after, visible }: LiveRequest): Promise<void> {
    if (this.#isClosed) {
      throw new ApiProblem('shutting_down');
    }
    if (this.listeners >= this.#options.maxListeners) {
      this.#modules.metrics.refused.inc({ reason: 'too_many_listeners' });
      throw new ApiProblem('too_many_listeners', { headers: { 'Retry-After': '10' } });
    }
    this.#opening += 1;
    let newest: number;
    try {
      newest = await this.#modules.store.revision();
    } finally {
      this.#opening -= 1;
    }
    if (this.#isClosed) {
      throw new ApiProblem('shutting_down');
    }
    if (response.destroyed) {
      return;
    }
    const listener = this.#open(response, after ?? newest);
    const subscriptions = this.#notices
      .filter(([notice]) => events.includes(notice))
      .map(([notice, poll]) => poll.subscribe(() => listener.notify(notice)));
    if (events.includes('store')) {
      subscriptions.push(this.#storeState.subscribe((state) => listener.sendStoreState(state)));
    }
    response.once('close', () => subscriptions.forEach((end) => end()));
    const subject = { traces: events.includes('trace'), blocks: events.includes('block'), conditions, visible };
    if (!subject.traces && !subject.blocks) {
      return;
    }
    const audience = this.#addToAudience(listener, subject, response);
    this.#modules.changes.follow(this.#follower, newest);
    if (listener.revision > newest) {
      // Send a gap event, because the store was recreated or never had this revision, so the client's data may be wrong.
      listener.skipTo(newest, 'unknown_revision');
    } else {
      await this.#catchUp(listener, audience, after === 0 ? 'nothing' : 'anything');
    }
    listener.live = true;
  }

  #open(response: Response, revision: number): LiveListener {
    const { metrics } = this.#modules;
    response.status(200).set({
      'Content-Type': 'text/event-stream; charset=utf-8',
      'Cache-Control': 'no-store, no-transform',
      // Tells reverse proxies not to buffer the events.
      'X-Accel-Buffering': 'no',
    });
    response.flushHeaders();
    const listener = new LiveListener(
      { revision, maxBufferedBytes: this.#options.maxBufferedBytes },
      { response, onGap: (reason) => metrics.liveGaps.inc({ reason }) },
    );
    this.#listeners.add(listener);
    metrics.liveListeners.set(this.#listeners.size);
    const heartbeat = onTicks(this.#options.heartbeatMs, () => listener.beat());
    response.once('close', () => {
      heartbeat.cancel();
      this.#listeners.delete(listener);
      metrics.liveListeners.set(this.#listeners.size);
    });
    listener.greet(this.#options.retryMs);
    return listener;
  }

  #addToAudience(listener: LiveListener, subject: Subject, response: Response): Audience {
    const { visible, ...others } = subject;
    const conditions = Object.entries(subject.conditions).toSorted(([a], [b]) => (a < b ? -1 : 1));
    const key = JSON.stringify([others, conditions, visible?.visibility]);
    const audience = this.#audiences.get(key) ?? new Audience(subject, this.#modules.store);
    this.#audiences.set(key, audience);
    audience.listeners.add(listener);
    response.once('close', () => {
      audience.listeners.delete(listener);
      if (audience.listeners.size === 0) {
        this.#audiences.delete(key);
      }
      if (this.#audiences.size === 0) {
        this.#modules.changes.leave(this.#follower);
      }
    });
    return audience;
  }

  /** Sends the changes between the listener's revision and the feed's revision, as fast as the client reads them. */
  async #catchUp(listener: LiveListener, audience: Audience, known: Known): Promise<void> {
    const { store, changes: shared } = this.#modules;
    let sent = 0;
    try {
      while (listener.open && listener.revision < shared.revision) {
        if (sent >= this.#options.maxReplay) {
          listener.skipTo(shared.revision, 'too_far_behind');
          return;
        }
        const changes = await store.changes(listener.revision, { limit: this.#options.batch });
        if (changes.revision <= listener.revision) {
          return;
        }
        const batch = await audience.write(changes, new BatchEvents(changes.revision), known);
        listener.push(batch, changes.revision, () => shared.revision);
        sent += changes.traces.length + changes.blocks.length;
        await listener.drained();
      }
    } catch (error) {
      // The headers are already sent, so just end the stream. The client reconnects and resumes from its last event ID.
      this.#readFailed(error, true);
      listener.end();
    }
  }

  async #broadcast(changes: Changes): Promise<void> {
    const { metrics, changes: shared } = this.#modules;
    metrics.liveEvents.inc({ event: 'trace' }, changes.traces.length);
    metrics.liveEvents.inc({ event: 'block' }, changes.blocks.length);
    const events = new BatchEvents(changes.revision);
    await Promise.all(
      Array.from(this.#audiences.values(), async (audience) => {
        try {
          const batch = await audience.write(changes, events, 'told');
          for (const listener of audience.listeners) {
            if (listener.live) {
              listener.push(batch, changes.revision, () => shared.revision);
            }
          }
        } catch (error) {
          this.#readFailed(error, true);
          for (const listener of audience.listeners) {
            listener.end();
          }
        }
      }),
    );
  }

  #readFailed(error: unknown, isFirst: boolean): void {
    this.#modules.metrics.livePollErrors.inc();
    if (isFirst) {
      this.#modules.logger.error({ err: error }, 'live events: cannot read the store, retrying');
    }
  }

  /** Ends every stream. Browsers reconnect by themselves when the server is back. */
  close(): void {
    this.#isClosed = true;
    this.#notices.forEach(([, poll]) => poll.close());
    this.#storeState.close();
    this.#modules.changes.leave(this.#follower);
    for (const listener of this.#listeners) {
      listener.end();
    }
  }
}
