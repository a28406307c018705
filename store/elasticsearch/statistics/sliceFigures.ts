import type { TxState } from '#trace/states.ts';
import { STAGE_NAMES } from '#trace/trace.ts';
import { DurationSample, sampleBound, type SampleSize } from '../../core/statistics/durationSample.ts';
import { bucketAt } from '../../core/statistics/slices.ts';
import { originKey, TraceCounts } from '../../core/statistics/traceCounts.ts';
import { storedState } from '../migrations/olderDocuments.ts';
import { edgeOfCall, edgesOf, type OwnEdges } from '../ownEdges.ts';
import type { BlockEdgeReader } from './blockEdgeReader.ts';
import { has, known, type TraceSet } from './traceSet.ts';

export const OUTCOME = ['code', 'state'] as const;
export type Outcome = [code: string, state: TxState | null];
const KIND = [...OUTCOME, 'chaincode', 'function'] as const;
type Kind = [...Outcome, chaincode: string | null, name: string | null];
const DURATIONS = [...STAGE_NAMES.map((name) => `stages.${name}`), 'duration'];

export function outcomeOf([stored, state]: readonly [...Outcome, ...unknown[]]): {
  code: string | null;
  state: TxState;
} {
  const code = stored === 'NONE' ? null : stored;
  return { code, state: storedState(state, code) };
}

export async function kindsOf(traces: TraceSet, bucketUs: number): Promise<TraceCounts> {
  const time = { histogram: { field: 'started', interval: bucketUs } };
  const withFindings = traces.where(has('findingKinds'));
  const [outcomes, kinds, times, starters, identities] = await Promise.all([
    traces.groups<[...Outcome, time: number]>([...OUTCOME, time]),
    traces.groupsByStarter<Kind>(KIND),
    withFindings.groups<[kind: string, time: number]>(['findingKinds', time]),
    withFindings.groupsByStarter<[kind: string]>(['findingKinds']),
    withFindings.groups<[kindAndId: string]>([known('findingIdentities')]),
  ]);
  const counts = new TraceCounts();
  outcomes.forEach(({ key, doc_count: count }) => counts.addOutcome(bucketAt(key[2], bucketUs), outcomeOf(key), count));
  for (const [key, starter, count] of kinds) {
    counts.origins.add(originKey(key[2], key[3], starter), outcomeOf(key).state, count);
  }
  times.forEach(({ key, doc_count: count }) => counts.findingTimes.add(key[0], bucketAt(key[1], bucketUs), count));
  starters.forEach(([[kind], starter, count]) => counts.findingStarters.add(kind, starter, count));
  for (const { key, doc_count: count } of identities) {
    const [kind = '', id = ''] = key[0].split('\0');
    counts.findingIdentities.add(kind, id, count);
  }
  return counts;
}

export async function callsOf(traces: TraceSet, blockEdges: BlockEdgeReader): Promise<TraceCounts> {
  const [own, calls, ofBlocks] = await Promise.all([
    traces.groups<[call: string]>([known('calls')]),
    traces.edges().groups<[call: string, hasFailed: boolean]>([known('edges.key'), 'edges.failed']),
    blockEdges.byShape(traces),
  ]);
  const counts = new TraceCounts();
  for (const {
    key: [call],
    doc_count: count,
  } of own) {
    const { key, failed } = edgeOfCall(call);
    counts.calls.add(failed, key, count);
  }
  calls.forEach(({ key: [call, hasFailed], doc_count: count }) => counts.calls.add(hasFailed, call, count));
  for (const [edges, count] of ofBlocks) {
    counts.blockCalls += edges.calls.length * count;
    edges.calls.forEach((call, n) => counts.calls.add(edges.failed[n]!, call, count));
  }
  return counts;
}

/** Reads durations with aggregations, which cost the cluster much less than returning each summary as a hit. */
export async function sampleOf(
  chosen: TraceSet,
  blockEdges: BlockEdgeReader,
  size: SampleSize,
): Promise<DurationSample> {
  const [traces, own, calls, ofBlocks] = await Promise.all([
    chosen.groupsByStarter<[...Kind, ...durations: number[]]>([...KIND, ...DURATIONS]),
    chosen.where(has('callUs')).values('calls', 'callUs'),
    chosen.edges().groups<[call: string, us: number | null]>([known('edges.key'), 'edges.us']),
    blockEdges.withDurations(size.everyWithBlock === size.every ? chosen : oneIn(chosen, size.everyWithBlock)),
  ]);
  const sample = new DurationSample();
  for (const [key, starter, count] of traces) {
    const origin = originKey(key[2], key[3], starter);
    for (let n = 0; n < count; n++) {
      sample.addTrace(origin, outcomeOf(key).state, key.slice(KIND.length) as number[]);
    }
  }
  const add = (call: string, us: number, count: number) => {
    const group = sample.calls.groupOf(call);
    for (let n = us < 0 ? 0 : count; n > 0; n--) {
      sample.calls.add(group, us);
    }
  };
  own.flatMap((fields) => edgesOf(fields as OwnEdges)).forEach(({ key, us = -1 }) => add(key, us, 1));
  calls.forEach(({ key: [call, us], doc_count: count }) => add(call, us ?? -1, count));
  ofBlocks.forEach(([edges, count]) => edges.calls.forEach((call, n) => add(call, edges.us[n]!, count)));
  return sample;
}

export const oneIn = (traces: TraceSet, every: number): TraceSet =>
  every === 1 ? traces : traces.where(inSample(every));

export const inSample = (every: number) => ({
  range: { traceId: { lt: sampleBound(every).toString(16).padStart(12, '0') } },
});
