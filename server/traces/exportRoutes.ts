import { z } from 'zod';
import { offsetOf, offsetText, timeZoneNamed } from '#base/timeZone.ts';
import { csvHeading } from '#trace/traceCsv.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { type ExportFormat, sendExport } from '../http/sendExport.ts';
import { csvRowWithColumns, fieldNotices, withColumns } from './columns.ts';
import { contentsNotices } from './contentsNotices.ts';
import { issueMessage } from '../http/issueTexts.ts';
import { SUMMARY_EXAMPLE } from './examples.ts';
import { unknownNamesOfSearch } from '../names/knownNames.ts';
import { NOTICE_HEADER_DESCRIPTION, setNoticeHeader } from '../names/nameNotices.ts';
import { rawOperation, type RequestContext } from '../http/operation.ts';
import { COLUMNS, type ListedTrace, TraceListQuery } from './schemas.ts';
import { allListed } from './listOrder.ts';
import { readTraceQuery } from './traceConditions.ts';

const TEXTS = defineTexts('traceExport', {
  timeZone: [
    'must be a name of the IANA time zone database, such as Europe/Berlin',
    '必须是 IANA 时区数据库中的名称，例如 Asia/Shanghai',
  ],
});

const ALL = `The parameters and the order are the same as for \`/traces\`, but the response contains all matching transactions. If the server cannot read them
to the end, it aborts the connection, so an incomplete file is never mistaken for a complete one.\n\n${NOTICE_HEADER_DESCRIPTION}`;

interface TraceFormat<Id extends string> extends Omit<ExportFormat<ListedTrace, Id>, 'heading' | 'line'> {
  readonly heading: (columns: readonly string[]) => string;
  readonly line: (trace: ListedTrace, columns: readonly string[]) => string;
}

const CSV: TraceFormat<'exportTracesAsCsv'> = {
  id: 'exportTracesAsCsv',
  extension: 'csv',
  mediaType: 'text/csv',
  summary: 'Matching transactions as a table',
  description: `For spreadsheets: UTF-8 with a byte order mark, commas, times in UTC. Text that a spreadsheet would read as a formula is prefixed with an apostrophe.\n\n${ALL}`,
  heading: csvHeading,
  line: csvRowWithColumns,
};

const NDJSON: TraceFormat<'exportTracesAsNdjson'> = {
  id: 'exportTracesAsNdjson',
  extension: 'ndjson',
  mediaType: 'application/x-ndjson',
  summary: 'Matching transactions, one JSON object per line',
  description: `Each line is a TraceSummary.\n\n${ALL}`,
  heading: () => '',
  line: (trace) => `${JSON.stringify(trace)}\n`,
};

export const TimeZone = z
  .string()
  .max(64)
  .refine((name) => timeZoneNamed(name) !== null, issueMessage(TEXTS.timeZone()))
  .describe('IANA time zone for the time in the file name. The times in the file are in UTC')
  .optional();

/** `20261121T002043Z`, or `20261121T012043+0100` */
function fileTime(millis: number, zone: string): string {
  const offset = offsetOf(zone, millis);
  const time = new Date(millis + offset).toISOString().replaceAll(/\..*|[-:]/g, '');
  return `${time}${offset === 0 ? 'Z' : offsetText(offset).replace(':', '')}`;
}

export const [exportTracesAsCsv, exportTracesAsNdjson] = [exportOperation(CSV), exportOperation(NDJSON)];

function exportOperation<Id extends string>({
  id,
  extension,
  mediaType,
  summary,
  description,
  heading,
  line,
}: TraceFormat<Id>) {
  return rawOperation({
    id,
    shows: 'recordsAndContents',
    path: `/api/v1/traces.${extension}`,
    tag: 'traces',
    long: { reads: 'store', module: import.meta.url },
    summary,
    description,
    query: TraceListQuery.omit({ limit: true, cursor: true, count: true, partial: true }).extend({
      ...COLUMNS,
      timeZone: TimeZone,
    }),
    answer: {
      mediaType,
      description: 'All matching transactions',
      example: `${heading([]).trimStart()}${line(SUMMARY_EXAMPLE, [])}`,
    },
    problems: ['forbidden', 'incident_not_found'],
    exampleQuery: 'hasProblem=true',
    async handle({ query }, { store, contents }: RequestContext & ContentsContext, response) {
      const { timeZone = 'UTC', column = [], ...conditions } = query;
      const asked = await readTraceQuery(store, conditions, contents);
      const pages = allListed(store, asked);
      // The first page is read before the headers are sent, so that its errors can still be reported as a problem document.
      const opened = await pages.next();
      const first = opened.done === true ? [] : opened.value;
      const isEmpty = first.length === 0;
      const linesOf = async (traces: readonly ListedTrace[]) =>
        (await withColumns({ store, contents }, traces, column)).map((trace) => line(trace, column)).join('');
      const firstLines = await linesOf(first);
      setNoticeHeader(response, await fieldNotices({ store, contents }, { column }, asked), query.strict);
      setNoticeHeader(response, await contentsNotices(store, asked, { contents, isEmpty }), false);
      setNoticeHeader(response, await unknownNamesOfSearch(store, asked, isEmpty), query.strict);
      async function* parts() {
        yield heading(column) + firstLines;
        for await (const page of pages) {
          yield await linesOf(page);
        }
      }
      await sendExport(response, `transactions-${fileTime(Date.now(), timeZone)}.${extension}`, mediaType, parts());
    },
  });
}
