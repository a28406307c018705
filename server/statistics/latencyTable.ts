import { giveWay } from '#base/priority.ts';
import { percentilesOf } from '#store/core/statistics/durationSample.ts';
import { TIMED_STATES } from '#store/core/statistics/timedStates.ts';
import { sampleTraces } from '#store/sampleTraces.ts';
import type { CommitStages } from '#trace/commitStages.ts';
import type { TraceReader } from '#trace/reader.ts';
import type { TraceConditions } from '#trace/search/traceQuery.ts';
import { MAX_GROUPS } from '#trace/statistics.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { LatencyTable } from './schemas.ts';

type Store = Pick<TraceReader, 'traces' | 'countTraces' | 'block'>;

export const MAX_TABULATED = 10_000;
/** Limits the blocks that are read for the steps of a commit, which summaries lack. Each takes some milliseconds to assemble. */
export const MAX_TABULATED_BLOCKS = 300;

/** Mean and percentiles of each stage, by function. Unless the conditions name states, it covers the committed transactions. */
export async function latencyTable(store: Store, conditions: TraceConditions): Promise<LatencyTable> {
  const { total, traces } = await sampleTraces(store, { state: TIMED_STATES.total, ...conditions }, MAX_TABULATED);
  const commits = await commitsOfBlocks(store, traces);
  const groups = [...Map.groupBy(traces, (trace) => JSON.stringify([trace.chaincode, trace.function]))]
    .toSorted(([a, first], [b, second]) => second.length - first.length || (a < b ? -1 : 1))
    .slice(0, MAX_GROUPS);
  return { total, read: traces.length, functions: groups.map(([, own]) => columnOf(own, commits)) };
}

function columnOf(
  traces: readonly TraceSummary[],
  commits: ReadonlyMap<string, readonly CommitStages[]>,
): LatencyTable['functions'][number] {
  const [{ chaincode, function: name }] = traces as readonly [TraceSummary];
  const stage = (one: keyof TraceSummary['stages']) => figuresOf(traces.flatMap(({ stages }) => stages[one] ?? []));
  const split = traces.map((trace) => commits.get(blockOf(trace)) ?? []).filter(({ length }) => length > 0);
  // Each transaction contributes one duration per peer: that of its whole block, for which it had to wait.
  const part = (one: keyof CommitStages) => ({ ...figuresOf(split.flat().map((us) => us[one])), count: split.length });
  return {
    chaincode,
    function: name,
    count: traces.length,
    latency: {
      endorse: stage('endorse'),
      order: stage('order'),
      deliver: stage('deliver'),
      commit: stage('commit'),
      validation: part('validation'),
      readWriteCheck: part('readWriteCheck'),
      ledger: part('ledger'),
      total: figuresOf(traces.flatMap(({ durationUs }) => durationUs ?? [])),
    },
  };
}

function figuresOf(durations: readonly number[]) {
  const mean = durations.length === 0 ? null : Math.round(durations.reduce((sum, us) => sum + us) / durations.length);
  return { ...percentilesOf([durations]), mean };
}

const blockOf = ({ channel, block }: TraceSummary): string => `${channel} ${block?.number}`;

/** Returns each peer's commit times for the blocks of these traces, or for an even sample. Peers that were catching up do not count. */
async function commitsOfBlocks(store: Store, traces: readonly TraceSummary[]): Promise<Map<string, CommitStages[]>> {
  const blocks = [...new Map(traces.filter(({ block }) => block !== null).map((trace) => [blockOf(trace), trace]))];
  const step = Math.max(1, blocks.length / MAX_TABULATED_BLOCKS);
  const found = new Map<string, CommitStages[]>();
  for (let n = 0; n < Math.min(blocks.length, MAX_TABULATED_BLOCKS); n++) {
    const [name, { channel, block }] = blocks[Math.floor(n * step)]!;
    const commits = (await store.block(channel, block!.number))?.commits ?? [];
    found.set(
      name,
      commits.flatMap(({ catchUp, stagesUs }) => (catchUp ? [] : (stagesUs ?? []))),
    );
    await giveWay();
  }
  return found;
}
