import { z } from 'zod';
import { giveWay } from '#base/priority.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { TraceConditions, TraceKey } from '#trace/search/traceQuery.ts';
import type { Trace } from '#trace/trace.ts';
import { asUtc, given } from '../http/given.ts';
import { Iso } from '../http/schemas.ts';
import { STRICT } from '../names/nameNotices.ts';

export const ScopeQuery = z.strictObject({
  from: Iso.optional(),
  to: Iso.optional(),
  channel: z.string().max(249).optional(),
  ...STRICT,
});

/** The transactions to analyse. A limited user gets only their own organisations' transactions, because other keys are hidden. */
export function scopeOf(store: UserStore, { from, to, channel }: z.output<typeof ScopeQuery>): TraceConditions {
  const startedBy = store.visibility?.organizations ?? undefined;
  return given({ from: from && asUtc(from), to: to && asUtc(to), channel, startedBy });
}

export const newestTraces = async (store: UserStore, conditions: TraceConditions, limit: number) =>
  (await store.traces({ ...conditions, sort: 'startedAt', order: 'desc', limit })).items;

const AT_ONCE = 32;

/** Assembles traces a few at a time, and lets other requests run in between. Traces that retention has just deleted are left out. */
export async function mapTraces<T>(
  store: UserStore,
  keys: readonly TraceKey[],
  map: (trace: Omit<Trace, 'policy'>) => T | Promise<T>,
): Promise<T[]> {
  const results: T[] = [];
  for (let first = 0; first < keys.length; first += AT_ONCE) {
    await giveWay();
    const some = keys.slice(first, first + AT_ONCE);
    const traces = await Promise.all(
      some.map(({ channel, txId }) => store.trace({ channel, txId }, { withoutPolicyLookups: true })),
    );
    results.push(...(await Promise.all(traces.filter((trace) => trace !== null).map(async (trace) => map(trace)))));
  }
  return results;
}
