// The rules of the `--rules` file. The file names no IDs, so the journal remembers them, and a rule keeps its ID when it is edited.
import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { TraceStore } from '#store/traceStore.ts';
import { ALERT_OUTBOX_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { EVERYTHING } from '#trace/rules/rule.ts';
import { dateOf } from '#trace/search/comparedDates.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { issueMessage } from '../http/issueTexts.ts';
import { type Journal, type Projection, SERVER } from '../journal/journal.ts';
import { type OwnRule, OwnRuleDefinition, selectionOf } from './ruleDefinition.ts';
import { checkRule } from './ruleSearch.ts';

const TEXTS = defineTexts('fileRules', {
  start: [
    'must be an unambiguous date or time, such as 2027-01-31 or 2027-01-31T08:00+01:00',
    '必须是无歧义的日期或时间，例如 2027-01-31 或 2027-01-31T08:00+08:00',
  ],
});

const NOT_A_START = issueMessage(TEXTS.start());

/** Takes the dates that the conditions of questions take, and gives ISO 8601. */
const Start = z
  .string(NOT_A_START)
  .transform((text) => dateOf(text))
  .pipe(z.number(NOT_A_START))
  .transform((ms) => new Date(ms).toISOString());

export const FileRule = OwnRuleDefinition.extend({
  from: Start.optional(),
});
export type FileRule = z.infer<typeof FileRule>;

/** The kind of journal entry that lists the new and the changed rules of the file. */
const RULES_FILED = 'rules.filed';

const Remembered = z.object({
  id: z.string(),
  name: z.string(),
  /** A hash of all that selects the findings. */
  selection: z.string(),
  selectsSince: z.string().nullable(),
  usesContents: z.boolean(),
  isNameSent: z.boolean(),
});
type Remembered = z.infer<typeof Remembered>;
const Content = z.object({ rules: z.array(Remembered) });

/** `rules` is by ID, the latest change last. It is null before the first entry. */
const FILED_RULES: Projection<{ rules: Map<string, Remembered> | null }> = {
  begin: () => ({ rules: null }),
  apply(state, { kind, content }) {
    if (kind === RULES_FILED) {
      state.rules ??= new Map();
      for (const rule of Content.safeParse(content).data?.rules ?? []) {
        state.rules.delete(rule.id);
        state.rules.set(rule.id, rule);
      }
    }
  },
};

const digest = (value: unknown): string => hash('sha256', JSON.stringify(value)).slice(0, 12);

/** A rule that the journal does not know. Its ID is the one that 0.5.0 gave it, so that it keeps its decisions and silences. */
export function ruleOfFile({ from, ...definition }: FileRule): OwnRule {
  const { name, search, changes, question, threshold: { moreThan, within, per, sum } = {} } = definition;
  const usesContents = checkRule(definition).mayUse;
  return {
    ...definition,
    id: digest([name, search, moreThan, within, per, ...[sum, changes, question].filter((part) => part !== undefined)]),
    from: from === undefined ? null : new Date(from).toISOString(),
    scope: EVERYTHING,
    usesContents,
    saved: null,
    author: null,
    selectsSince: null,
    isNameSent: !usesContents,
  };
}

function rememberedOf(rule: OwnRule): Remembered {
  const { id, name, selectsSince, usesContents, isNameSent } = rule;
  return { id, name, selection: digest(selectionOf(rule)), selectsSince, usesContents, isNameSent };
}

/** Recognises a rule by its name, or a renamed rule by what it selects. */
function recognised(rules: readonly OwnRule[], known: ReadonlyMap<string, Remembered>): OwnRule[] {
  const current = rules.map(rememberedOf);
  const unclaimed = new Set([...known.values()].toReversed());
  const earlier: (Remembered | undefined)[] = [];
  for (const fields of [['name', 'selection'], ['name'], ['selection']] as const) {
    for (const [n, rule] of current.entries()) {
      earlier[n] ??= unclaimed.values().find((one) => fields.every((field) => one[field] === rule[field]));
      unclaimed.delete(earlier[n]!);
    }
  }
  const unused = (id: string): string => (known.has(id) ? unused(digest(id)) : id);
  return rules.map((rule, n) => {
    const before = earlier[n];
    return before === undefined
      ? { ...rule, id: unused(rule.id) }
      : {
          ...rule,
          id: before.id,
          selectsSince: before.selection === current[n]!.selection ? before.selectsSince : null,
          // The notes about its findings may repeat contents.
          usesContents: rule.usesContents || before.usesContents,
          isNameSent: before.isNameSent || before.name !== rule.name,
        };
  });
}

/** Gives the rules of the file the IDs that they had before they were edited. */
export async function withKnownIds(rules: readonly OwnRule[], journal: Journal): Promise<OwnRule[]> {
  return rules.length === 0 ? [] : recognised(rules, (await journal.state(FILED_RULES)).rules ?? new Map());
}

/** Call it before the server sends alerts, also without rules if it has receivers. */
export async function rememberFileRules(
  written: readonly FileRule[],
  journal: Journal,
  store: Pick<TraceStore, 'checkpoints'>,
): Promise<void> {
  await journal.add(SERVER, async () => {
    const known = (await journal.state(FILED_RULES)).rules;
    // 0.5.0 promised that its receivers would not get the name of a rule on contents, so such a name may hold a secret.
    const wasPromised = known === null && (await store.checkpoints(ALERT_OUTBOX_PREFIX)).size > 0;
    const rules = recognised(written.map(ruleOfFile), known ?? new Map())
      .map((rule) =>
        rememberedOf({
          ...rule,
          selectsSince: rule.selectsSince ?? new Date().toISOString(),
          isNameSent: rule.isNameSent || !(wasPromised || known?.has(rule.id) === true),
        }),
      )
      .filter((rule) => !isDeepStrictEqual(rule, known?.get(rule.id)));
    return known !== null && rules.length === 0
      ? null
      : { by: SERVER.name, kind: RULES_FILED, subject: 'rules', content: { rules } };
  });
}
