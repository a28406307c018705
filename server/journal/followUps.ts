import { z } from 'zod';
import type { Decided, JournalEntry } from '#store/journal.ts';
import type { Projection } from './journal.ts';
import { type Subject, subjectOfText } from './subjects.ts';

export const FOLLOW_UP = 'follow_up';
export const FOLLOW_UP_STATES = ['open', 'in_progress', 'closed'] as const;

const Content = z.object({ state: z.enum(FOLLOW_UP_STATES), note: z.string().optional() });
export type FollowUpContent = z.infer<typeof Content>;

export interface FollowUpEntry extends FollowUpContent, Decided {}

export interface FollowedUp {
  readonly subject: Subject;
  /** The latest last. */
  readonly history: FollowUpEntry[];
}

/** The follow-ups, keyed by the text form of their subject in the journal. */
export const FOLLOW_UPS: Projection<Map<string, FollowedUp>> = {
  followsMerges: true,
  isPerViewer: true,
  begin: () => new Map(),
  apply(all, { kind, subject: text, content, at, by, verified }: JournalEntry) {
    const subject = kind === FOLLOW_UP ? subjectOfText(text) : null;
    const { data } = Content.safeParse(content);
    if (subject === null || data === undefined) {
      return;
    }
    const known = all.get(text) ?? { subject, history: [] };
    all.set(text, known);
    known.history.push({ ...data, at, by, verified });
  },
};
