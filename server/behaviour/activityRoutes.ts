import { scanTransactions } from '#store/scanTransactions.ts';
import { ActivityCounter, MAX_LISTED } from '#trace/behaviour/activity.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { TraceKey, TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { asUtc, given } from '../http/given.ts';
import { jsonOperation } from '../http/operation.ts';
import { counterpartsOf, MAX_FOLLOWED, SETTING_READERS } from './counterparts.ts';
import { ACTIVITY_EXAMPLE } from './examples.ts';
import { Activity, ActivityQuery } from './schemas.ts';

const MAX_TRANSACTIONS = 20_000;

export const getActivity = jsonOperation({
  id: 'getActivity',
  shows: 'records',
  path: '/api/v1/activity',
  tag: 'traces',
  long: { reads: 'store', module: import.meta.url },
  summary: 'What a client or an organisation did: transactions over time, functions, keys, counterparts and failures',
  description: `Counts the newest ${MAX_TRANSACTIONS.toLocaleString('en')} transactions that it started in the time range. \`counterparts\` are the other clients that wrote values that its newest ${MAX_FOLLOWED} valid transactions read, or that read values that these transactions wrote. A value that ${SETTING_READERS} or more valid transactions read, such as a token's name, is left out.`,
  query: ActivityQuery,
  answer: { name: 'Activity', schema: Activity, description: 'The activity', example: ACTIVITY_EXAMPLE },
  exampleQuery: 'organization=Org1MSP',
  async handle({ query: { identity, organization, from, to } }, { store }) {
    const search: TraceQuery = given({
      participant: identity,
      startedBy: organization ?? mspIdOf(identity ?? '') ?? undefined,
      // A start time is always set, because that excludes the transactions without a time.
      from: asUtc(from ?? new Date(0).toISOString()),
      to: to && asUtc(to),
      sort: 'startedAt',
      order: 'desc',
    } as const);
    const counter = new ActivityCounter();
    const recent: TraceSummary[] = [];
    const followed: TraceKey[] = [];
    const { isCut } = await scanTransactions(store, search, { max: MAX_TRANSACTIONS }, (page) => {
      for (const { summary, keys } of page.filter(
        (one) => identity === undefined || one.summary.creator === identity,
      )) {
        counter.add(summary, keys);
        if (recent.length < MAX_LISTED) {
          recent.push(summary);
        }
        if (followed.length < MAX_FOLLOWED && keys !== null && summary.state === 'valid') {
          followed.push({ channel: summary.channel, txId: summary.txId });
        }
      }
    });
    const isOwn = (other: string) => (identity === undefined ? mspIdOf(other) === organization : other === identity);
    return { body: { ...counter.sums(), isCut, counterparts: await counterpartsOf(store, followed, isOwn), recent } };
  },
});
