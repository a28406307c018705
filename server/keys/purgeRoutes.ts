import type { ContentsContext } from '../contents/contentsAccess.ts';
import { rawOperation, type RequestContext } from '../http/operation.ts';
import { sendExport } from '../http/sendExport.ts';
import { unknownNamesOfSearch } from '../names/knownNames.ts';
import { NOTICE_HEADER_DESCRIPTION, setNoticeHeader } from '../names/nameNotices.ts';
import { contentsNotices } from '../traces/contentsNotices.ts';
import { TraceListQuery } from '../traces/schemas.ts';
import { readTraceQuery } from '../traces/traceConditions.ts';
import { PURGE_EXAMPLE } from './examples.ts';
import { allPurges, PURGE_CSV_HEADING, purgeCsvRow } from './purges.ts';

export const exportPurges = rawOperation({
  id: 'exportPurges',
  shows: 'recordsAndContents',
  path: '/api/v1/purges.csv',
  tag: 'traces',
  long: { reads: 'store', module: import.meta.url },
  summary: 'The purges of private data as a table',
  description: `One row for each key that a matching transaction purged, in the format of \`/traces.csv\`. A block proves the order to purge, not that a peer obeyed.\n\n${NOTICE_HEADER_DESCRIPTION}`,
  query: TraceListQuery.omit({ limit: true, cursor: true, count: true, partial: true, isPurge: true }),
  answer: {
    mediaType: 'text/csv',
    description: 'All matching purges',
    example: PURGE_CSV_HEADING.trimStart() + purgeCsvRow(PURGE_EXAMPLE),
  },
  problems: ['forbidden', 'incident_not_found'],
  exampleQuery: 'channel=mychannel',
  async handle({ query }, { store, contents }: RequestContext & ContentsContext, response) {
    const asked = await readTraceQuery(store, { ...query, isPurge: true }, contents);
    const pages = allPurges(store, asked);
    // The first page is read before the headers are sent, so that its errors can still be reported as a problem document.
    const first = (await pages.next()).value ?? [];
    const isEmpty = first.length === 0;
    setNoticeHeader(response, await contentsNotices(store, asked, { contents, isEmpty }), false);
    setNoticeHeader(response, await unknownNamesOfSearch(store, asked, isEmpty), query.strict);
    async function* parts() {
      yield PURGE_CSV_HEADING + first.map(purgeCsvRow).join('');
      for await (const page of pages) {
        yield page.map(purgeCsvRow).join('');
      }
    }
    await sendExport(response, 'purges.csv', 'text/csv', parts());
  },
});
