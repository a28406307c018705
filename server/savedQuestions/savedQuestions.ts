import { z } from 'zod';
import { Question, tablesOf } from '#ledger/questions/question.ts';
import { EVERYTHING, maySeeRule, seesTheSame } from '#trace/rules/rule.ts';
import type { Principal } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { Limits } from '../journal/authorLimits.ts';
import type { Journal, Projection } from '../journal/journal.ts';
import type { QuestionContext } from '../questions/askTables.ts';
import { KeptQuestion } from '../questions/questionParameter.ts';
import type { RulesContext } from '../rules/ownRules.ts';
import { keptForm } from './keptForm.ts';

/** Kinds of journal entries. Their subject is the ID of the saved question. */
export const QUESTION_SAVED = 'question.saved';
export const QUESTION_REMOVED = 'question.removed';
/** Gives an owner to questions that were saved under a name only. Its subject is the ID of the account. */
const QUESTIONS_CLAIMED = 'questions.claimed';
/** Gives selectors to the tables of a question that was saved with their names only. */
const QUESTION_SETTLED = 'question.settled';

const Content = z.object({
  question: Question,
  scope: Limits,
  /** The ID of the account. It is missing if the author had only a name, as all had in FTL 0.5.0. */
  owner: z.string().optional(),
});
const Claim = z.object({ ids: z.array(z.string()) });

interface Entry extends z.infer<typeof Content> {
  readonly id: string;
  readonly savedAt: string;
  /** The author's name. Without sign-in there is one list, whose author is null. */
  readonly author: string | null;
  isRemoved: boolean;
}

/** By ID, the oldest first. */
const SAVED_QUESTIONS: Projection<Map<string, Entry>> = {
  begin: () => new Map(),
  apply(all, { kind, subject, content, at, by, verified }) {
    const data = kind === QUESTION_SAVED ? Content.safeParse(content).data : undefined;
    const removed = kind === QUESTION_REMOVED ? all.get(subject) : undefined;
    if (data !== undefined) {
      all.set(subject, { ...data, id: subject, savedAt: at, author: verified ? by : null, isRemoved: false });
    } else if (removed !== undefined) {
      removed.isRemoved = true;
    } else if (kind === QUESTION_SETTLED && all.has(subject)) {
      const entry = all.get(subject)!;
      entry.question = Question.safeParse(content['question']).data ?? entry.question;
    } else if (kind === QUESTIONS_CLAIMED) {
      for (const claimed of Claim.safeParse(content).data?.ids.flatMap((id) => all.get(id) ?? []) ?? []) {
        claimed.owner ??= subject;
      }
    }
  },
};

async function isOwn({ owner, author, savedAt, isRemoved }: Entry, principal: Principal): Promise<boolean> {
  if (principal.isAnonymous === true) {
    return author === null;
  }
  if (owner !== undefined || author !== principal.name) {
    return owner !== undefined && owner === principal.accountId;
  }
  return (
    principal.accountId === undefined || (!isRemoved && (await principal.hadNameAt?.(Date.parse(savedAt))) === true)
  );
}

/**
 * The questions that an account has saved, also the removed ones. A question quotes what its author could see, so like a rule it is hidden
 * from an account that sees less now.
 * @param journal of the whole store
 */
export async function ownQuestions(journal: Journal, principal: Principal): Promise<Readonly<Entry>[]> {
  const own: Entry[] = [];
  // The entries are copied first, because the state can grow during the loop.
  for (const entry of Array.from((await journal.state(SAVED_QUESTIONS)).values())) {
    if (await isOwn(entry, principal)) {
      own.push(entry);
    }
  }
  return own.filter(({ scope }) => maySeeRule(principal, { scope, usesContents: true }));
}

/**
 * Like `ownQuestions`, but also records the owner of the account's questions that have none. The proof that they are the account's may be
 * in the audit trail, whose entries expire.
 */
export async function questionsOf(journal: Journal, principal: Principal): Promise<Readonly<Entry>[]> {
  const own = await ownQuestions(journal, principal);
  const { accountId, isAnonymous = false } = principal;
  const claim = () => {
    const ids = own.filter(({ owner }) => owner === undefined).map(({ id }) => id);
    return accountId === undefined || isAnonymous || ids.length === 0
      ? null
      : { kind: QUESTIONS_CLAIMED, subject: accountId, content: { ids } };
  };
  if (claim() !== null) {
    await journal.add(principal, claim).catch(unlessReadOnly);
  }
  return own;
}

/** A read-only store still shows the questions. */
function unlessReadOnly(error: unknown): void {
  if (!(error instanceof ApiProblem && error.code === 'decision_not_saved')) {
    throw error;
  }
}

/** The question of an entry. Tables that it only names get their selectors once, as soon as FTL knows them. */
export async function settledEntry(
  context: QuestionContext & RulesContext,
  principal: Principal,
  { id, question, scope }: Readonly<Entry>,
): Promise<Question> {
  // A selector can quote what only this account sees, and the question stays visible to it if it sees less again.
  if (isSettled(question) || !seesTheSame(scope, principal.visibility ?? EVERYTHING)) {
    return question;
  }
  const settled = KeptQuestion.safeParse(await keptForm.ask(question, principal, context)).data ?? question;
  if (isSettled(settled)) {
    const entry = { by: principal.name, kind: QUESTION_SETTLED, subject: id, content: { question: settled } };
    await context.rules.journal.add(principal, () => entry).catch(unlessReadOnly);
  }
  return settled;
}

const isSettled = (question: Question): boolean => tablesOf(question).every(({ select }) => select !== undefined);
