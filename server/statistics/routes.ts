import { STATISTICS_EXAMPLE } from './examples.ts';
import { asUtc, given } from '../http/given.ts';
import { channelNotices } from '../names/knownNames.ts';
import { jsonOperation } from '../http/operation.ts';
import { latencyTable } from './latencyTable.ts';
import { Statistics, StatisticsQuery } from './schemas.ts';
import { uncountedBefore } from './uncountedBefore.ts';

export const getStatistics = jsonOperation({
  id: 'getStatistics',
  shows: 'records',
  path: '/api/v1/statistics',
  tag: 'traces',
  long: { reads: 'store', module: import.meta.url },
  summary: 'Throughput by outcome, latency of each stage, findings, and calls between nodes',
  description:
    'Durations in microseconds. `latency` covers committed transactions, valid or invalid. Only `endorse` also covers all other transactions except queries. `states` counts transactions by state, `outcomes` by validation code. `NONE` counts transactions without a code, such as queries. With `by`, `breakdown` has the figures of up to 200 functions, organisations or nodes. Counts are exact. Percentiles are exact for up to 20,000 transactions and estimated from a sample for more, with their error in `rankError`. `by=stage` gives the mean and the percentiles of each stage of the committed transactions, by function. It splits `commit` into `validation`, `readWriteCheck` and `ledger`, which only FTL’s own peers record.',
  query: StatisticsQuery,
  answer: { name: 'Statistics', schema: Statistics, description: 'The statistics', example: STATISTICS_EXAMPLE },
  exampleQuery: 'channel=mychannel&from=2026-11-21T00:20:00Z',
  async handle({ query }, { store }) {
    const { from, to, channel, bucketUs, by = [] } = query;
    const selection = given({ channel, from: from && asUtc(from), to: to && asUtc(to) });
    const parts = by.filter((part) => part !== 'stage');
    const statistics = await store.statistics({
      ...selection,
      ...given({ bucketUs }),
      ...(parts.length > 0 && { by: parts }),
    });
    const withTable = by.includes('stage') && {
      breakdown: { ...statistics.breakdown, stage: await latencyTable(store, selection) },
    };
    const notices = await channelNotices(store, query, Object.keys(statistics.outcomes).length === 0);
    const uncounted = given({ uncountedBefore: await uncountedBefore(store, selection.from, statistics) });
    return { body: { ...statistics, ...withTable, ...uncounted, ...notices } };
  },
});
