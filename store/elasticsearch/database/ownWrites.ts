/** A hit of a search with `seq_no_primary_term`. */
interface Found {
  readonly id: string;
  readonly seqNo: number | undefined;
  readonly source: unknown;
}

/** The limit matters only for a malicious stream, which may contain a new channel or node in each line. */
const MAX_DOCUMENTS = 10_000;

/**
 * Keeps the documents of `state` that this process overwrites all the time, such as peer heights and its read position. A search finds an
 * older version of such a document, and `newest` replaces it. That saves an index refresh, which would create a segment each time.
 */
export class OwnWrites {
  readonly #documents = new Map<string, { readonly seqNo: number; readonly source: object }>();

  /** Returns false if there is no room. Documents are never evicted, because a running search may need them. */
  keep(id: string, seqNo: number, source: object): boolean {
    const before = this.#documents.get(id);
    if (before === undefined && this.#documents.size >= MAX_DOCUMENTS) {
      return false;
    }
    if (before === undefined || before.seqNo < seqNo) {
      this.#documents.set(id, { seqNo, source });
    }
    return true;
  }

  /** Must be called if a document was created, because its index may be new, with sequence numbers that start again. */
  forget(id: string): void {
    this.#documents.delete(id);
  }

  /** Whether no other process is known to have written the document after this one. */
  isOwn({ id, seqNo = Infinity }: Found): boolean {
    return (this.#documents.get(id)?.seqNo ?? -1) >= seqNo;
  }

  newest<T extends Found>(hit: T): T {
    const own = this.#documents.get(hit.id);
    return own !== undefined && own.seqNo > (hit.seqNo ?? Infinity) ? { ...hit, source: own.source } : hit;
  }
}
