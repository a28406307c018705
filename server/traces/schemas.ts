import { z } from 'zod';
import { Occurrence } from '#ledger/cases/answers.ts';
import { ColumnCell } from '#ledger/tables/sumAnswers.ts';
import { SUMMARY_FIELDS } from '#ledger/tables/transactionFields.ts';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { TRACE_SORTS } from '#trace/search/traceQuery.ts';
import { SpanList } from '#trace/spans/span.ts';
import { SEVERITIES, Trace as AssembledTrace, TraceSummary as StoredSummary } from '#trace/trace.ts';
import { Limit, page } from '../http/schemas.ts';
import { IncidentOfTrace } from '../incidents/schemas.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';
import { ChannelOrNone, FIELD_SCHEMAS } from './fieldSchemas.ts';
import { ApplicationReport } from '#trace/record/clientCall.ts';
export type ListedTrace = z.infer<typeof TraceSummary>;

export const TraceListQuery = z.strictObject({
  ...FIELD_SCHEMAS,
  ...STRICT,
  sort: z.enum(TRACE_SORTS).optional(),
  order: z.enum(['asc', 'desc']).optional(),
  limit: Limit.optional(),
  cursor: z.string().max(1024).optional(),
  count: z
    .enum(['true', 'false'])
    .describe('Whether to add `total`, the number of matching transactions. It is exact up to 10,000')
    .transform((value) => value === 'true')
    .optional(),
  partial: z
    .enum(['true', 'false'])
    .describe(
      'Whether a search that cannot use an index may stop early. The page then has `searchedTo`, and `next` resumes the search',
    )
    .transform((value) => value === 'true')
    .optional(),
});

export const FieldName = z.string().trim().min(1).max(200);
export const FIELD_DESCRIPTION = `A field is one of ${[...SUMMARY_FIELDS.keys()].join(', ')}, or a field of the contents such as \`event.to\`, which needs the right to see contents`;
export const COLUMNS = {
  column: z.array(FieldName).min(1).max(12).describe(`Adds these fields as columns. ${FIELD_DESCRIPTION}`).optional(),
};

/** A full transaction ID, or the first 8 or more characters of one. */
export const TraceParams = z.strictObject({ txId: z.string().min(4).max(256) });
/** `exact=true` selects the trace whose known (shortened) ID is exactly this one. */
export const TraceRefQuery = z.strictObject({
  channel: ChannelOrNone.optional(),
  exact: z.enum(['true', 'false']).optional(),
});

export const TraceQuery = TraceRefQuery.extend({ records: z.enum(['true', 'false']).optional() });

/** Larger totals are reported as this number, with `isExact` false. */
export const MAX_COUNTED = 10_000;
export const ReportedNames = ApplicationReport.pick({ creator: true, chaincode: true, function: true });
const Match = Occurrence.extend({
  word: z.string(),
  isExact: z.boolean().describe('False if the word is only a part of the text there, or has another case'),
});
export type Match = z.infer<typeof Match>;
export const MATCHES = {
  matches: z
    .enum(['true', 'false'])
    .describe('Whether to add `matches`, which says where the words of the search occur in each transaction')
    .transform((value) => value === 'true')
    .optional(),
};
export const TraceSummary = StoredSummary.extend({
  columns: z.record(z.string(), ColumnCell).describe('The fields that `column` asked for').optional(),
  matches: z.array(Match).describe('For each word, its best match in the signer, keys and contents').optional(),
  application: ReportedNames.describe('Reported by the application, if the creator is unknown').optional(),
});

export const TraceList = page(TraceSummary).extend({
  /** Number of matching transactions on all pages, if `count=true`. */
  total: z.object({ count: z.int().max(MAX_COUNTED), isExact: z.boolean() }).optional(),
  searchedTo: z
    .object({ startedAt: z.string().optional(), durationUs: z.number().optional(), block: z.int().optional() })
    .describe(
      'Where a search with `partial=true` stopped, by its sort order. Empty among transactions without that value',
    )
    .optional(),
  ...NAME_NOTICES,
});
export const Trace = AssembledTrace.extend({
  incidents: z.array(IncidentOfTrace).describe('The incidents that affected the transaction'),
});

export const RecordList = z.object({
  items: z.array(z.object({ id: z.string(), record: z.record(z.string(), z.unknown()) })),
});

/** Increase it when older versions of the page can no longer read such files. */
export const TRACE_FILE_FORMAT = 1;
/**
 * With `records=true`, the trace is a self-contained file: it has its records, the spans if there are any, and the number of its format.
 */
export const TraceFile = Trace.extend({
  format: z.int().optional(),
  records: RecordList.shape.items.optional(),
  spans: SpanList.optional(),
});

export const FindingCatalogue = z.object({
  items: z.array(
    z.object({ code: z.enum(FINDING_CODES), severity: z.enum(SEVERITIES), title: z.string(), explanation: z.string() }),
  ),
});
