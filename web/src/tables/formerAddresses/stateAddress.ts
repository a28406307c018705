import type { ListedTable } from '#ledger/questions/answers.ts';
import { keyCell } from '#ledger/questions/cells.ts';
import { type Group, Question } from '#ledger/questions/question.ts';
import { ALL_KINDS, MAIN_KIND } from '#ledger/tables/recordKinds.ts';
import type { ColumnCondition, RowCondition } from '#ledger/tables/rowCondition.ts';
import { readRowFilter, type RowFilter } from '#ledger/tables/rowFilter.ts';
import { type Expression, termsOf } from '#trace/search/expression.ts';
import { addressOf, ask } from '../../shared/api/client.ts';
import { listedAs } from '../tableIdentity.ts';
import { allOf, anyOf, constant, equalsAny, type Logic, MAX_SIZE, not, only } from './logic.ts';
import { TargetTable } from './targetTable.ts';
import { countOf, namesIn, offersOf, type Part, type Reading, type Translation } from './translation.ts';

// Translates `/state`, and `/state?view=changes`.

const RECORD_COLUMNS = new Map([
  ['last.block', 'tx.block'],
  ['last.time', 'tx.time'],
  ['last.creator', 'tx.signer'],
  ['last.txId', 'tx.id'],
]);
const CHANGE_COLUMNS = new Map([
  ['block', 'tx.block'],
  ['time', 'tx.time'],
  ['signer', 'tx.signer'],
  ['txId', 'tx.id'],
  ['function', 'tx.function'],
  ['change', 'version.change'],
]);

/** How the names of an address are read for one table. */
interface Names {
  /** Null for a column that no table has. */
  readonly columnOf: (name: string) => string | null;
  /** Undefined if it is a plain condition on that column. */
  readonly special?: (condition: ColumnCondition) => Logic | undefined;
}

async function logicOf(table: TargetTable, names: Names, part: Expression<RowCondition>): Promise<Logic> {
  if (part.kind !== 'term') {
    return (part.kind === 'any' ? anyOf : allOf)(await Promise.all(part.of.map((one) => logicOf(table, names, one))));
  }
  const { term } = part;
  let logic = 'text' in term ? table.contains(term.text) : names.special?.(term);
  if (logic === undefined && 'path' in term) {
    const column = names.columnOf(term.path);
    logic = column === null ? null : await table.meets(column, term);
  }
  return term.isNegated ? not(logic ?? null) : (logic ?? null);
}

const termText = (term: RowCondition) =>
  'text' in term ? term.text : `${term.path}:${'values' in term ? term.values.join(',') : '…'}`;

function partText(part: Expression<RowCondition>): string {
  return termsOf(part)
    .map((term) => `${term.isNegated ? 'NOT ' : ''}${termText(term)}`)
    .join(' … ');
}

/** The API has refused an invalid filter by then. */
function filterOf(q: string | null): RowFilter {
  const filter = readRowFilter(q ?? '');
  return 'invalid' in filter ? [] : filter;
}

function selectionOf(params: URLSearchParams) {
  const read = (name: string) => params.get(name) || null;
  const [channel, block, time, q, groupBy, sum] = [
    read('channel'),
    read('block'),
    read('time'),
    read('q'),
    read('groupBy'),
    read('sum'),
  ];
  return { channel, chaincode: read('chaincode') ?? '', block, time, q, groupBy, sum };
}
type Selection = ReturnType<typeof selectionOf>;

/** @param block the block that the API chose */
async function readingOf(
  table: TargetTable,
  names: Names,
  selection: Selection,
  block: number,
  sort: Reading['sort'],
): Promise<Reading> {
  const { q, groupBy, sum, time } = selection;
  const columnOf = (name: string) => table.column(names.columnOf(name) ?? '');
  const groupsOf = (name: string): Group[] | null => {
    const column = columnOf(name);
    return name === 'key.type' ? [] : column === null ? null : [{ column }];
  };
  const atBlock = (selection.block ?? time) === null ? {} : { block };
  return {
    table,
    filter: await Promise.all(
      filterOf(q).map(async (part): Promise<Part<Logic>> => [partText(part), await logicOf(table, names, part)]),
    ),
    groups: namesIn(groupBy).map((name, n) => [`groupBy=${name}`, n < 4 ? groupsOf(name) : null]),
    sum: sum === null ? undefined : [`sum=${sum}`, columnOf(sum)],
    sort,
    moment: time !== null && Question.shape.time.safeParse(time).success ? { time } : atBlock,
  };
}

/** The rows are in another order, so a later page has no equivalent. */
const pagingIn = (params: URLSearchParams): string[] =>
  ['offset', 'cursor'].flatMap((name) =>
    ['', '0'].includes(params.get(name) ?? '') ? [] : `${name}=${params.get(name)}`,
  );

/** A kind of record that users have renamed, or merged into another table. The server still knows its name. */
async function unlistedKind(kind: ListedTable['table'], listed: readonly ListedTable[]) {
  const { table, select } = await ask('listColumns', kind);
  return listedAs(listed, { ...table, select }) ?? { table, select, lists: [] };
}

export async function recordsTranslation(params: URLSearchParams): Promise<Translation> {
  const selection = selectionOf(params);
  const { groupBy, sum, q } = selection;
  const [sort, order] = [params.get('sort') || null, params.get('order') === 'desc' ? 'desc' : 'asc'] as const;
  // An address with totals that names no kind was made for all keys.
  const kind = params.get('kind') || ((groupBy ?? sum) === null ? MAIN_KIND : ALL_KINDS);
  const state = await ask('getState', { ...selection, kind, limit: 1 });
  const { kinds = [], channel, chaincode } = state;
  const coversAll = kind === ALL_KINDS || (kind === MAIN_KIND && q !== null);
  const matching = coversAll ? kinds.filter(({ matches, undecided }) => matches + undecided > 0) : [];
  const isCovered = (name: string) =>
    matching.length > 0 ? matching.some((one) => one.name === name) : [name, ALL_KINDS].includes(state.kind ?? '');
  const { items } = await ask('listTables', { channel, chaincode });
  const names: Names = { columnOf: (name) => RECORD_COLUMNS.get(name) ?? name };
  const records = items.filter(({ table }) => table.of === 'records');
  // A saved table can have records of any kind.
  const covered = records.filter(({ table, isSaved }) => (coversAll && isSaved) || isCovered(table.name));
  const hidden = covered.length === 0 ? kinds.find(({ name }) => name === state.kind) : undefined;
  const tables =
    hidden === undefined
      ? covered
      : [await unlistedKind({ channel, chaincode, of: 'records', name: hidden.name }, records)];
  const readings = tables.map(async (listed): Promise<Reading> => {
    const table = await TargetTable.open(listed, [...namesIn(groupBy), ...namesIn(sum)]);
    const column = table.column(names.columnOf(sort ?? 'key')!);
    return readingOf(table, names, selection, state.block, [
      `sort=${sort}`,
      column === null ? null : { column, order },
    ]);
  });
  const offered = await offersOf(await Promise.all(readings), 'records');
  return {
    ...offered,
    dropped: [...offered.dropped, ...pagingIn(params)],
    expected: matching.length > 0 ? matching.reduce((all, { matches }) => all + matches, 0) : state.count,
    omissions: state.omissions,
    csv: addressOf('exportState', { ...selection, kind: coversAll ? ALL_KINDS : kind, sort, order }),
  };
}

const changeIs = (value: string) => only({ column: 'version.change', is: 'equals', value });

/** A row of the changes was one field of a write, so `before` and `after` belong to the field that the filter names. */
function namesOfChanges(table: TargetTable, filter: RowFilter): Names {
  const required = (path: string) =>
    filter.flatMap((part) =>
      part.kind === 'term' && !part.term.isNegated && 'values' in part.term && part.term.path === path
        ? part.term.values
        : [],
    );
  const fields = required('field');
  const field = fields.length === 1 ? (table.column(fields[0]!) ?? fields[0]!) : null;
  const isOfDeletions = required('change').join() === 'deleted';
  const sides = (before: 'empty' | 'filled', after: 'empty' | 'filled') =>
    field === null
      ? null
      : allOf([
          changeIs('changed'),
          only({ column: `before.${field}`, is: before }),
          only({ column: field, is: after }),
        ]);
  const changes = new Map([
    ['created', changeIs('created')],
    ['deleted', changeIs('deleted')],
    ['edited', sides('filled', 'filled') ?? changeIs('changed')],
    ['added', sides('empty', 'filled')],
    ['removed', sides('filled', 'empty')],
  ]);
  const differs = (name: string) => {
    const column = table.column(name);
    return column === null ? constant(false) : only({ column, is: 'differs', other: `before.${column}` });
  };
  return {
    columnOf(name) {
      if (['before', 'after', 'difference'].includes(name)) {
        return field && (name === 'after' ? field : `${name}.${field}`);
      }
      if (name === 'field' || name === 'elapsed') {
        return null;
      }
      const isPlain = !/^(?:key|before|after)(?:\.|$)/.test(name);
      return CHANGE_COLUMNS.get(name) ?? (isPlain && isOfDeletions ? `before.${name}` : name.replace(/^after\./, ''));
    },
    special(condition) {
      if (!('values' in condition) || !['field', 'change'].includes(condition.path)) {
        return undefined;
      }
      return anyOf(
        condition.values.map((one) => (condition.path === 'field' ? differs(one) : (changes.get(one) ?? null))),
      );
    },
  };
}

const isOneOf = (column: string, values: readonly string[]): Part<Logic> => [
  column,
  equalsAny(column, [...new Set(values)]),
];

export async function changesTranslation(params: URLSearchParams): Promise<Translation> {
  const selection = selectionOf(params);
  const order = params.get('order') === 'asc' ? 'asc' : 'desc';
  // A write counts once in a group, and each write has one function.
  const changes = await ask('listRecordChanges', { ...selection, groupBy: 'function', sum: null, limit: 1000 });
  const { items } = await ask('listTables', { channel: changes.channel, chaincode: changes.chaincode });
  const readings = await Promise.all(
    items
      .filter(({ table }) => table.of === 'versions')
      .map(async (listed): Promise<Reading> => {
        const table = await TargetTable.open(listed);
        const names = namesOfChanges(table, filterOf(selection.q));
        return readingOf(table, names, selection, changes.block, ['order', { column: 'tx.block', order }]);
      }),
  );
  const expected = (changes.groups ?? []).reduce((all, { count }) => all + count, 0);
  let offered = await offersOf(readings, 'writes');
  // No condition finds a record that has moved to another key, but a few writes can be named one by one.
  if (countOf(offered) < expected && expected <= MAX_SIZE) {
    const writes = (await ask('listRecordChanges', { ...selection, groupBy: null, sum: null, fold: true, limit: 1000 }))
      .items;
    const filter = [
      isOneOf(
        'tx.id',
        writes.map(({ txId }) => txId),
      ),
      isOneOf(
        'key',
        writes.map(({ key }) => keyCell(key)),
      ),
    ];
    offered = await offersOf(
      readings.map((one) => Object.assign({}, one, { filter })),
      'writes',
    );
  }
  return {
    ...offered,
    dropped: [...offered.dropped, ...pagingIn(params)],
    expected,
    omissions: changes.omissions,
    csv: addressOf('exportRecordChanges', { ...selection, order }),
  };
}
