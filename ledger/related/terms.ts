import { keyParts, unescapedKey } from '#trace/keys/keyParts.ts';
import { labelOf, objectTypeOf, prefixOf } from '../tables/recordTraits.ts';
import { columnOf, type StateRow } from '../tables/stateRow.ts';
import type { Relation } from './answers.ts';
import { isNamedAfter, mentionsKind } from './namedAfter.ts';

// The values by which two records can be connected, and what their equality means.

/** How well a value identifies its record, the best first. An `id` is the only attribute of a composite key, or a key without its prefix. */
const ROLES = ['key', 'id', 'part', 'field'] as const;

export interface Term {
  /** Without escapes. */
  readonly text: string;
  readonly role: (typeof ROLES)[number];
  /** `key`, `key.1` or a field. The names of an object's members are in the column `object.*`. */
  readonly column: string;
  /** The list that contains the field. */
  readonly list?: string;
  /** For a key: the word that says what it is the key of. */
  readonly label?: string;
  /** For an ID: it is only one of several parts of the key, so other keys may have it too. */
  readonly isInferred?: true;
  /** For an ID: the record's own field that repeats it. */
  readonly field?: string;
}

const NO_VALUE = /^(?:|-|true|false|null|\[\s*\]|\{\s*\})$/;
/** Amounts, counts and years. A longer number is unlikely to equal an ID by chance. */
const SHORT_NUMBER = /^-?\d{1,6}(?:\.\d+)?$/;
const DATE = /^\d{4}-\d\d(?:-\d\d(?:[T ].*)?)?$/;
const CATEGORY_FIELD = /(?:status|state|stage|phase|type|kind|category|role|unit)$/i;

export function keyTerms(key: string): Term[] {
  const text = unescapedKey(key);
  const attributes = keyParts(key)?.attributes;
  const prefix = attributes === undefined ? prefixOf(text) : '';
  const label = objectTypeOf(key) ?? labelOf(prefix);
  const terms: Term[] = [{ text, role: 'key', column: 'key', label }];
  if (prefix !== '') {
    terms.push({ text: text.slice(prefix.length), role: 'id', column: 'key', label });
  }
  attributes?.forEach((part, n) =>
    terms.push({
      text: unescapedKey(part),
      role: attributes.length > 1 ? 'part' : 'id',
      column: `key.${n + 1}`,
      label,
    }),
  );
  return terms.filter((term) => !NO_VALUE.test(term.text));
}

/** Leaves out the fields that only repeat the record's own key or ID. A number may equal that ID by chance, so its field stays. */
export function fieldTerms({ scalars, entry }: StateRow, ofKey: readonly Term[]): Term[] {
  const terms: Term[] = [];
  if (scalars.length === 0 && entry.value.form === 'text' && !entry.value.cut) {
    terms.push({ text: entry.value.text, role: 'field', column: 'value' });
  }
  for (const { path, place, text, masked, isUnread } of scalars) {
    if (!masked && !isUnread) {
      const list = place === path ? undefined : place.slice(0, place.indexOf('['));
      terms.push({ text, role: 'field', column: columnOf(path), ...(list !== undefined && { list }) });
    }
    // An object can use IDs as the names of its members, as in `{"lots": {"lot-1": 5}}`.
    if (/[\d\0]/.test(path)) {
      const names = path.includes('\0') ? path.split(/\.(?=\0)/) : path.split('.');
      names.forEach((name, n) => {
        if (n > 0 && /[\d\0]/.test(name)) {
          terms.push({ text: name, role: 'field', column: [...names.slice(0, n), '*'].join('.') });
        }
      });
    }
  }
  const isOwn = ({ text, column }: Term) =>
    ofKey.some(
      (own) =>
        own.text === text &&
        (!SHORT_NUMBER.test(text) || /^_?id$/i.test(column) || isNamedAfter(column, own.label ?? '')),
    );
  return terms.filter((term) => !NO_VALUE.test(term.text) && !isOwn(term));
}

export interface Equality {
  readonly relation: Relation;
  readonly mayBeChance: boolean;
}

/**
 * Says what it means that a term of a record equals a term of another record. Null if it means nothing.
 * @param isPlain whether the record of a term has a plain value instead of fields, as a setting or a counter has
 */
export function equalityOf(own: Term, other: Term, isPlain: (term: Term) => boolean): Equality | null {
  const [named, naming] = ROLES.indexOf(own.role) <= ROLES.indexOf(other.role) ? [own, other] : [other, own];
  if (named.role === 'field') {
    return null;
  }
  // Two keys can contain the same ID because both belong to a third record.
  const isName = named.role === 'key' ? naming.role !== 'key' : named.role === 'id' && naming.role === 'field';
  const relation = !isName ? 'shares' : named === own ? 'namedBy' : 'names';
  const kind = named.label ?? '';
  if (SHORT_NUMBER.test(named.text) || DATE.test(named.text)) {
    if (isNamedAfter(naming.column, kind)) {
      return { relation, mayBeChance: false };
    }
    // Otherwise, every quantity of 1 would name `order-1`.
    const isSuffix = named.role === 'id' && named.column === 'key';
    const isMeaningless = (relation === 'shares' || isSuffix) && !mentionsKind(naming.column, kind);
    return isMeaningless ? null : { relation, mayBeChance: true };
  }
  const isWord = !/[\d\0]/.test(named.text);
  const isCategory = CATEGORY_FIELD.test(naming.column) || named.text.length === 1;
  return { relation, mayBeChance: isWord && (isCategory || (isPlain(named) && !mentionsKind(naming.column, kind))) };
}

/** A cheap test on the JSON of a value, which is true if the value may contain one of the texts. */
export function mayContain(texts: readonly string[]): (json: string) => boolean {
  // Encoders escape other characters in different ways.
  const runs = texts.map((text) => text.match(/[\w .:,@#-]+/g) ?? []);
  return (json) => runs.some((all) => all.every((run) => json.includes(run)));
}
