import { DIRECTIONS } from '#ledger/lineage/answers.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import { keyLabel } from '#trace/keys/keyParts.ts';
import { channelOfChaincode } from '../contents/chaincodeChannel.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { jsonOperation, rawOperation, type RequestContext } from '../http/operation.ts';
import { sendExport } from '../http/sendExport.ts';
import { LINEAGE_CSV_EXAMPLE, LINEAGE_EXAMPLE, RECALL_EXAMPLE } from './examples.ts';
import { lineageCsv } from './lineageCsv.ts';
import { openLineage, requestedChoice } from './openLineage.ts';
import { LineagePage, LineageQuery, RecallListQuery, RecallPage, type RecallQuery } from './schemas.ts';

type LineageContext = RequestContext & ContentsContext;

const GRAPH_RECORDS = 200;
const RECALL_RECORDS = 1000;
const CAVEATS = 'It is complete unless it has `omissions` or `undecided`. It needs the right to see contents.';
const EXPORT =
  'Its last rows name the chosen fields, and say why it may be incomplete. It needs the right to see contents.';

const COMMON = {
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  problems: ['chaincode_not_found'],
  exampleQuery: 'chaincode=basic&key=asset1',
} as const;

/** @param ending ends the snapshot from which the questions read */
export async function requestedLineage(
  { store, contents }: LineageContext,
  query: RecallQuery,
  ending: DisposableStack,
  { isExport = false } = {},
) {
  contents.require();
  // A wrong choice is refused before the ledger is read.
  requestedChoice(query);
  const channel = await channelOfChaincode(store, query);
  const ledger = (await store.hasContents()) ? await contents.ledger(store, channel, { isExport }) : null;
  return openLineage(ledger, { ...query, channel }, await accountNamesOf(store), ending);
}

const fileName = (what: string, { key }: RecallQuery): string =>
  `${what}-${keyLabel(key).replaceAll(/\W+/g, '_').slice(0, 60)}.csv`;

export const getLineage = jsonOperation({
  ...COMMON,
  id: 'getLineage',
  shows: 'onlyContents',
  path: '/api/v1/lineage',
  summary: 'What a record was made from, and what it went into',
  description: `Follows the records that values name, through deleted records too, up to ${GRAPH_RECORDS} in each direction by default. ${CAVEATS}`,
  query: LineageQuery,
  answer: { name: 'Lineage', schema: LineagePage, description: 'Records and links', example: LINEAGE_EXAMPLE },
  async handle({ query }, context: LineageContext) {
    const { direction, depth, limit = GRAPH_RECORDS } = query;
    using ending = new DisposableStack();
    const { place, lineage } = await requestedLineage(context, query, ending);
    return { body: { ...place, ...(await lineage.graph(direction ? [direction] : DIRECTIONS, { depth, limit })) } };
  },
});

export const getRecallList = jsonOperation({
  ...COMMON,
  id: 'getRecallList',
  shows: 'onlyContents',
  path: '/api/v1/lineage/recall',
  summary: 'The existing records that descend from a record',
  description: `Lists them with their holders, up to ${RECALL_RECORDS} by default. \`connected\` has the groups of all other connected records, by default those of the first step. ${CAVEATS}`,
  query: RecallListQuery,
  answer: { name: 'RecallList', schema: RecallPage, description: 'The recall list', example: RECALL_EXAMPLE },
  async handle({ query }, context: LineageContext) {
    using ending = new DisposableStack();
    const { place, lineage } = await requestedLineage(context, query, ending);
    return { body: { ...place, ...(await lineage.recallList(query.limit ?? RECALL_RECORDS, undefined, query.steps)) } };
  },
});

export const exportLineage = rawOperation({
  ...COMMON,
  id: 'exportLineage',
  shows: 'onlyContents',
  path: '/api/v1/lineage.csv',
  summary: 'The ancestors and descendants of a record as a CSV file',
  description: `Exports all records of \`/lineage\`. ${EXPORT}`,
  query: LineageQuery.omit({ limit: true }),
  answer: { mediaType: 'text/csv', description: 'A row for each record', example: LINEAGE_CSV_EXAMPLE },
  async handle({ query }, context: LineageContext, response) {
    using ending = new DisposableStack();
    const open = await requestedLineage(context, query, ending, { isExport: true });
    const questions = (query.direction ? [query.direction] : DIRECTIONS).map((direction) => ({
      direction,
      depth: query.depth,
    }));
    await sendExport(response, fileName('lineage', query), 'text/csv', lineageCsv(open, questions));
  },
});

export const exportRecallList = rawOperation({
  ...COMMON,
  id: 'exportRecallList',
  shows: 'onlyContents',
  path: '/api/v1/lineage/recall.csv',
  summary: 'The recall list of a record as a CSV file',
  description: `Exports all records of \`/lineage/recall\`. Connected records get rows if a user has added them to the recall, or with \`steps\`. Otherwise the last rows name their groups. ${EXPORT}`,
  query: RecallListQuery.omit({ limit: true }),
  answer: { mediaType: 'text/csv', description: 'A row for each record', example: LINEAGE_CSV_EXAMPLE },
  async handle({ query }, context: LineageContext, response) {
    using ending = new DisposableStack();
    const rows = lineageCsv(await requestedLineage(context, query, ending, { isExport: true }), [
      { direction: 'wentInto', isRecall: true, steps: query.steps },
    ]);
    await sendExport(response, fileName('recall', query), 'text/csv', rows);
  },
});
