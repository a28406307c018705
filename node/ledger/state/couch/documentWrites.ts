import { chunksOf, settleAll } from './bulk.ts';
import type { ChannelDatabases } from './channelDatabases.ts';
import { CouchError } from './couchError.ts';
import { readRevisions } from './documentReads.ts';

export interface DocumentWrite {
  readonly id: string;
  /** See `encodeDocument`. */
  readonly members: string;
  readonly isDelete: boolean;
  /** The document's current revision: null if it does not exist, and undefined if that is unknown. Writing updates it. */
  revision?: string | null | undefined;
  isDone?: boolean;
}

interface BulkResult {
  readonly rev?: string;
  readonly error?: string;
  readonly reason?: string;
}

/** Writes documents of a namespace in parallel bulk requests. After a failure, call it again with the same objects. */
export async function writeDocuments(
  databases: ChannelDatabases,
  namespace: string,
  writes: readonly DocumentWrite[],
): Promise<void> {
  await databases.ensure(namespace);
  const open = writes.filter(({ isDone }) => isDone !== true);
  const chunks = chunksOf(open, databases.settings.maxBatchUpdateSize, ({ members }) => members.length);
  await settleAll(chunks, (chunk) => writeChunk(databases, namespace, chunk));
}

/** Writes one bulk request, and retries after conflicts. They occur when a request is repeated that CouchDB had already carried out. */
async function writeChunk(
  databases: ChannelDatabases,
  namespace: string,
  chunk: readonly DocumentWrite[],
): Promise<void> {
  let open = chunk;
  for (let attempt = 0; open.length > 0; attempt++) {
    await addRevisions(databases, namespace, open);
    open = open.filter(({ isDelete, revision }) => !isDelete || revision !== null);
    if (open.length === 0) {
      return;
    }
    const results = await databases.request<readonly BulkResult[]>(namespace, {
      operation: 'BatchUpdateDocuments',
      method: 'POST',
      path: '_bulk_docs',
      body: `{"docs":[${open.map(documentText).join(',')}]}`,
    });
    for (const [index, write] of open.entries()) {
      const { rev, error } = results[index] ?? {};
      write.isDone = error === undefined && rev !== undefined;
      write.revision = write.isDone ? (write.isDelete ? null : rev) : undefined;
    }
    const { error, reason = '' } = results.find((one) => one.error !== undefined && one.error !== 'conflict') ?? {};
    open = open.filter(({ isDone }) => isDone !== true);
    if (error !== undefined) {
      throw CouchError.answered(417, error, reason);
    }
    if (open.length > 0 && attempt > databases.settings.maxRetries) {
      throw CouchError.answered(409, 'conflict', 'Document update conflict.');
    }
  }
}

async function addRevisions(
  databases: ChannelDatabases,
  namespace: string,
  writes: readonly DocumentWrite[],
): Promise<void> {
  const unknown = writes.filter(({ revision }) => revision === undefined);
  if (unknown.length > 0) {
    const revisions = await readRevisions(
      databases,
      namespace,
      unknown.map(({ id }) => id),
    );
    for (const [index, write] of unknown.entries()) {
      write.revision = revisions[index] ?? null;
    }
  }
}

function documentText({ id, revision, members }: DocumentWrite): string {
  return `{"_id":${JSON.stringify(id)},${typeof revision === 'string' ? `"_rev":"${revision}",` : ''}${members}}`;
}
