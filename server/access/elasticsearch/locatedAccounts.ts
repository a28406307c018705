import { existsSync, statSync } from 'node:fs';
import type { ElasticsearchAccess } from '#store/elasticsearch/database/connection.ts';
import type { Database } from '#store/sqlite/database/database.ts';
import {
  AccountsConflictError,
  AccountsDeniedError,
  AccountsError,
  clusterError,
  OutdatedAccountsError,
} from '../accountsError.ts';
import type { AccountsFile } from '../accountsFile.ts';
import type { AccountsStore } from '../accountsStore.ts';
import type { Notes } from '../notes.ts';
import type { EntryQuery } from '../trailTable.ts';
import type { ClusterAccounts } from './clusterAccounts.ts';
import { inTurns } from './inTurns.ts';
import { moveAccounts, movedPathOf } from './moveAccounts.ts';

export interface ClusterOptions {
  /** `elasticsearch:URL/PREFIX` */
  readonly url: string;
  readonly access?: ElasticsearchAccess;
  /** What to use while the cluster has no accounts: the file even if it does not exist, the file if it exists, or the cluster after a move. */
  readonly whileEmpty: 'file' | 'existing file' | 'move';
}

/**
 * The accounts of an installation with Elasticsearch. Accounts in the cluster always win. Until there are any, an installation that has an
 * accounts file, or lacks the privileges for their index, keeps using the file.
 */
export class LocatedAccounts implements AccountsStore {
  readonly #file: AccountsFile;
  readonly #options: ClusterOptions;
  readonly #report: (line: string) => void;
  #cluster: Promise<ClusterAccounts> | undefined;
  /** Null until the cluster has answered, and while neither place may be used. */
  #current: AccountsStore | null = null;
  #refusal: AccountsError | null = null;
  #isSettled = false;
  #isDenied = false;
  readonly #locate = inTurns(() => this.#choose());

  constructor(file: AccountsFile, options: ClusterOptions, report: (line: string) => void) {
    this.#file = file;
    this.#options = options;
    this.#report = report;
  }

  get location(): string {
    return this.#current?.location ?? this.#options.url;
  }

  get notes(): Notes {
    return this.#store.notes;
  }

  /** Whether the file is used, so that other servers have other accounts. */
  get isLocal(): boolean {
    return this.#current === this.#file;
  }

  /** Whether this process may use neither place, although the cluster responds. */
  get hasConflict(): boolean {
    return this.#current === null && this.#refusal instanceof AccountsConflictError;
  }

  /** Whether the cluster has the index of the accounts, which may hold only notes. */
  async hasIndex(): Promise<boolean> {
    return this.#exists(await (this.#cluster ??= openCluster(this.#options)));
  }

  /** Asks the cluster for news, also while the file is used, because another process may move the accounts. */
  async follow(): Promise<void> {
    await (this.#isSettled ? this.#store.refresh() : this.#locate(null).result);
  }

  /**
   * For a command whose `refresh` has failed: uses the file although the cluster cannot be asked, as releases without accounts in the
   * cluster did. Returns false if nothing shows that the installation uses a file.
   */
  fallBackToFile(): boolean {
    const { whileEmpty } = this.#options;
    const isNamed = whileEmpty === 'file' && !existsSync(movedPathOf(this.#file.path));
    const mayUse =
      whileEmpty !== 'move' && !(this.#refusal instanceof AccountsConflictError) && (isNamed || this.#hasFile());
    this.#current = mayUse ? this.#file : null;
    return mayUse;
  }

  refresh(): Promise<void> {
    return this.isLocal ? this.#file.refresh() : this.follow();
  }

  read<T>(work: (db: Database) => T): T | null {
    return this.#store.read(work);
  }

  readKept<T>(key: string, work: (db: Database) => T): T | null {
    return this.#store.readKept(key, work);
  }

  requireCurrent(): void {
    this.#store.requireCurrent();
  }

  write<T>(work: (db: Database) => T): T | Promise<T> {
    return this.#store.write(work);
  }

  writeIfPossible(work: (db: Database) => unknown): void {
    this.#current?.writeIfPossible(work);
  }

  async entries(query: EntryQuery) {
    return this.#store.entries(query);
  }

  async tidy(): Promise<void> {
    await this.#current?.tidy();
  }

  id(): string | null {
    return this.#store.id();
  }

  failure(): AccountsError | null {
    return this.#current === null ? this.#refusal : this.#current.failure();
  }

  probe(): AccountsError | null {
    return this.#current === null ? this.#refusal : this.#current.probe();
  }

  backUp(path: string): void | Promise<void> {
    return this.#store.backUp(path);
  }

  async close(): Promise<void> {
    this.#file.close();
    await (await this.#cluster?.catch(() => null))?.close();
  }

  get #store(): AccountsStore {
    if (this.#current === null) {
      throw this.#refusal ?? new OutdatedAccountsError(this.location);
    }
    return this.#current;
  }

  async #choose(): Promise<void> {
    try {
      this.#current = await this.#find();
      this.#refusal = null;
    } catch (error) {
      if (error instanceof AccountsError) {
        this.#refusal = error;
        // A cluster that does not answer changes nothing, but a file that is known to be superseded must not let anybody in.
        this.#current = error instanceof AccountsConflictError ? null : this.#current;
      }
      throw error;
    }
  }

  async #find(): Promise<AccountsStore> {
    const cluster = await (this.#cluster ??= openCluster(this.#options));
    const { whileEmpty } = this.#options;
    if (!(await this.#mayRead(cluster))) {
      return this.#file;
    }
    const prefersFile = this.isLocal || whileEmpty === 'file' || (whileEmpty === 'existing file' && this.#hasFile());
    if (cluster.id() === null && prefersFile) {
      return this.#file;
    }
    if (this.#hasFile()) {
      await moveAccounts(this.#file.path, cluster, this.#report);
    }
    this.#isSettled = cluster.id() !== null;
    return cluster;
  }

  /** Refreshes the cluster's accounts. Returns false if the credentials may not read them, but can tell that there are none. */
  async #mayRead(cluster: ClusterAccounts): Promise<boolean> {
    const { index } = cluster;
    // The cluster logs every denied request, so the accounts are asked for again only when their index exists.
    if (this.#isDenied && !(await this.#exists(cluster))) {
      return false;
    }
    try {
      await cluster.refresh();
      this.#isDenied = false;
      return true;
    } catch (error) {
      if (!(error instanceof AccountsDeniedError)) {
        throw error;
      }
    }
    const remedy = `Give FTL's user the privilege \`all\` on \`${index.name}\`, and \`monitor\` on the cluster.`;
    if (this.#options.whileEmpty === 'move') {
      throw clusterError(
        'cannot_open',
        `${cluster.location}: the credentials may not use the index ${index.name}. ${remedy}`,
      );
    }
    this.#isDenied = true;
    if (!(await this.#exists(cluster))) {
      return false;
    }
    throw new AccountsConflictError(
      `${cluster.location}: the credentials may not read the index ${index.name}, which may hold accounts. ${remedy} To keep separate accounts in ${this.#file.path}, set \`accountsIn: file\`.`,
    );
  }

  /** Without the privilege to ask, only an accounts file shows that the accounts are not in the cluster. */
  #exists({ index }: ClusterAccounts): Promise<boolean> {
    return index.exists().catch((error: unknown) => {
      if (!(error instanceof AccountsDeniedError)) {
        throw error;
      }
      return !this.isLocal && !this.#hasFile();
    });
  }

  #hasFile(): boolean {
    return (statSync(this.#file.path, { throwIfNoEntry: false })?.size ?? 0) > 0;
  }
}

/** The client of Elasticsearch is loaded only if it is needed. */
async function openCluster({ url, access }: ClusterOptions): Promise<ClusterAccounts> {
  const [{ AccountsIndex }, { ClusterAccounts }] = await Promise.all([
    import('./accountsIndex.ts'),
    import('./clusterAccounts.ts'),
  ]);
  return new ClusterAccounts(new AccountsIndex(url, access));
}
