import { isUtf8 } from 'node:buffer';

const MAX_BYTES = 256;
const PRINTABLE_ASCII = /^[\x20-\x7e]+$/;
/** The characters of identifiers in any script, and the separators of contracts and paths. */
const IDENTIFIER = /^[\p{ID_Continue}$.:/-]+$/u;
/** An invisible character would let one name pass for another. Persian and Indic spelling need the two joiners. */
const INVISIBLE = /(?!(?<=[\p{Script=Arabic}\p{Mn}])[\u200c-\u200d])\p{Default_Ignorable_Code_Point}/u;

export const isPrintableAscii = (text: string): boolean => PRINTABLE_ASCII.test(text);

/**
 * The first argument of a call if it looks like a name, or else null. Some chaincodes take data in its place. Names are stored without
 * `--contents` and no mask hides them, so a text that is not printable ASCII must be an identifier, and not a sentence or JSON.
 */
export function functionNameOf([first]: readonly Uint8Array[]): string | null {
  if (first === undefined || first.length > MAX_BYTES || !isUtf8(first)) {
    return null;
  }
  const text = Buffer.from(first.buffer, first.byteOffset, first.byteLength).toString();
  return isPrintableAscii(text) || (IDENTIFIER.test(text) && !INVISIBLE.test(text)) ? text : null;
}
