import { z } from 'zod';
import type { Decided, JournalEntry } from '#store/journal.ts';
import { seesAllOf } from '#trace/rules/rule.ts';
import type { Visibility } from '#trace/visibility.ts';
import { limitsOf } from './authorLimits.ts';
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

export interface AcknowledgementEntry extends AcknowledgementContent, Decided {
  /** What its author could see. */
  readonly limits: Visibility;
}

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
  isPerViewer: true,
  begin: () => new Map(),
  apply(all, stored: JournalEntry) {
    const { kind, subject: text, content, at, by, verified } = stored;
    const subject = kind === ACKNOWLEDGEMENT ? subjectOfText(text) : null;
    const { data } = Content.safeParse(content);
    if (subject === null || data === undefined || subject.type === 'transaction' || subject.type === 'identity') {
      return;
    }
    const entry = { ...data, at, by, verified, limits: limitsOf(stored) };
    const known = all.get(text) ?? { subject, valid: [], history: [] };
    all.set(text, known);
    known.history.push(entry);
    if (data.acknowledged) {
      known.valid.push(entry);
    } else {
      // The author withdraws what it was shown, and not a later acknowledgement of an account that sees less.
      const withdrawn = known.valid.findLastIndex(({ limits }) => seesAllOf(limits, entry.limits));
      known.valid.splice(withdrawn, withdrawn === -1 ? 0 : 1);
    }
  },
};

/** Start of the last transaction whose findings of this kind are acknowledged together; null if none are. */
export function acknowledgedUntil(acknowledged: Acknowledged | undefined): string | null {
  const times = acknowledged?.valid.flatMap(({ until }) => until ?? []) ?? [];
  return times.toSorted().at(-1) ?? null;
}
