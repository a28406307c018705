import { type Column, type Group, Question, type Total } from '#ledger/questions/question.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { ask } from '../../shared/api/client.ts';
import { finished } from '../draft.ts';
import { totalsBy } from '../quickSteps.ts';
import { allOf, conditionsOf, type Logic, neverHolds } from './logic.ts';
import type { TargetTable } from './targetTable.ts';

/** A parameter of an address or a part of its filter, with its equivalent for one table. Null if it has none. */
export type Part<Equivalent> = readonly [written: string, equivalent: Equivalent | null];

/** What an address asks of one table. */
export interface Reading {
  readonly table: TargetTable;
  readonly filter: readonly Part<Logic>[];
  /** Grouping by something that all rows of a table share needs no groups. */
  readonly groups: readonly Part<readonly Group[]>[];
  readonly sum?: Part<Column> | undefined;
  readonly sort?: Part<Question['sort']> | undefined;
  readonly moment?: Pick<Question, 'block' | 'time'>;
}

export interface Offer {
  readonly question: Question;
  /** What it selects, in the unit of the address. Null if that is unknown. */
  readonly count: number | null;
}

/** The questions that stand for an address of the state, of changes, of sums or of events. */
export interface Translation {
  /** One for each table that the address covers. */
  readonly offers: readonly Offer[];
  /** The parts of the address that the questions lack. */
  readonly dropped: readonly string[];
  /** What the address selects according to its route of the API, which checks the translation. */
  readonly expected: number;
  readonly unit: 'records' | 'writes' | 'transactions';
  /** Whether the address grouped by the times of blocks, for which the questions take the clients' timestamps. */
  readonly hasOtherClock?: boolean;
  readonly omissions: readonly Omission[];
  /** The address of the exact answer, as a file. */
  readonly csv: string;
}

export const countOf = ({ offers }: Pick<Translation, 'offers'>): number =>
  offers.reduce((sum, { count }) => sum + (count ?? 0), 0);

export const isExact = (translation: Translation): boolean =>
  translation.dropped.length === 0 &&
  translation.hasOtherClock !== true &&
  countOf(translation) === translation.expected;

function questionOf({ table, filter, groups, sum, sort, moment }: Reading) {
  const dropped = [...groups, sum, sort].flatMap((part) => (part?.[1] === null ? part[0] : []));
  let where: NonNullable<Logic> = [];
  for (const [written, logic] of filter) {
    const narrowed: Logic = neverHolds(logic) ? null : allOf([where, logic]);
    where = narrowed ?? where;
    dropped.push(...(narrowed === null ? [written] : []));
  }
  const rows: Question = { from: table.name, ...moment, where: conditionsOf(where) };
  const groupBy = groups.flatMap(([, own]) => own ?? []);
  const summed = sum?.[1] ?? null;
  const isGrouped = groups.some(([, own]) => own !== null) || summed !== null;
  const draft = isGrouped ? totalsBy(groupBy, summed)(rows) : { ...rows, sort: sort?.[1] ?? undefined };
  return { question: Question.parse(finished(draft)), dropped };
}

const COUNTED: Readonly<Record<Translation['unit'], Omit<Total, 'as'>>> = {
  records: { total: 'distinct', column: 'key' },
  writes: { total: 'count' },
  transactions: { total: 'distinct', column: 'tx.id' },
};

async function counted(question: Question, unit: Translation['unit']) {
  const { from, block, time, where } = question;
  const asked = { from, block, time, where, totals: [{ as: 'tx.count', ...COUNTED[unit] }] };
  const { rows, cannotTell } = await ask('queryTables', { question: JSON.stringify(asked) });
  const [figure = null] = rows[0]?.cells ?? [];
  return { question, count: figure === null ? null : Number(figure), cannotTell };
}

/** Keeps the tables that can answer the most parts of the address, and of these the ones that may have matching rows. */
export async function offersOf(
  readings: readonly Reading[],
  unit: Translation['unit'],
): Promise<Pick<Translation, 'offers' | 'dropped' | 'unit'>> {
  const possible = readings.filter(({ filter }) => !filter.some(([, logic]) => neverHolds(logic)));
  const all = (possible.length > 0 ? possible : readings).map(questionOf);
  const fewest = Math.min(...all.map(({ dropped }) => dropped.length));
  const best = all.filter(({ dropped }) => dropped.length === fewest);
  const offers = [];
  // The server answers an account's questions one at a time.
  for (const { question, dropped } of best) {
    offers.push({ ...(await counted(question, unit)), dropped });
  }
  const matching = offers.filter(({ count, cannotTell }) => (count ?? 0) + cannotTell > 0);
  const kept = matching.length > 0 ? matching : offers;
  return { offers: kept, dropped: [...new Set(kept.flatMap(({ dropped }) => dropped))], unit };
}

/** The names in a parameter such as `groupBy=Owner,Color`. */
export const namesIn = (list: string | null): string[] => [
  ...new Set((list ?? '').split(',').flatMap((name) => name.trim() || [])),
];
