import { type ShownPiece, shownPieces } from '#trace/clientIds/shownPieces.ts';
import { shortParts } from '#trace/keys/keysInValues.ts';
import { shortName } from '#trace/texts/shortName.ts';

/** The organisation or checksum after a name takes about this many characters. */
const AFTER_NAME = 10;

function shownLength({ text, client, parts }: ShownPiece): number {
  if (parts !== undefined) {
    return shortParts(parts)
      .flatMap((part) => shownPieces(part))
      .reduce((sum, piece) => sum + shownLength(piece) + 1, 0);
  }
  return client === null ? text.length : shortName(client.name).length + AFTER_NAME;
}

/** Shortens a text to about this many displayed characters, and never cuts a client ID. Returns the same list if it fits. */
export function firstPieces(pieces: readonly ShownPiece[], length: number): readonly ShownPiece[] {
  let room = length;
  for (const [n, piece] of pieces.entries()) {
    const { client, parts } = piece;
    const needed = shownLength(piece);
    if (needed > room) {
      const text = parts === undefined ? piece.text : shortParts(parts).join(' / ');
      const start = client === null ? text.slice(0, room).replace(/[\ud800-\udbff]$/, '') : '';
      return [...pieces.slice(0, n), { text: `${start}…`, client: null }];
    }
    room -= needed;
  }
  return pieces;
}
