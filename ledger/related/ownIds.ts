import { keyParts, unescapedKey } from '#trace/keys/keyParts.ts';
import type { StateRow } from '../tables/stateRow.ts';
import { mentionsKind } from './namedAfter.ts';
import { fieldTerms, keyTerms, type Term } from './terms.ts';

// Finds the ID of a record whose key has several parts, and decides whose ID a value is if several records have it.

const SEPARATOR = /[:_~/|#]/;
/** A number at the end of a key is usually a time or a counter. IDs contain `-` and `.` themselves, so these end fewer parts. */
const LAST_PART = /(?<=[:_~/|#])(?=[^:_~/|#\p{L}]*\p{L})[^:_~/|#]+$|(?<=[.-])\p{L}+\d+$/u;
const ID_FIELD = /^([^.]*?)_?id$/i;

/** The parts of a key that a field may declare as the record's ID. */
export const partsOf = (key: string): string[] =>
  keyParts(key)?.attributes.map(unescapedKey) ?? unescapedKey(key).split(SEPARATOR);

/**
 * The terms of a record's key and of its fields. Its ID is also the last part of its key, as in `USER_farmer_F4`, or a part that it has
 * in a field such as `id`, or `doctorId` if the key says `doctor`.
 * @param row null if the value is unknown or needs no comparison
 */
export function recordTerms(key: string, row: StateRow | null): { readonly ofKey: Term[]; readonly ofFields: Term[] } {
  const plain = keyTerms(key);
  const [whole] = plain;
  if (whole?.role !== 'key') {
    return { ofKey: plain, ofFields: row === null ? [] : fieldTerms(row, plain) };
  }
  const fields = row?.scalars.filter(({ path, place, masked }) => path === place && !masked) ?? [];
  const parts = fields.length === 0 ? [] : partsOf(key);
  const declared = fields.find(({ path, text }) => {
    const word = ID_FIELD.exec(path)?.[1]?.toLowerCase();
    return word !== undefined && text !== '' && parts.includes(text) && whole.text.toLowerCase().includes(word);
  });
  const id = declared?.text ?? (keyParts(key) === null ? LAST_PART.exec(whole.text)?.[0] : undefined);
  const ofKey = plain.map(
    (term): Term => (term.role === 'part' && term.text === id ? { ...term, role: 'id', isInferred: true } : term),
  );
  if (id !== undefined && !ofKey.some(({ text }) => text === id)) {
    ofKey.push({ ...whole, text: id, role: 'id', isInferred: true });
  }
  const withField = (term: Term): Term => {
    const field =
      term.role === 'id' && (declared?.text === term.text ? declared : fields.find(({ text }) => text === term.text));
    return field ? { ...term, field: field.path } : term;
  };
  return {
    ofKey: ofKey.map(withField),
    ofFields: row === null ? [] : fieldTerms(row, plain).filter(({ column }) => column !== declared?.path),
  };
}

/**
 * Whether the names of fields say that an ID is that of another record. `reward / P1` has the ID of `patient / P1` in its key, so a
 * field `patientId` does not name it.
 * @param rivals the keys and IDs of other records
 */
export function isBorrowed(id: Term, naming: Term, rivals: readonly Term[]): boolean {
  const fields = [naming.column, id.field ?? ''];
  const isMeant = ({ label = '' }: Term) => fields.some((field) => mentionsKind(field, label));
  return id.role === 'id' && !isMeant(id) && rivals.some((rival) => rival.text === id.text && isMeant(rival));
}
