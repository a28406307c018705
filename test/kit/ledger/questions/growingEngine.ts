import { selected } from '#ledger/questions/answers.ts';
import type { Question, TableName } from '#ledger/questions/question.ts';
import type { TableDefinition } from '#ledger/questions/savedTable.ts';
import { type FactTransaction, type FactWrite, REPLACED } from '#ledger/tables/ledgerFacts.ts';
import { startOf } from '#store/ledgerIndex/indexDatabase.ts';
import { sourceId } from '#store/questions/sourceExtent.ts';
import { TableEngine } from '#store/questions/tableEngine.ts';
import type { ContentValue } from '#trace/record/contents.ts';

export const PLACE = { channel: 'mychannel', chaincode: 'app' };

export type Write = readonly [key: string, value: ContentValue | null];

/** The engine for questions in this process, with a chaincode to which blocks are added one at a time. */
export class GrowingEngine {
  block = 0;
  signer = 'Org1MSP/ann';
  saved: readonly TableDefinition[] = [];
  readonly #engine = new TableEngine();
  readonly #keys = new Map<string, number>();

  /** Adds a block with a transaction for each write. */
  write(...writes: readonly Write[]): this {
    const transactions = this.#transactions(writes.map(() => null));
    const facts = writes.map(([key, value], n): FactWrite => {
      this.#keys.set(key, this.#keys.get(key) ?? this.#keys.size + 1);
      return [transactions[n]![0], key, value && JSON.stringify(value), REPLACED.previous, this.#keys.get(key)!];
    });
    this.#engine.add(sourceId({ ...PLACE, type: 'writes' }), { transactions, writes: facts, end: 0 });
    return this;
  }

  /** Adds a block with these calls. */
  call(...calls: readonly object[]): this {
    const transactions = this.#transactions(calls.map((call) => JSON.stringify(call)));
    this.#engine.add(sourceId({ ...PLACE, type: 'calls' }), { transactions, writes: [], end: 0 });
    return this;
  }

  #transactions(calls: readonly (string | null)[]): FactTransaction[] {
    const start = startOf(++this.block);
    return calls.map((call, n) => [start + n, `tx${start + n}`, '2024-01-01T00:00:00Z', this.signer, 'Put', 0, call]);
  }

  #extents(block = this.block) {
    return Array.from(['writes', 'calls'] as const, (type) => ({
      ...PLACE,
      type,
      block,
      omissions: [],
      saved: this.saved,
    }));
  }

  tables(of: TableName['of'] = 'records') {
    const all = this.#engine.db.limited(() => this.#engine.list(this.#extents()));
    return all.filter(({ table }) => table.of === of).map((one) => Object.assign({ from: selected(one) }, one));
  }

  /** The rows of each listed table, by its name. */
  counts(of?: TableName['of']): Record<string, number> {
    return Object.fromEntries(this.tables(of).map(({ table, count }) => [table.name, count]));
  }

  columns(table: TableName): string[] {
    const { columns } = this.#engine.db.limited(() => this.#engine.describe(this.#extents(), { ...table, ...PLACE }));
    return columns.map(({ name }) => name);
  }

  ask(asked: Question) {
    const extents = this.#extents(asked.block);
    return this.#engine.db.limited(() => {
      const question = this.#engine.settle(extents, asked);
      const answer = this.#engine.answer(extents, question, { limit: 1000, offset: 0 });
      return { question, ...answer, cells: answer.rows.map(({ cells }) => cells) };
    });
  }
}
