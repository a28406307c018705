import type { UserStore } from '#store/traceStore.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { Text } from '#trace/texts/text.ts';
import type { FindingSubject } from '../journal/subjects.ts';
import type { Gap, Report, WorthALookQuery } from './schemas.ts';

export const MAX_TRANSACTIONS = 20;

/** The period in UTC, and the place. A source may ignore the place, because the list filters by it again. */
export type Scope = Pick<WorthALookQuery, 'from' | 'to' | 'channel' | 'chaincode'>;

/** A report as its source gives it. It is plain data, because it may pass between threads. */
export interface Found
  extends Pick<Report, 'at' | 'channel' | 'chaincode' | 'transactionCount' | 'payments' | 'path' | 'rule'> {
  readonly text: Text;
  readonly notes?: readonly Text[];
  readonly transactions: readonly { readonly channel: string; readonly txId: string; readonly note?: Text }[];
  /** The subject that decisions about it have on another page, or else what its ID is made of. */
  readonly identity: FindingSubject | { readonly key: readonly unknown[]; readonly usesContents: boolean };
  /** What `rule` selects. Every draft gets a warning, unless its source says here that it is exact. */
  readonly selects?: 'exact' | Text;
  readonly isRoutine?: boolean;
  /** Another report already mentions it, so it is listed only to show the decisions about it. */
  readonly isAside?: boolean;
}

export interface Lack {
  readonly kind: Gap['kind'];
  readonly text: Text;
}

export interface SourceResult {
  /** The strongest first. */
  readonly found: readonly Found[];
  readonly lacks: readonly Lack[];
}

export const partial = (text: Text): Lack => ({ kind: 'partial', text });

/** Whether something that lasted from `first` to `last` touches the period. */
export const isInPeriod = ({ from, to }: Scope, first: string, last = first): boolean =>
  !(Date.parse(last) < Date.parse(from ?? '') || Date.parse(first) >= Date.parse(to ?? ''));

export const latestOf = (times: readonly string[]): string =>
  times.reduce((a, b) => (Date.parse(b) > Date.parse(a) ? b : a));

type Listed = Pick<Found, 'transactions' | 'transactionCount'>;

/** Lists the first transactions. Several transfers or writes of one transaction count once. */
export function listed(all: readonly { readonly channel: string; readonly txId: string }[]): Listed {
  const distinct = [...new Map(all.map(({ channel, txId }) => [`${channel} ${txId}`, { channel, txId }])).values()];
  return { transactions: distinct.slice(0, MAX_TRANSACTIONS), transactionCount: distinct.length };
}

/** The latest transactions of a search. It counts no further, because that work would grow with the store. */
export async function searched(store: UserStore, query: TraceQuery): Promise<Listed & { readonly at?: string }> {
  const { items, next } = await store.traces({ ...query, sort: 'startedAt', order: 'desc', limit: MAX_TRANSACTIONS });
  const at = items[0]?.startedAt;
  return { ...listed(items), ...(next !== null && { transactionCount: null }), ...(typeof at === 'string' && { at }) };
}
