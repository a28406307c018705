import { getOrMake } from '#base/getOrMake.ts';
import { type Question, TABLE_TYPES, type TableName } from '#ledger/questions/question.ts';
import type {
  DescribedColumn,
  ListedTable,
  PlacedTable,
  SuggestedJoin,
  TableAnswer,
} from '#ledger/questions/answers.ts';
import type { FactPage } from '#ledger/tables/ledgerFacts.ts';
import { answerQuestion } from './answerQuestion.ts';
import { describedColumns, listedFields } from './columnExamples.ts';
import { FactDatabase } from './factDatabase.ts';
import { FactSource } from './factSource.ts';
import { FactTable, type SourceView } from './factTable.ts';
import type { OpenTable } from './joinedRows.ts';
import { MAX_NAMES } from './limits.ts';
import type { Paging } from './paging.ts';
import { factTypeOf, type SourceExtent, sourceId } from './sourceExtent.ts';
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

  #view(extents: readonly SourceExtent[], name: PlacedTable): SourceView {
    const id = sourceId({ ...name, type: factTypeOf(name) });
    const extent = extents.find((one) => sourceId(one) === id)!;
    const source = this.#source(id);
    const omissions = [
      ...extent.omissions,
      ...(source.lacksNames ? [{ kind: 'limit', count: MAX_NAMES } as const] : []),
    ];
    return { source, block: extent.block, omissions };
  }

  #opener(extents: readonly SourceExtent[]): OpenTable {
    return (name) => new FactTable(this.db, this.#view(extents, name), name);
  }

  #tables(extents: readonly SourceExtent[], isWanted: (of: TableName['of']) => boolean = () => true): FactTable[] {
    const open = this.#opener(extents);
    return extents.flatMap(({ channel, chaincode, type }) =>
      TABLE_TYPES.filter((of) => factTypeOf({ of }) === type && isWanted(of)).flatMap((of) => {
        const tables = [...this.#source(sourceId({ channel, chaincode, type })).tables(of)];
        return tables.flatMap(([name, variants]) =>
          variants.length === 0 ? [] : open({ channel, chaincode, of, name }),
        );
      }),
    );
  }

  list(extents: readonly SourceExtent[], withFields = false): ListedTable[] {
    return this.#tables(extents).map((table) => ({
      table: table.name,
      count: this.db.number(`SELECT count(*) FROM (${table.select([])})`),
      lists: [...table.columns.values()]
        .filter(({ type, origin }) => type === 'list' && origin === 'field')
        .map(({ name }) => name),
      omissions: table.omissions(),
      fields: withFields ? listedFields(table) : undefined,
    }));
  }

  columns(extents: readonly SourceExtent[], table: PlacedTable): DescribedColumn[] {
    return describedColumns(this.#opener(extents)(table));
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
    const tables = this.list(extents).flatMap(({ table, lists }) =>
      [table].concat(lists.map((list) => Object.assign({ list }, table))),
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

  answer(extents: readonly SourceExtent[], question: Question, paging: Paging): TableAnswer {
    return answerQuestion(this.db, this.#opener(extents), question, paging);
  }

  summarise(extents: readonly SourceExtent[], question: Question): Summary {
    return (question.joins ?? []).length > 0
      ? summariseJoined(this.db, this.#opener(extents), question)
      : summariseTable(this.db, this.#view(extents, question.from as PlacedTable), question);
  }
}
