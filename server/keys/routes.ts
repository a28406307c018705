import type { ContentsContext } from '../contents/contentsAccess.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { KEY_HISTORY_EXAMPLE, KEY_LIST_EXAMPLE, KEY_VALUE_EXAMPLE } from './examples.ts';
import { keyList } from './keyList.ts';
import { resolveKeyName } from './keyNames.ts';
import { keyHistoryPage, keyValue } from './keyPages.ts';
import { KeyHistoryPage, KeyHistoryQuery, KeyList, KeyListQuery, KeyQuery, KeyValue } from './schemas.ts';
import type { ReadContents } from './writtenValues.ts';

export type KeyContext = RequestContext & ContentsContext;

export const readerOf = ({ store, contents }: KeyContext): ReadContents =>
  contents.isAllowed ? (keys) => contents.read(store, keys) : null;

export const EXAMPLE_QUERY = 'chaincode=basic&key=item22';
export const PROBLEMS = ['key_not_found'] as const;
export const VALUES = 'Values are included if contents are collected and the user has the right to see them.';

export const listKeys = jsonOperation({
  id: 'listKeys',
  shows: 'records',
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
  shows: 'recordsAndContents',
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
  shows: 'recordsAndContents',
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
