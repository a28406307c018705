import pLimit from 'p-limit';
import type { Height } from '#fabric/state/height.ts';
import { CONFIG_NAMESPACE } from '#fabric/state/namespaces.ts';
import { StateError } from '#fabric/state/stateError.ts';
import type { CouchClient, CouchRequest } from './couchClient.ts';
import { CouchError } from './couchError.ts';
import type { CouchSettings } from '#node/settings/couchSettings.ts';
import { metadataDatabase, namespaceDatabase } from './databaseNames.ts';
import { createDatabase, dropDatabase, restrictDatabase } from './serverDatabases.ts';

const SAVEPOINT = 'statedb_savepoint';
const METADATA = 'channel_metadata';

/** Whether a document is a design document or one of the peer's internal documents, rather than a key of the state. */
export function isOwnDocument(namespace: string, id: string): boolean {
  return id.startsWith('_') || (namespace === CONFIG_NAMESPACE && (id === SAVEPOINT || id === METADATA));
}

/** The metadata document of a Go peer, with the additional field `FTL`. */
interface MetadataDocument {
  readonly _rev: string;
  readonly NamespaceDBsInfo?: Readonly<Record<string, unknown>>;
  readonly FTL?: { readonly Peer: string; readonly NamespacesWithMetadata: readonly string[] };
}

interface SavepointDocument {
  readonly _rev: string;
  readonly BlockNum: number;
  readonly TxNum: number;
}

/** What CouchDB knows about a channel. */
export interface StoredChannel {
  /** The ID of the peer whose state this is, or empty for a Go peer. */
  readonly owner: string;
  readonly namespaces: readonly string[];
  readonly withMetadata: readonly string[];
  readonly savepoint: Height | null;
  readonly revisions: Readonly<Record<string, string | undefined>>;
}

/** @param channel with the peer's prefix @returns null if CouchDB does not have the channel */
export async function readChannel(client: CouchClient, channel: string): Promise<StoredChannel | null> {
  const answer = await client.find<{ rows: [{ doc?: MetadataDocument | null }, { doc?: SavepointDocument | null }] }>({
    operation: 'ReadDoc',
    method: 'POST',
    database: metadataDatabase(channel),
    path: '_all_docs',
    body: JSON.stringify({ keys: [METADATA, SAVEPOINT], include_docs: true }),
  });
  const [metadata, savepoint] = [answer?.rows[0].doc ?? null, answer?.rows[1].doc ?? null];
  if (metadata === null && savepoint === null) {
    return null;
  }
  return {
    owner: metadata?.FTL?.Peer ?? '',
    namespaces: Object.keys(metadata?.NamespaceDBsInfo ?? {}),
    withMetadata: metadata?.FTL?.NamespacesWithMetadata ?? [],
    savepoint: savepoint === null ? null : { block: savepoint.BlockNum, tx: savepoint.TxNum },
    revisions: { [METADATA]: metadata?.['_rev'], [SAVEPOINT]: savepoint?.['_rev'] },
  };
}

/** The databases of one channel: one for each namespace that was written to, and one with their list and the savepoint. */
export class ChannelDatabases {
  readonly client: CouchClient;
  /** Chaincodes in which a key ever had metadata. */
  readonly withMetadata: Set<string>;
  /** Called when CouchDB turns out to have lost data that the peer wrote. */
  onLost: (error: StateError) => void = () => {};
  readonly #channel: string;
  readonly #owner: string;
  readonly #namespaces: Set<string>;
  readonly #revisions: Record<string, string | undefined>;
  #savedWithMetadata: number;
  #savepoint: Height | null;
  /** The block number of the savepoint that is being written, or else of the last savepoint. */
  #newestBlock: number;
  /** Runs one change at a time, because all changes write the same document. */
  readonly #change = pLimit(1);
  #confirmedEpoch: number;
  #confirming: Promise<unknown> | null = null;

  /** @param channel with the peer's prefix */
  constructor(client: CouchClient, channel: string, stored: StoredChannel) {
    this.client = client;
    this.withMetadata = new Set(stored.withMetadata);
    this.#channel = channel;
    this.#owner = stored.owner;
    this.#namespaces = new Set(stored.namespaces);
    this.#revisions = { ...stored.revisions };
    this.#savedWithMetadata = this.withMetadata.size;
    this.#savepoint = stored.savepoint;
    this.#newestBlock = stored.savepoint?.block ?? -1;
    this.#confirmedEpoch = client.epoch;
  }

  /** Creates the database with the list, which marks the channel as this peer's. @throws StateError `lost` if another peer was faster */
  static async create(client: CouchClient, channel: string, owner: string): Promise<ChannelDatabases> {
    await createDatabase(client, metadataDatabase(channel));
    await restrictDatabase(client, metadataDatabase(channel));
    const stored = { owner, namespaces: [], withMetadata: [], savepoint: null, revisions: {} };
    const databases = new ChannelDatabases(client, channel, stored);
    await databases.#saveMetadata([]);
    return databases;
  }

  get settings(): CouchSettings {
    return this.client.settings;
  }

  get savepoint(): Height | null {
    return this.#savepoint;
  }

  get namespaces(): ReadonlySet<string> {
    return this.#namespaces;
  }

  has(namespace: string): boolean {
    return this.#namespaces.has(namespace);
  }

  nameOf(namespace: string): string {
    return namespaceDatabase(this.#channel, namespace);
  }

  /** Sends a request to a namespace's database, which must exist. @throws CouchError, StateError `lost` */
  request<Answer>(namespace: string, request: Omit<CouchRequest, 'database'>): Promise<Answer> {
    return this.#request({ ...request, database: this.nameOf(namespace) });
  }

  /** Creates the database of a namespace, unless it has one. */
  async ensure(namespace: string): Promise<void> {
    if (!this.has(namespace)) {
      await this.#change(() => this.#create(namespace));
    }
  }

  /** Call this before metadata is written to a key. */
  async saveWithMetadata(): Promise<void> {
    if (this.withMetadata.size > this.#savedWithMetadata) {
      await this.#change(() => this.#saveMetadata([...this.#namespaces]));
    }
  }

  async saveSavepoint(height: Height): Promise<void> {
    this.#newestBlock = height.block;
    await this.#save(SAVEPOINT, { BlockNum: height.block, TxNum: height.tx });
    this.#savepoint = height;
  }

  /**
   * After a new connection or a failure, the server may be another one, empty, or restored from a backup. Its answers count only if it
   * still has the peer's savepoint, because they decide validation codes.
   * @throws CouchError, StateError `lost`
   */
  async confirm(): Promise<void> {
    for (const { epoch } = this.client; this.#confirmedEpoch < epoch; ) {
      await (this.#confirming ??= this.#compare().finally(() => (this.#confirming = null)));
    }
  }

  /**
   * Checks each of the channel's databases that is missing from the server's list, because the list may be outdated. @throws CouchError,
   * StateError `lost`
   */
  async confirmListed(listed: ReadonlySet<string>): Promise<void> {
    const own = [metadataDatabase(this.#channel), ...Array.from(this.#namespaces, (name) => this.nameOf(name))];
    for (const database of own.filter((name) => !listed.has(name))) {
      await this.#request({ operation: 'GetDatabaseInfo', method: 'GET', database });
    }
  }

  async #compare(): Promise<StoredChannel> {
    const [{ epoch }, oldest] = [this.client, this.#savepoint?.block ?? -1];
    const stored = await readChannel(this.client, this.#channel);
    const block = stored?.savepoint?.block ?? -1;
    if (stored?.owner !== this.#owner) {
      throw this.#lost(stored === null ? 'it is empty' : 'another peer has taken its databases');
    }
    if (block < oldest || block > this.#newestBlock) {
      throw this.#lost(`it is at block ${block}, and the peer at block ${oldest}`);
    }
    this.#confirmedEpoch = Math.max(this.#confirmedEpoch, epoch);
    return stored;
  }

  async #request<Answer>(request: CouchRequest): Promise<Answer> {
    const answer = await this.client.find<Answer>(request);
    if (answer === null) {
      throw this.#lost(`database ${request.database} does not exist`);
    }
    await this.confirm();
    return answer;
  }

  #lost(detail: string): StateError {
    const error = new StateError('lost', `CouchDB no longer has the state of ${this.#channel}: ${detail}`);
    this.onLost(error);
    return error;
  }

  /** Creates a database and then lists it. Only listed databases are written to, so an unlisted one is a leftover and is replaced. */
  async #create(namespace: string): Promise<void> {
    if (this.has(namespace)) {
      return;
    }
    const database = this.nameOf(namespace);
    if (database !== metadataDatabase(this.#channel)) {
      // Check the server first: if it was replaced, a database of this name could belong to another peer.
      await this.#compare();
      if (!(await createDatabase(this.client, database))) {
        await dropDatabase(this.client, database);
        await createDatabase(this.client, database);
      }
      await restrictDatabase(this.client, database);
    }
    await this.#saveMetadata([...this.#namespaces, namespace]);
    this.#namespaces.add(namespace);
  }

  async #saveMetadata(namespaces: readonly string[]): Promise<void> {
    const withMetadata = [...this.withMetadata];
    await this.#save(METADATA, {
      ChannelName: this.#channel,
      NamespaceDBsInfo: Object.fromEntries(
        namespaces.map((name) => [name, { Namespace: name, DBName: this.nameOf(name) }]),
      ),
      FTL: { Peer: this.#owner, NamespacesWithMetadata: withMetadata },
    });
    this.#savedWithMetadata = withMetadata.length;
  }

  async #save(id: string, fields: object): Promise<void> {
    const request = {
      operation: 'SaveDoc',
      method: 'PUT',
      database: metadataDatabase(this.#channel),
      path: id,
    } as const;
    for (let attempt = 0; ; attempt++) {
      try {
        const body = JSON.stringify({ _rev: this.#revisions[id], ...fields });
        this.#revisions[id] = (await this.#request<{ rev: string }>({ ...request, body })).rev;
        return;
      } catch (error) {
        if (!(error instanceof CouchError && error.status === 409) || attempt > this.settings.maxRetries) {
          throw error;
        }
        this.#revisions[id] = (await this.#compare()).revisions[id];
      }
    }
  }
}
