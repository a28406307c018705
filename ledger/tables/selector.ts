import { z } from 'zod';

// A selector says which rows a table has. It looks at one row at a time, so no later row can move an earlier one to another table.

const Name = z.string().min(1).max(512);

export const Match = z.strictObject({
  objectType: z
    .string()
    .max(512)
    .nullable()
    .describe('The object type of a composite key, or null for a simple key')
    .optional(),
  prefix: Name.describe('The key begins with this text').optional(),
  thenDigit: z.literal(true).describe('A digit follows the `prefix`').optional(),
  word: Name.nullable()
    .describe('The word that the key has between its first word and its ID, or after its ID. Null for none')
    .optional(),
  key: Name.describe('The whole key').optional(),
  name: z.string().max(512).describe('The name of the event or function').optional(),
  has: z.array(Name).min(1).max(20).describe('The row has all these top-level fields, even if empty').optional(),
  equals: z
    .array(z.strictObject({ field: Name, value: z.string().max(256) }))
    .min(1)
    .max(10)
    .describe('Each of these columns has this text or number')
    .optional(),
  value: z.enum(['plain', 'unknown']).describe('The value has no fields, or a mask or a cut hides them all').optional(),
});
export type Match = z.infer<typeof Match>;

export const Clause = Match.extend({
  except: z.array(Match).min(1).max(200).describe('Rows that meet one of these are left out').optional(),
});
export type Clause = z.infer<typeof Clause>;

export const MAX_CLAUSES = 20;

export const Selector = z
  .array(Clause)
  .min(1)
  .max(MAX_CLAUSES)
  .describe('A row belongs to the table if it meets all parts of one of these');
export type Selector = z.infer<typeof Selector>;

/** The characters of a selector's JSON. It must fit in an address, together with the rest of a question. */
export const MAX_SELECTOR_LENGTH = 4000;

const PARTS = [...Object.keys(Clause.shape), 'field'];

/** Equal for selectors that differ only in the order of their properties. */
export const selectorId = (select: Selector): string => JSON.stringify(select, PARTS);

/** How a table can be split. */
export type Split = { readonly prefix: string } | { readonly field: string; readonly value: string };

function narrowed(clause: Clause, split: Split): Clause[] {
  if ('field' in split) {
    return [{ ...clause, equals: [...(clause.equals ?? []), split] }];
  }
  const { thenDigit, prefix: own = '', ...rest } = clause;
  if (own.startsWith(split.prefix)) {
    return [clause];
  }
  const fits = split.prefix.startsWith(own) && (thenDigit === undefined || /^\d/.test(split.prefix.slice(own.length)));
  return fits ? [{ ...rest, prefix: split.prefix }] : [];
}

/** The selectors of the rows that a split takes out of a table, and of those that stay. `taken` is empty if no row can meet both. */
export function splitSelector(select: Selector, split: Split): { readonly taken: Selector; readonly rest: Selector } {
  const match: Match = 'field' in split ? { equals: [split] } : split;
  return {
    taken: select.flatMap((clause) => narrowed(clause, split)),
    rest: select.map((clause) => ({ ...clause, except: [...(clause.except ?? []), match] })),
  };
}

export const mergedSelector = (all: readonly Selector[]): Selector => [
  ...new Map(all.flat().map((clause) => [selectorId([clause]), clause])).values(),
];
