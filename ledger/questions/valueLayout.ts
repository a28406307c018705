import { endOfScalar, scalarsOf } from '#trace/contents/flatten.ts';
import type { ContentValue } from '#trace/record/contents.ts';

const QUOTE = 34;

/** Whether a value is JSON that was neither cut nor decoded, so that its text and its masks decide its cells. */
export const isWholeJson = ({ form, cut, protobuf }: ContentValue): boolean =>
  form === 'json' && cut === undefined && protobuf === undefined;

/**
 * What a JSON text has around its scalars. Most records of a chaincode repeat one of a few layouts, and texts with the same layout have the
 * same fields in the same order. Comparing a text with a layout costs a small part of dividing it.
 */
export class ValueLayout {
  /** The text before each scalar, and after the last one. */
  readonly #gaps: readonly string[];

  constructor(json: string) {
    const scalars = scalarsOf(json);
    const gaps = [...scalars, null].map((next, n) => json.slice(scalars[n - 1]?.end ?? 0, next?.start));
    // The copy does not keep the whole value in memory, as a part of its text would.
    this.#gaps = structuredClone(gaps);
  }

  /** The texts of the scalars of valid JSON, as `scalarsOf` gives them. Null if it has another layout. */
  textsOf(json: string): string[] | null {
    const gaps = this.#gaps;
    const texts: string[] = [];
    let at = 0;
    for (let n = 0; n < gaps.length - 1; n++) {
      const start = at + gaps[n]!.length;
      if (json.slice(at, start) !== gaps[n] || (at = endOfScalar(json, start)) === start) {
        return null;
      }
      const isString = json.charCodeAt(start) === QUOTE;
      const text = isString ? json.slice(start + 1, at - 1) : json.slice(start, at);
      texts.push(isString && text.includes('\\') ? (JSON.parse(`"${text}"`) as string) : text);
    }
    return json.slice(at) === gaps.at(-1) ? texts : null;
  }
}
