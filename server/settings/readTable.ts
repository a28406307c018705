import type { z } from 'zod';
import type { UserStore } from '#store/traceStore.ts';
import { isOfOneNode, type SettingRow, settingRows } from '#trace/settings/compareSettings.ts';
import { type NodeState, stateAt } from '#trace/settings/nodeStates.ts';
import { isNamed, nodesNamed, readHistories } from './selection.ts';
import { releaseWarnings } from './releaseWarnings.ts';
import { type Cell, ROW_KINDS, type SettingsQuery, type SettingsTable } from './schemas.ts';

type Query = z.output<typeof SettingsQuery>;
type Group = SettingsTable['groups'][number];
type Row = Group['rows'][number];
type Known = SettingRow['cells'][number];

/** More twins than this share columns. */
const MAX_SINGLE_COLUMNS = 6;

/** The releases and settings at a time, with the peers beside each other, and the orderers. */
export async function readTable(store: UserStore, query: Query): Promise<SettingsTable> {
  const at = query.at === undefined ? Date.now() : Date.parse(query.at);
  const histories = await readHistories(store);
  const nodes = (await store.nodes()).filter(({ kind }) => kind === 'peer' || kind === 'orderer');
  const chosen = nodesNamed(
    nodes.map(({ id }) => id),
    query.node,
  );
  const roles = new Set(nodes.flatMap(({ id, kind }) => (query.node === undefined || chosen.has(id) ? kind : [])));
  const twins = nodes.filter(({ kind }) => roles.has(kind));
  // The present includes the start of a node whose clock is ahead.
  const stateOf = (id: string) => stateAt(histories.get(id), query.at === undefined ? Infinity : at);
  const states = twins
    .flatMap(({ id }) => stateOf(id) ?? [])
    .toSorted((a, b) => Number(chosen.has(b.node)) - Number(chosen.has(a.node)) || (a.node < b.node ? -1 : 1));
  const lacking = twins.filter(({ id }) => stateOf(id) === undefined);
  return {
    at: new Date(at).toISOString(),
    groups: (['peer', 'orderer'] as const).flatMap((role) => {
      const own = states.filter((one) => one.role === role);
      return own.length === 0 ? [] : compared(own, chosen, query);
    }),
    unknownNodes: lacking.flatMap(({ id, hidden }) => (hidden ? [] : id)),
    hiddenNodes: lacking.flatMap(({ id, hidden }) => (hidden ? id : [])),
  };
}

function compared(twins: readonly NodeState[], chosen: ReadonlySet<string>, query: Query): Group {
  const all = settingRows(twins);
  const shared = all.filter(({ key }) => !isOfOneNode(key));
  const likeness = (index: number) => {
    const { node, release, settings } = twins[index]!;
    const isSingle = twins.length <= MAX_SINGLE_COLUMNS || (chosen.has(node) && chosen.size <= MAX_SINGLE_COLUMNS);
    return isSingle
      ? node
      : JSON.stringify([release, settings === null, shared.map(({ cells }) => valueOf(cells[index]))]);
  };
  const columns = [...Map.groupBy(twins.keys(), likeness).values()];
  const rows = all
    .filter(({ name }) => isNamed(name, query.name))
    .map((row): Row => {
      const kind = kindOf(row, twins);
      const usual = kind === 'different' ? usualValue(row.cells) : undefined;
      const cellOf = (column: readonly number[]) =>
        cellFor(
          column.map((index) => row.cells[index]),
          usual,
        );
      return { name: row.name, kind, cells: columns.map(cellOf) };
    });
  const ofKind = (kind: Row['kind']) => rows.filter((row) => row.kind === kind);
  return {
    role: twins[0]!.role,
    columns: columns.map((column) => columnOf(column.map((index) => twins[index]!))),
    rows: query.all === 'true' || query.name !== undefined ? ROW_KINDS.flatMap(ofKind) : ofKind('different'),
    counts: Object.fromEntries(ROW_KINDS.map((kind) => [kind, ofKind(kind).length])) as Group['counts'],
  };
}

const columnOf = (alike: readonly NodeState[]): Group['columns'][number] => ({
  nodes: alike.map(({ node }) => node),
  release: alike[0]!.release ?? null,
  since: new Date(Math.max(...alike.map(({ from }) => from))).toISOString(),
  hasSettings: alike[0]!.settings !== null,
  warnings: releaseWarnings(alike[0]!),
});

/** Unset is the empty text, and unknown is null. */
const valueOf = (cell: Known): string | null => (cell === undefined ? null : (cell?.value ?? ''));

function kindOf({ key, cells, differs }: SettingRow, twins: readonly NodeState[]): Row['kind'] {
  const values = new Set(cells.flatMap((cell, index) => (twins[index]!.settings === null ? [] : [valueOf(cell)])));
  if (isOfOneNode(key) && values.size > Number(values.has(null)) + 1) {
    return 'own';
  }
  // Between two releases or programs, a setting that only one of them has is not a difference that somebody made.
  const lacksIt = ({ release }: NodeState) => twins.some((twin, n) => cells[n] === null && twin.release === release);
  const isSetOnSome = twins.some((twin, n) => cells[n]?.origin !== 'default' && valueOf(cells[n]) && lacksIt(twin));
  return differs || isSetOnSome ? 'different' : values.size > 1 || values.has(null) ? 'partial' : 'equal';
}

/** The value that more nodes have than any other. */
function usualValue(cells: readonly Known[]): string | undefined {
  const values = cells.flatMap((cell) => valueOf(cell) ?? []);
  const [first, second] = [...Map.groupBy(values, (one) => one).values()].toSorted((a, b) => b.length - a.length);
  return first !== undefined && first.length > (second?.length ?? 0) ? first[0] : undefined;
}

function cellFor(alike: readonly Known[], usual: string | undefined): Cell {
  if (new Set(alike.map(valueOf)).size > 1) {
    return { value: null, origin: 'varies' };
  }
  // A column's value is assumed if it is assumed for one of its nodes.
  const cell = alike.find((one) => one?.origin === 'default') ?? alike[0];
  if (cell === undefined) {
    return { value: null, origin: 'unknown' };
  }
  const isOdd = usual !== undefined && valueOf(cell) !== usual;
  return { value: cell?.value ?? null, origin: cell?.origin ?? 'unset', ...(isOdd && { isOdd }) };
}
