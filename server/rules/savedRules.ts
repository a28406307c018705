import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { Decided } from '#store/journal.ts';
import { Limits } from '../journal/authorLimits.ts';
import type { Journal, Projection } from '../journal/journal.ts';
import { withKnownIds } from './fileRules.ts';
import { type OwnRule, OwnRuleDefinition, selectionOf } from './ruleDefinition.ts';

/** Kinds of journal entries. Their subject is the ID of the rule. */
export const RULE_SAVED = 'rule.saved';
export const RULE_REMOVED = 'rule.removed';

const Content = z.object({
  ...OwnRuleDefinition.shape,
  from: z.string().nullable(),
  scope: Limits,
  usesContents: z.boolean(),
  /** 0.5.0 saved neither of these two fields. It promised not to send the name of a rule on contents. */
  isNameSent: z.boolean().optional(),
  authorSeesContents: z.boolean().optional(),
  /** 0.5.0 gave an edited rule a new ID, and named the earlier ID here. */
  replaces: z.string().optional(),
});

export interface SavedRuleState {
  readonly rule: OwnRule;
  /** Whether the author had the right to see contents at its last edit. */
  readonly authorSeesContents: boolean | undefined;
  isRemoved: boolean;
}

/** @param before the rule before this edit */
export function savedRuleOf(
  id: string,
  content: Omit<z.infer<typeof Content>, 'scope'> & Pick<OwnRule, 'scope'>,
  saved: Decided,
  before: OwnRule | undefined,
): OwnRule {
  const { replaces: _replaces, authorSeesContents: _sees, isNameSent = !content.usesContents, ...written } = content;
  const isSame = before !== undefined && isDeepStrictEqual(selectionOf(before), selectionOf(written));
  const selectsSince = isSame ? before.selectsSince : saved.at;
  return { ...written, id, isNameSent, saved, author: before?.author ?? saved, selectsSince };
}

/** By ID. A removed rule stays known, because it still decides who sees the notes about its findings. */
export const SAVED_RULES: Projection<Map<string, SavedRuleState>> = {
  begin: () => new Map(),
  apply(all, { kind, subject: id, content, at, by, verified }) {
    const data = kind === RULE_SAVED ? Content.safeParse(content).data : undefined;
    const removed = all.get(kind === RULE_REMOVED ? id : (data?.replaces ?? ''));
    if (removed !== undefined) {
      removed.isRemoved = true;
    }
    if (data !== undefined) {
      const rule = savedRuleOf(id, data, { at, by, verified }, all.get(id)?.rule);
      all.set(id, { rule, authorSeesContents: data.authorSeesContents, isRemoved: false });
    }
  },
};

/** The rules of the file, then the saved ones that are not removed. */
export async function currentRules(ofFile: readonly OwnRule[], journal: Journal): Promise<OwnRule[]> {
  const saved = [...(await journal.state(SAVED_RULES)).values()];
  return [
    ...(await withKnownIds(ofFile, journal)),
    ...saved.flatMap(({ rule, isRemoved }) => (isRemoved ? [] : [rule])),
  ];
}
