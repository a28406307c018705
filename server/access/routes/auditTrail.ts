import { z } from 'zod';
import { AUDIT_ACTIONS } from '#base/auditActions.ts';
import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import { TOPIC_KINDS } from '#trace/auditTopics.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type ExportFormat, sendExport } from '../../http/sendExport.ts';
import { type AuditEntry, type AuditQuery, entryOf } from '../auditTrail.ts';
import { issueMessage } from '../../http/issueTexts.ts';
import { type AccessContext, accessOf, requireAdministrator } from './context.ts';
import { jsonOperation, rawOperation } from '../../http/operation.ts';
import { Iso } from '../../http/schemas.ts';

const TEXTS = defineTexts('auditTrail', {
  invalidCursor: ['must be the `next` value of a response', '必须是某个响应中的 `next`'],
});

const Entry = z.object({
  seq: z.int().describe('Sequence number of the entry. Numbers start at 1 and have no gaps'),
  at: z.iso.datetime(),
  action: z.enum(AUDIT_ACTIONS),
  by: z.string().nullable().describe('Who did it; null if nobody was signed in'),
  via: z
    .string()
    .nullable()
    .describe('`password`, `openid`, `certificate`, `token`, `command_line`, `first_account_link` or `retention`'),
  client: z.string().nullable().describe('Address of the client'),
  subject: z.string().nullable().describe('The account, token or API path that the entry refers to'),
  detail: z.string().nullable(),
  about: z
    .partialRecord(z.enum(TOPIC_KINDS), z.array(z.string()))
    .optional()
    .describe(
      'The names or IDs of what the request asked about or changed. A table is `TYPE/NAME`. Its name is hidden without the right to see contents, and encrypted in NDJSON. After ten of a kind, `…` stands for the rest. Old entries may lack this field',
    ),
  exported: z
    .object({ first: z.int(), last: z.int(), digest: z.string().describe('SHA-256 of the first and the last line') })
    .optional()
    .describe('For an export of the audit trail as NDJSON: the numbers of its first and last entry'),
  chain: z.string().describe('Hash of the trail up to this entry'),
});
export const AuditTrailPage = z.object({ items: z.array(Entry), next: z.string().nullable() });
export const AuditTrailConditions = z.strictObject({
  from: Iso.optional(),
  to: Iso.optional(),
  by: z.string().min(1).max(200).optional(),
  action: z.array(z.enum(AUDIT_ACTIONS)).min(1).describe('Repeated or comma-separated').optional(),
});

const EXAMPLE: z.infer<typeof Entry> = {
  seq: 42,
  at: '2026-11-21T08:12:05.310Z',
  action: 'change',
  by: 'ann.meyer',
  via: 'password',
  client: '192.0.2.7',
  subject: 'PUT /api/v1/nodes/Org1MSP/peer0.org1.example.com/log-spec',
  detail: 'status 200',
  about: { node: ['Org1MSP/peer0.org1.example.com'] },
  chain: '9f2c1b7de4a85360f1c2d3e4b5a697887766554433221100ffeeddccbbaa9988',
};
const PAGE = 1000;
const WHO = 'Only administrators can read it.';

export const listAuditTrail = jsonOperation({
  id: 'listAuditTrail',
  shows: 'accounts',
  path: '/api/v1/audit-trail',
  tag: 'access',
  scope: 'server',
  summary: 'The audit trail of sign-ins, refused requests, exports and changes',
  description: `Newest entry first. ${WHO} Nothing is recorded until an account exists.`,
  query: AuditTrailConditions.extend({
    limit: z.coerce.number().int().min(1).max(PAGE).default(100),
    cursor: z
      .string()
      .regex(/^\d{1,15}$/, issueMessage(TEXTS.invalidCursor()))
      .optional(),
  }),
  answer: {
    name: 'AuditTrailPage',
    schema: AuditTrailPage,
    description: 'A page of the audit trail. `next` is the cursor of the next page, null on the last page',
    example: { items: [EXAMPLE], next: null },
  },
  problems: ['unauthenticated', 'forbidden'],
  exampleQuery: 'action=sign_in_failed,refused',
  async handle({ principal, query: { limit, cursor, ...conditions } }, context: AccessContext) {
    requireAdministrator(principal);
    const before = cursor === undefined ? undefined : Number(cursor);
    const found = await accessOf(context).trail.list({ ...queryOf(conditions), before, limit: limit + 1 });
    const items = found.slice(0, limit).map(accessOf(context).trail.shownTo(principal));
    return { body: { items, next: found.length > limit ? String(items.at(-1)?.seq) : null } };
  },
});

const COLUMNS: readonly (readonly [heading: string, value: (entry: AuditEntry) => string | number | null])[] = [
  ['Number', ({ seq }) => seq],
  ['Time (UTC)', ({ at }) => at],
  ['Action', ({ action }) => action],
  ['By', ({ by }) => by],
  ['Via', ({ via }) => via],
  ['Client', ({ client }) => client],
  ['Subject', ({ subject }) => subject],
  ['Detail', ({ detail }) => detail],
  ['Chain', ({ chain }) => chain],
  ['About', ({ about = {} }) => (Object.keys(about).length === 0 ? null : JSON.stringify(about))],
];
const HEADING = BYTE_ORDER_MARK + csvLine(COLUMNS.map(([heading]) => heading));

export const [exportAuditTrailAsCsv, exportAuditTrailAsNdjson] = [
  exportOperation({
    id: 'exportAuditTrailAsCsv',
    extension: 'csv',
    mediaType: 'text/csv',
    summary: 'The audit trail as a table',
    description: `For spreadsheets, the oldest entries first. ${WHO}`,
    heading: HEADING,
    line: ({ entry }) => csvLine(COLUMNS.map(([, value]) => value(entry))),
  }),
  exportOperation({
    id: 'exportAuditTrailAsNdjson',
    extension: 'ndjson',
    mediaType: 'application/x-ndjson',
    summary: 'The audit trail, one JSON object per line',
    description: `The oldest entries first. \`ftl audit-trail verify FILE\` checks that the file is unchanged and complete, unless it was filtered by name or action. ${WHO}`,
    heading: '',
    line: ({ text }) => `${text}\n`,
  }),
];

/** An entry as it was hashed, and as the reader may see it. */
interface Exported {
  readonly text: string;
  readonly entry: AuditEntry;
}

function exportOperation<Id extends string>({
  id,
  extension,
  mediaType,
  summary,
  description,
  heading,
  line,
}: ExportFormat<Exported, Id>) {
  return rawOperation({
    id,
    shows: 'accounts',
    path: `/api/v1/audit-trail.${extension}`,
    tag: 'access',
    scope: 'server',
    summary,
    description,
    query: AuditTrailConditions,
    answer: {
      mediaType,
      description: 'All matching entries',
      example: heading.trimStart() + line({ text: JSON.stringify(EXAMPLE), entry: EXAMPLE as AuditEntry }),
    },
    problems: ['unauthenticated', 'forbidden'],
    async handle({ principal, query }, context: AccessContext, response) {
      requireAdministrator(principal);
      const { exported, pages } = await accessOf(context).trail.export(queryOf(query));
      // The entry about this download keeps the range, so that a cut file can be detected.
      response.locals['exportedEntries'] = extension === 'ndjson' ? exported : undefined;
      const time = new Date().toISOString().replaceAll(/\.\d+|[-:]/g, '');
      const shown = accessOf(context).trail.shownTo(principal);
      async function* parts() {
        yield heading;
        for await (const page of pages) {
          yield page.map((text) => line({ text, entry: shown(entryOf(text)) })).join('');
        }
      }
      await sendExport(response, `audit-trail-${time}.${extension}`, mediaType, parts());
    },
  });
}

function queryOf({ from, to, by, action }: z.infer<typeof AuditTrailConditions>): Omit<AuditQuery, 'limit'> {
  return {
    from: from === undefined ? undefined : Date.parse(from),
    to: to === undefined ? undefined : Date.parse(to),
    by,
    actions: action,
  };
}
