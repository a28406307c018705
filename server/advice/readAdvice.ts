import { giveWay } from '#base/priority.ts';
import { scanTransactions } from '#store/scanTransactions.ts';
import type { UserStore } from '#store/traceStore.ts';
import {
  ADVICE_KINDS,
  type Advice,
  type AdviceKind,
  type AdviceOf,
  type Unchecked,
  type AdviceResult,
} from '#diagnosis/advice/advice.ts';
import { batchAdvice } from '#diagnosis/advice/batchAdvice.ts';
import { deltasAdvice, isUpdate, kindOfValue } from '#diagnosis/advice/deltasAdvice.ts';
import { indexAdvice, type QueryingTrace } from '#diagnosis/advice/indexAdvice.ts';
import {
  byPosition,
  keyId,
  type OrderedTransaction,
  orderedTransaction,
} from '#diagnosis/advice/orderedTransaction.ts';
import { staleReadsOf } from '#diagnosis/advice/staleReads.ts';
import { reorderAdvice } from '#diagnosis/advice/reorderAdvice.ts';
import { slowEndorsers } from '#diagnosis/advice/slowEndorser.ts';
import { submittedQueries } from '#diagnosis/advice/submittedQueries.ts';
import type { TraceConditions } from '#trace/search/traceQuery.ts';
import type { ContentsAccess } from '../contents/contentsAccess.ts';
import { mapTraces, newestTraces } from './scope.ts';
import { UNCOUNTED_STATES } from '#trace/states.ts';

export const MAX_TRANSACTIONS = 10_000;
/** Trace summaries lack the duration of each endorser, so up to this many full traces are assembled. */
export const MAX_ENDORSED = 100;
const MAX_VALUES = 20;

export interface AdviceReport {
  readonly analysed: number;
  readonly isCut: boolean;
  readonly since: string | null;
  readonly items: readonly Advice[];
  readonly unchecked: readonly Unchecked[];
}

/** Applies all rules to the newest transactions. Rules about blocks and keys apply to each channel separately. */
export async function readAdvice(
  store: UserStore,
  contents: ContentsAccess,
  scope: TraceConditions,
): Promise<AdviceReport> {
  const newestFirst: OrderedTransaction[] = [];
  const { scanned, isCut } = await scanTransactions(
    store,
    { ...scope, not: { state: ['query', ...UNCOUNTED_STATES, 'rejected', 'lost'] }, sort: 'startedAt', order: 'desc' },
    { max: MAX_TRANSACTIONS },
    (page) => void newestFirst.push(...page.flatMap(({ summary, keys }) => orderedTransaction(summary, keys) ?? [])),
  );
  const items: Advice[] = [];
  const unchecked: Unchecked[] = [];
  const note = (kind: AdviceKind, channel: string | null, result: AdviceResult<AdviceKind>) =>
    typeof result === 'string' ? unchecked.push({ kind, channel, reason: result }) : items.push(...result);

  const isPart = scope.startedBy !== undefined;
  for (const [channel, own] of Map.groupBy(newestFirst, ({ summary }) => summary.channel)) {
    const all = own.toSorted(byPosition);
    const stale = staleReadsOf(all);
    const configs = (await store.channelHistory(channel))?.configs ?? [];
    note('batch', channel, isPart ? 'hidden' : batchAdvice(all, configs));
    await giveWay();
    note('reorder', channel, isPart ? 'hidden' : reorderAdvice(all, stale));
    note('submitted_queries', channel, submittedQueries(all));
    const deltas = deltasAdvice(all, stale);
    const judge = (advice: AdviceOf<'deltas'>) => withKindOfValue(store, contents, advice, all);
    note('deltas', channel, typeof deltas === 'string' ? deltas : await Promise.all(deltas.map(judge)));
  }
  if (newestFirst.length === 0) {
    for (const kind of ['batch', 'reorder', 'submitted_queries', 'deltas'] as const) {
      note(kind, null, scanned === 0 ? 'too_few' : 'no_blocks');
    }
  }
  note('slow_endorser', null, await slowEndorsersOf(store, scope));
  note('index', null, indexAdvice(await eventsOf(store, scope), await withoutIndex(store, scope)));
  return {
    analysed: newestFirst.length,
    isCut,
    since: newestFirst.findLast(({ summary }) => summary.startedAt !== null)?.summary.startedAt ?? null,
    items: items.toSorted(byKind),
    unchecked: unchecked.toSorted(byKind),
  };
}

const byKind = (a: { kind: AdviceKind }, b: { kind: AdviceKind }): number =>
  ADVICE_KINDS.indexOf(a.kind) - ADVICE_KINDS.indexOf(b.kind);

async function withKindOfValue(
  store: UserStore,
  contents: ContentsAccess,
  advice: AdviceOf<'deltas'>,
  all: readonly OrderedTransaction[],
): Promise<AdviceOf<'deltas'>> {
  const id = keyId(advice);
  const updates = all.filter((one) => isUpdate(one, id)).slice(-MAX_VALUES);
  const found = await contents.read(
    store,
    updates.map(({ summary: { channel, txId } }) => ({ channel, txId })),
  );
  const writes = found.flatMap((one) => one.writes).filter((write) => keyId(write) === id);
  return { ...advice, value: kindOfValue(writes.flatMap(({ value }) => value ?? [])) };
}

async function slowEndorsersOf(store: UserStore, scope: TraceConditions): Promise<AdviceResult<'slow_endorser'>> {
  const items = await newestTraces(
    store,
    { ...scope, not: { state: ['query', ...UNCOUNTED_STATES, 'rejected', 'in_progress'] } },
    MAX_ENDORSED,
  );
  return slowEndorsers(await mapTraces(store, items, ({ channel, txId, edges }) => ({ channel, txId, edges })));
}

async function withoutIndex(store: UserStore, scope: TraceConditions): Promise<QueryingTrace[]> {
  const items = await newestTraces(store, { ...scope, finding: 'unindexed_query' }, MAX_ENDORSED);
  return mapTraces(store, items, ({ channel, txId, startedAt, richQueries }) => ({
    channel,
    txId,
    startedAt,
    richQueries,
  }));
}

/** A peer's warning names no channel, so only the time range applies. */
async function eventsOf(store: UserStore, { from, to }: TraceConditions) {
  const [start, end] = [from ? Date.parse(from) : -Infinity, to ? Date.parse(to) : Infinity];
  return (await store.nodes())
    .flatMap(({ events }) => events)
    .filter((event) => Date.parse(event.to) >= start && Date.parse(event.from) < end);
}
