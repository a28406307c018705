import type { TextPiece } from '#trace/clientIds/splitAtClientIds.ts';
import { shortName } from '#trace/texts/shortName.ts';

/** The organisation or checksum after a name takes about this many characters. */
const AFTER_NAME = 10;

/** Shortens a text to about this many displayed characters, and never cuts a client ID. Returns the same list if it fits. */
export function firstPieces(pieces: readonly TextPiece[], length: number): readonly TextPiece[] {
  let room = length;
  for (const [n, { text, client }] of pieces.entries()) {
    const needed = client === null ? text.length : shortName(client.name).length + AFTER_NAME;
    if (needed > room) {
      const start = client === null ? text.slice(0, room).replace(/[\ud800-\udbff]$/, '') : '';
      return [...pieces.slice(0, n), { text: `${start}…`, client: null }];
    }
    room -= needed;
  }
  return pieces;
}
