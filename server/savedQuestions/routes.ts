import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { DAY_MS } from '#base/timeUnits.ts';
import { Question } from '#ledger/questions/question.ts';
import { EVERYTHING } from '#trace/rules/rule.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { given } from '../http/given.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { hasRole, type Principal } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { omitFromTrail } from '../http/soughtContents.ts';
import { KeptQuestion, keptQuestion, QUESTION_BODY_BYTES } from '../questions/questionParameter.ts';
import type { RulesContext } from '../rules/ownRules.ts';
import { keptForm } from './keptForm.ts';
import { ownQuestions, QUESTION_REMOVED, QUESTION_SAVED, questionsOf } from './savedQuestions.ts';

const MAX_SAVED = 50;
/** The journal never shrinks, and even readers may save, so its growth needs a bound. */
const MAX_SAVES_A_DAY = 100;

const TEXTS = defineTexts('savedQuestionRoutes', {
  signIn: [
    'Without sign-in, only operators can change the saved questions. Bookmark the question’s address instead.',
    '未登录时，只有运维人员可以更改已保存的问题。请改为收藏该问题的网址。',
  ],
  tooMany: ['You have saved {count} questions already. Remove one first.', '您已保存 {count} 个问题。请先移除一个。'],
  tooOften: [
    'You have saved {count} questions within a day. Bookmark this one’s address, or save it tomorrow.',
    '您在一天内已保存 {count} 个问题。请收藏该问题的网址，或明天再保存。',
  ],
});

/** The journal of a limited account hides these entries, so they go to the journal of the whole store, which the rules have. */
type Context = RequestContext & RulesContext & ContentsContext;

const SavedQuestionList = z.object({
  maySave: z.boolean().describe('False for a reader without sign-in'),
  isShared: z.boolean().describe('True without sign-in, where everybody has the same list'),
  items: z.array(z.object({ id: z.string(), question: Question, savedAt: z.iso.datetime() })),
});

const QUESTION = { from: { channel: 'mychannel', chaincode: 'basic', of: 'records', name: 'asset' } } as const;
const ID = '7be41c09a2f5';
const COMMON = {
  shows: 'onlyContents',
  tag: 'decisions',
  answer: {
    name: 'SavedQuestionList',
    schema: SavedQuestionList,
    description: 'The account’s saved questions, oldest first',
    example: {
      maySave: true,
      isShared: false,
      items: [{ id: ID, question: QUESTION, savedAt: '2026-11-21T08:12:05.310Z' }],
    },
  },
} as const;

const maySave = ({ isAnonymous, role }: Principal): boolean => isAnonymous !== true || hasRole(role, 'operator');

function requireSaver(principal: Principal, { contents }: Context): void {
  contents.require();
  if (!maySave(principal)) {
    throw new ApiProblem('forbidden', { detail: TEXTS.signIn() });
  }
}

async function listOf(principal: Principal, { rules, contents }: Context) {
  contents.require();
  const all = await questionsOf(rules.journal, principal);
  const items = all.flatMap(({ id, question, savedAt, isRemoved }) => (isRemoved ? [] : [{ id, question, savedAt }]));
  if (items.length > 0) {
    contents.noteShown();
  }
  return { body: { maySave: maySave(principal), isShared: principal.isAnonymous === true, items } };
}

export const listSavedQuestions = jsonOperation({
  ...COMMON,
  id: 'listSavedQuestions',
  path: '/api/v1/saved-questions',
  summary: 'The account’s saved questions about tables',
  description: 'No other account sees them. It needs the right to see contents.',
  handle: ({ principal }, context: Context) => listOf(principal, context),
});

export const saveQuestion = jsonOperation({
  ...COMMON,
  id: 'saveQuestion',
  path: '/api/v1/saved-questions',
  method: 'post',
  summary: 'Save a question for the account',
  description: `Every account with the right to see contents can keep ${MAX_SAVED} questions, and save ${MAX_SAVES_A_DAY} in a day. A question is saved with the channels and the selectors of its tables. Saving it again changes nothing.`,
  body: {
    name: 'NewSavedQuestion',
    schema: z.strictObject({ question: KeptQuestion }),
    maxBytes: QUESTION_BODY_BYTES,
    example: { question: QUESTION },
  },
  problems: ['forbidden', 'decision_not_saved'],
  async handle({ body: { question: asked }, principal, request }, context: Context) {
    omitFromTrail(request, 'question');
    requireSaver(principal, context);
    const question = keptQuestion(await keptForm.ask(asked, principal, context));
    const { journal } = context.rules;
    const { organizations, channels } = principal.visibility ?? EVERYTHING;
    await journal.add(principal, async () => {
      const all = await ownQuestions(journal, principal);
      const kept = all.filter(({ isRemoved }) => !isRemoved);
      if (kept.some((one) => [question, asked].some((form) => isDeepStrictEqual(one.question, form)))) {
        return null;
      }
      if (kept.length >= MAX_SAVED) {
        throw new ApiProblem('invalid_request', { detail: TEXTS.tooMany({ count: kept.length }) });
      }
      if (all.filter(({ savedAt }) => Date.now() - Date.parse(savedAt) < DAY_MS).length >= MAX_SAVES_A_DAY) {
        throw new ApiProblem('invalid_request', { detail: TEXTS.tooOften({ count: MAX_SAVES_A_DAY }) });
      }
      const content = given({ question, scope: { organizations, channels }, owner: principal.accountId });
      return { by: principal.name, kind: QUESTION_SAVED, subject: randomBytes(6).toString('hex'), content };
    });
    return listOf(principal, context);
  },
});

export const removeSavedQuestion = jsonOperation({
  ...COMMON,
  id: 'removeSavedQuestion',
  path: '/api/v1/saved-questions/removals',
  method: 'post',
  summary: 'Remove a saved question of the account',
  description: 'An ID that is not in the account’s list changes nothing. The store’s journal keeps the question.',
  body: { name: 'SavedQuestionRemoval', schema: z.strictObject({ id: z.string().max(64) }), example: { id: ID } },
  problems: ['forbidden', 'decision_not_saved'],
  async handle({ body: { id }, principal }, context: Context) {
    requireSaver(principal, context);
    const { journal } = context.rules;
    await journal.add(principal, async () =>
      (await ownQuestions(journal, principal)).some((one) => one.id === id && !one.isRemoved)
        ? { by: principal.name, kind: QUESTION_REMOVED, subject: id, content: {} }
        : null,
    );
    return listOf(principal, context);
  },
});
