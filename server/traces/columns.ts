import { giveWayIfDue } from '#base/priority.ts';
import { SizedBatches } from '#base/sizedBatches.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import { cellTexts, columnCell } from '#ledger/tables/columnCells.ts';
import { contentField } from '#ledger/tables/contentFields.ts';
import { isOfContents, joinContents, type Transaction } from '#ledger/tables/transactionFields.ts';
import type { UserStore } from '#store/traceStore.ts';
import { contentsBytes } from '#trace/contents/flatten.ts';
import { readFieldMatch } from '#trace/search/contentsMatch.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { csvRow } from '#trace/traceCsv.ts';
import type { ContentsAccess } from '../contents/contentsAccess.ts';
import type { InputIssue } from '../http/parseInput.ts';
import { contentsObstacles } from './contentsNotices.ts';
import type { ListedTrace } from './schemas.ts';
import { versionFieldNotice } from './versionNotices.ts';

/** What a request or a command reads fields from. */
export interface FieldSource {
  readonly store: UserStore;
  readonly contents: Pick<ContentsAccess, 'isAllowed' | 'read' | 'noteShown'>;
}

/** Checks no right, so a request must never use it. A rule may, because the right is checked when its findings are shown. */
export const uncheckedSource = (store: UserStore): FieldSource => ({
  store,
  contents: { isAllowed: true, read: (all, keys) => all.contents(keys), noteShown: () => undefined },
});

const AT_ONCE = 200;

/**
 * Yields the transactions, with their contents if one of the fields needs them.
 * @throws ApiProblem `forbidden`, even for an empty list
 */
export async function* transactionsOf<Summary extends TraceSummary>(
  { store, contents }: FieldSource,
  traces: readonly Summary[],
  fields: readonly string[],
): AsyncGenerator<Transaction<Summary>> {
  const needsContents = fields.some(isOfContents);
  if (needsContents) {
    contents.noteShown();
  }
  const parts = new SizedBatches(traces, AT_ONCE);
  for (const part of parts) {
    const stored = needsContents ? await contents.read(store, part) : [];
    parts.weigh(contentsBytes(stored));
    for (const transaction of joinContents(part, stored)) {
      yield transaction;
      await giveWayIfDue();
    }
  }
}

/** @throws ApiProblem `forbidden` */
export async function withColumns(
  source: FieldSource,
  traces: readonly ListedTrace[],
  columns: readonly string[],
): Promise<readonly ListedTrace[]> {
  if (columns.length === 0) {
    return traces;
  }
  const names = await accountNamesOf(source.store);
  return Array.fromAsync(transactionsOf(source, traces, columns), (one) => ({
    ...one.trace,
    columns: Object.fromEntries(columns.map((name) => [name, columnCell(one, name, names)])),
  }));
}

export const csvRowWithColumns = (trace: ListedTrace, columns: readonly string[]): string =>
  csvRow(trace, cellTexts(trace.columns, columns));

/**
 * Says which fields no contents have, because an empty column or sum would read as "it never happened".
 * @param asked by parameter
 * @param query the search to which the fields are added
 */
export async function fieldNotices(
  source: FieldSource,
  asked: Readonly<Record<string, string | readonly string[] | null | undefined>>,
  query: TraceQuery = {},
): Promise<InputIssue[]> {
  const { store, contents } = source;
  const notices = new Map<string, InputIssue>();
  for (const [path, names] of Object.entries(asked)) {
    for (const name of [names ?? []].flat().filter(isOfContents)) {
      // The check is that of searches, so the name becomes a condition with an arbitrary value.
      const field = `${name}:0`;
      const issues = readFieldMatch(field)
        ? await contentsObstacles(store, { field, withContents: true }, contents)
        : [];
      if (issues.length > 0 && !(await isObject(source, name, query))) {
        const all = /^(?:cc|chaincode)?version$/i.test(name) ? [...issues, versionFieldNotice(path)] : issues;
        all.forEach((issue) => notices.set(issue.message, { ...issue, path }));
      }
    }
  }
  return [...notices.values()];
}

/** No index has the names of whole objects and binary values, so the newest matches are read. */
async function isObject(source: FieldSource, name: string, query: TraceQuery): Promise<boolean> {
  if (!source.contents.isAllowed) {
    return false;
  }
  const { cursor: _cursor, ...search } = query;
  const { items } = await source.store.traces({ ...search, blocks: [0, Infinity], limit: AT_ONCE });
  return (await source.contents.read(source.store, items)).some((one) => contentField(one, name).found.length > 0);
}
