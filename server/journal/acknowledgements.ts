import { z } from 'zod';
import type { Decided, JournalEntry } from '#store/journal.ts';
import type { Projection } from './journal.ts';
import { type FindingSubject, subjectOfText } from './subjects.ts';

export const ACKNOWLEDGEMENT = 'acknowledgement';

/** The content of a journal entry. Releases add fields, and never change the meaning of existing ones. */
const Content = z.object({
  /** False withdraws the latest acknowledgement that is still in force. */
  acknowledged: z.boolean(),
  /** For a kind of finding or an entry: start of the last transaction that it covers. */
  until: z.string().optional(),
  note: z.string().optional(),
});
export type AcknowledgementContent = z.infer<typeof Content>;

export interface AcknowledgementEntry extends AcknowledgementContent, Decided {}

export interface Acknowledged {
  readonly subject: FindingSubject;
  /** The acknowledgements in force, the latest last. */
  readonly valid: AcknowledgementEntry[];
  /** All entries, the latest last. */
  readonly history: AcknowledgementEntry[];
}

/** The acknowledgements, keyed by the text form of their subject in the journal. */
export const ACKNOWLEDGEMENTS: Projection<Map<string, Acknowledged>> = {
  followsMerges: true,
  begin: () => new Map(),
  apply(all, { kind, subject: text, content, at, by, verified }: JournalEntry) {
    const subject = kind === ACKNOWLEDGEMENT ? subjectOfText(text) : null;
    const { data } = Content.safeParse(content);
    if (subject === null || data === undefined || subject.type === 'transaction' || subject.type === 'identity') {
      return;
    }
    const entry = { ...data, at, by, verified };
    const known = all.get(text) ?? { subject, valid: [], history: [] };
    all.set(text, known);
    known.history.push(entry);
    if (data.acknowledged) {
      known.valid.push(entry);
    } else {
      known.valid.pop();
    }
  },
};

/** Start of the last transaction whose findings of this kind are acknowledged together; null if none are. */
export function acknowledgedUntil(acknowledged: Acknowledged | undefined): string | null {
  const times = acknowledged?.valid.flatMap(({ until }) => until ?? []) ?? [];
  return times.toSorted().at(-1) ?? null;
}
