import type { LinkingField } from '#ledger/lineage/answers.ts';
import type { LineageFields } from '#ledger/lineage/lineageFields.ts';

/** A choice of fields, as the page's address and the API both write it. Without any parameter, the saved choice applies. */
export type ChoiceQuery = Readonly<Partial<Record<keyof LineageFields, string>>>;

/** The parts of a choice that give linking fields a meaning. */
export const LINK_PARTS = ['madeFrom', 'wentInto', 'references'] as const;
export type LinkPart = (typeof LINK_PARTS)[number];

/** The page lists the parts itself, because it does not load the library of the schemas. */
export const CHOICES = [
  ...LINK_PARTS,
  'holder',
  'quantity',
  'recalled',
  'notRecalled',
] as const satisfies readonly (keyof LineageFields)[];

export const choiceIn = (params: URLSearchParams): ChoiceQuery =>
  Object.fromEntries(CHOICES.filter((part) => params.has(part)).map((part) => [part, params.get(part)]));

/** An empty choice keeps one parameter, so that it still replaces the saved choice. */
export const choiceQuery = (choice: LineageFields): ChoiceQuery =>
  CHOICES.every((part) => !choice[part]?.length)
    ? { madeFrom: '' }
    : Object.fromEntries(CHOICES.flatMap((part) => (choice[part]?.length ? [[part, choice[part].join(',')]] : [])));

export const partOf = (choice: LineageFields, { id, path }: LinkingField): LinkPart | undefined =>
  LINK_PARTS.find((part) => choice[part]?.includes(id)) ?? LINK_PARTS.find((part) => choice[part]?.includes(path));

/** Moves one field to a part of the choice, or with null leaves it to FTL. Fields of other kinds with the same path keep their meaning. */
export function withMeaning(
  { choice, linkingFields }: { readonly choice: LineageFields; readonly linkingFields: readonly LinkingField[] },
  id: string,
  wanted: LinkPart | null,
): LineageFields {
  const path = linkingFields.find((field) => field.id === id)?.path;
  const namesakes = linkingFields.filter((field) => field.path === path && field.id !== id);
  const namesIn = (part: LinkPart) => [
    ...new Set([
      ...(choice[part] ?? []).filter((name) => name !== id && name !== path),
      ...namesakes.filter((field) => partOf(choice, field) === part).map((field) => field.id),
      ...(part === wanted ? [id] : []),
    ]),
  ];
  return { ...choice, ...Object.fromEntries(LINK_PARTS.map((part) => [part, namesIn(part)])) };
}
