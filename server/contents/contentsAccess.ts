import type { Request, Response } from 'express';
import type { Contents } from '#trace/contents/contents.ts';
import { recordWithoutValues, traceWithoutValues } from '#trace/contents/endorsedValues.ts';
import type { StoredRecord } from '#trace/record.ts';
import type { Trace } from '#trace/trace.ts';
import type { ContentsLookup } from '#trace/reader.ts';
import { contentsParameters, searchTexts, type TraceKey, type TraceQuery } from '#trace/search/traceQuery.ts';
import type { Access } from '../access/access.ts';
import { recordContents } from '../access/recordContents.ts';
import { type Principal, requireContents } from '../http/principal.ts';
import { contentsUses } from '../http/soughtContents.ts';

/** What a handler declares to get at contents. */
export interface ContentsContext {
  readonly contents: ContentsAccess;
}

/**
 * The only way from a request to the contents of transactions. It checks the right, and writes the audit trail before it hands anything
 * out. The store of the request limits the contents to the user's channels and organisations.
 */
export class ContentsAccess {
  /** Whether the user has the right to see contents. */
  readonly isAllowed: boolean;
  readonly #principal: Principal;
  readonly #request: Request;
  readonly #access: Access | null;

  constructor(principal: Principal, request: Request, access: Access | null) {
    this.isAllowed = principal.contents === true;
    this.#principal = principal;
    this.#request = request;
    this.#access = access;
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
   * Returns the trace as the user may see it: without the right, it lacks the values in which endorsements differ.
   * @throws ApiProblem `audit_trail_unavailable`
   */
  shownTrace(trace: Trace): Trace {
    return this.#shown(trace, traceWithoutValues(trace));
  }

  /** Like `shownTrace`, for its records. */
  shownRecords(records: readonly StoredRecord[]): StoredRecord[] {
    return records.map((record) => this.#shown(record, recordWithoutValues(record)));
  }

  #shown<T>(whole: T, withoutValues: T): T {
    if (!this.isAllowed || whole === withoutValues) {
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
    recordContents(this.#access, this.#request, 'contents_viewed');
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
    recordContents(this.#access, this.#request, 'contents_searched');
    return { ...query, withContents: true };
  }

  /**
   * Admits a request for whole blocks, which would bypass the right. While no contents are stored, nobody has asked for that protection.
   * A download is recorded as an export of contents.
   * @throws ApiProblem `forbidden`
   */
  async admitBlocks(store: ContentsLookup): Promise<void> {
    if (await store.hasContents()) {
      this.require();
      contentsUses(this.#request.res as Response).add('contents_viewed');
    }
  }

  /** @throws ApiProblem `forbidden` */
  require(): void {
    requireContents(this.#principal);
  }
}
