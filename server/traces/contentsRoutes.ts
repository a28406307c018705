import type { ContentsContext } from '../contents/contentsAccess.ts';
import { TransactionContents } from '../contents/schemas.ts';
import { transactionContents } from '../contents/transactionContents.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { SUMMARY_EXAMPLE } from './examples.ts';
import { scopeOf, TX_ID_DESCRIPTION } from './routes.ts';
import { TraceParams, TraceRefQuery } from './schemas.ts';
import { resolveKey, traceNotFound } from './traceKeys.ts';

const value = (form: 'json' | 'text', text: string) => ({ form, text, size: text.length });

const EXAMPLE: TransactionContents = {
  channel: SUMMARY_EXAMPLE.channel,
  txId: SUMMARY_EXAMPLE.txId,
  contents: {
    block: 4,
    txIndex: 0,
    chaincode: 'basic',
    outcome: 'applied',
    arguments: [value('text', 'asset1'), value('text', 'Christopher')],
    writes: [
      {
        namespace: 'basic',
        key: 'asset1',
        value: value('json', '{"ID":"asset1","Owner":"Christopher"}'),
        before: {
          value: value('json', '{"ID":"asset1","Owner":"Tomoko"}'),
          writtenBy: { txId: '5c1f07d2'.repeat(8), block: 3, index: 0 },
        },
      },
    ],
    privateWrites: 0,
    otherChaincodes: [],
  },
};

export const getContents = jsonOperation({
  id: 'getContents',
  shows: 'onlyContents',
  path: '/api/v1/traces/{txId}/contents',
  tag: 'traces',
  summary: 'What a transaction did',
  description: `Its arguments, the value of each written key before and after, its return value, its chaincode event and its transfers of assets. This needs the right to see contents, and is recorded in the audit trail. ${TX_ID_DESCRIPTION}`,
  params: TraceParams,
  query: TraceRefQuery,
  answer: {
    name: 'TransactionContents',
    schema: TransactionContents,
    description: 'The contents, or why there are none',
    example: EXAMPLE,
  },
  problems: ['forbidden', 'trace_not_found', 'ambiguous_trace', 'audit_trail_unavailable'],
  exampleParams: { txId: 'be8ab01d' },
  async handle({ params, query }, { store, contents }: RequestContext & ContentsContext) {
    contents.require();
    const trace = await store.trace(await resolveKey(store, params.txId, scopeOf(query)));
    if (trace === null) {
      throw await traceNotFound(store);
    }
    return { body: await transactionContents({ store, contents }, trace) };
  },
});
