import { estimatorOf, type Sample, sampleTraces } from '#store/sampleTraces.ts';
import { compareGroups, FALSE_ALARM_RATE, MIN_DIFFERENCE } from '#trace/differences/compareGroups.ts';
import { latencyMapOf } from '#trace/differences/latencyMap.ts';
import { DIMENSIONS } from '#trace/differences/schemas.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { asUtc, given } from '../http/given.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { unknownNamesOfSearch } from '../names/knownNames.ts';
import { noticesOf } from '../names/nameNotices.ts';
import { contentsNotices } from '../traces/contentsNotices.ts';
import { readTraceQuery } from '../traces/traceConditions.ts';
import { withValues } from './comparedValues.ts';
import { Differences, DifferencesQuery, LatencyMapAnswer, LatencyMapQuery } from './schemas.ts';
import { MAX_COMPARED, selectArea, selectSearch, timedOf } from './selection.ts';

export const MAX_MAPPED = 10_000;

const sampled = (most: number) =>
  `Above ${most.toLocaleString('en')} transactions, FTL reads a sample spread over the time range.`;

const counted = ({ total, traces, isEstimated }: Omit<Sample, 'slices'>) => ({
  total,
  read: traces.length,
  ...(isEstimated && { isEstimated }),
});

type Context = RequestContext & ContentsContext;

/** Without these notices, an empty heat map for a misspelt name would look like a network without transactions. */
async function noticesFor({ store, contents }: Context, search: TraceQuery, isEmpty: boolean, strict?: boolean) {
  const { notices = [] } = noticesOf(await unknownNamesOfSearch(store, search, isEmpty), strict);
  const ofContents = await contentsNotices(store, search, { contents, isEmpty });
  return noticesOf([...notices, ...ofContents], false);
}

export const getLatencyMap = jsonOperation({
  id: 'getLatencyMap',
  shows: 'recordsAndContents',
  path: '/api/v1/latency-map',
  tag: 'traces',
  long: { reads: 'store', module: import.meta.url },
  summary: 'A heat map of transactions by start and duration',
  description: `Takes the conditions of a search. Without \`state\`, it counts committed transactions, valid or invalid. Transactions without a known start or duration are left out. ${sampled(MAX_MAPPED)}`,
  query: LatencyMapQuery,
  answer: {
    name: 'LatencyMap',
    schema: LatencyMapAnswer,
    description: 'The heat map',
    example: {
      times: ['2026-11-21T00:20:40.000Z', '2026-11-21T00:20:45.000Z', '2026-11-21T00:20:50.000Z'],
      durationsUs: [500_000, 1_000_000, 2_000_000],
      counts: [
        [12, 0],
        [9, 2],
      ],
      total: 23,
      read: 23,
    },
  },
  problems: ['forbidden', 'incident_not_found'],
  exampleQuery: 'channel=mychannel',
  async handle({ query: { estimate, ...query } }, context: Context) {
    const { store, contents } = context;
    const estimator = estimate === true ? estimatorOf(store) : undefined;
    const search = await readTraceQuery(store, query, contents);
    const sample = await sampleTraces(store, timedOf(search), MAX_MAPPED, estimator);
    const notices = await noticesFor(context, search, sample.total === 0, query.strict);
    return { body: { ...latencyMapOf(sample.slices), ...counted(sample), ...notices } };
  },
});

export const getDifferences = jsonOperation({
  id: 'getDifferences',
  shows: 'recordsAndContents',
  path: '/api/v1/differences',
  tag: 'traces',
  summary: 'How selected transactions differ from the rest',
  description: `Compares the matches of a search with the other transactions of its time range and channels. With \`slowest\` or \`area.…\`, it compares that part of the search's heat map with the rest of the map.

A difference is significant if the shares differ by ${MIN_DIFFERENCE * 100} percentage points or more, and Fisher's exact test is significant at the ${FALSE_ALARM_RATE * 100} % level, corrected for multiple tests. The transactions of a block count as one observation. A difference is not necessarily a cause. ${sampled(MAX_COMPARED)}`,
  query: DifferencesQuery,
  answer: {
    name: 'Differences',
    schema: Differences,
    description: 'The differences',
    example: {
      selected: { total: 50, read: 50 },
      rest: { total: 950, read: 950 },
      area: { minDurationUs: 2_100_001 },
      selectedBy: [],
      dimensions: [
        {
          dimension: 'endorser',
          known: { selected: 50, rest: 950 },
          values: [
            {
              value: 'Org2MSP/peer1.org2.example.com',
              transactions: { selected: 48, rest: 190 },
              difference: 0.76,
              isSignificant: true,
            },
          ],
          moreValues: 0,
        },
      ],
      stages: [
        {
          stage: 'endorse',
          medianUs: { selected: 1_900_000, rest: 8200 },
          meanUs: { selected: 1_950_000, rest: 9100 },
          isSignificant: true,
        },
      ],
      blocks: [],
    },
  },
  problems: ['forbidden', 'incident_not_found'],
  exampleQuery: 'channel=mychannel&slowest=5',
  async handle({ query: { estimate, ...query } }, context: Context) {
    const { store, contents } = context;
    const estimator = estimate === true ? estimatorOf(store) : undefined;
    const {
      slowest,
      'area.from': from,
      'area.to': to,
      'area.minDurationUs': minDurationUs,
      'area.maxDurationUs': maxDurationUs,
      ...conditions
    } = query;
    const search = await readTraceQuery(store, conditions, contents);
    const drawn = given({ slowest, from: from && asUtc(from), to: to && asUtc(to), minDurationUs, maxDurationUs });
    const { selected, rest, area, selectedBy } =
      Object.keys(drawn).length === 0
        ? await selectSearch(store, search, estimator)
        : await selectArea(store, search, drawn, estimator);
    const notices = await noticesFor(context, search, selected.total === 0, query.strict);
    const all = await withValues(store, [...selected.traces, ...rest.traces]);
    const comparison = await compareGroups(
      { selected: all.slice(0, selected.traces.length), rest: all.slice(selected.traces.length) },
      DIMENSIONS.filter((dimension) => !selectedBy.includes(dimension)),
    );
    return {
      body: {
        selected: counted(selected),
        rest: counted(rest),
        area,
        selectedBy,
        ...comparison,
        ...notices,
      },
    };
  },
});
