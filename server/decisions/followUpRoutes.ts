import { z } from 'zod';
import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Frozen } from '#base/frozen.ts';
import { By, Decider, DecidedBy, deciderOf, Note, requireSeenEntry, SeenEntry } from '../journal/decisionSchemas.ts';
import { type DecisionContext, requireShown, requireSubject } from './existingSubject.ts';
import {
  FOLLOW_UP,
  FOLLOW_UP_STATES,
  FOLLOW_UPS,
  type FollowedUp,
  type FollowUpContent,
  type FollowUpEntry,
} from '../journal/followUps.ts';
import { Subject, textOfSubject } from '../journal/subjects.ts';
import { type Principal, requireOperator } from '../http/principal.ts';
import { jsonOperation, rawOperation } from '../http/operation.ts';
import { asDownload } from '../http/sendExport.ts';

const TEXTS = defineTexts('followUps', {
  recordDecisions: ['record decisions', '记录决定'],
});

const State = z.enum(FOLLOW_UP_STATES);
const Entry = z.object({ state: State, note: z.string().nullable(), ...DecidedBy });
const FollowUp = z.object({
  subject: Subject,
  state: State,
  history: z.array(Entry).describe('All entries, the latest first. Entries are never changed or deleted'),
});
type FollowUp = Frozen<z.infer<typeof FollowUp>>;
export const FollowUpList = z.object({ decider: Decider, items: z.array(FollowUp) });
export const FollowUpQuery = z.strictObject({
  state: z.array(State).min(1).describe('Repeated or comma-separated').optional(),
});
export const NewFollowUp = z.strictObject({
  subject: Subject,
  state: State.describe('Default: unchanged, or `open` for a new subject').optional(),
  note: Note,
  by: By,
  seen: SeenEntry,
});

const TX_ID = 'be8ab01dc3c1a1f9a5b8d5c0a2c6e1f4b7d8e9f00112233445566778899aabbc';
const ENTRY: z.infer<typeof Entry> = {
  state: 'open',
  note: 'Ask Org2 why the asset was transferred twice.',
  at: '2026-11-21T08:12:05.310Z',
  by: 'Ann Meyer',
  verified: false,
};
const EXAMPLE: FollowUp = {
  subject: { type: 'transaction', channel: 'mychannel', txId: TX_ID },
  state: 'open',
  history: [ENTRY],
};

export const listFollowUps = jsonOperation({
  id: 'listFollowUps',
  shows: 'recordsAndContents',
  path: '/api/v1/follow-ups',
  tag: 'decisions',
  summary: 'Transactions, identities, findings and incidents that people follow up, the latest change first',
  query: FollowUpQuery,
  answer: {
    name: 'FollowUpList',
    schema: FollowUpList,
    description: 'The follow-up list',
    example: { decider: { mayDecide: true, name: null }, items: [EXAMPLE] },
  },
  exampleQuery: 'state=open,in_progress',
  async handle({ query: { state }, principal }, context: DecisionContext) {
    return { body: { decider: deciderOf(principal), items: await listedFollowUps(context, principal, state) } };
  },
});

export const addFollowUp = jsonOperation({
  id: 'addFollowUp',
  shows: 'recordsAndContents',
  path: '/api/v1/follow-ups',
  method: 'post',
  tag: 'decisions',
  summary: 'Put a subject on the follow-up list, change its state, or add a note',
  description: 'Only operators may do so. The name and the time are kept with the note.',
  body: {
    name: 'NewFollowUp',
    schema: NewFollowUp,
    example: { subject: EXAMPLE.subject, note: ENTRY.note, by: ENTRY.by },
  },
  answer: { name: 'FollowUp', schema: FollowUp, description: 'The subject with its history', example: EXAMPLE },
  problems: [
    'forbidden',
    'trace_not_found',
    'node_not_found',
    'finding_not_found',
    'incident_not_found',
    'decided_meanwhile',
    'decision_not_saved',
  ],
  async handle({ body, principal, request }, context: DecisionContext) {
    const { journal } = context;
    requireOperator(principal, TEXTS.recordDecisions());
    const { state, note, by, seen } = body;
    const subject = await journal.currentSubject(body.subject);
    await requireShown(context, { principal, request }, subject);
    const text = textOfSubject(subject);
    await journal.add(principal, async () => {
      const known = (await journal.state(FOLLOW_UPS)).get(text);
      requireSeenEntry(seen, known?.history.at(-1));
      // Only a new subject is checked, because retention may have deleted a subject that is already on the list.
      if (known === undefined) {
        await requireSubject(context, principal, subject);
      }
      const content: FollowUpContent = {
        state: state ?? known?.history.at(-1)?.state ?? 'open',
        ...(note !== undefined && { note }),
      };
      return { by, kind: FOLLOW_UP, subject: text, content };
    });
    const after = (await journal.state(FOLLOW_UPS)).get(text);
    return { body: itemOf(after ?? { subject, history: [] }) };
  },
});

const COLUMNS: readonly (readonly [
  heading: string,
  value: (entry: FollowUp['history'][number], of: FollowUp) => string,
])[] = [
  ['Type', (_, { subject }) => subject.type],
  ['Subject', (_, { subject }) => nameOf(subject)],
  ['Channel', (_, { subject }) => ('channel' in subject ? subject.channel : '')],
  ['Finding', (_, { subject }) => ('code' in subject ? subject.code : '')],
  ['Current state', (_, { state }) => state],
  ['Time (UTC)', ({ at }) => at],
  ['State', ({ state }) => state],
  ['Note', ({ note }) => note ?? ''],
  ['By', ({ by }) => by],
  ['Name verified', ({ verified }) => (verified ? 'yes' : 'no')],
];
const HEADING = BYTE_ORDER_MARK + csvLine(COLUMNS.map(([heading]) => heading));
const linesOf = (item: FollowUp): string =>
  item.history.map((entry) => csvLine(COLUMNS.map(([, value]) => value(entry, item)))).join('');

export const exportFollowUps = rawOperation({
  id: 'exportFollowUps',
  shows: 'recordsAndContents',
  path: '/api/v1/follow-ups.csv',
  tag: 'decisions',
  summary: 'The follow-up list as a table, with one line per entry of the history',
  description:
    'For spreadsheets: UTF-8 with a byte order mark, commas, times in UTC. Text that a spreadsheet would read as a formula is prefixed with an apostrophe.',
  query: FollowUpQuery,
  answer: { mediaType: 'text/csv', description: 'The follow-up list', example: HEADING.trimStart() + linesOf(EXAMPLE) },
  exampleQuery: 'state=open,in_progress',
  async handle({ query: { state }, principal }, context: DecisionContext, response) {
    const items = await listedFollowUps(context, principal, state);
    const time = new Date().toISOString().replaceAll(/\.\d+|[-:]/g, '');
    asDownload(response, `follow-up-${time}.csv`, 'text/csv').send(HEADING + items.map(linesOf).join(''));
  },
});

export async function listedFollowUps(
  { journal, rules }: DecisionContext,
  principal: Principal,
  states: readonly (typeof FOLLOW_UP_STATES)[number][] = FOLLOW_UP_STATES,
): Promise<FollowUp[]> {
  const items = [...(await journal.state(FOLLOW_UPS)).values()].map(itemOf);
  const isShown = await rules.shownSubjects(principal);
  return items
    .filter(({ subject, state }) => isShown(subject) && states.includes(state))
    .toSorted((a, b) => (latest(a) === latest(b) ? 0 : latest(a) < latest(b) ? 1 : -1));
}

const latest = ({ history }: FollowUp) => history[0]?.at ?? '';

function itemOf({ subject, history }: FollowedUp): FollowUp {
  return { subject, state: history.at(-1)?.state ?? 'open', history: history.toReversed().map(entryOf) };
}

function entryOf({ state, note, at, by, verified }: FollowUpEntry): FollowUp['history'][number] {
  return { state, note: note ?? null, at, by, verified };
}

function nameOf(subject: Frozen<Subject>): string {
  if (subject.type === 'finding_kind') {
    return subject.code;
  }
  return 'txId' in subject ? subject.txId : subject.id;
}
