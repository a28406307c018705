import { giveWay } from '#base/priority.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { given } from '../http/given.ts';
import { jsonOperation, rawOperation, type RequestContext } from '../http/operation.ts';
import { ApiProblem } from '../http/problems.ts';
import { sendExport } from '../http/sendExport.ts';
import { nameKeyInTrail } from '../http/soughtContents.ts';
import { TraceParams } from '../traces/schemas.ts';
import { resolveKey } from '../traces/traceKeys.ts';
import { KEY_HISTORY_EXAMPLE, KEY_LIST_EXAMPLE, KEY_VALUE_EXAMPLE, PROVENANCE_EXAMPLE } from './examples.ts';
import { KEY_CSV_HEADING, keyCsvRows } from './keyCsv.ts';
import { keyList } from './keyList.ts';
import { resolveKeyName } from './keyNames.ts';
import { keyEntries, keyHistoryPage, keyValue } from './keyPages.ts';
import {
  KeyHistoryPage,
  KeyHistoryQuery,
  KeyList,
  KeyListQuery,
  KeyQuery,
  KeyValue,
  ProvenanceQuery,
  ProvenanceStep,
} from './schemas.ts';
import { type ReadContents, writtenValues } from './writtenValues.ts';

const TEXTS = defineTexts('keyRoutes', {
  noKeys: [
    'The keys of this transaction are unknown, because it is not in a collected block.',
    '该交易不在已收集的区块中，因此不知道它的键。',
  ],
});

type KeyContext = RequestContext & ContentsContext;

const readerOf = ({ store, contents }: KeyContext): ReadContents =>
  contents.isAllowed ? (keys) => contents.read(store, keys) : null;

const EXAMPLE_QUERY = 'chaincode=basic&key=item22';
const PROBLEMS = ['key_not_found'] as const;
const VALUES = 'Values are included if contents are collected and the user has the right to see them.';
const CSV_PAGE = 500;

export const listKeys = jsonOperation({
  id: 'listKeys',
  path: '/api/v1/keys',
  tag: 'traces',
  summary: 'Keys of the ledger',
  description:
    'The keys that collected transactions wrote, including deleted keys, sorted by key, channel and chaincode. `versions` is capped at 1,000.',
  query: KeyListQuery,
  answer: { name: 'KeyList', schema: KeyList, description: 'A page of keys', example: KEY_LIST_EXAMPLE },
  exampleQuery: 'chaincode=basic&prefix=item',
  async handle({ query }, { store }) {
    return { body: await keyList(store, query) };
  },
});

export const getKeyHistory = jsonOperation({
  id: 'getKeyHistory',
  path: '/api/v1/keys/history',
  tag: 'traces',
  summary: 'The history of a key',
  description: `Versions and failed attempts, the latest first, and the key's state. \`gaps\` says where versions are or may be missing. ${VALUES}`,
  query: KeyHistoryQuery,
  answer: {
    name: 'KeyHistory',
    schema: KeyHistoryPage,
    description: 'A page of the history',
    example: KEY_HISTORY_EXAMPLE,
  },
  problems: PROBLEMS,
  exampleQuery: EXAMPLE_QUERY,
  async handle({ query }, context: KeyContext) {
    return { body: await keyHistoryPage(context.store, readerOf(context), query) };
  },
});

export const getKeyValue = jsonOperation({
  id: 'getKeyValue',
  path: '/api/v1/keys/value',
  tag: 'traces',
  summary: 'A key now, or after a block',
  description: `\`version\` is the last known write or deletion. It is the key's state only if \`isCertain\` is true. Private data also expires, so \`privateData.state\` gives its state. ${VALUES}`,
  query: KeyQuery,
  answer: { name: 'KeyValue', schema: KeyValue, description: 'The state of the key', example: KEY_VALUE_EXAMPLE },
  problems: PROBLEMS,
  exampleQuery: `${EXAMPLE_QUERY}&block=81`,
  async handle({ query }, context: KeyContext) {
    const name = await resolveKeyName(context.store, query);
    return { body: await keyValue(context.store, readerOf(context), name, query.block) };
  },
});

export const exportKeyHistory = rawOperation({
  id: 'exportKeyHistory',
  path: '/api/v1/keys/history.csv',
  tag: 'traces',
  summary: 'The history of a key as a table',
  description: `The whole history in the format of \`/traces.csv\`. Each gap is a row with the outcome \`gap\`. ${VALUES}`,
  query: KeyHistoryQuery.omit({ limit: true, cursor: true }),
  answer: {
    mediaType: 'text/csv',
    description: 'Versions, failed attempts and gaps',
    example: KEY_CSV_HEADING.trimStart() + keyCsvRows(KEY_HISTORY_EXAMPLE, KEY_HISTORY_EXAMPLE),
  },
  problems: PROBLEMS,
  exampleQuery: EXAMPLE_QUERY,
  async handle({ query }, context: KeyContext, response) {
    const name = await resolveKeyName(context.store, query);
    nameKeyInTrail(response, name.key);
    const pageAfter = (cursor?: string) =>
      keyEntries(context.store, readerOf(context), name, { ...query, limit: CSV_PAGE, cursor });
    // The first page is read before the headers are sent, so that its errors can still be reported as a problem document.
    const first = await pageAfter();
    const fileName = `key-${name.key.replaceAll(String.raw`\u0000`, '_').replaceAll(/\W/g, '_').slice(0, 40)}.csv`;
    async function* parts() {
      yield KEY_CSV_HEADING + keyCsvRows(name, first);
      for (let { next } = first; next !== null; ) {
        const page = await pageAfter(next);
        yield keyCsvRows(name, page);
        ({ next } = page);
        await giveWay();
      }
    }
    await sendExport(response, fileName, 'text/csv', parts());
  },
});

export const getProvenance = jsonOperation({
  id: 'getProvenance',
  path: '/api/v1/traces/{txId}/provenance',
  tag: 'traces',
  summary: 'The writers of the values that a transaction read, or the readers of its writes',
  description: `Follows one step, for at most 100 keys with 20 readers each. \`limits\` says why links may be missing. ${VALUES}`,
  params: TraceParams,
  query: ProvenanceQuery,
  answer: { name: 'Provenance', schema: ProvenanceStep, description: 'One step', example: PROVENANCE_EXAMPLE },
  problems: ['trace_not_found', 'ambiguous_trace'],
  exampleParams: { txId: 'be8ab01d' },
  exampleQuery: 'direction=sources',
  async handle({ params, query: { channel, direction } }, context: KeyContext) {
    const key = await resolveKey(context.store, params.txId, given({ channel }));
    const step = await context.store.provenance(key, direction);
    if (step === null) {
      throw new ApiProblem('trace_not_found', { detail: TEXTS.noKeys() });
    }
    const writers = step.links.map((link) => (direction === 'sources' ? link.transactions[0] : step.transaction));
    const known = writers.filter((writer) => writer !== undefined);
    const written = await writtenValues(readerOf(context), step.channel, known);
    const links = step.links.map((link, n) => ({
      ...link,
      ...given({ value: writers[n] && written(writers[n], link) }),
    }));
    return { body: { ...step, links } };
  },
});
