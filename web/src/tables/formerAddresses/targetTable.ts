import { NO_CERTIFICATES } from '#ledger/names/withNames.ts';
import { type DescribedColumn, type ListedTable, type PlacedTable, selected } from '#ledger/questions/answers.ts';
import type { Comparison, Question } from '#ledger/questions/question.ts';
import { type ColumnCondition, meetsText } from '#ledger/tables/rowCondition.ts';
import { isKeyColumn } from '#ledger/tables/stateRow.ts';
import { clientIdsIn } from '#trace/clientIds/splitAtClientIds.ts';
import { compositeKey, keyParts } from '#trace/keys/keyParts.ts';
import { periodsIn } from '#trace/search/comparedDates.ts';
import { folded } from '#trace/search/contentsMatch.ts';
import { ask } from '../../shared/api/client.ts';
import { tableParameters } from '../tableIdentity.ts';
import { allOf, anyOf, constant, equalsAny, type Logic, MAX_SIZE, only } from './logic.ts';

const MAX_VALUES = 1000;

const boundText = (ms: number): string => new Date(ms).toISOString().replace('T00:00:00.000Z', '');

/** A table to which the names and conditions of a former address are applied. */
export class TargetTable {
  readonly name: PlacedTable;
  readonly #columns: readonly DescribedColumn[];

  constructor(name: PlacedTable, columns: readonly DescribedColumn[]) {
    [this.name, this.#columns] = [name, columns];
  }

  /** @param names the summed and grouped fields. If one of them is inside a list, the elements of that list are the rows */
  static async open(
    listed: Pick<ListedTable, 'table' | 'select' | 'lists'>,
    names: readonly string[] = [],
  ): Promise<TargetTable> {
    const list = listed.lists.find((one) => names.some((name) => `${folded(name)}.`.startsWith(`${folded(one)}.`)));
    const name = { ...selected(listed), ...(list !== undefined && { list }) };
    return new TargetTable(name, (await ask('listColumns', tableParameters(name))).columns);
  }

  /** The event, function or object type of its rows. Users may have given the table another name. */
  get ownName(): string {
    const [first, ...others] = this.name.select ?? [];
    return (others.length === 0 ? (first?.name ?? first?.objectType) : undefined) ?? this.name.name;
  }

  /** The column with this very name, or else the one that has it in another case, or at the end of its path. */
  column(written: string): string | null {
    const { list } = this.name;
    const isInList = list !== undefined && `${folded(written)}.`.startsWith(`${folded(list)}.`);
    const name = isInList ? `element${written.slice(list.length)}` : written;
    const found = [
      this.#columns.filter((one) => one.name === name),
      this.#columns.filter((one) => folded(one.name) === folded(name)),
      this.#columns.filter(
        (one) => ['field', 'element'].includes(one.origin) && folded(one.name).endsWith(`.${folded(name)}`),
      ),
    ].find(({ length }) => length > 0);
    return found?.length === 1 ? found[0]!.name : null;
  }

  /** A word in the key or in any field. */
  contains(value: string): Logic {
    const columns = this.#columns.filter(({ name, origin }) => name === 'key' || origin === 'field');
    return anyOf(columns.map(({ name }) => only({ column: name, is: 'contains', value })));
  }

  /** A condition of a filter on a column, apart from its negation. */
  async meets(written: string, condition: ColumnCondition): Promise<Logic> {
    if (written === 'key.type') {
      return 'values' in condition ? this.#hasObjectType(condition.values) : null;
    }
    const column = this.column(written);
    const list = this.#columns.find(
      ({ name, type }) => type === 'list' && `${folded(column ?? written)}.`.startsWith(`${folded(name)}.`),
    );
    if (list !== undefined) {
      const values = 'values' in condition ? condition.values : null;
      return values && anyOf(values.map((value) => only({ column: list.name, is: 'contains', value })));
    }
    if (column === null) {
      return constant(false);
    }
    const bound = (is: Comparison['is'], value: string | undefined) =>
      value === undefined ? constant(true) : only({ column, is, value });
    if ('dates' in condition) {
      const [from, to] = [condition.dates.from, condition.dates.to].map((ms) =>
        ms === undefined ? ms : boundText(ms),
      );
      return allOf([bound('atLeast', from), bound('below', to)]);
    }
    if (!('values' in condition)) {
      const { min, max, isStrict } = condition;
      return allOf([bound(isStrict ? 'above' : 'atLeast', min), bound(isStrict ? 'below' : 'atMost', max)]);
    }
    const prefixes = condition.values.filter((value) => isKeyColumn(column) && value.endsWith('*'));
    const periods = condition.values.filter((value) => periodsIn([value]).length > 0);
    const values = condition.values.filter((value) => !prefixes.includes(value) && !periods.includes(value));
    return anyOf([
      ...prefixes.map((value) => bound('startsWith', value.slice(0, -1))),
      ...periods.map((value) => bound('equals', value)),
      await this.hasValue(column, values, (text) => meetsText(column, text, { ...condition, values }, NO_CERTIFICATES)),
    ]);
  }

  /** Filters ignore case and know clients by their names, but a question needs the values as they are stored. So they are looked up. */
  async hasValue(column: string, written: readonly string[], isMeant: (text: string) => boolean): Promise<Logic> {
    if (written.length === 0) {
      return constant(false);
    }
    const source = this.#columns.find(({ name }) => name === column.replace(/^before\./, ''));
    const hasClients = source?.examples.some((one) => clientIdsIn(one, true).length > 0) === true;
    const question: Question = {
      from: this.name,
      where: hasClients
        ? []
        : [{ any: written.slice(0, MAX_SIZE).map((value) => ({ column, is: 'contains', value })) }],
      groupBy: [{ column }],
    };
    const { rows, other } = await ask('queryTables', { question: JSON.stringify(question), limit: MAX_VALUES });
    const stored = new Set([...rows, ...(other?.rows ?? [])].flatMap(({ cells: [value] }) => value || []));
    const meant = [...stored].filter(isMeant);
    return equalsAny(column, meant.length > 0 ? meant : written);
  }

  #hasObjectType(types: readonly string[]): Logic {
    const keys = this.#columns.find(({ name }) => name === 'key')?.examples ?? [];
    const isOwn = types.includes(folded(this.ownName)) && keys.some((key) => keyParts(key) !== null);
    return isOwn
      ? constant(true)
      : anyOf(types.map((type) => only({ column: 'key', is: 'startsWith', value: compositeKey(type) })));
  }
}
