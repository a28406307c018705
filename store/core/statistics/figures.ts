import { quantilesInPlace } from '#base/quantile.ts';
import { countOf } from '#trace/figures.ts';
import { isOfBlock } from '#trace/assemble/edges/edgeOutcome.ts';
import { formatTime } from '#base/timestamps.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import { isOwn } from '#trace/search/view.ts';
import { UNCOUNTED_STATES, type TxState } from '#trace/states.ts';
import {
  type FindingFigures,
  type FunctionFigures,
  MAX_GROUPS,
  type OrganizationFigures,
  type Statistics,
  type StatisticsQuery,
} from '#trace/statistics.ts';
import type { Finding } from '#trace/trace.ts';
import { type Durations, errorOf, latencyOf, percentilesOf } from './durationSample.ts';
import { type Bucket, callKey, CountTable, type Origin, recordOf, sumOf, type TraceCounts } from './traceCounts.ts';

// The last step of a statistics query: turns the loaded counts and durations into the answer, with its throughput, latency, calls, findings
// and breakdowns. A bucket is one step on the time axis.

type Call = Statistics['edges'][number];

const NO_VALUES = new Float64Array(0);

/** The counts and durations that were loaded for a query. */
interface Loaded {
  readonly bucketUs: number;
  readonly counts: TraceCounts;
  readonly durations: Durations;
}

/** Builds the answer. Traces without a start time are counted everywhere except in the buckets. */
export function figuresOf(query: StatisticsQuery, loaded: Loaded): Omit<Statistics, 'from' | 'to'> {
  const { by = [], view } = query;
  const { bucketUs, counts, durations } = loaded;
  const calls = callsOf(loaded);
  const findings = findingsOf(loaded);
  const breakdown = {
    ...(by.includes('function') && { function: functionsOf(loaded, view) }),
    ...(by.includes('organization') && { organization: organizationsOf(loaded, query) }),
    ...(by.includes('node') && { node: nodesOf(calls, durations) }),
    ...(by.includes('finding') && { finding: findings }),
  };
  return {
    bucketUs,
    throughput: inTime(counts.states.rows)
      .filter(([, states]) => sumOf(states) > 0)
      .map(([bucket, states]) => ({
        at: formatTime(bucket * bucketUs),
        outcomes: recordOf(counts.outcomes.row(bucket)),
        states: recordOf(states),
      })),
    outcomes: recordOf(counts.outcomes.totals()),
    states: recordOf(counts.states.totals()),
    latency: latencyOf(durations),
    findings: findings.map(({ code, severity, count }) => ({ code, severity, count })),
    edges: calls,
    ...(by.length > 0 && { breakdown }),
  };
}

/** Returns the calls, sorted by trace point, caller and callee. */
function callsOf({ counts, durations }: Loaded): Call[] {
  const failed = counts.calls.row(true);
  const totals = counts.calls.totals();
  return [...totals.keys()].toSorted().map((key) => {
    const [point = '', from = '', to = ''] = key.split('\0');
    const values = durations.calls.get(key) ?? NO_VALUES;
    const medianUs = quantilesInPlace(values, [0.5])[0] ?? null;
    const error = errorOf(values.length, durations.size[isOfBlock({ point }) ? 'everyWithBlock' : 'every']);
    return Object.assign({ point, from, to, count: totals.get(key)!, errors: failed.get(key) ?? 0, medianUs }, error);
  });
}

/** Hidden and unknown functions of a chaincode share a group. */
function functionsOf(loaded: Loaded, view: StatisticsQuery['view']): FunctionFigures[] {
  const isShown = (starter: string | null) => view === undefined || isOwn(view, starter);
  const withHiddenFunctions = new Set(
    sizesOf(loaded.counts.origins).flatMap(([origin, count]) => {
      const [chaincode, , starter] = JSON.parse(origin) as Origin;
      return count === 0 || isShown(starter) ? [] : [chaincode];
    }),
  );
  return groupsOf(loaded, ([chaincode, name, starter]) => ({
    chaincode,
    function: isShown(starter) ? name : null,
  })).map((group) =>
    group.function === null && group.chaincode !== null && withHiddenFunctions.has(group.chaincode)
      ? Object.assign(group, { hidden: ['function'] as const })
      : group,
  );
}

/** The functions of an organisation are listed only if the view shows them. */
function organizationsOf(loaded: Loaded, { topFunctions, view }: StatisticsQuery): OrganizationFigures[] {
  const groups = groupsOf(loaded, ([, , msp]) => ({ msp }));
  if (topFunctions === undefined) {
    return groups;
  }
  const decided = Array.from(
    loaded.counts.origins.rows,
    ([origin, states]) => [origin, countOf('decided', recordOf(states))] as const,
  );
  const functions = largest(decided, Infinity).flatMap(([origin, count]) => {
    const [chaincode, name, starter] = JSON.parse(origin) as Origin;
    const isShown = chaincode !== null && name !== null && (view === undefined || isOwn(view, starter));
    return isShown ? { starter, figures: { chaincode, function: name, count } } : [];
  });
  const byStarter = Map.groupBy(functions, ({ starter }) => starter);
  const topOf = (msp: string | null) => (byStarter.get(msp) ?? []).slice(0, topFunctions).map(({ figures }) => figures);
  return groups.map((group) => Object.assign(group, { topFunctions: topOf(group.msp) }));
}

/** Returns the largest groups of traces. @param groupOf returns the names that identify the group of an origin */
function groupsOf<Names extends object>({ counts, durations }: Loaded, groupOf: (origin: Origin) => Names) {
  const keyOf = (origin: string) => JSON.stringify(groupOf(JSON.parse(origin) as Origin));
  const groups = new CountTable<string, TxState>().addAll(counts.origins, keyOf);
  groups.rows.forEach((states) => UNCOUNTED_STATES.forEach((state) => states.delete(state)));
  const origins = Map.groupBy(counts.origins.rows.keys(), keyOf);
  return largest(sizesOf(groups)).map(([key, count]) => {
    const states = recordOf(groups.row(key));
    const figures = { count, submitted: countOf('decided', states), failed: countOf('failed', states), states };
    return Object.assign(JSON.parse(key) as Names, figures, { latency: latencyOf(durations, origins.get(key)) });
  });
}

/** Returns the nodes that endorsed or committed, starting with the node that has the most transactions. */
function nodesOf(calls: readonly Call[], durations: Durations) {
  const byNode = Map.groupBy(calls, ({ to }) => to);
  const callsTo = (node: string, point: string) => byNode.get(node)?.filter((call) => call.point === point) ?? [];
  const sum = (own: readonly Call[], name: 'count' | 'errors') => own.reduce((total, call) => total + call[name], 0);
  const percentiles = (own: readonly Call[], every: number) => {
    const lists = own.map(({ point, from, to }) => durations.calls.get(callKey(point, from, to)) ?? NO_VALUES);
    const { count: _sampled, ...figures } = percentilesOf(lists, every);
    return figures;
  };
  const sizeOf = (node: string) => Math.max(...['endorse', 'commit'].map((at) => sum(callsTo(node, at), 'count')));
  return largest(byNode.keys().map((node) => [node, sizeOf(node)] as const)).map(([node]) => {
    const [endorse, commit] = [callsTo(node, 'endorse'), callsTo(node, 'commit')];
    return {
      node,
      endorse: {
        count: sum(endorse, 'count'),
        errors: sum(endorse, 'errors'),
        ...percentiles(endorse, durations.size.every),
      },
      commit: { count: sum(commit, 'count'), ...percentiles(commit, durations.size.everyWithBlock) },
    };
  });
}

/** Returns the figures of each kind of finding, starting with the most frequent kind. */
function findingsOf({ counts, bucketUs }: Loaded): FindingFigures[] {
  return largest(sizesOf(counts.findingTimes), Infinity).map(([kind, total]) => {
    const [code, severity] = kind.split(' ') as [FindingCode, Finding['severity']];
    const times = inTime(counts.findingTimes.row(kind)).filter(([, count]) => count > 0);
    return {
      code,
      severity,
      count: total,
      times: times.map(([bucket, count]) => ({ at: formatTime(bucket * bucketUs), count })),
      organizations: largest(counts.findingStarters.row(kind)).map(([msp, count]) => ({ msp, count })),
      identities: largest(counts.findingIdentities.row(kind)).map(([id, count]) => ({ id, count })),
    };
  });
}

const sizesOf = ({ rows }: CountTable<string, unknown>) =>
  Array.from(rows, ([key, columns]) => [key, sumOf(columns)] as const);

const inTime = <Value>(buckets: ReadonlyMap<Bucket, Value>) =>
  [...buckets].filter((entry): entry is [number, Value] => entry[0] !== null).toSorted(([a], [b]) => a - b);

function largest<Key extends string | null>(counts: Iterable<readonly [Key, number]>, limit = MAX_GROUPS) {
  return [...counts]
    .filter(([, count]) => count > 0)
    .toSorted(([a, first], [b, second]) => second - first || ((a ?? '') < (b ?? '') ? -1 : 1))
    .slice(0, limit);
}
