import { z } from 'zod';
import { getOrMake } from '#base/getOrMake.ts';
import { Question } from '#ledger/questions/question.ts';
import { maySeeRule } from '#trace/rules/rule.ts';
import type { Principal } from '../http/principal.ts';
import type { Journal, Projection } from '../journal/journal.ts';

/** Kinds of journal entries. Their subject is the ID of the saved question. */
export const QUESTION_SAVED = 'question.saved';
export const QUESTION_REMOVED = 'question.removed';

const Names = z.array(z.string()).nullable();
const Content = z.object({ question: Question, scope: z.object({ organizations: Names, channels: Names }) });

interface Entry extends z.infer<typeof Content> {
  readonly id: string;
  readonly savedAt: string;
  isRemoved: boolean;
}

/** By account, the oldest first. Without sign-in there is one list, whose owner is null. */
const SAVED_QUESTIONS: Projection<Map<string | null, Map<string, Entry>>> = {
  begin: () => new Map(),
  apply(all, { kind, subject: id, content, at, by, verified }) {
    const owner = verified ? by : null;
    const data = kind === QUESTION_SAVED ? Content.safeParse(content).data : undefined;
    const removed = kind === QUESTION_REMOVED ? all.get(owner)?.get(id) : undefined;
    if (data !== undefined) {
      getOrMake(all, owner, () => new Map()).set(id, { ...data, id, savedAt: at, isRemoved: false });
    } else if (removed !== undefined) {
      removed.isRemoved = true;
    }
  },
};

/**
 * The questions that an account has saved, also the removed ones. A question quotes what its author could see, so like a rule it is hidden
 * from an account that sees less now.
 * @param journal of the whole store
 */
export async function questionsOf(journal: Journal, principal: Principal): Promise<Readonly<Entry>[]> {
  const own = (await journal.state(SAVED_QUESTIONS)).get(principal.isAnonymous === true ? null : principal.name);
  return [...(own?.values() ?? [])].filter(({ scope }) => maySeeRule(principal, { scope, usesContents: true }));
}
