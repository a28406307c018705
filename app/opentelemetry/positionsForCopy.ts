import { StoreError } from '#store/errors.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { MAX_LISTED, type ReadPosition } from './pendingTraces.ts';
import { CHECKPOINT_PREFIX, parsePosition, type StoredPosition } from './storedPosition.ts';

const FROM_THE_START: ReadPosition = { revision: 0, pending: [] };

/**
 * Translates the export positions among the checkpoints of a store for its copy, which has other revisions. Each new position lists the
 * unsent traces. If they are too many or cannot be determined, it is the start of the copy, so that everything is sent.
 * @param copy must have summarised all copied records
 * @throws StoreError
 */
export async function positionsForCopy(
  checkpoints: ReadonlyMap<string, string>,
  source: TraceStore,
  copy: TraceStore,
): Promise<Map<string, string>> {
  const translated = new Map<string, string>();
  for (const [key, text] of checkpoints) {
    const position = key.startsWith(CHECKPOINT_PREFIX) ? parsePosition(text) : null;
    if (position === null) {
      continue;
    }
    // The copy may already have its own unsent traces.
    const own = parsePosition((await copy.checkpoints(key)).get(key) ?? '');
    const unsent = await unsentTraces(source, position);
    const pending = [...(own?.pending ?? []), ...(unsent ?? [])];
    const read =
      unsent === null || pending.length > MAX_LISTED
        ? FROM_THE_START
        : { revision: own?.revision ?? (await copy.revision()), pending };
    translated.set(key, JSON.stringify({ ...read, sent: position.sent } satisfies StoredPosition));
  }
  return translated;
}

/** Returns null if the unsent traces are too many to list, or unknown. */
async function unsentTraces(store: TraceStore, position: ReadPosition): Promise<ReadPosition['pending'] | null> {
  const newest = await store.revision();
  if (position.revision > newest || !(await isSummarised(store))) {
    return null;
  }
  const { revision, traces } = await store.changes(position.revision, { limit: MAX_LISTED });
  return traces.length < MAX_LISTED && revision >= newest
    ? [...position.pending, ...traces.map(({ channel, txId, traceId }) => [channel, txId, traceId] as const)]
    : null;
}

/** Traces that wait for their summary are not among the changes yet. A read-only Elasticsearch store does not count them. */
async function isSummarised(store: TraceStore): Promise<boolean> {
  try {
    return (await store.refresh({ limit: 0 })).remaining === 0;
  } catch (error) {
    if (error instanceof StoreError && error.code === 'read_only') {
      return false;
    }
    throw error;
  }
}
