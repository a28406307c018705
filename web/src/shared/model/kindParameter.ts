// Several lists on one page share the URL parameter `kind`, each with its own values: `kind=peer,identity`.

const valuesOf = (params: URLSearchParams) => params.get('kind')?.split(',') ?? [];

export const readKind = <Kind extends string>(params: URLSearchParams, own: readonly Kind[]): Kind | null =>
  own.find((kind) => valuesOf(params).includes(kind)) ?? null;

/** Returns the parameter after one list's choice changed. An empty choice means any kind. Null if no list has a choice. */
export function withKind(search: string, own: readonly string[], chosen: string): string | null {
  const others = valuesOf(new URLSearchParams(search)).filter((kind) => !own.includes(kind));
  return [...others, chosen].filter((kind) => kind !== '').join(',') || null;
}
