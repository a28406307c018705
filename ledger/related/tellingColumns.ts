import { isDecimal } from '#trace/contents/flatten.ts';
import { isKeyColumn, type StateRow } from '../tables/stateRow.ts';
import { AMOUNT_FIELD, STATUS_FIELD, TITLE_FIELD } from './fieldWords.ts';
import { keyTerms } from './terms.ts';

const MAX_COLUMNS = 4;
/** A longer text, such as a hash or a description, says little in a small table. */
const SHORT_TEXT = 63;
/** A record's own page has these in its history. */
const BOOKKEEPING = /created|updated|modified|txid|version|timestamp|^doctype$/i;
const COORDINATE = /(?:^|[._])(?:lat|latitude|lng|lon|long|longitude)$/i;

/**
 * Chooses the few columns that say most about some records: short single values that differ between them, and that their keys do not
 * show already. They keep the order of the records' fields.
 * @param connecting the columns that connect the records
 */
export function tellingColumns(rows: readonly StateRow[], connecting: readonly string[]): string[] {
  const columns = new Set(rows.flatMap(({ fields }) => [...fields.keys().take(100)]));
  const ofKeys = rows.map(({ entry }) => keyTerms(entry.key).flatMap(({ text, label }) => [text, label]));
  const isNew = ([text = '']: readonly string[], n: number) =>
    !/^(?:|null|\[\]|\{\}|0x00)$/.test(text) && !ofKeys[n]!.includes(text);
  const scored = [...columns]
    .filter((column) => !connecting.includes(column) && !isKeyColumn(column))
    .flatMap((column) => {
      const cells = rows.map((row) => row.fields.get(column) ?? []);
      if (!cells.some(isNew) || cells.some((texts) => texts.length > 1)) {
        return [];
      }
      const merits = [
        cells.every(([text = '']) => text.length <= SHORT_TEXT),
        cells.filter(isNew).length * 2 > rows.length,
        new Set(cells.map(String)).size > 1,
        STATUS_FIELD.test(column) || cells.every(([text = '']) => isDecimal(text) || !/\d/.test(text)),
        STATUS_FIELD.test(column) || AMOUNT_FIELD.test(column),
        !BOOKKEEPING.test(column),
        !COORDINATE.test(column),
      ];
      // People know a record by its name, so that outweighs everything else.
      return { column, score: merits.filter(Boolean).length + (TITLE_FIELD.test(column) ? merits.length : 0) };
    });
  const best = new Set(scored.toSorted((a, b) => b.score - a.score).slice(0, MAX_COLUMNS));
  return scored.filter((one) => best.has(one)).map(({ column }) => column);
}
