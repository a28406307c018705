import { listOf } from '#trace/keys/recordedKeys.ts';
import { allTraces } from '#store/allTraces.ts';
import type { UserStore } from '#store/traceStore.ts';
import { CONFLICT_CODES, type Conflict, type WinningWrite } from '#diagnosis/advice/conflicts.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import type { TraceConditions } from '#trace/search/traceQuery.ts';
import type { Trace } from '#trace/trace.ts';
import { mapTraces, newestTraces } from './scope.ts';

/** Each conflict requires assembling a trace. */
export const MAX_CONFLICTS = 500;

interface Write extends Omit<WinningWrite, 'by'> {
  readonly txId: string | null;
}

/** Returns the newest conflicts with the writes that caused them, as shown on each trace's page. */
export async function readConflicts(store: UserStore, scope: TraceConditions): Promise<Conflict[]> {
  const items = await newestTraces(store, { ...scope, code: CONFLICT_CODES }, MAX_CONFLICTS);
  const found = await mapTraces(store, items, async (trace) => {
    const { channel, txId, chaincode } = trace;
    return { loser: { channel, txId, chaincode, function: trace.function }, writes: await writesOf(store, trace) };
  });
  const among = found.flatMap(({ loser: { channel }, writes }) =>
    writes.flatMap(({ txId }) => (txId === null ? [] : { channel, txId })),
  );
  const winners = new Map<string, WinningWrite['by']>();
  const distinct = [...new Map(among.map((key) => [nameOfTrace(key), key])).values()];
  for await (const page of allTraces(store, { among: distinct }, distinct.length)) {
    for (const winner of page) {
      winners.set(nameOfTrace(winner), winner);
    }
  }
  return found.map(({ loser, writes }) => ({
    loser,
    writes: writes.map(({ txId, ...write }) =>
      Object.assign(write, { by: winners.get(nameOfTrace({ channel: loser.channel, txId: txId ?? '' })) ?? null }),
    ),
  }));
}

async function writesOf(store: UserStore, trace: Omit<Trace, 'policy'>): Promise<Write[]> {
  const { conflictingWrites = [], hiddenWrite, readWriteSets } = trace;
  const own = trace.block?.number;
  if (conflictingWrites.length > 0) {
    return conflictingWrites.map(({ namespace, key, txId, block }) => ({
      namespace,
      collection: collectionOf(trace, key),
      key,
      txId,
      isInSameBlock: block === own,
    }));
  }
  if (hiddenWrite !== undefined) {
    const { key, block } = hiddenWrite;
    const set = readWriteSets.find(({ reads }) => reads.some((read) => read.key === key));
    return [
      {
        namespace: set?.namespace ?? trace.chaincode ?? '',
        collection: collectionOf(trace, key),
        key,
        txId: null,
        isInSameBlock: block === own,
      },
    ];
  }
  // If the block with the conflicting write was not collected, a peer's log may still name the key.
  const records = await store.records(trace);
  const logged = records.map(({ record }) => record.ftl.conflict).find((conflict) => conflict?.key !== undefined);
  if (logged?.key === undefined) {
    return [];
  }
  const { namespace = trace.chaincode ?? '', collection, key, committed, same_block: isInSameBlock } = logged;
  const byPosition = committed === undefined ? null : Number.parseInt(committed, 10) === own;
  return [{ namespace, collection, key, txId: null, isInSameBlock: isInSameBlock ?? byPosition }];
}

/** Undefined unless the key is the hash of a private one. */
function collectionOf({ readWriteSets }: Pick<Trace, 'readWriteSets'>, key: string): string | undefined {
  const name = readWriteSets
    .flatMap((set) => listOf(set['collections']))
    .find(({ reads }) => listOf(reads).some((read) => read['key_hash'] === key))?.['name'];
  return typeof name === 'string' ? name : undefined;
}
