import { z } from 'zod';
import { searchOf } from '#trace/figures.ts';
import { parseSearch } from '#trace/search/parseSearch.ts';
import { FINDING_CODES, type FindingCode } from '#trace/findings/codes.ts';
import { approximateTime, formatTime } from '#base/timestamps.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { UserStore } from '#store/traceStore.ts';
import { type Acknowledged, ACKNOWLEDGEMENTS, acknowledgedUntil } from '../journal/acknowledgements.ts';
import type { JournalContext } from '../journal/journal.ts';
import { type FindingSubject, textOfSubject } from '../journal/subjects.ts';
import { asUtc, given } from '../http/given.ts';
import { channelNotices } from '../names/knownNames.ts';
import { NAME_NOTICES } from '../names/nameNotices.ts';
import { jsonOperation } from '../http/operation.ts';
import { StatisticsQuery } from '../statistics/schemas.ts';
import { explainedCounter } from './explainedFindings.ts';

const LATEST = 3;
const ID_LENGTH = 64;
/** Larger counts are reported as this number. */
const MAX_COUNTED = 100_000;

const OpenFinding = z.object({
  code: z.enum(FINDING_CODES),
  open: z
    .int()
    .nullable()
    .describe(
      `Number of transactions whose finding nobody has acknowledged. ${MAX_COUNTED} means that many or more. Null: nobody has acknowledged any finding with this code`,
    ),
  search: z
    .string()
    .optional()
    .describe('The search that lists the `open` transactions. Absent if there are none, or if no search is exact'),
  acknowledgedUntil: z
    .string()
    .nullable()
    .describe('Start of the last transaction that an acknowledgement of all findings with this code covers'),
  explained: z.int().optional().describe('With `explain`: number of transactions whose finding an incident explains'),
  latest: z
    .array(z.object({ channel: z.string(), txId: z.string(), startedAt: z.string().nullable() }))
    .describe(`The last ${LATEST} transactions with the finding`),
});
export const OpenFindingList = z.object({ items: z.array(OpenFinding), ...NAME_NOTICES });
export type OpenFinding = z.infer<typeof OpenFinding>;

const EXAMPLE: OpenFinding = {
  code: 'mvcc_conflict',
  open: 2,
  search: 'finding:mvcc_conflict since:2026-11-21T00:24:10.115000Z',
  acknowledgedUntil: '2026-11-21T00:24:10.114999Z',
  latest: [
    {
      channel: 'mychannel',
      txId: 'be8ab01dc3c1a1f9a5b8d5c0a2c6e1f4b7d8e9f00112233445566778899aabbc',
      startedAt: '2026-11-21T00:26:40.001000Z',
    },
  ],
};

export const listOpenFindings = jsonOperation({
  id: 'listOpenFindings',
  shows: 'records',
  path: '/api/v1/open-findings',
  tag: 'decisions',
  summary: 'Findings of a time range by code, with the number of unacknowledged findings',
  description: 'In the order of the catalogue, without codes that no transaction of the time range has.',
  query: StatisticsQuery.pick({ from: true, to: true, channel: true, strict: true }).extend({
    explain: z.enum(['true', 'false']).describe('Adds `explained`').optional(),
  }),
  answer: {
    name: 'OpenFindingList',
    schema: OpenFindingList,
    description: 'The findings',
    example: { items: [EXAMPLE] },
  },
  exampleQuery: 'from=2026-11-21T00:20:00Z',
  async handle({ query: { from, to, channel, strict, explain } }, context: JournalContext) {
    const range = given({ channel, from: from && asUtc(from), to: to && asUtc(to) });
    const items = await openFindings(context, { codes: FINDING_CODES, range, explain: explain === 'true' });
    return { body: { items, ...(await channelNotices(context.store, { channel, strict }, items.length === 0)) } };
  },
});

type Range = Pick<TraceQuery, 'from' | 'to' | 'channel'>;

/** Leaves out the codes that no transaction of the time range has. */
export async function openFindings(
  { store, journal }: JournalContext,
  { codes, range, explain }: { codes: readonly FindingCode[]; range: Range; explain: boolean },
): Promise<OpenFinding[]> {
  const acknowledged = await journal.state(ACKNOWLEDGEMENTS);
  const all = await Promise.all(codes.map((code) => openFinding(store, acknowledged, code, range)));
  const items = all.filter((item) => item !== null);
  if (explain && items.length > 0) {
    const countExplained = await explainedCounter(store, range);
    for (const item of items) {
      item.explained = await countExplained(item.code);
    }
  }
  return items;
}

async function openFinding(
  store: UserStore,
  acknowledged: ReadonlyMap<string, Acknowledged>,
  code: FindingCode,
  range: Range,
): Promise<OpenFinding | null> {
  const { items } = await store.traces({ ...range, finding: code, sort: 'startedAt', order: 'desc', limit: LATEST });
  if (items.length === 0) {
    return null;
  }
  const until = acknowledgedUntil(acknowledged.get(textOfSubject({ type: 'finding_kind', code })));
  const own = singlyAcknowledged(acknowledged, code);
  return {
    code,
    ...(until === null && own.length === 0 ? { open: null } : await countOpen(store, { code, until, own, range })),
    acknowledgedUntil: until,
    latest: items.map(({ channel, txId, startedAt }) => ({ channel, txId, startedAt })),
  };
}

function startedAfter(until: string, range: Range): Range {
  const after = formatTime(approximateTime(until) + 1);
  return range.from !== undefined && approximateTime(range.from) > approximateTime(after)
    ? range
    : { ...range, from: after };
}

type OneFinding = Extract<FindingSubject, { type: 'finding' }>;

function singlyAcknowledged(acknowledged: ReadonlyMap<string, Acknowledged>, code: FindingCode): OneFinding[] {
  return [...acknowledged.values()].flatMap(({ subject, valid }) =>
    subject.type === 'finding' && subject.code === code && valid.length > 0 ? [subject] : [],
  );
}

interface Reviewed {
  readonly code: FindingCode;
  readonly until: string | null;
  /** The findings that were acknowledged individually. */
  readonly own: readonly OneFinding[];
  readonly range: Range;
}

async function countOpen(
  store: UserStore,
  { code, until, own, range }: Reviewed,
): Promise<Pick<OpenFinding, 'open' | 'search'>> {
  const rest = until === null ? range : startedAfter(until, range);
  const count = await store.countTraces({ ...rest, finding: code }, MAX_COUNTED);
  if (count === 0) {
    return { open: 0 };
  }
  const ofChannel = own.filter(({ channel }) => range.channel === undefined || range.channel === channel);
  const counts = await Promise.all(
    ofChannel.map(({ channel, txId }) => store.countTraces({ ...rest, finding: code, channel, txId }, 1)),
  );
  // The user's own store has found these transactions, so the search names no hidden transaction.
  const excluded = ofChannel.filter((_, index) => counts[index] === 1);
  const open = count - excluded.length;
  const search = open > 0 && count < MAX_COUNTED ? searchWithout(excluded, code, rest) : null;
  return { open, ...(search !== null && { search }) };
}

/** Null if the search language cannot exclude exactly these findings. */
function searchWithout(excluded: readonly OneFinding[], finding: FindingCode, range: Range): string | null {
  const named = (channel: Range['channel']) => (channel === '' ? '-' : channel);
  const search = [
    searchOf('total', { finding, channel: named(range.channel), since: range.from, until: range.to }),
    ...Array.from(
      Map.groupBy(excluded, ({ channel }) => channel),
      ([channel, own]) => `NOT (${searchOf('total', { channel: named(channel), tx: own.map(({ txId }) => txId) })})`,
    ),
  ].join(' ');
  // Only full IDs can be excluded, because `tx:` matches prefixes, so a shorter ID could exclude other transactions too.
  const hasWholeIds = excluded.every(({ txId }) => txId.length === ID_LENGTH);
  return hasWholeIds && parseSearch(search, { timeZone: 'UTC' }).problems.length === 0 ? search : null;
}
