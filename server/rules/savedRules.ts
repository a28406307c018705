import { hash } from 'node:crypto';
import { z } from 'zod';
import { EVERYTHING, type Rule, RuleDefinition } from '#trace/rules/rule.ts';
import type { Projection } from '../journal/journal.ts';
import { mayUseContents, readRuleSearch } from './ruleSearch.ts';

/** Kinds of journal entries. Their subject is the ID of the rule. */
export const RULE_SAVED = 'rule.saved';
export const RULE_REMOVED = 'rule.removed';

const Names = z.array(z.string()).nullable();
const Content = z.object({
  ...RuleDefinition.shape,
  from: z.string().nullable(),
  scope: z.object({ organizations: Names, channels: Names }),
  usesContents: z.boolean(),
});

/** By ID. A removed rule stays known, because it still decides who sees the notes about its findings. */
export const SAVED_RULES: Projection<Map<string, { readonly rule: Rule; isRemoved: boolean }>> = {
  begin: () => new Map(),
  apply(all, { kind, subject: id, content, at, by, verified }) {
    const known = all.get(id);
    const data = kind === RULE_SAVED ? Content.safeParse(content).data : undefined;
    if (data !== undefined) {
      all.set(id, { rule: { ...data, id, saved: { at, by, verified } }, isRemoved: false });
    } else if (kind === RULE_REMOVED && known !== undefined) {
      known.isRemoved = true;
    }
  },
};

export const FileRule = RuleDefinition.extend({ from: z.iso.datetime({ offset: true }).or(z.iso.date()).optional() });
export type FileRule = z.infer<typeof FileRule>;

/** With another search or threshold it is another rule, whose findings nobody has acknowledged. */
export function ruleOfFile({ from, ...definition }: FileRule): Rule {
  const { name, search, threshold: { moreThan, within, per } = {} } = definition;
  return {
    ...definition,
    id: hash('sha256', JSON.stringify([name, search, moreThan, within, per])).slice(0, 12),
    from: from === undefined ? null : new Date(from).toISOString(),
    scope: EVERYTHING,
    usesContents: mayUseContents(readRuleSearch(definition)),
    saved: null,
  };
}
