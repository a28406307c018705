import { getOrMake } from '#base/getOrMake.ts';

interface Placed {
  /** The path with the positions of writes and of elements of arrays: `write[1].items[2].price`. */
  readonly place: string;
}

export interface PlacedText extends Placed {
  readonly text: string;
}

/**
 * Returns a function that finds the texts of a field that belong to another field's value. These are the texts in the innermost write or
 * element that both fields share. It returns at most two, which is enough to know that the field is ambiguous.
 */
export function textsBeside(occurrences: readonly PlacedText[]): (other: Placed) => readonly string[] {
  const texts = new Map<string, string[]>();
  for (const one of occurrences) {
    for (const container of containersOf(one)) {
      const known = getOrMake(texts, container, () => []);
      if (known.length < 2 && !known.includes(one.text)) {
        known.push(one.text);
      }
    }
  }
  const shapes = new Set([...texts.keys()].map(shapeOf));
  return (other) => texts.get(containersOf(other).findLast((one) => shapes.has(shapeOf(one))) ?? '') ?? [];
}

/**
 * Says for each row whether a condition selects it. The row is judged by the tested values in its own write or element. A row without any
 * is left out only if another row meets the condition.
 */
export function selectedRows(
  rows: readonly Placed[],
  tested: readonly (Placed & { readonly isMet: boolean })[],
): boolean[] {
  const results = tested.map(({ place, isMet }) => ({ place, text: String(isMet) }));
  const own = new Map(results.map(({ place, text }) => [place, [text]]));
  const beside = textsBeside(results);
  const ofRows = rows.map((row) => own.get(row.place) ?? beside(row));
  const hasMatch = ofRows.some((texts) => texts.includes('true'));
  return ofRows.map((texts) => texts.includes('true') || (texts.length === 0 && !hasMatch));
}

/** This is above the depth to which JSON is read. The limit is needed because the name of a field can contain brackets too. */
const MAX_CONTAINERS = 20;

/** For `write[1].items[2].price`, these are the transaction (empty), `write[1]` and `write[1].items[2]`. */
const containersOf = ({ place }: Placed): string[] => [
  '',
  ...Array.from(place.matchAll(/^\w+\.|\[\d+\]/g).take(MAX_CONTAINERS), ({ index, 0: found }) =>
    place.slice(0, index + found.length),
  ),
];

const shapeOf = (container: string): string => container.replaceAll(/\[\d+\]/g, '[]');
