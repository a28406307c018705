import { hash } from 'node:crypto';
import { hostname } from 'node:os';
import type { Logger } from 'pino';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import type { Timer } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import type { Replicas } from '#server/http/replicas.ts';
import { type Warning, warningOf } from '#server/http/warnings.ts';
import type { RecordWriter } from '#store/traceStore.ts';
import { otherSigners, readReplicaMarks, REPLICA_PREFIX, type ReplicaMark } from '#trace/checkpoints/replicaMarks.ts';
import { defineTexts } from '#trace/texts/templates.ts';

const TEXTS = defineTexts('replicaWatch', {
  otherKey: [
    'The server {name} signs evidence files with another key than {others}. Give all servers the same key with --evidence-key-file',
    '服务器 {name} 签署证据文件所用的密钥与 {others} 不同。请使用 --evidence-key-file 为所有服务器指定同一密钥',
  ],
});

const EVERY_MS = 5000;
/** How long a shutdown waits for a store that hangs. */
const STOPPING_MS = 2000;

export interface Replica {
  /** Null for a collector. */
  readonly port: number | null;
  /** The absolute path of the data folder. */
  readonly folder: string;
  hasLines(): boolean;
  /** Opens the key that signs evidence files, and returns its fingerprint. @throws EvidenceError */
  evidenceKey(): Promise<string>;
}

/** Saves the mark of this process in a shared store, and reads the marks of the others. */
export class ReplicaWatch implements Replicas {
  /** Stays the same across restarts, because checkpoints cannot be deleted. */
  readonly id: string;
  readonly #replica: Replica;
  readonly #store: RecordWriter;
  readonly #logger: Logger;
  readonly #name: string;
  readonly #folder: string;
  #others: readonly ReplicaMark[] = [];
  #key: Promise<string | null> | undefined;
  #fingerprint: string | null = null;
  #logged = '';
  #looking: Promise<void> | null = null;
  #timer: Timer | undefined;

  constructor(replica: Replica, store: RecordWriter, logger: Logger) {
    this.#replica = replica;
    this.#store = store;
    this.#logger = logger;
    this.#name = replica.port === null ? hostname() : `${hostname()}:${replica.port}`;
    this.#folder = hash('sha256', `${hostname()} ${replica.folder}`).slice(0, 16);
    this.id = `${this.#name} ${this.#folder}`;
  }

  get name(): string | undefined {
    return this.#others.some(({ isServing, hasLines }) => isServing || hasLines) ? this.#name : undefined;
  }

  get linesElsewhere(): Replicas['linesElsewhere'] {
    return this.#others
      .filter(({ hasLines, folder }) => hasLines && folder !== this.#folder)
      .map(({ name, isServing }) => ({ name, isServing }));
  }

  get differentSigners(): Replicas['differentSigners'] {
    const key = this.#fingerprint;
    const others = key === null ? [] : otherSigners(this.#others, key);
    const signers = others.map(({ name, evidenceKey }) => ({ server: name, key: evidenceKey! }));
    return signers.length === 0 ? [] : [{ server: this.#name, key: key! }, ...signers];
  }

  warnings(): Warning[] {
    const [, ...others] = this.differentSigners.map(({ server }) => server);
    const text = TEXTS.otherKey({ name: this.#name, others: others.join(', ') });
    return others.length === 0 ? [] : [warningOf('evidence-key', text)];
  }

  start(): void {
    void this.look();
    this.#timer = onTicks(EVERY_MS, () => void this.look());
  }

  /** Never rejects, because the health check reports a failing store, and a server may have read-only credentials. */
  look(): Promise<void> {
    return (this.#looking ??= this.#exchange()
      .catch((error: unknown) => this.#logger.debug({ err: error }, 'failed to exchange marks with other servers'))
      .finally(() => (this.#looking = null)));
  }

  async stop(): Promise<void> {
    this.#timer?.cancel();
    const saved = Promise.resolve(this.#looking).then(() => this.#save(false));
    await orTimeout(saved, STOPPING_MS, () => {}, BACKGROUND_CLOCK).catch(() => {});
  }

  async #exchange(): Promise<void> {
    const marks = new Map(await this.#store.checkpoints(REPLICA_PREFIX));
    marks.delete(REPLICA_PREFIX + this.id);
    this.#others = readReplicaMarks(marks.values(), Date.now());
    const isServing = this.#replica.port !== null;
    // A single server does not open its key, which would create one or log in to an HSM.
    if (isServing && this.#others.some((other) => other.isServing)) {
      this.#fingerprint = await (this.#key ??= this.#openKey());
    }
    const signers = this.differentSigners;
    if (signers.length > 0 && JSON.stringify(signers) !== this.#logged) {
      this.#logger.warn({ signers }, 'servers sign evidence with different keys. Give them the same evidenceKeyFile');
    }
    this.#logged = JSON.stringify(signers);
    await this.#save(isServing);
  }

  /** Tries only once, because an HSM locks its token after a few wrong PINs. */
  #openKey(): Promise<string | null> {
    return this.#replica.evidenceKey().catch((error: unknown) => {
      this.#logger.warn(
        { err: error },
        'failed to open the key for evidence, so it is not compared with other servers',
      );
      return null;
    });
  }

  async #save(isServing: boolean): Promise<void> {
    const mark: ReplicaMark = {
      name: this.#name,
      folder: this.#folder,
      at: Date.now(),
      isServing,
      hasLines: this.#replica.hasLines(),
      evidenceKey: this.#fingerprint,
    };
    await this.#store.append([], new Map([[REPLICA_PREFIX + this.id, JSON.stringify(mark)]]));
  }
}
