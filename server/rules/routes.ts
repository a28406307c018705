import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { z } from 'zod';
import { withLowPriority } from '#base/priority.ts';
import type { UserStore } from '#store/traceStore.ts';
import { EVERYTHING, type Rule, seesTheSame } from '#trace/rules/rule.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { isBound } from '#trace/visibility.ts';
import { channelOfChaincode } from '../contents/chaincodeChannel.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { type Principal, requireOperator } from '../http/principal.ts';
import { ApiProblem, invalidInput } from '../http/problems.ts';
import type { Seen } from '../http/seenVersion.ts';
import { omitFromTrail } from '../http/soughtContents.ts';
import { deciderOf, requireSeenEntry } from '../journal/decisionSchemas.ts';
import { unknownNamesOfSearch } from '../names/knownNames.ts';
import { keptQuestion, QUESTION_BODY_BYTES } from '../questions/questionParameter.ts';
import { CHANGE_PROBLEMS } from '../register/routes.ts';
import { fieldNotices } from '../traces/columns.ts';
import { contentsObstacles } from '../traces/contentsNotices.ts';
import { isReportedTo, type RulesContext } from './ownRules.ts';
import { punctuationNotices } from './punctuationNotices.ts';
import { readRows } from './questions/readRows.ts';
import type { OwnRule, OwnRuleDefinition } from './ruleDefinition.ts';
import { checkRule, ruleQuery } from './ruleSearch.ts';
import { type RuleResult, RuleWatch } from './ruleWatch.ts';
import { RULE_REMOVED, RULE_SAVED, SAVED_RULES, savedRuleOf, type SavedRuleState } from './savedRules.ts';
import {
  NewRule,
  outcomeOf,
  PreviewQuery,
  RuleList,
  RuleListQuery,
  RuleOutcome,
  RuleRemoval,
  SavedRule,
  selectedBy,
} from './schemas.ts';

const TEXTS = defineTexts('ruleRoutes', {
  changeRules: ['change rules', '更改规则'],
  tooMany: ['there are {count} rules already. Remove one first', '已有 {count} 条规则。请先移除一条'],
  withoutContents: [
    'the rule tests a field of the contents, but was saved without the right to see contents. Remove it, and save it again with that right',
    '该规则检查交易内容中的字段，但保存时没有查看交易内容的权限。请移除它，再由具有该权限的账户重新保存',
  ],
  sameName: ['another rule has this name', '已有同名规则'],
  hidesFromAuthor: [
    'this would hide the rule from its author {author}, who lacks the right to see contents. Copy the rule, and change the copy',
    '此更改会使规则对其作者 {author} 不可见，因为该作者没有查看交易内容的权限。请复制该规则，再修改副本',
  ],
  mayHideFromAuthor: [
    'this may hide the rule from its author {author}, because an earlier release did not record whether the author may see contents. Ask the author to save the rule again, or copy the rule and change the copy',
    '此更改可能使规则对其作者 {author} 不可见，因为早期版本没有记录该作者是否有查看交易内容的权限。请让作者重新保存该规则，或复制该规则再修改副本',
  ],
  ofFile: [
    'This rule is defined in the --rules file. Change or remove it there.',
    '此规则保存在 --rules 指定的文件中，请在该文件中移除或修改。',
  ],
});

/** The maximum number of rules with one scope that a user sees. */
const MAX_RULES = 50;

type Selecting = Pick<OwnRuleDefinition, 'search' | 'changes' | 'threshold' | 'question'>;

type Context = RequestContext & RulesContext & ContentsContext;

const DEFINITION = {
  name: 'Many failures of one client',
  search: 'state:failed',
  severity: 'warning',
  threshold: { moreThan: 10, within: '1h', per: 'client' },
} as const;
const SAVED = { at: '2026-11-21T08:12:05.310Z', by: 'Ann Meyer', verified: false };
const RULE: z.infer<typeof SavedRule> = {
  id: '5f0c2a9be741',
  ...DEFINITION,
  from: '2026-11-21T08:12:05.310Z',
  scope: { organizations: null, channels: null },
  usesContents: false,
  saved: SAVED,
  author: SAVED,
  selectsSince: SAVED.at,
  isNameSent: true,
};
const OUTCOME = { matches: 4, examinedFrom: null, unattributed: 0, total: 0, open: 0, findings: [] };

export const listRules = jsonOperation({
  id: 'listRules',
  shows: 'recordsAndContents',
  path: '/api/v1/rules',
  tag: 'decisions',
  summary: 'Custom rules with their findings',
  description:
    'A user sees a rule only if they may see everything that its author could see, including contents if the rule searches them. The rule of a limited account reports to the inbox and the alerts only of accounts with the same limits. `notices` say why a rule cannot match.',
  query: RuleListQuery,
  answer: {
    name: 'RuleList',
    schema: RuleList,
    description: 'The rules from the file, then the saved rules, oldest first',
    example: { decider: { mayDecide: true, name: null }, items: [{ ...RULE, outcome: OUTCOME, hasFailed: false }] },
  },
  async handle({ principal, query }, { rules, contents }: Context) {
    const states = await shownRuleStates({ rules, contents }, principal, () => true);
    const isSelected = selectedBy(query);
    const items = [];
    for (const { rule, result, open, hasFailed, refusal } of states) {
      const notices =
        result === null || hasFailed
          ? {}
          : await noticesOf({ store: rules.storeFor(rule.scope), contents }, rule, result);
      const outcome =
        result && outcomeOf({ ...result, findings: result.findings.filter(isSelected) }, open.filter(isSelected));
      items.push({
        ...rule,
        outcome: outcome && { ...outcome, ...notices },
        hasFailed,
        refusal:
          refusal === undefined
            ? undefined
            : messageOf(typeof refusal === 'string' ? verbatim({ en: refusal, zh: refusal }) : refusal),
      });
    }
    return { body: { decider: deciderOf(principal), items } };
  },
});

export type RuleListContext = RulesContext & ContentsContext;

/**
 * The audit trail records the request if one of the rules looks into contents.
 * @param isWanted by default, selects the rules that report to the user
 */
export async function shownRuleStates(
  { rules, contents }: RuleListContext,
  principal: Principal,
  isWanted = (rule: Rule) => isReportedTo(principal, rule),
) {
  const states = (await rules.states(principal)).filter(({ rule }) => isWanted(rule));
  if (states.some(({ rule }) => rule.usesContents)) {
    contents.noteShown();
  }
  return states;
}

export const previewRule = jsonOperation({
  id: 'previewRule',
  shows: 'recordsAndContents',
  path: '/api/v1/rules/preview',
  tag: 'decisions',
  summary: 'The findings that a rule would have raised',
  description: 'Searches all stored transactions that the user may see, and saves nothing.',
  query: PreviewQuery,
  answer: { name: 'RuleOutcome', schema: RuleOutcome, description: 'Matches and findings', example: OUTCOME },
  problems: ['forbidden', 'chaincode_not_found'],
  exampleQuery: 'search=state:failed&moreThan=10&within=1h&per=client',
  async handle({ query }, context: Context) {
    const { search = '', changes: chaincode, channel, moreThan, sum, within = '1h', per = 'client' } = query;
    const { store, contents } = context;
    const everyWrite = query.everyWrite === 'true';
    const limit = sum === undefined ? { moreThan: Number(moreThan) } : { moreThan: moreThan ?? '', sum, everyWrite };
    if (chaincode !== undefined) {
      contents.require();
    }
    const definition = {
      search,
      ...(chaincode && { changes: { chaincode, channel: await channelOfChaincode(store, { chaincode, channel }) } }),
      ...((moreThan ?? sum) !== undefined && { threshold: { ...limit, within, per } }),
    };
    const rule = { ...definition, id: 'preview', from: null, usesContents: await admit(definition, context) };
    const watch = new RuleWatch(rule, store, contents.ledger.bind(contents));
    const result = await withLowPriority(async () => watch.update());
    return { body: { ...outcomeOf(result, result.findings), ...(await noticesOf(context, rule, result)) } };
  },
});

export const addRule = jsonOperation({
  id: 'addRule',
  shows: 'recordsAndContents',
  path: '/api/v1/rules',
  method: 'post',
  tag: 'decisions',
  summary: 'Save a new or edited rule',
  description: `Only operators may do so, for at most ${MAX_RULES} rules. The rule covers the data that its author may currently see. An edited rule keeps its ID, author, scope and silences, and the decisions about its findings. Notifications contain the name. A question is answered first, and refused if that fails.`,
  body: {
    name: 'NewRule',
    schema: NewRule,
    maxBytes: QUESTION_BODY_BYTES,
    example: { ...DEFINITION, by: 'Ann Meyer' },
  },
  answer: { name: 'Rule', schema: SavedRule, description: 'The saved rule', example: RULE },
  problems: [...CHANGE_PROBLEMS, 'rule_not_found', 'chaincode_not_found'],
  async handle({ body: { by, includesPast, replaces, seen, ...written }, principal, request }, context: Context) {
    // Omit the name and the search even if the rule is refused. Saved rules are in the journal.
    omitFromTrail(
      request,
      'name',
      'search',
      'changes',
      'question',
      ...(written.threshold?.sum === undefined ? [] : ['threshold']),
    );
    requireOperator(principal, TEXTS.changeRules());
    const { rules } = context;
    const usesContents = await admit(written, context);
    const { question } = written;
    // A rule can be renamed even while its question is refused.
    const replaced = (await rules.rules(principal)).find((one) => one.id === replaces);
    const { organizations, channels } = replaced?.scope ?? principal.visibility ?? EVERYTHING;
    const scope = { organizations, channels };
    // An editor may see more than the rule does, and the first answer must be the rule's own.
    const inScope = { ...context, store: rules.storeFor(scope) };
    const reading =
      question === undefined || isDeepStrictEqual(replaced?.question, question)
        ? null
        : await withLowPriority(() =>
            readRows(inScope, { ...principal, ...(isBound(scope) && { visibility: scope }) }, question),
          );
    // With its channels and selectors, the question keeps its meaning when another channel gets the chaincode, or the records change.
    const definition = { ...written, ...(reading && { question: keptQuestion(reading.question) }) };
    const decision = await rules.journal.add(principal, async () => {
      const all = await rules.rules(principal);
      const edited = replaces === undefined ? null : requireSaved(all, replaces, seen);
      // The rules of a limited account take neither names nor places from accounts that see more.
      const others = all.filter((one) => one !== edited && seesTheSame(one.scope, scope));
      if (others.length >= MAX_RULES || others.some(({ name }) => name === definition.name)) {
        const message = others.length >= MAX_RULES ? TEXTS.tooMany({ count: others.length }) : TEXTS.sameName();
        throw invalidInput([{ path: 'name', ...messageOf(message) }], 'body');
      }
      const before = edited && (await rules.journal.state(SAVED_RULES)).get(edited.id);
      const content = {
        ...definition,
        from: (includesPast ?? edited?.from === null) ? null : (edited?.from ?? new Date().toISOString()),
        scope,
        isNameSent: true,
        ...(before
          ? await audienceAfterEdit(before, definition, usesContents, principal)
          : { usesContents, authorSeesContents: principal.contents === true }),
      };
      return { by, kind: RULE_SAVED, subject: edited?.id ?? randomBytes(6).toString('hex'), content, before };
    });
    await (reading && rules.begin(decision.subject, reading));
    rules.invalidate();
    return { body: savedRuleOf(decision.subject, decision.content, decision.saved, decision.before?.rule) };
  },
});

export const removeRule = jsonOperation({
  id: 'removeRule',
  shows: 'recordsAndContents',
  path: '/api/v1/rules/removals',
  method: 'post',
  tag: 'decisions',
  summary: 'Remove a rule with its findings',
  description: 'Only operators may do so. The journal keeps the rule, and who removed it.',
  body: { name: 'RuleRemoval', schema: RuleRemoval, example: { id: RULE.id, by: 'Ann Meyer' } },
  answer: { name: 'Rule', schema: SavedRule, description: 'The removed rule', example: RULE },
  problems: [...CHANGE_PROBLEMS, 'rule_not_found'],
  async handle({ body: { id, seen, by }, principal }, { rules, contents }: Context) {
    requireOperator(principal, TEXTS.changeRules());
    const { rule } = await rules.journal.add(principal, async () => {
      const removed = requireSaved(await rules.rules(principal), id, seen);
      if (removed.usesContents) {
        contents.noteShown();
      }
      return { by, kind: RULE_REMOVED, subject: id, content: {}, rule: removed };
    });
    rules.invalidate();
    return { body: rule };
  },
});

/**
 * Who sees a rule after an edit.
 * @param usesContents what `admit` returned for the editor
 * @throws ApiProblem `invalid_request` if the author might no longer see the rule
 */
async function audienceAfterEdit(
  { rule, authorSeesContents }: SavedRuleState,
  definition: Selecting,
  usesContents: boolean,
  editor: Principal,
): Promise<Pick<SavedRuleState, 'authorSeesContents'> & Pick<Rule, 'usesContents'>> {
  const isAuthor =
    editor.isAnonymous === true ||
    (editor.name === rule.author?.by && (await editor.hadNameAt?.(Date.parse(rule.author.at))) !== false);
  // 0.5.0 did not store the author's right, but everybody had it without sign-in.
  const stored = authorSeesContents ?? (rule.author?.verified === false ? true : undefined);
  const seesContents = isAuthor ? editor.contents === true : stored;
  const isSame = (['search', 'changes', 'threshold', 'question'] as const).every((part) =>
    isDeepStrictEqual(rule[part], definition[part]),
  );
  // Plain words are searched in contents only if the author is known to have the right.
  const gainsContents = !isSame && (seesContents === true ? usesContents : checkRule(definition).needs);
  if (gainsContents && seesContents !== true && !rule.usesContents) {
    const author = rule.author!.by;
    const message = seesContents === false ? TEXTS.hidesFromAuthor({ author }) : TEXTS.mayHideFromAuthor({ author });
    throw invalidInput([{ path: 'search', ...messageOf(message) }], 'body');
  }
  // A rule stays one on contents, because the notes about its findings may repeat them.
  return { usesContents: rule.usesContents || gainsContents, authorSeesContents: seesContents };
}

/** @throws ApiProblem `decided_meanwhile`, `rule_not_found`, or `invalid_request` for a rule of the file */
function requireSaved(rules: readonly OwnRule[], id: string, seen: Seen): OwnRule {
  const rule = rules.find((one) => one.id === id);
  requireSeenEntry(seen, rule?.saved);
  if (rule === undefined) {
    throw new ApiProblem('rule_not_found');
  }
  if (rule.saved === null) {
    throw new ApiProblem('invalid_request', { detail: TEXTS.ofFile() });
  }
  return rule;
}

/**
 * Checks a rule of this user, and returns whether it looks into contents. The result does not depend on whether any contents are stored
 * yet.
 * @throws ApiProblem `invalid_request`, `forbidden`
 */
async function admit(rule: Selecting, { store, contents }: Context): Promise<boolean> {
  const { needs, mayUse } = checkRule(rule);
  const usesContents = needs || (contents.isAllowed && mayUse);
  if (rule.question !== undefined) {
    contents.noteShown();
  } else if (usesContents) {
    // This call checks the right to see contents, and makes the audit trail record a search instead of the request's body.
    await contents.search(store, { content: rule.search });
  }
  return usesContents;
}

/** Says why a rule may never match. */
async function noticesOf(
  { store, contents }: ContentsContext & { readonly store: UserStore },
  rule: Selecting & Pick<Rule, 'usesContents'>,
  { matches }: RuleResult,
) {
  // A rule on changes or on a question has omissions instead.
  if ((rule.changes ?? rule.question) !== undefined) {
    return {};
  }
  const query = await ruleQuery(store, rule, rule.usesContents);
  const notices = [
    ...punctuationNotices(rule.search),
    // Warn about a rule saved by an earlier version, which read a condition such as `Owner!=Zoe` as a plain word.
    ...(!rule.usesContents && checkRule(rule).needs ? [{ path: 'search', ...messageOf(TEXTS.withoutContents()) }] : []),
    ...(await unknownNamesOfSearch(store, query, matches.length === 0)),
    ...(await contentsObstacles(store, query, contents)),
    ...(await fieldNotices({ store, contents }, { sum: rule.threshold?.sum })),
  ];
  return notices.length === 0 ? {} : { notices };
}
