import { listOf, readsOf } from '#store/core/keyUses.ts';
import type { Contents, WrittenValue } from '#trace/contents/contents.ts';
import type { KeyEntry, KeyState } from '#trace/keys/keyHistory.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import type { KeyReader } from '#trace/keys/keyReader.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import type { Trace } from '#trace/trace.ts';
import { type EarlierValue, MAX_EARLIER_VALUES, type TransactionContents } from './schemas.ts';

type ReadContents = (keys: readonly TraceKey[]) => Promise<readonly Contents[]>;
type Unknown = NonNullable<EarlierValue['unknown']>;
/** The write that a transaction followed; null if the key had no value, or why that is unknown. */
type Previous = KeyEntry | null | Unknown;

/** What a transaction did, with the value that each written key had before. */
export async function transactionContents(
  store: Pick<KeyReader, 'keyState'>,
  read: ReadContents,
  trace: Trace,
): Promise<TransactionContents> {
  const { channel, txId, block, code, readWriteSets: sets } = trace;
  if (block === null) {
    return { channel, txId, contents: null, missing: 'not_in_block' };
  }
  // An ID can be in the ledger twice. The trace is about one of the copies.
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
  const contents = {
    ...rest,
    outcome: code === 'VALID' ? 'applied' : code === null ? 'unknown' : 'failed',
    writes: writes.map((write, at) => Object.assign({ before: earlierValue(write, previous[at], earlier) }, write)),
    privateWrites: sets.flatMap((set) => listOf(set['collections'])).flatMap((one) => listOf(one['writes'])).length,
    otherChaincodes: sets
      .filter((set) => set.writes.length > 0 && !stored.has(set.namespace))
      .map((set) => set.namespace),
  } as const;
  return { channel, txId, contents };
}

function previousWrites(store: Pick<KeyReader, 'keyState'>, trace: Trace, own: Contents): Promise<Previous[]> {
  // Validation has checked that what a valid transaction read was still current, which gaps in the history cannot change.
  const proven = trace.code === 'VALID' ? readsOf(trace.readWriteSets) : [];
  const position = { block: own.block, index: own.txIndex };
  return Promise.all(
    own.writes.slice(0, MAX_EARLIER_VALUES).map(async ({ namespace, key }) => {
      if (isCutKey(key)) {
        return 'gap';
      }
      const version = proven.find((one) => one.namespace === namespace && one.key === key)?.version;
      return version === null
        ? null
        : previousIn(await store.keyState({ channel: own.channel, namespace, key }, position), version);
    }),
  );
}

/** @param proven the version that the key is known to have had, as `block:position` */
function previousIn({ version, gaps }: KeyState, proven: string | undefined): Previous {
  const isProven = version !== null && proven === `${version.block}:${version.index}`;
  // A new endorsement policy of the key is a version too, which keeps the value.
  const isLast = gaps.length === 0 && (proven === undefined || version !== null);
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
