import { valuesOf } from '#store/core/searchQuery.ts';
import type { UserStore } from '#store/traceStore.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import type { SearchTerm, TraceQuery } from '#trace/search/traceQuery.ts';
import type { KnownChannel } from '#trace/topology/summaries.ts';
import { requiredTerms } from '#trace/search/requiredTerms.ts';

/** The channels in which a search can find blocks. */
export interface SearchedChannels {
  /** All of them, unless FTL has seen the searched chaincode in only some. */
  readonly own: readonly KnownChannel[];
  /** Nothing shows the chaincode in these channels, but their missing blocks could hold both its definition and its calls. */
  readonly others: readonly KnownChannel[];
}

const isExcludedBy = (name: string, { channel, not }: SearchTerm): boolean =>
  valuesOf(channel)?.includes(name) === false || valuesOf(not?.channel)?.includes(name) === true;

export async function searchedChannels(store: UserStore, query: TraceQuery): Promise<SearchedChannels> {
  const terms = requiredTerms(query);
  const all = (await store.channels()).filter(
    ({ channel }) => channel !== '' && !terms.some((term) => isExcludedBy(channel, term)),
  );
  const chaincodes = terms.map(({ chaincode }) => valuesOf(chaincode)).find((names) => names !== null) ?? null;
  if (all.length < 2 || chaincodes === null || chaincodes.some((name) => SYSTEM_CHAINCODES.has(name))) {
    return { own: all, others: [] };
  }
  const isSeen = await Array.fromAsync(all, ({ channel }) => hasChaincode(store, channel, chaincodes));
  return isSeen.includes(true)
    ? { own: all.filter((_, n) => isSeen[n]), others: all.filter((_, n) => !isSeen[n]) }
    : { own: all, others: [] };
}

/** Whether one of the chaincodes was defined, approved or called in the channel. */
async function hasChaincode(store: UserStore, channel: string, names: readonly string[]): Promise<boolean> {
  const history = await store.channelHistory(channel);
  return (
    [...(history?.definitions ?? []), ...(history?.approvals ?? [])].some(({ value }) => names.includes(value.name)) ||
    (await store.countTraces({ channel, chaincode: names }, 1)) > 0
  );
}
