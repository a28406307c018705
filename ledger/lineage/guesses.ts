import { formatDecimal, parseDecimal } from '../tables/decimal.ts';
import type { LineageLink, LineageRecord, LinkingField } from './answers.ts';

// FTL can take a carrier for a holder, or a price for a quantity. So a guess is never shown under these headings, but only under the name
// of its own field, until a user confirms it.

type Described = Pick<LineageRecord, 'holder' | 'quantity'>;

export const ROLES = ['holder', 'quantity'] as const;
export type Role = (typeof ROLES)[number];

export const isGuessed = ({ holder, quantity }: Described, role: Role): boolean =>
  role === 'holder' ? holder?.source === 'guessed' : quantity?.isGuessed === true;

/** The holder or the quantity, unless it is a guess. */
export const confirmed = <R extends Role>(record: Described, role: R): Described[R] | null =>
  isGuessed(record, role) ? null : record[role];

/** A column of a table of records. Without a field, it has the confirmed holders or quantities. */
export interface RoleColumn {
  readonly role: Role;
  readonly field: string | null;
}

export const isInColumn = (record: Described, { role, field }: RoleColumn): boolean =>
  record[role] !== null && (isGuessed(record, role) ? record[role].field : null) === field;

/** The columns that some records need for a role: one for the confirmed values, and one for each guessed field. */
export function roleColumns(records: readonly Described[], role: Role): RoleColumn[] {
  const fields = new Set(records.flatMap((one) => (one[role] ? [isGuessed(one, role) ? one[role].field : null] : [])));
  return Array.from(fields, (field) => ({ role, field })).toSorted(
    (a, b) => Number(b.field === null) - Number(a.field === null),
  );
}

/** In a choice of the holder or the quantity, this says that a kind of record has none. */
export const NO_FIELD = '(none)';

export interface Guess {
  readonly role: Role;
  readonly field: string;
  readonly kinds: readonly string[];
  /** The other fields of its records that could have the role. */
  readonly others: readonly string[];
}

export function guessesIn(records: readonly LineageRecord[]): Guess[] {
  return ROLES.flatMap((role) => {
    const byField = Map.groupBy(
      records.filter((one) => isGuessed(one, role)),
      (one) => one[role]!.field,
    );
    return Array.from(byField, ([field, own]) => {
      const fields = own.flatMap((one) => (role === 'quantity' ? otherNumbers(one) : one.fields));
      const others = [...new Set(fields.map(([name]) => name))].filter((name) => name !== field);
      return { role, field, kinds: [...new Set(own.map(({ kind }) => kind))], others };
    });
  });
}

/** The names that answer a guess with a field, for the kinds of its records only. */
export const answerNames = ({ kinds }: Guess, field: string): string[] =>
  kinds.map((kind) => (kind.includes(',') ? field : `${kind}:${field}`));

/** The true quantity may be any of these, so they are shown beside a guessed one. */
export const otherNumbers = ({ quantity, fields }: LineageRecord): LineageRecord['fields'] =>
  quantity?.isGuessed === true
    ? fields.filter(([name, text]) => name !== quantity.field && parseDecimal(text) !== null)
    : [];

export const isFollowed = ({ meaning }: LinkingField): boolean => meaning === 'madeFrom' || meaning === 'wentInto';

const kindsOf = ({ kind, namedKinds }: LinkingField) => [kind, ...namedKinds];

/**
 * The fields on which some links rest, and whose meaning no user has chosen. A link through a step names only its first field, so the
 * fields around that step count too.
 */
export function guessedDescent(links: readonly LineageLink[], fields: readonly LinkingField[]): LinkingField[] {
  const used = new Set(links.map(({ field }) => field));
  const viaSteps = new Set(links.flatMap(({ step, field }) => (step === null ? [] : field)));
  const nearSteps = new Set(fields.filter(({ id }) => viaSteps.has(id)).flatMap(kindsOf));
  return fields.filter(
    (field) =>
      isFollowed(field) &&
      field.rule !== 'chosen' &&
      (used.has(field.id) || kindsOf(field).some((kind) => nearSteps.has(kind))),
  );
}

/** A record's fields, with a guessed holder or quantity that is nested or in the key. */
export function fieldsWithGuesses(record: LineageRecord): [string, string][] {
  const { fields, holder, quantity } = record;
  const guesses: [string, string][] = [];
  if (holder?.source === 'guessed') {
    guesses.push([holder.field, holder.account.id]);
  }
  if (quantity?.isGuessed === true) {
    guesses.push([quantity.field, quantity.amount]);
  }
  return [...fields, ...guesses.filter(([name]) => !fields.some(([other]) => other === name))];
}

/** An amount that went along a link. A guess has the last name of its field, and in `{"inputs":{"L1":5}}` that is `inputs`. */
export function usedText(amount: string, { quantity, place }: Pick<LineageLink, 'quantity' | 'place'>): string {
  if (quantity?.isGuessed !== true) {
    return formatDecimal(amount);
  }
  const names = quantity.field.replaceAll(/\[\d+\]/g, '').split('.');
  return `${(quantity.field === place ? names.at(-2) : undefined) ?? names.at(-1)} ${formatDecimal(amount)}`;
}

/** The amount at a record's creation. A guess has the name of its field. Empty if the amount is unknown or unchanged. */
export const initialText = ({ quantity, initialAmount }: LineageRecord): string =>
  initialAmount === undefined
    ? ''
    : `${quantity?.isGuessed === true ? `${quantity.field} ` : ''}${formatDecimal(initialAmount)}`;
