import { z } from 'zod';
import type { UserStore } from '#store/traceStore.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Frozen } from '#base/frozen.ts';
import {
  ACKNOWLEDGEMENT,
  ACKNOWLEDGEMENTS,
  type Acknowledged,
  type AcknowledgementContent,
  type AcknowledgementEntry,
} from '../journal/acknowledgements.ts';
import { By, Decider, DecidedBy, deciderOf, Note, requireSeenEntry, SeenEntry } from '../journal/decisionSchemas.ts';
import { type DecisionContext, requireShown, requireSubject } from './existingSubject.ts';
import { FindingSubject, textOfSubject } from '../journal/subjects.ts';
import { requireOperator } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { asUtc } from '../http/given.ts';
import { jsonOperation } from '../http/operation.ts';

const TEXTS = defineTexts('acknowledgements', {
  recordDecisions: ['record decisions', '记录决定'],
  noFinding: ['No transaction has the finding {finding}.', '没有任何交易有问题 {finding}。'],
});

const MAX_ACKNOWLEDGEMENTS = 1000;
/** The subjects of the list "Worth a look", where a later transaction brings an acknowledged entry back. */
const LISTED: ReadonlySet<FindingSubject['type']> = new Set(['entry', 'rule_finding', 'network_finding']);

const Entry = z.object({
  acknowledged: z.boolean().describe('False: the previous acknowledgement was withdrawn'),
  until: z
    .string()
    .nullable()
    .describe('For a kind of finding or an entry: start of the last transaction that the acknowledgement covers'),
  note: z.string().nullable(),
  ...DecidedBy,
});
const Acknowledgement = z.object({
  subject: FindingSubject,
  current: Entry.nullable().describe('The current acknowledgement; null if there is none'),
  history: z.array(Entry).describe('All entries, the latest first. Entries are never changed or deleted'),
});
export const AcknowledgementList = z.object({ decider: Decider, items: z.array(Acknowledgement) });
export const NewAcknowledgement = z.strictObject({
  subject: FindingSubject,
  acknowledged: z.boolean().describe('False withdraws the current acknowledgement').optional(),
  until: z.iso
    .datetime({ offset: true })
    .describe(
      'For a kind of finding: start of the last transaction that the person has seen. Later findings stay unacknowledged. Default: the last transaction in the store. For an entry: its `at`, and by default the present',
    )
    .optional(),
  note: Note,
  by: By,
  seen: SeenEntry,
});

const ENTRY: z.infer<typeof Entry> = {
  acknowledged: true,
  until: '2026-11-21T00:24:10.114999Z',
  note: 'Two clients update the same asset. The application retries.',
  at: '2026-11-21T08:12:05.310Z',
  by: 'Ann Meyer',
  verified: false,
};
const EXAMPLE: z.infer<typeof Acknowledgement> = {
  subject: { type: 'finding_kind', code: 'mvcc_conflict' },
  current: ENTRY,
  history: [ENTRY],
};

export const listAcknowledgements = jsonOperation({
  id: 'listAcknowledgements',
  shows: 'recordsAndContents',
  path: '/api/v1/acknowledgements',
  tag: 'decisions',
  summary: 'Findings and incidents that people have acknowledged, the latest first',
  description: `At most ${MAX_ACKNOWLEDGEMENTS}. Acknowledging does not change the findings.`,
  query: z.strictObject({
    txId: z
      .string()
      .max(512)
      .describe('Limits per-transaction findings to this transaction. Kinds of findings are always included')
      .optional(),
  }),
  answer: {
    name: 'AcknowledgementList',
    schema: AcknowledgementList,
    description: 'The acknowledgements',
    example: { decider: { mayDecide: true, name: null }, items: [EXAMPLE] },
  },
  async handle({ query: { txId }, principal }, { journal, rules }: DecisionContext) {
    const isShown = await rules.shownSubjects(principal);
    const all = [...(await journal.state(ACKNOWLEDGEMENTS)).values()].filter(
      ({ subject }) => isShown(subject) && (txId === undefined || subject.type !== 'finding' || subject.txId === txId),
    );
    const items = all.toSorted((a, b) => (latest(a) < latest(b) ? 1 : -1)).slice(0, MAX_ACKNOWLEDGEMENTS);
    return { body: { decider: deciderOf(principal), items: items.map(itemOf) } };
  },
});

export const addAcknowledgement = jsonOperation({
  id: 'addAcknowledgement',
  shows: 'recordsAndContents',
  path: '/api/v1/acknowledgements',
  method: 'post',
  tag: 'decisions',
  summary: 'Acknowledge a finding or an incident, or withdraw an acknowledgement',
  description:
    'Only operators may do so. The name and the time are kept with the note. An acknowledgement of a kind of finding covers the transactions that started until then. Findings of later transactions are unacknowledged.',
  body: {
    name: 'NewAcknowledgement',
    schema: NewAcknowledgement,
    example: { subject: EXAMPLE.subject, note: ENTRY.note, by: ENTRY.by },
  },
  answer: {
    name: 'Acknowledgement',
    schema: Acknowledgement,
    description: 'The subject with its history',
    example: EXAMPLE,
  },
  problems: [
    'forbidden',
    'trace_not_found',
    'finding_not_found',
    'incident_not_found',
    'decided_meanwhile',
    'nothing_acknowledged',
    'decision_not_saved',
  ],
  async handle({ body, principal, request }, context: DecisionContext) {
    const { store, journal } = context;
    requireOperator(principal, TEXTS.recordDecisions());
    const { acknowledged = true, until, note, by, seen } = body;
    const subject = await journal.currentSubject(body.subject);
    await requireShown(context, { principal, request }, subject);
    const text = textOfSubject(subject);
    await journal.add(principal, async () => {
      const known = (await journal.state(ACKNOWLEDGEMENTS)).get(text);
      requireSeenEntry(seen, known?.history.at(-1));
      if (acknowledged) {
        await requireSubject(context, principal, subject);
      } else if ((known?.valid.length ?? 0) === 0) {
        throw new ApiProblem('nothing_acknowledged');
      }
      const content: AcknowledgementContent = {
        acknowledged,
        ...(acknowledged &&
          subject.type === 'finding_kind' && { until: await lastCovered(store, subject.code, until) }),
        ...(acknowledged && LISTED.has(subject.type) && until !== undefined && { until: asUtc(until) }),
        ...(note !== undefined && { note }),
      };
      return { by, kind: ACKNOWLEDGEMENT, subject: text, content };
    });
    context.rules.invalidate();
    const after = (await journal.state(ACKNOWLEDGEMENTS)).get(text);
    return { body: itemOf(after ?? { subject, valid: [], history: [] }) };
  },
});

/** Returns `until`, capped at the finding's last transaction and rounded up to the end of its millisecond, as searches require. */
async function lastCovered(
  store: UserStore,
  finding: Extract<FindingSubject, { type: 'finding_kind' }>['code'],
  until: string | undefined,
): Promise<string> {
  const { items } = await store.traces({ finding, sort: 'startedAt', order: 'desc', limit: 1 });
  const newest = items[0]?.startedAt;
  if (newest === undefined || newest === null) {
    throw new ApiProblem('finding_not_found', {
      detail: TEXTS.noFinding({ finding }),
    });
  }
  const asked = until === undefined ? newest : asUtc(until);
  const last = Math.min(Date.parse(asked), Date.parse(newest));
  return new Date(last).toISOString().replace('Z', '999Z');
}

function itemOf({ subject, valid, history }: Acknowledged): Frozen<z.infer<typeof Acknowledgement>> {
  const current = valid.at(-1);
  return {
    subject,
    current: current === undefined ? null : entryOf(current),
    history: history.toReversed().map(entryOf),
  };
}

const latest = ({ history }: Acknowledged) => history.at(-1)?.at ?? '';

function entryOf({ acknowledged, until, note, at, by, verified }: AcknowledgementEntry) {
  return { acknowledged, until: until ?? null, note: note ?? null, at, by, verified };
}
