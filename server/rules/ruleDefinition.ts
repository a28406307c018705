import type { z } from 'zod';
import type { Question } from '#ledger/questions/question.ts';
import { type Rule, RuleDefinition } from '#trace/rules/rule.ts';
import { KeptQuestion } from '../questions/questionParameter.ts';

/** A rule has a search or a question. The question is added here, because `trace/` knows no tables. */
export const OwnRuleDefinition = RuleDefinition.extend({
  search: RuleDefinition.shape.search.default(''),
  question: KeptQuestion.describe(
    'A question about tables, in place of `search`. Each row or group that its answer gains is a finding',
  ).optional(),
});
export type OwnRuleDefinition = z.infer<typeof OwnRuleDefinition>;

export interface OwnRule extends Rule {
  readonly question?: Question | undefined;
  /** Who first saved it. Null for a rule of the file. */
  readonly author: Rule['saved'];
  /** Since when it has selected what it selects now (ISO 8601); null if that is unknown. */
  readonly selectsSince: string | null;
  /** Whether receivers get its name, or only its ID. */
  readonly isNameSent: boolean;
}

/** The parts of a rule that decide its findings. */
export const selectionOf = (rule: OwnRuleDefinition & Pick<Rule, 'from'>): unknown[] => [
  rule.search,
  rule.changes,
  rule.threshold,
  rule.question,
  rule.from,
];

export type QuestionRule = OwnRule & { readonly question: Question };

export const hasQuestion = (rule: OwnRule): rule is QuestionRule => rule.question !== undefined;
