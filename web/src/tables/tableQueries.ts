import { queryOptions, useQueries } from '@tanstack/react-query';
import type {
  ColumnType,
  DescribedColumn,
  SuggestedJoin,
  TableAnswer,
  TableColumn,
} from '#ledger/questions/answers.ts';
import { type Column, isGrouped, type Question, type TableName } from '#ledger/questions/question.ts';
import { type ApiError, ask } from '../shared/api/client.ts';
import { useApi } from '../shared/api/useApi.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import type { Answer } from '../shared/api/types.ts';
import { tableParameters } from './tableIdentity.ts';

export const PAGE = 100;
const FREQUENT_VALUES = 1000;
const MAX_COMPARED = 60;
const LIVE_POLL_MS = 10_000;
export const INDEXING_POLL_MS = 1000;

/** A column that a step can use. */
export interface OfferedColumn {
  readonly column: Column;
  /** The column under the name that users gave it. */
  readonly label?: Column | undefined;
  readonly type: ColumnType;
  readonly origin?: TableColumn['origin'];
  readonly examples?: readonly string[];
  /** Where its frequent values are. Computed columns and totals have no table. */
  readonly source?: { readonly table: TableName; readonly name: string } | undefined;
}

export const isIndexing = ({ omissions }: { readonly omissions: readonly Omission[] }) =>
  omissions.some(({ kind }) => kind === 'indexing');

export const useTables = () =>
  useApi(
    ['tables'],
    'listTables',
    { fields: true },
    { refetchInterval: ({ state }) => state.data?.items.some(isIndexing) === true && INDEXING_POLL_MS },
  );

export const useSuggestedJoins = (
  tables: readonly { readonly table: TableName; readonly as?: string }[],
  enabled: boolean,
) =>
  useQueries({
    queries: tables.map(({ table, as }) =>
      queryOptions<{ items: SuggestedJoin[] }, ApiError>({
        queryKey: ['tableJoins', table, as],
        queryFn: () => ask('suggestJoins', tableParameters(table)),
        enabled,
      }),
    ),
  });

export const columnsQuery = (table: TableName, as?: string) =>
  queryOptions<Answer<'listColumns'>, ApiError>({
    queryKey: ['tableColumns', table, as],
    queryFn: () => ask('listColumns', tableParameters(table)),
    enabled: table.chaincode !== '',
  });

/** @param as the name of the table's join */
export function offeredColumns(table: TableName, columns: readonly DescribedColumn[], as?: string): OfferedColumn[] {
  const columnOf = (name: string): Column => (as === undefined ? name : [as, name]);
  return columns.map(({ name, label, type, origin, examples }) => ({
    column: columnOf(name),
    label: label === undefined ? undefined : columnOf(label),
    type,
    origin,
    examples,
    source: { table, name },
  }));
}

/** The columns of each table. A table has none until they have arrived. */
export function useColumns(tables: readonly { readonly table: TableName; readonly as?: string }[]): OfferedColumn[][] {
  const answers = useQueries({ queries: tables.map(({ table, as }) => columnsQuery(table, as)) });
  return tables.map(({ table, as }, n) => offeredColumns(table, answers[n]?.data?.columns ?? [], as));
}

export function useFrequentValues(source: OfferedColumn['source'], enabled: boolean): string[] {
  const count = source?.name === 'count' ? 'rows' : 'count';
  const question = source && {
    from: source.table,
    groupBy: [{ column: source.name }],
    totals: [{ as: count, total: 'count' }],
    sort: { column: count, order: 'desc' },
  };
  const { data } = useApi(
    ['frequentValues', source],
    'queryTables',
    { question: JSON.stringify(question), limit: FREQUENT_VALUES },
    { enabled: enabled && source !== undefined },
  );
  return (data?.rows ?? []).flatMap(({ cells: [value] }) => value || []);
}

export const useAnswer = (question: Question, offset: number, isLive = false) =>
  useApi(
    ['tableAnswer', question, offset],
    'queryTables',
    { question: JSON.stringify(question), limit: PAGE, offset },
    {
      gcTime: 0,
      refetchInterval: ({ state }) =>
        state.data !== undefined && isIndexing(state.data) ? INDEXING_POLL_MS : isLive && LIVE_POLL_MS,
    },
  );

/** For each row of a list of versions, the earlier values of its shown fields. A created record has none. */
export type EarlierValues = readonly (ReadonlyMap<Column, string | null> | undefined)[];

/** @param question at the block of the answer, so that the same rows come in the same order */
export function useEarlierValues(question: Question, answer: TableAnswer, offset: number): EarlierValues {
  const [offered = []] = useColumns([{ table: question.from }]);
  const isShown = (name: string) => answer.columns.some(({ column }) => column === name);
  const fields = offered
    .flatMap(({ origin, source }) => (origin === 'before' ? source!.name.slice('before.'.length) : []))
    .filter((field) => isShown(field) && !isShown(`before.${field}`))
    .slice(0, MAX_COMPARED);
  const asked = { ...question, show: ['version.change', ...fields.map((field) => `before.${field}`)] };
  const { data } = useApi(
    ['earlierValues', asked, offset],
    'queryTables',
    { question: JSON.stringify(asked), limit: PAGE, offset },
    { gcTime: 0, enabled: fields.length > 0 && !isGrouped(question) },
  );
  return (data?.count === answer.count ? data.rows : []).map(({ txId, cells: [change, ...cells] }, n) =>
    txId === answer.rows[n]?.txId && change !== 'created'
      ? new Map(fields.map((field, m) => [field, cells[m] ?? null]))
      : undefined,
  );
}
