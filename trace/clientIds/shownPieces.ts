import { splitAtKeys } from '../keys/keysInValues.ts';
import { splitAtClientIds, type TextPiece } from './splitAtClientIds.ts';

export interface ShownPiece extends TextPiece {
  /** The parts of a composite key, each of which may contain a client ID. */
  readonly parts?: readonly string[];
}

/**
 * Divides a text into what is shown in its own way: composite keys, client IDs and plain text.
 * @param isKey the text is escaped as keys are in traces, so the caller shows its parts
 */
export const shownPieces = (whole: string, isKey = false): ShownPiece[] =>
  isKey
    ? splitAtClientIds(whole, true)
    : splitAtKeys(whole).flatMap(({ text, parts }) => (parts ? { text, client: null, parts } : splitAtClientIds(text)));
