import { listOf } from '#trace/keys/recordedKeys.ts';
import { readsOf } from '#store/core/keyUses.ts';
import type { Contents, WrittenValue } from '#trace/record/contents.ts';
import type { KeyEntry, KeyState, Position } from '#trace/keys/keyHistory.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import type { KeyReader } from '#trace/keys/keyReader.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import type { Trace } from '#trace/trace.ts';
import type { RequestContext } from '../http/operation.ts';
import type { ContentsContext } from './contentsAccess.ts';
import { type EarlierValue, MAX_EARLIER_VALUES, type TransactionContents } from './schemas.ts';

type ReadContents = (keys: readonly TraceKey[]) => Promise<readonly Contents[]>;
type Unknown = NonNullable<EarlierValue['unknown']>;
/** The write that preceded a transaction; null if the key had no value, or the reason why it is unknown. */
type Previous = KeyEntry | null | Unknown;

/** What a transaction did and moved. @throws ApiProblem `audit_trail_unavailable` */
export async function transactionContents({ store, contents }: RequestContext & ContentsContext, trace: Trace) {
  const found = await effectsOf(store, (keys) => contents.read(store, keys), trace);
  return { ...found, transfers: await contents.transfers(store, trace, found) };
}

/** What a transaction did, with the value that each written key had before. */
async function effectsOf(
  store: Pick<KeyReader, 'keyState'>,
  read: ReadContents,
  trace: Trace,
): Promise<TransactionContents> {
  const { channel, txId, block, code, readWriteSets: sets } = trace;
  if (block === null) {
    return { channel, txId, contents: null, missing: 'not_in_block' };
  }
  // Match the position too, because a transaction ID can be in the ledger twice, and the trace describes only one of the two.
  const own = (await read([{ channel, txId }])).find(
    (one) => one.block === block.number && one.txIndex === (block.index ?? one.txIndex),
  );
  if (own === undefined) {
    return {
      channel,
      txId,
      contents: null,
      missing: trace.hidden?.includes('readWriteSets') ? 'hidden' : 'not_stored',
    };
  }
  const { channel: _channel, txId: _txId, msp: _msp, time: _time, writes, ...rest } = own;
  const previous = await previousWrites(store, trace, own);
  const ids = new Set(previous.flatMap((one) => (typeof one === 'object' && one !== null ? one.txId : [])));
  const earlier = await read([...ids].map((id) => ({ channel, txId: id })));
  const stored = new Set(writes.map(({ namespace }) => namespace));
  const policies = sets.flatMap(({ namespace, metadata_writes: keys }) =>
    listOf(keys).map(({ key }) => ({ namespace, key: String(key) })),
  );
  const contents = {
    ...rest,
    outcome: code === 'VALID' ? 'applied' : code === null ? 'unknown' : 'failed',
    writes: writes.map((write, at) => Object.assign({ before: earlierValue(write, previous[at], earlier) }, write)),
    ...(policies.length > 0 && { policies }),
    privateWrites: sets.flatMap((set) => listOf(set['collections'])).flatMap((one) => listOf(one['writes'])).length,
    otherChaincodes: sets
      .filter((set) => set.writes.length > 0 && !stored.has(set.namespace))
      .map((set) => set.namespace),
  } as const;
  return { channel, txId, contents };
}

/** The value before a write is the value that the transaction read. For a blind write, it is the ledger's value at that position. */
function previousWrites(store: Pick<KeyReader, 'keyState'>, trace: Trace, own: Contents): Promise<Previous[]> {
  const reads = readsOf(trace.readWriteSets);
  // Only these codes prove an endorsement. With any other, a transaction could claim to have read a version that never existed.
  const isEndorsed = trace.code === 'VALID' || trace.code === 'MVCC_READ_CONFLICT';
  const position = { block: own.block, index: own.txIndex };
  return Promise.all(
    own.writes.slice(0, MAX_EARLIER_VALUES).map(async ({ namespace, key }) => {
      if (isCutKey(key)) {
        return 'gap';
      }
      const version = reads.find((one) => one.namespace === namespace && one.key === key)?.version;
      if (version === null) {
        return null;
      }
      const before = version === undefined || trace.code === 'VALID' ? position : positionAfter(version);
      const state = before && (await store.keyState({ channel: own.channel, namespace, key }, before));
      return state === null ? 'gap' : previousIn(state, version, isEndorsed);
    }),
  );
}

function positionAfter(version: string): Position | null {
  const [, block, index] = /^(\d{1,10}):(\d{1,10})$/.exec(version) ?? [];
  return block === undefined ? null : { block: Number(block), index: Number(index) + 1 };
}

/** @param read the version that the transaction read, as `block:position`. It is certain even if the history has gaps */
function previousIn({ version, gaps }: KeyState, read: string | undefined, isEndorsed: boolean): Previous {
  const isProven = version !== null && read === `${version.block}:${version.index}`;
  // The last write counts even if a later version was read, because a policy change creates a version with the same value.
  const isLast = gaps.length === 0 && (read === undefined || (isEndorsed && version !== null));
  if (isProven || isLast) {
    return version;
  }
  return gaps.some(({ kind }) => kind === 'hidden') ? 'hidden' : 'gap';
}

function earlierValue(
  { namespace, key }: WrittenValue,
  previous: Previous | undefined,
  all: readonly Contents[],
): EarlierValue {
  if (previous === null) {
    return { value: null };
  }
  if (typeof previous !== 'object') {
    return { unknown: previous ?? 'limit' };
  }
  const { txId, block, index, action } = previous;
  const writtenBy = { txId, block, index };
  if (action === 'delete') {
    return { value: null, writtenBy };
  }
  const write = all
    .find((one) => one.txId === txId && one.block === block && one.txIndex === index)
    ?.writes.find((one) => one.namespace === namespace && one.key === key);
  return write === undefined ? { unknown: 'not_stored', writtenBy } : { value: write.value, writtenBy };
}
