// Compares the name of a field with the name of a kind of record, word by word. Letters within a word prove nothing: `gpsCoordinates` is
// not named after `ORD`.

const MIN_STEM = 3;
/** These words only say that the field holds a name, and not whose. */
const NAMING_WORD = /^(?:id|no|nr|num|number|ref|reference|key|code|name|list)s?$/;

export const wordsIn = (name: string): string[] =>
  (name.match(/\p{Lu}{2,}s(?!\p{Ll})|\p{Lu}+(?!\p{Ll})|\p{Lu}?[^\P{L}\p{Lu}]+/gu) ?? []).map((word) =>
    word.toLowerCase().replace(/ies$/, 'y'),
  );

const shareStem = (a: string, b: string): boolean =>
  Math.min(a.length, b.length) >= MIN_STEM && (a.startsWith(b) || b.startsWith(a));

/** A namespace, as in `org.example.Order`, is the same for all kinds, so only the last name counts. */
function isWordFor(word: string, kind: string): boolean {
  const names = kind.split('.').map(wordsIn);
  const own = names.findLast((words) => words.some(({ length }) => length >= MIN_STEM)) ?? [];
  return own.some((one) => shareStem(word, one));
}

/** Whether any word of a field's name is the kind, as in `orderId`, `ordersSent` and `order.quantity`. */
export const mentionsKind = (field: string, kind: string): boolean =>
  wordsIn(field).some((word) => isWordFor(word, kind));

/** Whether a field's name says that it holds a record of the kind. `farm_id` and `firstFarmer` do for `Farmer`, and `farmSize` does not. */
export const isNamedAfter = (field: string, kind: string): boolean =>
  isWordFor(wordsIn(field).findLast((word) => !NAMING_WORD.test(word)) ?? '', kind);
