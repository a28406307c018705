import type { Column, Conditions, Group, Total } from '#ledger/questions/question.ts';
import { offeredLabel } from './controls.tsx';
import { type Draft, freeName } from './draft.ts';
import type { OfferedColumn } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';

// The changes of a question that one click makes.

export type QuickStep = (draft: Draft) => Draft;

/** A total is named after what it computes, so that its heading cannot become false. */
export function namedTotal(
  one: Omit<Total, 'as'>,
  taken: readonly Column[],
  columns: readonly OfferedColumn[] = [],
): Total {
  const total = tablesTexts.text(`total_${one.total}`);
  const name = one.column ? tablesTexts.text('totalOf', { total, column: offeredLabel(columns, one.column) }) : total;
  return { ...one, as: freeName(name, taken) };
}

/** Counts the rows, and sums a column if one is given. The largest groups come first, but periods keep their order. */
export const totalsBy =
  (groupBy: Group[], summed: Column | null, columns: readonly OfferedColumn[] = []): QuickStep =>
  (draft) => {
    const taken = groupBy.map(({ column }) => column);
    const totals = [
      namedTotal({ total: 'count' }, taken),
      ...(summed === null ? [] : [namedTotal({ total: 'sum', column: summed }, taken, columns)]),
    ];
    const isRanked = groupBy.length > 0 && groupBy[0]!.by === undefined;
    const sort = isRanked ? ({ column: totals.at(-1)!.as, order: 'desc' } as const) : undefined;
    return { ...draft, groupBy, totals, sort };
  };

export const narrowedTo =
  (conditions: Conditions): QuickStep =>
  (draft) => {
    const known = new Set(draft.where?.map((one) => JSON.stringify(one)));
    return {
      ...draft,
      where: [...(draft.where ?? []), ...conditions.filter((one) => !known.has(JSON.stringify(one)))],
    };
  };

export const changeIs = (value: string): Conditions => [{ column: 'version.change', is: 'equals', value }];

/** Selects the versions that gave a field of an existing record another value. */
export const fieldChanged = (field: string): Conditions => [
  ...changeIs('changed'),
  { column: field, is: 'differs', other: `before.${field}` },
];
