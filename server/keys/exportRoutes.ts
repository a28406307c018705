import { giveWay } from '#base/priority.ts';
import { rawOperation } from '../http/operation.ts';
import { sendExport } from '../http/sendExport.ts';
import { nameKeyInTrail } from '../http/soughtContents.ts';
import { KEY_HISTORY_EXAMPLE } from './examples.ts';
import { KEY_CSV_HEADING, keyCsvRows } from './keyCsv.ts';
import { resolveKeyName } from './keyNames.ts';
import { keyEntries } from './keyPages.ts';
import { EXAMPLE_QUERY, type KeyContext, PROBLEMS, readerOf, VALUES } from './routes.ts';
import { KeyHistoryQuery } from './schemas.ts';

const CSV_PAGE = 500;

export const exportKeyHistory = rawOperation({
  id: 'exportKeyHistory',
  shows: 'recordsAndContents',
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
