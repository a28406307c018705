import type { Incident, IncidentReport } from '#diagnosis/basics/incident.ts';
import { MAX_PAUSE_MS, type Stall } from './availability.ts';
import { isFailed } from '#trace/states.ts';
import type { TraceSearch } from '#trace/reader.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { harmedCalls } from '../incidents/harmedCalls.ts';

/** Fewer calls, or a shorter time, also fit between two blocks of a working channel. The report's definition names both limits. */
const [MIN_CALLS, MIN_STALL_MS] = [3, 10_000];
/** Transactions overtake each other, so this many are compared to find the nearest commit. */
const NEIGHBOURS = 10;

/** The periods in which an incident failed or held up calls while their channel committed nothing valid. */
export async function commitStalls(store: TraceSearch, report: IncidentReport, incident: Incident): Promise<Stall[]> {
  // A channel works as intended when it refuses a revoked client or a conflicting write.
  const isIntended = incident.kind === 'certificate_revoked' || incident.kind === 'conflict_storm';
  const harmed = isIntended ? [] : await harmedCalls(store, report.affected.get(incident.id) ?? []);
  const blocked = harmed.filter(
    ({ state, durationUs }) => isFailed(state) || (state === 'valid' && (durationUs ?? 0) >= MIN_STALL_MS * 1000),
  );
  const end = Date.parse(incident.to ?? report.at ?? incident.from);
  const stalls: Stall[] = [];
  for (const [channel, calls] of Map.groupBy(blocked, (one) => one.channel)) {
    let left = calls.flatMap(({ startedAt }) => (startedAt === null || channel === '' ? [] : Date.parse(startedAt)));
    while (left.length >= MIN_CALLS) {
      const [first, time] = [left[0]!, new Date(left[0]!).toISOString()];
      const next = Math.min(end, ...(await commitTimes(store, { channel, from: time, order: 'asc' })));
      const run = left.filter((at) => at < next);
      if (run.length >= MIN_CALLS) {
        const from = Math.max(first, ...(await commitTimes(store, { channel, to: time, order: 'desc' })));
        stalls.push({ channel, incident: incident.id, from, to: Math.min(next, run.at(-1)! + MAX_PAUSE_MS) });
      }
      left = left.filter((at) => at >= Math.max(next, first + 1000));
    }
  }
  return stalls.filter(({ from, to }) => to - from >= MIN_STALL_MS);
}

/** A transaction with an unknown outcome may have been committed, so it ends a stall too. */
async function commitTimes(store: TraceSearch, query: TraceQuery): Promise<number[]> {
  const { items } = await store.traces({ ...query, state: ['valid', 'unknown'], limit: NEIGHBOURS });
  return items.map(({ startedAt, endedAt }) => Date.parse(endedAt ?? startedAt!));
}
