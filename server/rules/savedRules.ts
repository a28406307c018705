import { hash } from 'node:crypto';
import { z } from 'zod';
import { EVERYTHING } from '#trace/rules/rule.ts';
import type { Journal, Projection } from '../journal/journal.ts';
import { type OwnRule, OwnRuleDefinition } from './ruleDefinition.ts';
import { checkRule } from './ruleSearch.ts';

/** Kinds of journal entries. Their subject is the ID of the rule. */
export const RULE_SAVED = 'rule.saved';
export const RULE_REMOVED = 'rule.removed';

const Names = z.array(z.string()).nullable();
const Content = z.object({
  ...OwnRuleDefinition.shape,
  from: z.string().nullable(),
  scope: z.object({ organizations: Names, channels: Names }),
  usesContents: z.boolean(),
  /** The rule that this one replaces. One entry adds and removes, so that a failure leaves neither two rules nor none. */
  replaces: z.string().optional(),
});

/** By ID. A removed rule stays known, because it still decides who sees the notes about its findings. */
export const SAVED_RULES: Projection<Map<string, { readonly rule: OwnRule; isRemoved: boolean }>> = {
  begin: () => new Map(),
  apply(all, { kind, subject: id, content, at, by, verified }) {
    const data = kind === RULE_SAVED ? Content.safeParse(content).data : undefined;
    const removed = all.get(kind === RULE_REMOVED ? id : (data?.replaces ?? ''));
    if (removed !== undefined) {
      removed.isRemoved = true;
    }
    if (data !== undefined) {
      const { replaces: _replaces, ...rule } = data;
      all.set(id, { rule: { ...rule, id, saved: { at, by, verified } }, isRemoved: false });
    }
  },
};

/** The rules of the file, then the saved ones that are not removed. */
export async function currentRules(ofFile: readonly OwnRule[], journal: Journal): Promise<OwnRule[]> {
  const saved = [...(await journal.state(SAVED_RULES)).values()];
  return [...ofFile, ...saved.flatMap(({ rule, isRemoved }) => (isRemoved ? [] : [rule]))];
}

export const FileRule = OwnRuleDefinition.extend({
  from: z.iso.datetime({ offset: true }).or(z.iso.date()).optional(),
});
export type FileRule = z.infer<typeof FileRule>;

/** The ID is a hash of all that selects the findings, and of the name, so a changed rule is a new rule whose findings nobody has acknowledged. */
export function ruleOfFile({ from, ...definition }: FileRule): OwnRule {
  const { name, search, changes, question, threshold: { moreThan, within, per, sum } = {} } = definition;
  return {
    ...definition,
    id: hash(
      'sha256',
      JSON.stringify([
        name,
        search,
        moreThan,
        within,
        per,
        ...[sum, changes, question].filter((part) => part !== undefined),
      ]),
    ).slice(0, 12),
    from: from === undefined ? null : new Date(from).toISOString(),
    scope: EVERYTHING,
    usesContents: checkRule(definition).mayUse,
    saved: null,
  };
}
