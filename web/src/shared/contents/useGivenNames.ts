import '../model/withoutEval.ts';
import { type Column, type Question, tablesOf } from '#ledger/questions/question.ts';
import { type SavedTablesOf, shownColumn, shownQuestion } from '#ledger/questions/savedTable.ts';
import { useSavedTables } from '../api/savedTables.ts';

/** A question and its columns under the names that users gave. They are only for display: addresses keep the ledger's names. */
export function useGivenNames(question: Question) {
  const listOf = useSavedTables(tablesOf(question));
  const savedOf: SavedTablesOf = (table) => listOf(table)?.items ?? [];
  return {
    shown: shownQuestion(question, savedOf),
    shownColumn: (column: Column): Column =>
      question.totals?.some(({ as }) => as === column) ? column : shownColumn(question, savedOf, column),
  };
}
