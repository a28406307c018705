import { getOrMake } from '#base/getOrMake.ts';
import { type Question, TABLE_TYPES, type TableName } from '#ledger/questions/question.ts';
import {
  type DescribedColumn,
  type ListedTable,
  type PlacedTable,
  selected,
  selectorBeside,
  type SelectedTable,
  type SuggestedJoin,
  type TableAnswer,
} from '#ledger/questions/answers.ts';
import type { FactPage } from '#ledger/tables/ledgerFacts.ts';
import { answerQuestion } from './answerQuestion.ts';
import { describedColumns, listedFields } from './columnExamples.ts';
import { FactDatabase } from './factDatabase.ts';
import { FactSource } from './factSource.ts';
import { FactTable } from './factTable.ts';
import type { OpenTable } from './joinedRows.ts';
import type { Paging } from './paging.ts';
import { selectionOf } from './selection.ts';
import { settleQuestion } from './settleQuestion.ts';
import { factTypeOf, type SourceExtent, sourceId } from './sourceExtent.ts';
import { offeredTables, type SourceView } from './sourceTables.ts';
import { summariseJoined, summariseTable, type Summary } from './summaries.ts';
import { suggestJoins } from './suggestJoins.ts';
import { TablesFile } from './tablesFile.ts';

/** What the process that answers questions can do. Each request names the extents of the sources that it may use. */
export class TableEngine {
  readonly db = new FactDatabase();
  readonly #sources = new Map<string, FactSource>();
  #sourcesMade = 0;
  #file: TablesFile | undefined;

  #source(id: string): FactSource {
    return getOrMake(this.#sources, id, () => new FactSource(this.db, this.#sourcesMade++));
  }

  add(id: string, page: FactPage): void {
    this.#source(id).add(page);
  }

  drop(id: string): void {
    this.#sources.get(id)?.drop();
    this.#sources.delete(id);
  }

  #view(extents: readonly SourceExtent[], name: Omit<PlacedTable, 'name'>): SourceView {
    const id = sourceId({ ...name, type: factTypeOf(name) });
    const { block, omissions, saved = [] } = extents.find((one) => sourceId(one) === id)!;
    return { source: this.#source(id), block, omissions, saved };
  }

  #opener(extents: readonly SourceExtent[]): OpenTable {
    return (name) => new FactTable(this.db, this.#view(extents, name), name);
  }

  #tables(extents: readonly SourceExtent[], isWanted: (of: TableName['of']) => boolean = () => true): FactTable[] {
    const open = this.#opener(extents);
    return extents.flatMap(({ channel, chaincode, type }) =>
      TABLE_TYPES.filter((of) => factTypeOf({ of }) === type && isWanted(of)).flatMap((of) => {
        const tables = offeredTables(this.db, this.#view(extents, { channel, chaincode, of }), of);
        return tables.map(({ name, select }) => open({ channel, chaincode, of, name, select }));
      }),
    );
  }

  list(extents: readonly SourceExtent[], withFields = false): ListedTable[] {
    return Array.from(this.#tables(extents), (table) => ({
      ...selectorBeside(table.name),
      isSaved: table.definition !== undefined,
      count: this.db.number(`SELECT count(*) FROM (${table.select([])})`),
      lists: [...table.lists],
      omissions: table.omissions(),
      fields: withFields ? listedFields(table) : undefined,
    }));
  }

  hasRows(extents: readonly SourceExtent[], table: PlacedTable): boolean {
    return selectionOf(this.db, this.#view(extents, table).source, table.of, table.select!).parts.length > 0;
  }

  describe(
    extents: readonly SourceExtent[],
    name: PlacedTable,
  ): SelectedTable & { readonly columns: DescribedColumn[] } {
    const table = this.#opener(extents)(name);
    return { ...selectorBeside(table.name), columns: describedColumns(table) };
  }

  joins(extents: readonly SourceExtent[], table: PlacedTable): SuggestedJoin[] {
    const open = this.#opener(extents);
    return suggestJoins(
      this.db,
      open,
      open(table),
      this.#tables(extents, (of) => of === 'records'),
    );
  }

  /** Begins a file, and returns the tables that belong in it. */
  openFile(extents: readonly SourceExtent[], path: string): PlacedTable[] {
    const tables = this.list(extents).flatMap((one) =>
      [selected(one)].concat(one.lists.map((list) => Object.assign({ list }, selected(one)))),
    );
    this.#file = new TablesFile(path, extents);
    return tables;
  }

  addToFile(extents: readonly SourceExtent[], table: PlacedTable): void {
    this.#file!.add(this.db, this.#opener(extents)(table));
  }

  closeFile(): void {
    this.#file!.close();
    this.#file = undefined;
  }

  settle(extents: readonly SourceExtent[], question: Question): Question {
    return settleQuestion(this.#opener(extents), question);
  }

  answer(extents: readonly SourceExtent[], question: Question, paging: Paging): TableAnswer {
    return answerQuestion(this.db, this.#opener(extents), question, paging);
  }

  summarise(extents: readonly SourceExtent[], asked: Question): Summary {
    const question = this.settle(extents, asked);
    return (question.joins ?? []).length > 0
      ? summariseJoined(this.db, this.#opener(extents), question)
      : summariseTable(this.db, this.#view(extents, question.from as PlacedTable), question);
  }
}
