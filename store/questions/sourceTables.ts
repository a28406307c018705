import { ALL_FUNCTIONS, EVERY_NAME, type TableName } from '#ledger/questions/question.ts';
import { definitionOf, savedTypeOf, type TableDefinition } from '#ledger/questions/savedTable.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { ALL_KINDS, freeName } from '#ledger/tables/recordKinds.ts';
import type { Selector } from '#ledger/tables/selector.ts';
import type { FactDatabase } from './factDatabase.ts';
import type { FactSource } from './factSource.ts';
import { selectionOf } from './selection.ts';

// The names of a source's tables: those that users have saved, and those that FTL suggests.

/** The part of a source that a request is about. */
export interface SourceView {
  readonly source: FactSource;
  readonly block: number;
  /** Why the source may lack rows up to that block. */
  readonly omissions: readonly Omission[];
  readonly saved: readonly TableDefinition[];
  /** Limits the view to these rows of the facts. */
  readonly rows?: readonly number[];
}

export interface NamedSelector {
  readonly name: string;
  readonly select: Selector;
}

function suggested({ source, block }: SourceView, of: TableName['of']): readonly NamedSelector[] {
  if (savedTypeOf(of) === 'records') {
    return source.suggestions.at(block);
  }
  const names = new Set(source.variants.filter((one) => one.of === of).map(({ name }) => name));
  return Array.from(names, (name) =>
    name === undefined || of === 'invalidCalls'
      ? { name: name ?? EVERY_NAME, select: [{}] }
      : { name, select: [{ name }] },
  );
}

/** The saved tables come first, and keep their names. */
function namedTables(view: SourceView, of: TableName['of']) {
  const saved = view.saved.filter((one) => one.of === savedTypeOf(of));
  const others = suggested(view, of).filter((one) => definitionOf(saved, { ...one, of }) === undefined);
  const taken = new Set([...saved, ...others].map(({ name }) => name));
  const isShadowed = (name: string) => saved.some((one) => one.name === name);
  return {
    saved,
    others: others.map(({ name, select }) => ({ name: isShadowed(name) ? freeName(name, taken) : name, select })),
  };
}

/** The tables to offer. A suggestion is left out if it has no row, or if saved tables have all its rows, as after a split or a merge. */
export function offeredTables(db: FactDatabase, view: SourceView, of: TableName['of']): NamedSelector[] {
  const { saved, others } = namedTables(view, of);
  const selection = ({ select }: NamedSelector) => selectionOf(db, view.source, of, select);
  const isSaved = saved.map((one) => selection(one).sql(db)).join(' OR ');
  const hasOwnRows = (one: NamedSelector) =>
    saved.length === 0 ||
    db.number(
      `SELECT EXISTS (SELECT 1 FROM ${view.source.facts} AS fact WHERE ${selection(one).sql(db)} AND NOT (${isSaved}))`,
    ) === 1;
  return [...saved, ...others.filter((one) => selection(one).parts.length > 0 && hasOwnRows(one))];
}

/** What a name means at the block of a view. */
export function selectorNamed(view: SourceView, { of, name }: TableName): Selector | undefined {
  if (of === 'invalidCalls') {
    return name === ALL_FUNCTIONS ? [{}] : undefined;
  }
  const { saved, others } = namedTables(view, of);
  const found = [...saved, ...others].find((one) => one.name === name)?.select;
  if (savedTypeOf(of) === 'records') {
    return found ?? (name === ALL_KINDS ? [{}] : view.source.suggestions.named(name, view.block)?.select);
  }
  return found ?? [name === EVERY_NAME ? {} : { name }];
}
