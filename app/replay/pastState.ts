import { sameBytes } from '#base/bytes.ts';
import type { KeyModification } from '#node/ledger/history/keyHistory.ts';
import { rangeQueryConflict } from '#fabric/validation/mvcc/rangeQueryCheck.ts';
import type { SimulatedState } from '#node/ledger/simulator/queryExecutor.ts';
import { encodeDocument } from '#node/ledger/state/couch/documents.ts';
import type { Height } from '#fabric/state/height.ts';
import { PeerQueries } from '#node/ledger/state/mango/peerQueries.ts';
import type { RichQueries } from '#node/ledger/state/richQueries.ts';
import type { StateKey, VersionedEntry } from '#fabric/state/stateReader.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { type Change, heightOf, positionOf } from './keyVersions.ts';
import type { PastTransaction } from './pastTransaction.ts';
import { NotInBlocks } from './skipReasons.ts';

/** How many changes to search back for the state in which an invalid transaction's range queries had their recorded results. */
const MAX_STEPS_BACK = 200;
/** A replay has no indexes, so a rich query scans the keys and gives up at this limit. */
const MAX_SCANNED_KEYS = 20_000;

/** A peer with CouchDB returns JSON with sorted names and without spaces. */
function fromCouchDb(value: Uint8Array): Uint8Array {
  const { json } = encodeDocument({ value, metadata: null, version: heightOf(0) });
  return json === null ? value : Buffer.from(json);
}

/**
 * The state that a transaction's endorsers saw. Each key that they read has the version recorded in the block. All other keys have their
 * values from the last moment at which the range queries gave the recorded results. Methods throw NotInBlocks if data is missing.
 */
export class PastState implements SimulatedState {
  readonly height = null;
  readonly bookmarksEndOfRange: boolean;
  /** The values that this state has returned to the chaincode. */
  readonly served: Uint8Array[] = [];
  readonly #past: PastTransaction;
  readonly #isCouchDb: boolean;
  readonly #read = new Map<string, Height | null>();
  #before: number;
  #hasRanges = true;

  private constructor(past: PastTransaction, isCouchDb: boolean) {
    this.#past = past;
    this.#before = past.position;
    this.#isCouchDb = this.bookmarksEndOfRange = isCouchDb;
    for (const [namespace, { reads }] of past.outcome.accesses) {
      reads.forEach(({ key, version }) => this.#read.set(`${namespace}\0${key}`, version));
    }
  }

  static async of(past: PastTransaction, isCouchDb: boolean): Promise<PastState> {
    const state = new PastState(past, isCouchDb);
    // Validation proved that a valid transaction's ranges match the state just before it, so no search is needed with a full ledger.
    if (!past.isValid || past.completeFrom > 0) {
      state.#hasRanges = await state.#findRanges();
    }
    return state;
  }

  /** Whether a peer with CouchDB would have returned other bytes for any value served so far. */
  get differsOnCouchDb(): boolean {
    return this.served.some((bytes) => !sameBytes(bytes, fromCouchDb(bytes)));
  }

  /** Whether the block records the version of the key that was read. For a key that did not exist, it records no version. */
  hasVersion(namespace: string, key: string): boolean {
    return Boolean(this.#read.get(`${namespace}\0${key}`));
  }

  async get(namespace: string, key: string): Promise<VersionedEntry | null> {
    const version = this.#read.get(`${namespace}\0${key}`);
    if (version === null) {
      return null;
    }
    const position = version && positionOf(version);
    const entry = this.#entry(namespace, key, position === undefined ? this.#before : position + 1, position);
    const isKnown =
      position === undefined
        ? entry !== null || this.#past.completeFrom === 0
        : entry !== null && positionOf(entry.version) === position;
    if (!isKnown) {
      throw new NotInBlocks('missing_state', key);
    }
    return entry;
  }

  getMany(keys: readonly StateKey[]): Promise<(VersionedEntry | null)[]> {
    return Promise.all(keys.map(({ namespace, key }) => this.get(namespace, key)));
  }

  async *range(namespace: string, start: string, end: string): AsyncGenerator<VersionedEntry, void> {
    const { outcome, completeFrom } = this.#past;
    const isRecorded = outcome.accesses.get(namespace)?.rangeQueries.some(({ startKey }) => startKey === start);
    if (!this.#hasRanges || (completeFrom > 0 && isRecorded !== true)) {
      throw new NotInBlocks('missing_state');
    }
    yield* this.#entries(namespace, start, end);
  }

  get queries(): RichQueries {
    const entries = this.#entries.bind(this);
    return new PeerQueries().on({
      async *range(namespace, start, end) {
        let scanned = 0;
        for await (const entry of entries(namespace, start, end)) {
          if (++scanned > MAX_SCANNED_KEYS) {
            throw new NotInBlocks('rich_query');
          }
          yield entry;
        }
      },
    });
  }

  async *history(namespace: string, key: string): AsyncGenerator<KeyModification, void> {
    if (this.#past.completeFrom > 0) {
      throw new NotInBlocks('missing_state', key);
    }
    const version = this.#read.get(`${namespace}\0${key}`);
    yield* this.#past.versions.history(namespace, key, version ? positionOf(version) + 1 : this.#before);
  }

  /** Always false, because only an endorsement plan needs the metadata of written keys, and a replay makes no such plan. */
  mayHaveMetadata(): boolean {
    return false;
  }

  async close(): Promise<void> {}

  async *#entries(namespace: string, start: string, end: string): AsyncGenerator<VersionedEntry, void> {
    for (const key of this.#past.versions.keys(namespace, start, end)) {
      const entry = this.#entry(namespace, key, this.#before);
      if (entry !== null) {
        yield entry;
      }
    }
  }

  /** Value and metadata throw only when they are used, because after a snapshot one may be known without the other. */
  #entry(namespace: string, key: string, before: number, readAt?: number): VersionedEntry | null {
    const { versions, completeFrom } = this.#past;
    const [value, metadata] = [versions.value(namespace, key, before), versions.metadata(namespace, key, before)];
    const position = Math.max(value?.position ?? -1, metadata?.position ?? -1);
    if (position < 0 || (value?.bytes === null && value.position === position)) {
      return null;
    }
    const known = (change: Change | undefined): Uint8Array | null => {
      const at = change?.position ?? 0;
      if (at < completeFrom && at !== readAt) {
        throw new NotInBlocks('missing_state', key);
      }
      return change?.bytes ?? null;
    };
    const version = heightOf(position);
    const served = (): Uint8Array => {
      const bytes = known(value) ?? new Uint8Array(0);
      this.served.push(bytes);
      return this.#isCouchDb ? fromCouchDb(bytes) : bytes;
    };
    return {
      namespace,
      key,
      version,
      get value() {
        return served();
      },
      get metadata() {
        return known(metadata);
      },
    };
  }

  /** Moves back in the ledger until all range queries give the results recorded in the block. Returns false if that fails. */
  async #findRanges(): Promise<boolean> {
    const { versions, outcome } = this.#past;
    const ranges = [...outcome.accesses].flatMap(([namespace, { rangeQueries }]) =>
      rangeQueries.map((query) => ({ namespace, query })),
    );
    const state = {
      get: async (namespace: string, key: string) => {
        const entry = this.#entry(namespace, key, this.#before);
        return entry && { value: new Uint8Array(0), metadata: null, version: entry.version };
      },
      range: this.#entries.bind(this),
    };
    let steps = 0;
    for (let at = 0; at < ranges.length; ) {
      const { namespace, query } = ranges[at]!;
      // A range query that was closed before its first result does not constrain the state.
      const isEmpty = !query.exhausted && query.endKey === '';
      if (isEmpty || (await rangeQueryConflict(namespace, query, state, new StateUpdates())) === null) {
        at++;
        continue;
      }
      const change = versions.lastChange(namespace, query.startKey, query.endKey, this.#before);
      if (change < 0 || ++steps > MAX_STEPS_BACK) {
        this.#before = this.#past.position;
        return false;
      }
      // Go back to the start of the block, because endorsers never see a partly committed block.
      this.#before = positionOf({ block: heightOf(change).block, tx: 0 });
      at = 0;
    }
    return true;
  }
}
