import type { Direction, LineageHead } from '#ledger/lineage/answers.ts';

/** A field that may mean descent, whatever kinds of records it names and whichever side of the lineage it leads to. */
export interface OpenField {
  readonly name: string;
  readonly ids: readonly string[];
  readonly meanings: readonly Direction[];
  readonly example: string;
}

export function openFields({
  undecided,
  linkingFields,
}: Pick<LineageHead, 'undecided' | 'linkingFields'>): OpenField[] {
  const names = new Map(linkingFields.map(({ id, kind, path }) => [id, `${kind}:${path}`]));
  return Array.from(
    Map.groupBy(undecided, ({ field }) => names.get(field) ?? field),
    ([name, own]) => ({
      name,
      ids: [...new Set(own.map(({ field }) => field))],
      meanings: [...new Set(own.map(({ follow }) => follow))],
      example: own[0]!.examples[0] ?? '',
    }),
  );
}
