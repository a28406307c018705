import { ALL_KINDS } from '#ledger/tables/recordKinds.ts';
import { openState } from '#ledger/tables/stateTable.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { isIndexing, openLedgers } from '../contents/openLedgers.ts';
import { requestedLedger } from '../contents/requestedLedger.ts';
import { jsonOperation, rawOperation, type RequestContext } from '../http/operation.ts';
import { sendExport } from '../http/sendExport.ts';
import { STATE_CSV_EXAMPLE, STATE_EXAMPLE } from './examples.ts';
import { StateChaincodes, StateChaincodesQuery, StatePage, StateQuery } from './schemas.ts';
import { stateCsv } from './stateCsv.ts';
import { stateQuestion } from './stateQuestion.ts';

type StateContext = RequestContext & ContentsContext;

const PAGE = 100;
const PROBLEMS = ['chaincode_not_found'] as const;
const RIGHT = 'It needs the right to see contents.';

/** @param ending is given by an export or a command, which reads from one snapshot, and by default all rows */
export async function requestedState(context: StateContext, query: StateQuery, ending?: DisposableStack) {
  context.contents.require();
  const question = stateQuestion(query, ending === undefined ? PAGE : Infinity);
  const { ledger, place, names } = await requestedLedger(context, query, ending);
  return { state: await openState(ledger, question, names), place };
}

export const listStateChaincodes = jsonOperation({
  id: 'listStateChaincodes',
  shows: 'onlyContents',
  path: '/api/v1/state/chaincodes',
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  summary: 'The chaincodes whose state FTL knows',
  description: `Lists the chaincodes whose contents are collected. ${RIGHT}`,
  query: StateChaincodesQuery,
  answer: {
    name: 'StateChaincodes',
    schema: StateChaincodes,
    description: 'The chaincodes by channel',
    example: { items: [{ channel: 'mychannel', chaincode: 'basic' }], isIndexing: false },
  },
  async handle({ query }, { store, contents }: StateContext) {
    contents.require();
    const body: StateChaincodes = { items: [], isIndexing: false };
    for await (const { channel, ledger } of openLedgers(store, (name) => contents.ledger(store, name))) {
      const shown = ledger.chaincodes().filter((name) => query.system === 'true' || !SYSTEM_CHAINCODES.has(name));
      body.items.push(...shown.map((chaincode) => ({ channel, chaincode })));
      body.isIndexing ||= isIndexing(ledger);
    }
    return { body };
  },
});

export const getState = jsonOperation({
  id: 'getState',
  shows: 'onlyContents',
  path: '/api/v1/state',
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  summary: 'The keys of a chaincode as a table',
  description: `Shows the public keys that exist now, after a block or at a time, with JSON fields and the parts of composite keys as columns. An answer without \`omissions\` is exact. ${RIGHT}`,
  query: StateQuery,
  answer: { name: 'State', schema: StatePage, description: 'A page of keys or groups', example: STATE_EXAMPLE },
  problems: PROBLEMS,
  exampleQuery: 'chaincode=basic&q=Owner:Zoe',
  async handle({ query }, context: StateContext) {
    const { state, place } = await requestedState(context, query);
    return { body: { ...place, ...state.head, items: await Array.fromAsync(state.items()) } };
  },
});

export const exportState = rawOperation({
  id: 'exportState',
  shows: 'onlyContents',
  path: '/api/v1/state.csv',
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  summary: 'The keys of a chaincode as a CSV file',
  description: `Exports all keys or groups of \`/state\`. If the table may be incomplete, its last rows say why. ${RIGHT}`,
  query: StateQuery.omit({ limit: true, offset: true }),
  answer: { mediaType: 'text/csv', description: 'A row for each key or group', example: STATE_CSV_EXAMPLE },
  problems: PROBLEMS,
  exampleQuery: 'chaincode=basic',
  async handle({ query }, context: StateContext, response) {
    using ending = new DisposableStack();
    const { state } = await requestedState(context, query, ending);
    const { kind = ALL_KINDS } = state.head;
    const parts = [query.chaincode, ...(kind === ALL_KINDS ? [] : [kind])].map((part) =>
      part.replaceAll(/\W/g, '_').slice(0, 40),
    );
    const fileName = `state-${parts.join('-')}-block-${state.head.block}.csv`;
    await sendExport(response, fileName, 'text/csv', stateCsv(state));
  },
});
