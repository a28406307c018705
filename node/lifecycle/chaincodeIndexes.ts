import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import type { ChaincodeLog } from '#node/chaincode/chaincodeLog.ts';
import type { IndexFile } from '#node/chaincode/packages/indexFiles.ts';
import { CouchError } from '#node/ledger/state/couch/couchError.ts';
import { privateNamespace } from '#fabric/state/namespaces.ts';
import type { QueryIndexes } from '#node/ledger/state/richQueries.ts';
import type { LocalDefinition } from './chaincodeDefinitionCache.ts';

const RETRY_MS = 10_000;
/** Limits how long a query waits for an index update, which can take any time while CouchDB is unreachable. */
const MAX_WAIT_MS = 10_000;

/** A channel's ledger while it is open. Reopening the ledger gives a new object. */
export interface IndexedChannel {
  readonly channelId: string;
  /** Null if the state database does not answer rich queries. */
  readonly indexes: QueryIndexes | null;
}

export interface ChaincodeIndexesModules {
  readonly channel: (channelId: string) => IndexedChannel | null;
  readonly definitions: (channelId: string) => Promise<readonly LocalDefinition[]>;
  readonly indexFiles: (packageId: string) => Promise<readonly IndexFile[]>;
  readonly log: ChaincodeLog;
}

/**
 * Creates the indexes in `META-INF` of each chaincode that is defined, approved and installed. It does so again whenever a channel is
 * opened, which covers rebuilds, snapshots and a kill in between. As in Fabric, a bad index file is logged and stops nothing.
 */
export class ChaincodeIndexes {
  readonly #modules: ChaincodeIndexesModules;
  /** The sequence and package whose indexes were created, by chaincode name. */
  readonly #done = new WeakMap<IndexedChannel, Map<string, string>>();
  readonly #updates = new Map<string, Promise<void>>();
  readonly #retries = new Map<string, NodeJS.Timeout>();
  #stopped = false;

  constructor(modules: ChaincodeIndexesModules) {
    this.#modules = modules;
  }

  /** Call it when a channel is opened, its definitions change, or a package is installed. */
  update(channelId: string): void {
    if (this.#stopped || (this.#modules.channel(channelId)?.indexes ?? null) === null) {
      return;
    }
    clearTimeout(this.#retries.get(channelId));
    const update = (this.#updates.get(channelId) ?? Promise.resolve())
      .then(() => this.#update(channelId))
      .catch((error: unknown) => this.#retry(channelId, error))
      .finally(() => this.#updates.get(channelId) === update && this.#updates.delete(channelId));
    this.#updates.set(channelId, update);
  }

  /** The update in progress, so that the first query after a definition can wait for its index. Never rejects. */
  pending(channelId: string): Promise<void> | undefined {
    const update = this.#updates.get(channelId);
    return update && orTimeout(update, MAX_WAIT_MS, () => {}, BACKGROUND_CLOCK);
  }

  /** Does not wait, because CouchDB may be unreachable. The next start creates what is missing. */
  stop(): void {
    this.#stopped = true;
    this.#retries.forEach((timer) => clearTimeout(timer));
  }

  async #update(channelId: string): Promise<void> {
    const channel = this.#modules.channel(channelId);
    if (channel === null || channel.indexes === null) {
      return;
    }
    const done = this.#done.get(channel) ?? new Map<string, string>();
    this.#done.set(channel, done);
    for (const local of await this.#modules.definitions(channelId)) {
      const packageId = local.installed?.packageId;
      const deployed = `${local.definition.sequence} ${packageId}`;
      if (packageId !== undefined && done.get(local.name) !== deployed && !this.#stopped) {
        await this.#create(channelId, channel.indexes, local, packageId);
        done.set(local.name, deployed);
      }
    }
  }

  /** @throws CouchError while CouchDB is unreachable or overloaded */
  async #create(channel: string, indexes: QueryIndexes, local: LocalDefinition, packageId: string): Promise<void> {
    const { log, indexFiles } = this.#modules;
    const { name: chaincode, definition } = local;
    // The messages begin as Go's do, so that the catalogue of causes explains them.
    const files = await indexFiles(packageId).catch((error: unknown) => {
      log.error({ channel, packageId, err: error }, `Error processing index for chaincode [${chaincode}]`);
      return [];
    });
    indexes.forget?.(chaincode);
    for (const { name: file, collection, definition: json } of files) {
      try {
        if (collection !== null && !definition.collections.byName.has(collection)) {
          throw new Error(`the chaincode's definition has no collection ${collection}`);
        }
        await indexes.create(collection === null ? chaincode : privateNamespace(chaincode, collection), json);
        log.info({ channel, chaincode, file }, 'index created');
      } catch (error) {
        if (this.#stopped || (error instanceof CouchError && error.isTransient)) {
          throw error;
        }
        log.error(
          { err: error },
          `error creating index from file [${file}] for chaincode [${chaincode}] on channel [${channel}]`,
        );
      }
    }
  }

  #retry(channelId: string, error: unknown): void {
    if (!this.#stopped) {
      this.#modules.log.warn({ channel: channelId, err: error }, 'failed to create indexes, retrying');
      clearTimeout(this.#retries.get(channelId));
      this.#retries.set(channelId, setTimeout(() => this.update(channelId), RETRY_MS).unref());
    }
  }
}
