// The lists of one page share `kind` in its URL, each with values of its own: `kind=peer,identity`.

const valuesOf = (params: URLSearchParams) => params.get('kind')?.split(',') ?? [];

export const readKind = <Kind extends string>(params: URLSearchParams, own: readonly Kind[]): Kind | null =>
  own.find((kind) => valuesOf(params).includes(kind)) ?? null;

/** The parameter after one list's choice, which is empty for any kind. Null if no list has a choice. */
export function withKind(search: string, own: readonly string[], chosen: string): string | null {
  const others = valuesOf(new URLSearchParams(search)).filter((kind) => !own.includes(kind));
  return [...others, chosen].filter((kind) => kind !== '').join(',') || null;
}
