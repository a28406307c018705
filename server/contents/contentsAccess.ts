import type { TransactionTransfers } from '#ledger/assets/answers.ts';
import type { LedgerIndexes, OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import { hasMasks } from '#trace/checkpoints/maskMarks.ts';
import type { Contents } from '#trace/record/contents.ts';
import { recordWithoutValues, traceWithoutValues } from '#trace/contents/endorsedValues.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { Trace } from '#trace/trace.ts';
import type { AnyReader, ContentsLookup } from '#trace/reader.ts';
import { contentsParameters, searchTexts, type TraceKey, type TraceQuery } from '#trace/search/traceQuery.ts';
import type { ContentsTrail } from '../access/recordContents.ts';
import { type Principal, requireContents } from '../http/principal.ts';
import type { TransactionContents } from './schemas.ts';

/** After this time, a request is answered from the blocks that were read so far, and the answer says so. */
const LEDGER_WAIT_MS = 3000;

export type Ledgers = Pick<LedgerIndexes, 'open' | 'transfersOf'>;

/** A handler declares this context to access contents. */
export interface ContentsContext {
  readonly contents: ContentsAccess;
}

/**
 * The only path by which a request can reach the contents of transactions. It checks the right, and writes the audit trail before it hands
 * anything out. The store of the request limits the contents to the user's channels and organisations.
 */
export class ContentsAccess {
  /** Whether the user has the right to see contents. */
  readonly isAllowed: boolean;
  readonly #principal: Principal;
  readonly #trail: ContentsTrail | null;
  readonly #ledgers: () => Ledgers | Promise<Ledgers>;
  #ledgerDeadline: number | undefined;

  /**
   * @param trail null in a command, which has no audit trail, and for rules, whose findings are recorded when they are shown
   * @param ledgers returns the indexes of the request's network
   */
  constructor(principal: Principal, trail: ContentsTrail | null, ledgers: () => Ledgers | Promise<Ledgers>) {
    this.isAllowed = principal.contents === true;
    this.#principal = principal;
    this.#trail = trail;
    this.#ledgers = ledgers;
  }

  /**
   * Returns the contents of at most 1,000 transactions, as far as they are stored and the user may see them: none without the right.
   * @throws ApiProblem `audit_trail_unavailable`
   */
  async read(store: ContentsLookup, keys: readonly TraceKey[]): Promise<readonly Contents[]> {
    const found = this.isAllowed && keys.length > 0 ? await store.contents(keys) : [];
    if (found.length > 0) {
      this.noteShown();
    }
    return found;
  }

  /**
   * Returns the state and the assets of a channel, as far as the user may see them. Exports and commands wait until all blocks are read.
   * @throws ApiProblem `forbidden`, `audit_trail_unavailable`
   */
  async ledger(store: AnyReader, channel: string, { isExport = false } = {}): Promise<OpenLedger> {
    this.noteShown();
    // The channels of one request share the time.
    this.#ledgerDeadline ??= performance.now() + LEDGER_WAIT_MS;
    const waitMs = Math.max(0, this.#ledgerDeadline - performance.now());
    return (await this.#ledgers()).open(store, channel, isExport || this.#trail === null ? {} : { waitMs });
  }

  /**
   * Returns what a transaction moved.
   * @throws ApiProblem `forbidden`, `audit_trail_unavailable`
   */
  async transfers(store: AnyReader, trace: Trace, { contents }: TransactionContents): Promise<TransactionTransfers[]> {
    if (contents === null) {
      return [];
    }
    this.noteShown();
    return (await this.#ledgers()).transfersOf(store, trace, contents);
  }

  /**
   * Whether the user may see the values in which endorsements differ. With any mask, they are withheld as a whole. Logs cut them, and name
   * neither the other values of the transaction nor the chaincodes that it called, so no part is known to be free of masked values.
   */
  async showsEndorsedValues(store: AnyReader): Promise<boolean> {
    return this.isAllowed && !(await hasMasks(store));
  }

  /**
   * Returns the trace as the user may see it, with or without these values.
   * @throws ApiProblem `audit_trail_unavailable`
   */
  shownTrace(store: AnyReader, trace: Trace): Promise<Trace> {
    return this.#shown(store, trace, traceWithoutValues(trace));
  }

  /** Like `shownTrace`, for its records. */
  shownRecords(store: AnyReader, records: readonly StoredRecord[]): Promise<StoredRecord[]> {
    return Promise.all(records.map((record) => this.#shown(store, record, recordWithoutValues(record))));
  }

  async #shown<T>(store: AnyReader, whole: T, withoutValues: T): Promise<T> {
    if (whole === withoutValues || !(await this.showsEndorsedValues(store))) {
      return withoutValues;
    }
    this.noteShown();
    return whole;
  }

  /**
   * Records that the response shows something that was derived from contents earlier, such as a finding with a value. `read` does this
   * by itself.
   * @throws ApiProblem `forbidden`, `audit_trail_unavailable`
   */
  noteShown(): void {
    this.require();
    this.#trail?.record('contents_viewed');
  }

  /**
   * Returns the query as the store may run it for this user. Without the right, free text does not look into contents.
   * @throws ApiProblem `forbidden` for a condition on contents without the right, `audit_trail_unavailable`
   */
  async search<Q extends TraceQuery>(store: ContentsLookup, query: Q): Promise<Q> {
    const hasCondition = contentsParameters(query).length > 0;
    if (hasCondition) {
      this.require();
    }
    if (!this.isAllowed || !(hasCondition || (searchTexts(query).length > 0 && (await store.hasContents())))) {
      return query.withContents === true ? { ...query, withContents: false } : query;
    }
    this.#trail?.record('contents_searched');
    return { ...query, withContents: true };
  }

  /**
   * Admits a request for whole blocks. They have all arguments and values, even if the store has no contents.
   * A download is recorded as an export of contents.
   * @throws ApiProblem `forbidden`
   */
  async admitBlocks(store: ContentsLookup): Promise<void> {
    this.require();
    if (await store.hasContents()) {
      this.#trail?.note('contents_viewed');
    }
  }

  /** The access of the same request, as if its user lacked the right. */
  withoutRight(): ContentsAccess {
    return new ContentsAccess({ name: this.#principal.name }, this.#trail, this.#ledgers);
  }

  /** @throws ApiProblem `forbidden` */
  require(): void {
    requireContents(this.#principal);
  }
}
