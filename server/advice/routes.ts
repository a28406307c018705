import { z } from 'zod';
import { Advice, Unchecked } from '#diagnosis/advice/advice.ts';
import { analyseConflicts, CONFLICT_CODES, ConflictAnalysis, MAX_GROUPS } from '#diagnosis/advice/conflicts.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { channelNotices } from '../names/knownNames.ts';
import { NAME_NOTICES } from '../names/nameNotices.ts';
import { ADVICE_EXAMPLE, CONFLICTS_EXAMPLE } from './examples.ts';
import { MAX_ENDORSED, MAX_TRANSACTIONS, readAdvice } from './readAdvice.ts';
import { MAX_CONFLICTS, readConflicts } from './readConflicts.ts';
import { ScopeQuery, scopeOf } from './scope.ts';

const MAX_COUNT = 1_000_000;
const OWN_ONLY = 'For an account that is limited to organisations, it covers the transactions that they started.';

export const Conflicts = z.object({
  total: z.int().describe(`Transactions with a read conflict, counted up to ${MAX_COUNT}`),
  ...ConflictAnalysis.shape,
  ...NAME_NOTICES,
});

export const getConflicts = jsonOperation({
  id: 'getConflicts',
  shows: 'records',
  path: '/api/v1/conflicts',
  tag: 'traces',
  long: { reads: 'store', module: import.meta.url },
  summary: 'The keys and prefixes with the most read conflicts, and the functions that conflict',
  description: `Analyses the newest ${MAX_CONFLICTS} transactions with the code MVCC_READ_CONFLICT or PHANTOM_READ_CONFLICT. Each list has the ${MAX_GROUPS} entries with the most conflicts. A transaction that lost on several keys counts for each. ${OWN_ONLY}`,
  query: ScopeQuery,
  answer: { name: 'Conflicts', schema: Conflicts, description: 'The conflicts', example: CONFLICTS_EXAMPLE },
  exampleQuery: 'channel=mychannel&from=2026-11-21T00:20:00Z',
  async handle({ query }, { store }) {
    const scope = scopeOf(store, query);
    const analysis = analyseConflicts(await readConflicts(store, scope));
    const { analysed } = analysis;
    const total =
      analysed < MAX_CONFLICTS ? analysed : await store.countTraces({ ...scope, code: CONFLICT_CODES }, MAX_COUNT);
    return { body: { total, ...analysis, ...(await channelNotices(store, query, total === 0)) } };
  },
});

export const AdviceList = z.object({
  analysed: z.int().describe('Number of transactions in blocks that the advice is computed from'),
  isCut: z.boolean().describe('The time range has older transactions, which were not analysed'),
  since: z.string().nullable().describe('Start of the oldest analysed transaction'),
  items: z.array(Advice),
  unchecked: z
    .array(Unchecked)
    .describe('The rules that could not be applied. All other rules ran, and `items` has their results'),
  ...NAME_NOTICES,
});

export const listAdvice = jsonOperation({
  id: 'listAdvice',
  shows: 'recordsAndContents',
  path: '/api/v1/advice',
  tag: 'traces',
  long: { reads: 'store', module: import.meta.url },
  summary: 'What to change in batch settings, chaincode and clients, with the expected effect',
  description: `Computed from the newest ${MAX_TRANSACTIONS} transactions, and for endorsers from the newest ${MAX_ENDORSED}. Durations in microseconds. A prediction assumes that clients send the same transactions at the same times, and that the nodes keep their speed. ${OWN_ONLY}`,
  query: ScopeQuery,
  answer: { name: 'AdviceList', schema: AdviceList, description: 'The advice', example: ADVICE_EXAMPLE },
  exampleQuery: 'channel=mychannel&from=2026-11-21T00:20:00Z',
  async handle({ query }, { store, contents }: RequestContext & ContentsContext) {
    const report = await readAdvice(store, contents, scopeOf(store, query));
    return { body: { ...report, ...(await channelNotices(store, query, report.analysed === 0)) } };
  },
});
