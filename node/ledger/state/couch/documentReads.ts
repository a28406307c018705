import { getOrMake } from '#base/getOrMake.ts';
import { chunksOf, settleAll } from './bulk.ts';
import { type ChannelDatabases, isOwnDocument } from './channelDatabases.ts';
import { ANSWER_TOO_LARGE, CouchError } from './couchError.ts';
import type { CouchDocument } from './documents.ts';

/** Limits an answer, as a thousand large values exceed V8's maximum string length. Documents beyond it are read again in parts. */
const MAX_ANSWER_BYTES = 32 * 1024 * 1024;
const PARTS = 8;

const isTooLarge = (error: unknown): boolean => error instanceof CouchError && error.error === ANSWER_TOO_LARGE;

interface Row {
  readonly value?: { readonly rev: string; readonly deleted?: true };
  readonly doc?: CouchDocument | null;
}

async function readRows(
  databases: ChannelDatabases,
  namespace: string,
  operation: string,
  options: object,
  canSplit = false,
): Promise<readonly Row[]> {
  const maxAnswerBytes = canSplit ? MAX_ANSWER_BYTES : Infinity;
  const body = JSON.stringify(options);
  const request = { operation, method: 'POST', path: '_all_docs', body, maxAnswerBytes } as const;
  return databases.has(namespace) ? (await databases.request<{ rows: readonly Row[] }>(namespace, request)).rows : [];
}

/** In the order of the IDs; null for a document that does not exist. */
export async function readRevisions(
  databases: ChannelDatabases,
  namespace: string,
  keys: readonly string[],
): Promise<(string | null)[]> {
  const rows = await readRows(databases, namespace, 'BatchRetrieveDocumentMetadata', { keys });
  return rows.map(({ value }) => (value === undefined || value.deleted === true ? null : value.rev));
}

/** In the order of the IDs; null for a document that does not exist. */
export async function readDocuments(
  databases: ChannelDatabases,
  namespace: string,
  ids: readonly string[],
  attachments: boolean,
): Promise<(CouchDocument | null)[]> {
  const operation = attachments ? 'ReadDoc' : 'BatchRetrieveDocumentMetadata';
  const read = async (keys: readonly string[]): Promise<(CouchDocument | null)[]> => {
    try {
      const options = { keys, include_docs: true, attachments };
      const rows = await readRows(databases, namespace, operation, options, keys.length > 1);
      return keys.map((id, index) => (isOwnDocument(namespace, id) ? null : (rows[index]?.doc ?? null)));
    } catch (error) {
      if (!isTooLarge(error)) {
        throw error;
      }
    }
    const documents: (CouchDocument | null)[] = [];
    for (const part of chunksOf(keys, Math.ceil(keys.length / PARTS))) {
      documents.push(...(await read(part)));
    }
    return documents;
  };
  const chunks = chunksOf(ids, databases.settings.maxBatchUpdateSize);
  return chunks.length === 1 ? read(ids) : (await settleAll(chunks, read)).flat();
}

export interface DocumentPage {
  readonly documents: readonly CouchDocument[];
  /** Null at the end of the range. */
  readonly next: string | null;
  /** Lower than the requested limit if the values are large. */
  readonly limit: number;
}

/** At most `limit` documents, in the order of their IDs' bytes. @param end exclusive; empty for no end */
export async function readRange(
  databases: ChannelDatabases,
  namespace: string,
  { start, end, limit }: { readonly start: string; readonly end: string; readonly limit: number },
): Promise<DocumentPage> {
  const options = {
    start_key: start.toWellFormed(),
    ...(end === '' ? {} : { end_key: end.toWellFormed(), inclusive_end: false }),
    limit: limit + 1,
    include_docs: true,
    attachments: true,
  };
  let rows: readonly Row[];
  try {
    rows = await readRows(databases, namespace, 'RangeDocRange', options, limit > 1);
  } catch (error) {
    if (!isTooLarge(error)) {
      throw error;
    }
    return readRange(databases, namespace, { start, end, limit: Math.ceil(limit / PARTS) });
  }
  const all = rows.flatMap(({ doc }) => doc ?? []);
  return {
    documents: all.slice(0, limit).filter(({ _id: id }) => !isOwnDocument(namespace, id)),
    next: all.slice(limit).map(({ _id: id }) => id)[0] ?? null,
    limit,
  };
}

/** A queue of this many reads is sent without waiting for the previous request. */
const FULL_QUEUE = 64;

interface Queue {
  waiting: (PromiseWithResolvers<CouchDocument | null> & { readonly id: string })[];
  requests: number;
}

/** Batches the reads of concurrent simulations, because a request costs CouchDB and the peer far more than a key in it. */
export class ReadQueues {
  readonly #databases: ChannelDatabases;
  readonly #queues = new Map<string, Queue>();

  constructor(databases: ChannelDatabases) {
    this.#databases = databases;
  }

  read(namespace: string, id: string): Promise<CouchDocument | null> {
    const queue = getOrMake(this.#queues, namespace, (): Queue => ({ waiting: [], requests: 0 }));
    const read = { id, ...Promise.withResolvers<CouchDocument | null>() };
    queue.waiting.push(read);
    if (queue.requests === 0 || queue.waiting.length === FULL_QUEUE) {
      void this.#send(namespace, queue);
    }
    return read.promise;
  }

  async #send(namespace: string, queue: Queue): Promise<void> {
    queue.requests++;
    do {
      await new Promise((resolve) => setImmediate(resolve));
      const reads = queue.waiting.splice(0);
      try {
        const found = await readDocuments(
          this.#databases,
          namespace,
          reads.map(({ id }) => id),
          true,
        );
        reads.forEach(({ resolve }, index) => resolve(found[index] ?? null));
      } catch (error) {
        reads.forEach(({ reject }) => reject(error));
      }
    } while (queue.requests === 1 && queue.waiting.length > 0);
    if (--queue.requests === 0) {
      this.#queues.delete(namespace);
    }
  }
}
