import { tryParseJson } from '#base/json.ts';
import { StoreError } from '../errors.ts';

/** An opaque cursor for a position in the store's order. Pages return it as `next`. */
export function writeCursor(place: readonly (string | number | null)[]): string {
  return Buffer.from(JSON.stringify(place)).toString('base64url');
}

/** Decodes a cursor. @throws StoreError `invalid_query` if it is invalid */
export function readCursor(cursor: string): readonly unknown[] {
  const place = tryParseJson(Buffer.from(cursor, 'base64url').toString('utf8'));
  if (Array.isArray(place)) {
    return place;
  }
  throw foreignCursor();
}

export function foreignCursor(): StoreError {
  return new StoreError('invalid_query', 'The cursor does not belong to this store.');
}
