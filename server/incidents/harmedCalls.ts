import type { AffectedTransaction } from '#diagnosis/basics/incident.ts';
import type { TraceSearch } from '#trace/reader.ts';

const MAX_CALLS = 200;

/** The affected transactions that are still stored, oldest first. Of a long list, it reads an even sample with both ends. */
export async function harmedCalls(store: TraceSearch, affected: readonly AffectedTransaction[]) {
  const step = Math.ceil(affected.length / (MAX_CALLS - 1));
  const among = affected.filter((_, index) => index % step === 0 || index === affected.length - 1);
  return among.length === 0 ? [] : (await store.traces({ among, order: 'asc', limit: MAX_CALLS })).items;
}
