import { getOrMake } from '../getOrMake.ts';
import { chunksOf, settleAll } from './bulk.ts';
import { type ChannelDatabases, isOwnDocument } from './channelDatabases.ts';
import type { CouchDocument } from './documents.ts';

interface Row {
  readonly value?: { readonly rev: string; readonly deleted?: true };
  readonly doc?: CouchDocument | null;
}

async function readRows(
  databases: ChannelDatabases,
  namespace: string,
  operation: string,
  options: object,
): Promise<readonly Row[]> {
  const request = { operation, method: 'POST', path: '_all_docs', body: JSON.stringify(options) } as const;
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
    const rows = await readRows(databases, namespace, operation, { keys, include_docs: true, attachments });
    return keys.map((id, index) => (isOwnDocument(namespace, id) ? null : (rows[index]?.doc ?? null)));
  };
  const chunks = chunksOf(ids, databases.settings.maxBatchUpdateSize);
  return chunks.length === 1 ? read(ids) : (await settleAll(chunks, read)).flat();
}

export interface DocumentPage {
  readonly documents: readonly CouchDocument[];
  /** Null at the end of the range. */
  readonly next: string | null;
}

/** At most `limit` documents, in the order of their IDs' bytes. @param end exclusive; empty for no end */
export async function readRange(
  databases: ChannelDatabases,
  namespace: string,
  { start, end, limit }: { readonly start: string; readonly end: string; readonly limit: number },
): Promise<DocumentPage> {
  const rows = await readRows(databases, namespace, 'RangeDocRange', {
    start_key: start.toWellFormed(),
    ...(end === '' ? {} : { end_key: end.toWellFormed(), inclusive_end: false }),
    limit: limit + 1,
    include_docs: true,
    attachments: true,
  });
  const all = rows.flatMap(({ doc }) => doc ?? []);
  return {
    documents: all.slice(0, limit).filter(({ _id: id }) => !isOwnDocument(namespace, id)),
    next: all.slice(limit).map(({ _id: id }) => id)[0] ?? null,
  };
}

/** So many reads do not wait for the request before them. */
const FULL_QUEUE = 64;

interface Queue {
  waiting: (PromiseWithResolvers<CouchDocument | null> & { readonly id: string })[];
  requests: number;
}

/** Joins the reads of concurrent simulations, because a request costs CouchDB and the peer far more than a key in it. */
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
