import { addressOf } from '../api/client.ts';
import type { LiveNotice, LiveQuery, LiveStoreState, TraceSummary } from '../api/types.ts';
import { checkSession } from '../session/sessionCheck.ts';

export const NOTICES: readonly LiveNotice[] = ['nodes', 'alerts', 'metrics', 'statistics', 'health', 'incidents'];

export type LiveConnection = 'off' | 'connecting' | 'open';

/** Why the server cannot read its store; null if it can. */
export type StoreFault = NonNullable<LiveStoreState['reason']> | null;

/** The transactions that a component follows. */
export type FollowedTraces = Omit<LiveQuery, 'after' | 'events'>;

export interface TraceFollower {
  readonly traces: FollowedTraces;
  /** @param isMatching false if the transaction no longer matches */
  readonly onTrace: (trace: TraceSummary, isMatching: boolean) => void;
  /** Called if some changes were omitted. */
  readonly onGap: () => void;
}

/** Called with the kind of API responses that may have changed; `all` after an interruption. */
export type NoticeListener = (notice: LiveNotice | 'all') => void;

/** Milliseconds to wait before reopening a stream that the server refused. The browser reconnects broken streams by itself. */
const RETRY_MS = 10_000;

/**
 * The page's only event stream. A browser allows only six connections to a server for all its windows, so all components share one stream,
 * and hidden pages have none.
 */
export class LiveStream {
  readonly #listeners = new Set<NoticeListener>();
  readonly #watchers = new Set<() => void>();
  /** Only the last follower is active, because a page shows either one list or one trace. */
  readonly #followers: TraceFollower[] = [];
  #source: EventSource | null = null;
  #url: string | null = null;
  #retry: number | undefined;
  #connection: LiveConnection = 'off';
  /** Last event ID, from which the followed transactions resume. */
  #lastId = '';
  #isVisible = true;
  /** The server's last word. It outlasts a stream, because no new stream opens while the store does not respond. */
  #storeFault: StoreFault = null;

  get storeFault(): StoreFault {
    return this.#storeFault;
  }

  get connection(): LiveConnection {
    return this.#connection;
  }

  /** For `useSyncExternalStore`. */
  readonly watch = (changed: () => void): (() => void) => {
    this.#watchers.add(changed);
    return () => void this.#watchers.delete(changed);
  };

  listen(listener: NoticeListener): () => void {
    this.#listeners.add(listener);
    this.#connect();
    return () => {
      this.#listeners.delete(listener);
      this.#connect();
    };
  }

  follow(follower: TraceFollower): () => void {
    this.#followers.push(follower);
    this.#lastId = '';
    this.#connect();
    return () => {
      this.#followers.splice(this.#followers.indexOf(follower), 1);
      this.#lastId = '';
      this.#connect();
    };
  }

  /** When the page becomes visible again, it reloads the current state. */
  setVisible(isVisible: boolean): void {
    if (isVisible === this.#isVisible) {
      return;
    }
    this.#isVisible = isVisible;
    this.#connect();
    if (isVisible) {
      this.#notify('all');
    }
  }

  /** Opens the stream that is needed now, unless it is already open. */
  #connect(): void {
    const traces = this.#followers.at(-1)?.traces;
    const isUsed = traces !== undefined || this.#listeners.size > 0;
    const isNeeded = this.#isVisible && isUsed;
    if (!isUsed) {
      // Forget the last event ID, because the next page may belong to another network, which has different IDs.
      this.#lastId = '';
      this.#storeFault = null;
    }
    const events = [...(traces === undefined ? [] : (['trace'] as const)), ...NOTICES, 'store' as const];
    const query = { ...traces, events };
    const url = isNeeded ? addressOf('live', query) : null;
    if (url === this.#url) {
      return;
    }
    this.#close();
    this.#url = url;
    if (url !== null) {
      this.#open(query);
    }
  }

  #open(query: LiveQuery): void {
    const source = new EventSource(addressOf('live', { ...query, after: this.#lastId || null }));
    this.#source = source;
    this.#setConnection('connecting');
    source.addEventListener('open', () => this.#setConnection('open'));
    source.addEventListener('error', () => {
      this.#setConnection('connecting');
      if (source.readyState !== EventSource.CLOSED) {
        return;
      }
      // The browser does not say why the server refused the stream, so check whether the session has expired.
      checkSession();
      this.#retry = window.setTimeout(() => this.#open(query), RETRY_MS);
    });
    for (const name of ['trace', 'unmatched'] as const) {
      source.addEventListener(name, (event: MessageEvent<string>) => {
        this.#lastId = event.lastEventId;
        this.#followers.at(-1)?.onTrace(JSON.parse(event.data) as TraceSummary, name === 'trace');
      });
    }
    source.addEventListener('gap', (event: MessageEvent<string>) => {
      this.#lastId = event.lastEventId;
      this.#followers.at(-1)?.onGap();
      this.#notify('all');
    });
    source.addEventListener('store', (event: MessageEvent<string>) => {
      const { responds, reason = null } = JSON.parse(event.data) as LiveStoreState;
      const hasRecovered = responds && this.#storeFault !== null;
      this.#storeFault = reason;
      this.#watchers.forEach((changed) => changed());
      if (hasRecovered) {
        this.#notify('all');
      }
    });
    for (const notice of NOTICES) {
      source.addEventListener(notice, (event: MessageEvent<string>) => {
        this.#lastId = event.lastEventId;
        this.#notify(notice);
      });
    }
  }

  #close(): void {
    window.clearTimeout(this.#retry);
    this.#source?.close();
    this.#source = null;
    this.#setConnection('off');
  }

  #notify(notice: LiveNotice | 'all'): void {
    for (const listener of this.#listeners) {
      listener(notice);
    }
  }

  #setConnection(connection: LiveConnection): void {
    this.#connection = connection;
    for (const changed of this.#watchers) {
      changed();
    }
  }
}

export const liveStream = new LiveStream();
