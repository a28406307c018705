import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { replaceFile, syncFolder } from '#base/durableFile.ts';
import type { RemoteState, RemoteStateChannel } from '../remoteState.ts';
import type { StateError } from '#fabric/state/stateError.ts';
import type { ChannelDatabases } from './channelDatabases.ts';
import { claimChannel, dropChannel } from './claimChannel.ts';
import { CouchClient, type CouchObserver } from './couchClient.ts';
import { CouchError } from './couchError.ts';
import type { CouchSettings } from '#node/settings/couchSettings.ts';
import { CouchStateDatabase } from './couchStateDatabase.ts';
import { RedoLog } from './redoLog.ts';
import { listDatabases, prepareServer } from './serverDatabases.ts';
import { StateCaches } from './stateCache.ts';

const RETRY = { firstMs: 250, maxMs: 2000 };
/** Minimum time between two requests for the server's list of databases, which may be long. */
const LIST_MS = 10_000;
/** Channel names contain no underscore, so this file name cannot clash with a channel's file. */
const ID_FILE = 'peer_id';

export interface CouchDbObserver extends CouchObserver {
  /** Why a channel waits or cannot be opened, or null when it works again. */
  readonly onChannel?: (channelId: string, error: unknown) => void;
  /** The channel's database has failed, and has to be opened again. */
  readonly onLost?: (channelId: string, error: StateError) => void;
}

/** A peer's CouchDB, with the state of all its channels. Import this file lazily, because it loads the client. */
export class CouchDb implements RemoteState {
  readonly #client: CouchClient;
  readonly #caches: StateCaches;
  readonly #observer: CouchDbObserver;
  readonly #open = new Set<ChannelDatabases>();
  #id: Promise<string> | null = null;
  #listedAt = -Infinity;

  constructor(settings: CouchSettings, observer: CouchDbObserver = {}) {
    this.#client = new CouchClient(settings, observer);
    this.#caches = new StateCaches(settings.cacheBytes);
    this.#observer = observer;
  }

  /** Waits for the server, with up to `maxRetriesOnStartup` retries. @throws StateError */
  start(): Promise<void> {
    return prepareServer(this.#client, this.#client.settings.maxRetriesOnStartup);
  }

  /** Does not wait while CouchDB is unreachable. @throws StateError, errors of the file system */
  async open(channel: RemoteStateChannel): Promise<CouchStateDatabase> {
    try {
      const state = await this.#openState(channel);
      this.#observer.onChannel?.(channel.channelId, null);
      return state;
    } catch (error) {
      // Report only channels that have blocks. After a failed join there is no channel to wait for.
      if (channel.height > 0) {
        this.#observer.onChannel?.(channel.channelId, error);
      }
      throw error;
    }
  }

  async drop({ folder, channelId }: Pick<RemoteStateChannel, 'folder' | 'channelId'>): Promise<void> {
    if (existsSync(join(folder, ID_FILE))) {
      await dropChannel(this.#client, channelId, await peerId(folder));
    }
  }

  /** One request, without retries. @throws CouchError */
  async ping(operation: string, timeoutMs: number): Promise<void> {
    await this.#client.request({ operation, method: 'GET', database: '', retries: 0, timeoutMs });
  }

  /** Finds channels whose state is lost or lacks a database, also while they are idle. Never rejects. */
  async confirm(): Promise<void> {
    await Promise.allSettled(Array.from(this.#open, (databases) => databases.confirm()));
    if (performance.now() - this.#listedAt >= LIST_MS) {
      this.#listedAt = performance.now();
      const listed = await listDatabases(this.#client).then(
        (names) => new Set(names),
        () => null,
      );
      if (listed !== null) {
        await Promise.allSettled(Array.from(this.#open, (databases) => databases.confirmListed(listed)));
      }
    }
  }

  /** From now on a failure is final, and requests get only a few more seconds. */
  stopWaiting(): void {
    this.#client.stopWaiting();
  }

  close(): Promise<void> {
    return this.#client.close();
  }

  async #openState({ folder, channelId, firstBlock, height }: RemoteStateChannel): Promise<CouchStateDatabase> {
    await prepareServer(this.#client, 0);
    await mkdir(folder, { recursive: true });
    const owner = await (this.#id ??= peerId(folder)).catch((error: unknown) => {
      this.#id = null;
      throw error;
    });
    const path = join(folder, channelId);
    const databases = await claimChannel(this.#client, {
      channelId,
      owner,
      firstBlock,
      height,
      isCurrent: existsSync(path),
    });
    const redoLog = await RedoLog.open(path);
    const state = new CouchStateDatabase({
      databases,
      redoLog,
      cache: this.#caches.open(channelId),
      persist: (call, signal) => this.#persist(channelId, call, signal),
      onLost: (error) => {
        this.#observer.onChannel?.(channelId, error);
        this.#observer.onLost?.(channelId, error);
      },
      onClose: () => this.#open.delete(databases),
    });
    try {
      // An empty state needs no redo record, and the record of an earlier ledger must not be applied to it.
      await (databases.savepoint === null && databases.namespaces.size === 0 ? redoLog.clear() : state.recover());
    } catch (error) {
      await state.close();
      throw error;
    }
    this.#open.add(databases);
    return state;
  }

  /** Also waits after a refusal such as `document_too_large`, because an administrator can lift the limit. */
  async #persist<T>(channelId: string, call: () => Promise<T>, closed: AbortSignal): Promise<T> {
    for (let attempt = 0; ; attempt++) {
      try {
        const result = await call();
        if (attempt > 0) {
          this.#observer.onChannel?.(channelId, null);
        }
        return result;
      } catch (error) {
        if (!(error instanceof CouchError) || this.#client.stopping.aborted || closed.aborted) {
          throw error;
        }
        this.#observer.onChannel?.(channelId, error);
      }
      const signal = AbortSignal.any([this.#client.stopping, closed]);
      await sleep(backoffDelay(attempt, RETRY), signal);
    }
  }
}

/** A random ID that stays with the peer's ledgers, and marks its databases. */
async function peerId(folder: string): Promise<string> {
  const path = join(folder, ID_FILE);
  if (!existsSync(path)) {
    await replaceFile(path, randomUUID(), { temporary: `${path}_new` });
    await syncFolder(join(folder, '..'));
  }
  return (await readFile(path, 'utf8')).trim();
}
