import { clientIdsIn } from '#trace/clientIds/splitAtClientIds.ts';
import type { Account } from '../names/account.ts';
import type { AccountNames } from '../names/accountNames.ts';
import { extentAt, type Moment } from './extentAt.ts';
import type { LedgerReader, StateEntry } from './ledgerReader.ts';
import type { Omission } from './omission.ts';
import { topLevelOf } from './recordTraits.ts';
import { matchesRow, withColumns } from './rowFilter.ts';
import type { StateItem, StateTable } from './stateAnswers.ts';
import { MAX_COLUMNS } from './stateColumns.ts';
import { chosenKind, type RowScope, scopeOfKind } from './stateKind.ts';
import { wholeCell } from './stateParts.ts';
import { isKeyColumn, StateRow } from './stateRow.ts';
import { StateScan, type StateSelection } from './stateScan.ts';

export interface StateQuestion extends StateSelection, Moment {
  readonly chaincode: string;
}

/** A table whose rows are read on demand, so that an export need not fit in memory. */
export interface OpenState {
  readonly head: Omit<StateTable, 'items'>;
  /** The columns in which client IDs occur. */
  readonly withClients: readonly string[];
  readonly names: AccountNames;
  /** The texts that the table shows in a column. */
  cell(row: StateRow, column: string): readonly string[];
  items(): AsyncIterable<StateItem>;
}

type Pages = () => AsyncIterable<readonly StateEntry[]>;

/** Reads all keys of the chaincode, because any of them may add a column. */
export async function openState(
  ledger: LedgerReader,
  question: StateQuestion,
  names: AccountNames,
): Promise<OpenState> {
  const { chaincode, offset, limit } = question;
  const { lastBlock } = ledger;
  const { block, period, omissions: missing } = extentAt(ledger, chaincode, question);
  const pages = () => ledger.state(chaincode, block);
  const { scan, ...ofKinds } = await scanOfKind(pages, question, names);
  const cell: OpenState['cell'] = question.kind === undefined ? (row, column) => row.cell(column) : wholeCell;
  const { groupBy, sum = null } = scan.selection;
  const [groups, sorted, end] = [scan.sums?.groups(), scan.sorted?.entries(), offset + limit];
  const isShort = sorted !== undefined && sorted.length < Math.min(end, scan.count);
  const omissions: Omission[] = [...missing, ...Array.from(scan.omitted, ([kind, count]) => ({ kind, count }))];
  if (isShort || scan.sums?.isFull) {
    omissions.push({ kind: 'limit', count: (sorted ?? groups)!.length });
  }
  if (groups === undefined && scan.columns.lacks.own) {
    omissions.push({ kind: 'limit', count: MAX_COLUMNS });
  }
  const head = {
    block,
    lastBlock,
    ...(period && { dating: period.dating }),
    ...ofKinds,
    columns: scan.columns.list(),
    ...(groups === undefined && scan.columns.lacks.nested && { moreColumns: true }),
    allColumns: scan.allColumns.list(),
    numberColumns: scan.numberColumns.list(),
    unknownColumns: scan.asked.filter((name) => scan.allColumns.resolve(name) === null),
    groupBy: [...groupBy],
    sum,
    count: scan.count,
    groups:
      groups?.slice(offset, end).map((group) => {
        const accounts = accountsIn(
          groupBy.map((column, n) => [column, [group.key[n] ?? '']]),
          names,
        );
        return { values: [...group.key], accounts, count: group.count, sum: group.sum };
      }) ?? null,
    nextOffset: !isShort && end < (groups?.length ?? scan.count) ? end : null,
    omissions,
  };
  async function* items() {
    const isEmpty = groups !== undefined || offset >= scan.count;
    for await (const entry of isEmpty ? [] : (sorted?.slice(offset) ?? matching(pages, scan, names))) {
      yield itemOf(entry, head.columns, names, question.kind !== undefined);
    }
  }
  return { head, withClients: scan.withClients.list(), names, cell, items };
}

/** Only a scan of all keys finds the kinds, so one kind of several needs a second scan. */
async function scanOfKind(
  pages: Pages,
  selection: StateSelection,
  names: AccountNames,
): Promise<Pick<StateTable, 'kind' | 'kinds'> & { readonly scan: StateScan }> {
  const whole = await resolvedScan(pages, selection, names, null);
  if (whole.kinds === null || selection.kind === undefined) {
    return { scan: whole };
  }
  const kind = chosenKind(whole.kinds, selection.kind);
  const scope = scopeOfKind(whole.kinds, kind);
  const scan = scope === null ? whole : await resolvedScan(pages, selection, names, scope);
  // Within the kind, a short name can mean another column than among all keys.
  const kinds = whole.kinds
    .list()
    .map((one) => (one.name === kind ? Object.assign({}, one, { matches: scan.count }) : one));
  return { scan, kind, kinds };
}

/** Only a scan finds the columns, so a selection that does not name them exactly needs a second scan. */
async function resolvedScan(
  pages: Pages,
  selection: StateSelection,
  names: AccountNames,
  scope: RowScope | null,
): Promise<StateScan> {
  const scanned = async (asked: StateSelection) => {
    const scan = new StateScan(asked, names, scope);
    for await (const page of pages()) {
      page.forEach((entry) => scan.add(entry));
    }
    return scan;
  };
  const first = await scanned(selection);
  const resolve = (name: string) => first.allColumns.resolve(name) ?? name;
  if (first.asked.every((name) => resolve(name) === name)) {
    return first;
  }
  const { conditions, sort, groupBy, sum } = selection;
  return scanned({
    ...selection,
    conditions: withColumns(conditions, resolve),
    sort: sort && resolve(sort),
    groupBy: groupBy.map(resolve),
    sum: sum && resolve(sum),
  });
}

async function* matching(pages: Pages, { selection, scope, count }: StateScan, names: AccountNames) {
  const { conditions, offset, limit } = selection;
  const isMatch = (row: StateRow) => (scope?.(row) ?? true) === true && matchesRow(row, conditions, names) === true;
  const takesAll = conditions.length === 0 && scope === null;
  let seen = 0;
  for await (const page of pages()) {
    for (const entry of page) {
      if ((takesAll || isMatch(new StateRow(entry))) && ++seen > offset) {
        yield entry;
      }
      if (seen >= Math.min(count, offset + limit)) {
        return;
      }
    }
  }
}

function itemOf(entry: StateEntry, columns: readonly string[], names: AccountNames, isFolded: boolean): StateItem {
  const { key, value, txId, block, time, creator } = entry;
  const row = new StateRow(entry);
  const own = isFolded
    ? new Set(row.fields.keys().flatMap((column) => [topLevelOf(column), column]))
    : row.fields.keys();
  const cells = [...own]
    .filter((column) => columns.includes(column))
    .map((column) => [column, isFolded ? wholeCell(row, column) : row.cell(column)] as const);
  const fields = Object.fromEntries(
    cells.map(([column, texts]) => [column, texts.length === 1 ? texts[0]! : [...texts]]),
  );
  return { key, value, fields, accounts: accountsIn([['key', [key]], ...cells], names), txId, block, time, creator };
}

export function accountsIn(cells: readonly (readonly [string, readonly string[]])[], names: AccountNames): Account[] {
  const clients = cells.flatMap(([column, texts]) => texts.flatMap((text) => clientIdsIn(text, isKeyColumn(column))));
  return Array.from(new Set(clients.map(({ id }) => id)), (id) => names.account(id));
}
