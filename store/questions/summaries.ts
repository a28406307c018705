import { isDeepStrictEqual } from 'node:util';
import { BoundedMap } from '#base/boundedMap.ts';
import { memoised } from '#base/memoised.ts';
import type { PlacedTable, TableAnswer } from '#ledger/questions/answers.ts';
import { isGrouped, type Question, withoutMoment } from '#ledger/questions/question.ts';
import { add, subtract } from '#ledger/tables/decimal.ts';
import { addOmissions, type Omission } from '#ledger/tables/omission.ts';
import { startOf } from '../ledgerIndex/indexDatabase.ts';
import { answerOnce } from './answerQuestion.ts';
import type { FactDatabase } from './factDatabase.ts';
import type { FactSource } from './factSource.ts';
import { FactTable } from './factTable.ts';
import type { OpenTable } from './joinedRows.ts';
import type { SourceView } from './sourceTables.ts';

/** An answer without its rows, except for its first group. */
export type Summary = Omit<TableAnswer, 'columns' | 'other'>;

/** With more new facts than this, a list of the changed rows saves little. */
const MAX_NEW_FACTS = 5000;
const MAX_KEPT = 200;
/** A question is asked about a period and the one before, and both move on. */
const KEPT_BLOCKS = 4;

interface Kept {
  readonly layout: string;
  readonly block: number;
  readonly omissions: readonly Omission[];
  readonly summary: Summary;
  /** The summary of the facts alone, without the omissions of their source. Null if it cannot be advanced. */
  readonly exact: Summary | null;
}

/** By question, the last used first. A source is replaced when its facts have expired or changed, and what was kept of it ends with it. */
const keptOf = memoised((_source: FactSource) => new BoundedMap<string, readonly Kept[]>(MAX_KEPT));

export function summariseJoined(db: FactDatabase, open: OpenTable, question: Question): Summary {
  const { columns: _columns, rows, ...counts } = answerOnce(db, open, question, { limit: 1, offset: 0 });
  return { ...counts, rows: rows.filter(({ txId }) => txId === undefined) };
}

/** Sums up a settled question about one table. If it was asked before, counts and sums read only the rows that have changed since. */
export function summariseTable(db: FactDatabase, view: SourceView, question: Question): Summary {
  const { source, block, omissions } = view;
  const ask = (part: Partial<SourceView>) =>
    summariseJoined(db, (name) => new FactTable(db, { ...view, ...part }, name), question);
  const { layout } = new FactTable(db, view, question.from as PlacedTable);
  const key = JSON.stringify(withoutMoment(question));
  const known = (keptOf(source).get(key) ?? []).filter((one) => one.layout === layout);
  const kept = known.toSorted((a, b) => b.block - a.block).find((one) => one.block <= block);
  const rows = kept ? source.changedRows(startOf(kept.block + 1), startOf(block + 1), MAX_NEW_FACTS) : null;

  function summarise(): Pick<Kept, 'summary' | 'exact'> {
    if (rows?.length === 0 && isDeepStrictEqual(kept!.omissions, omissions)) {
      return kept!;
    }
    if (!isAdditive(question) || kept?.exact === null) {
      return { summary: ask({}), exact: null };
    }
    const changed = (at: number) => ask({ block: at, omissions: [], rows: rows! });
    const own =
      (rows && advanced(question, kept!.exact, changed(kept!.block), changed(block))) ?? ask({ omissions: [] });
    const exact = isExact(own) ? own : null;
    return { summary: omissions.length === 0 ? own : ((exact && lacking(exact, omissions)) ?? ask({})), exact };
  }

  const { summary, exact } = summarise();
  const others = known.filter((one) => one.block !== block).slice(0, KEPT_BLOCKS - 1);
  keptOf(source).set(key, [{ layout, block, omissions, summary, exact }, ...others]);
  return summary;
}

/** Whether each row adds its own part to the figures, whatever the other rows are. */
const isAdditive = ({ groupBy = [], having = [], totals = [], undecided }: Question): boolean =>
  groupBy.length + having.length === 0 &&
  undecided !== true &&
  totals.every(({ total }) => total === 'count' || total === 'sum');

const isExact = ({ rows, cannotTell, omissions }: Summary): boolean =>
  cannotTell + omissions.length === 0 && rows.every(({ partial }) => partial === undefined);

/** Replaces what the changed rows had added with what they add now. Null if anything about them is unknown. */
function advanced(question: Question, all: Summary, before: Summary, after: Summary): Summary | null {
  if (!isExact(before) || !isExact(after)) {
    return null;
  }
  if (!isGrouped(question)) {
    return { ...all, count: all.count - before.count + after.count };
  }
  const total = ({ rows }: Summary, n: number) => rows[0]!.cells[n]!;
  const cells = all.rows[0]!.cells.map((cell, n) => add(subtract(cell!, total(before, n)), total(after, n)));
  return { ...all, rows: [{ cells }] };
}

/** In a table that may lack rows, all totals are partial. Null for a total of zero, which is unknown if no row has added to it. */
function lacking(exact: Summary, omissions: readonly Omission[]): Summary | null {
  const rows = exact.rows.map(({ cells }) => ({ cells, partial: [...cells.keys()] }));
  const hasZero = rows.some(({ cells }) => cells.some((cell) => Number(cell) === 0));
  return hasZero ? null : { ...exact, rows, omissions: addOmissions(omissions) };
}
