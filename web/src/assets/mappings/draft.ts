import type { Condition, Field, HoldingRule, MappingRules, TransferRule } from '#ledger/assets/mapping.ts';
import type { MappingSource, SourceField } from '#ledger/assets/mappingSources.ts';

type Rule = Partial<HoldingRule & TransferRule>;

/** An event and a kind of record can have the same name. */
export const sourceId = ({ name, selection }: MappingSource): string =>
  selection.event === undefined ? name : `event:${name}`;

/** A field that is still to be chosen is an empty list. */
export const isComplete = ({
  holdings = {},
  transfers = [],
}: { holdings?: Rule | undefined } & Pick<MappingRules, 'transfers'>): boolean =>
  [holdings, ...transfers].every((rule) => Object.values(rule).every((one) => !Array.isArray(one) || one.length > 0));

const agree = (wanted: unknown, found: unknown): boolean =>
  wanted === undefined || found === undefined || JSON.stringify(wanted) === JSON.stringify(found);

const plain = (name: string): string => name.replaceAll('_', '').toLowerCase();

const typeOf = ({ objectType }: Rule) => objectType && plain(objectType).replaceAll(/\d+/g, '#');

/** The sources that a rule can read. */
export const sourcesOf = (rule: Rule, sources: readonly MappingSource[]): MappingSource[] =>
  sources.filter(
    ({ selection }) =>
      selection.event === rule.event &&
      agree(typeOf(rule), typeOf(selection)) &&
      agree(rule.prefix, selection.prefix) &&
      Object.entries(rule.where ?? {}).every(([field, text]) => agree(text, selection.where?.[field])),
  );

/** The sources in which a rule finds an account. */
export function sourcesWithAccount(rule: Rule, sources: readonly MappingSource[]): MappingSource[] {
  const accounts = [rule.account, rule.orElse, rule.from, rule.to].flatMap((field) => field ?? []);
  return sourcesOf(rule, sources).filter(({ fields }) => sampledField(accounts, fields) !== undefined);
}

/** A field of several sources has the examples of one that the rule really reads. */
export function fieldsOf(rule: Rule, sources: readonly MappingSource[]): SourceField[] {
  const all = [...sourcesWithAccount(rule, sources), ...sourcesOf(rule, sources)].flatMap(({ fields }) => fields);
  return [...Map.groupBy(all, ({ name }) => name).values()].map(([first]) => first!);
}

/** The sampled field that a setting reads. Names ignore case and underscores, and in a list the first that exists counts. */
export const sampledField = (field: Field, fields: readonly SourceField[]): SourceField | undefined =>
  [field].flat().flatMap((name) => fields.filter((one) => plain(one.name) === plain(name)))[0];

/** The kinds of records in which a mapping finds an owner. */
export const ownedKinds = ({ holdings }: MappingRules, sources: readonly MappingSource[]): MappingSource[] =>
  holdings === undefined ? [] : sourcesWithAccount(holdings, sources).filter((one) => mayMeet(holdings.where, one));

const mayMeet = (where: Condition | undefined, { fields }: MappingSource): boolean =>
  Object.entries(where ?? {}).every(([name, text]) => {
    const field = sampledField(name, fields);
    return field !== undefined && (field.choices?.includes(text) ?? true);
  });

/**
 * Sets the condition of a rule. Each record that meets a condition must have the rule's fields. So a rule for all keys is also narrowed to
 * the kind of record that it reads, if that is only one.
 */
export function withCondition<R extends Rule>(
  rule: R,
  where: Condition | undefined,
  sources: readonly MappingSource[],
): R {
  const kinds = sourcesWithAccount(rule, sources);
  const isForAllKeys = !rule.objectType && !rule.prefix && !rule.where;
  const selection = where && isForAllKeys && kinds.length === 1 ? kinds[0]!.selection : {};
  return { ...rule, ...selection, where: where && { ...selection.where, ...where } };
}

/** The name of a source, without what the name of a mapping must not have. */
export const suggestedName = ({ name }: MappingSource): string =>
  (name.match(/[\p{L}\p{N}]+/gu) ?? []).join(' ').slice(0, 40).trim();
