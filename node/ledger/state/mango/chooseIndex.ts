import { NO_USABLE_INDEX } from '#trace/record/richQuery.ts';
import { compareKeys } from '#fabric/state/keyOrder.ts';
import type { MangoIndex, MangoQuery } from './parseQuery.ts';
import type { FieldTest, Selector } from './selector.ts';
import { badRequest, collate } from './values.ts';

/** The values between which a field must be. Undefined for no bound. */
export interface FieldRange {
  readonly low: unknown;
  readonly high: unknown;
}

export interface QueryPlan {
  /** Null to read documents in the order of their keys. */
  readonly index: MangoIndex | null;
  /** The ranges of the index's first fields, or of the key. */
  readonly ranges: readonly FieldRange[];
}

/**
 * Chooses the same index as CouchDB. The index determines the order of the results, and omits documents that lack one of its fields.
 * @throws CouchError if none serves the sort
 */
export function chooseIndex(query: MangoQuery, indexes: readonly MangoIndex[]): QueryPlan {
  const { selector, sort, useIndex } = query;
  const tests = testsOfAll(selector);
  const isNamed = ({ designDocument, name }: MangoIndex): boolean =>
    designDocument === useIndex[0] && name === (useIndex[1] ?? name);
  const usable = indexes.filter(
    (index) =>
      (index.filter === null || isNamed(index)) &&
      index.fields.every((field) => field === '_id' || sort.includes(field) || requires(selector, field)) &&
      servesSort(index.fields, sort, tests),
  );
  const [best] = (usable.some(isNamed) ? usable.filter(isNamed) : usable)
    .map((index) => ({ index, ranges: rangesOf(index.fields, tests) }))
    .toSorted(
      (a, b) =>
        b.ranges.length - a.ranges.length ||
        a.index.fields.length - b.index.fields.length ||
        compareKeys(a.index.designDocument, b.index.designDocument) ||
        compareKeys(a.index.name, b.index.name),
    );
  if (best !== undefined) {
    return best;
  }
  const ranges = rangesOf(['_id'], tests);
  if (sort.length > 0 && (ranges.length === 0 || sort.length > 1 || sort[0] !== '_id')) {
    throw badRequest(NO_USABLE_INDEX, 'No index exists for this sort, try indexing by the sort fields.');
  }
  return { index: null, ranges };
}

/** The field tests that every result of the selector must pass. */
function testsOfAll(selector: Selector | null): FieldTest[] {
  return selector?.kind === 'test' ? [selector] : selector?.kind === 'all' ? selector.parts.flatMap(testsOfAll) : [];
}

/** Whether only documents with this field match. */
function requires(selector: Selector | null, field: string): boolean {
  if (selector === null || selector.kind === 'not') {
    return false;
  }
  if (selector.kind === 'test') {
    return selector.field === field && !(selector.operator === '$exists' && selector.argument === false);
  }
  const holds = (part: Selector): boolean => requires(part, field);
  return selector.kind === 'all' ? selector.parts.some(holds) : selector.parts.every(holds);
}

/** Fields of the index may precede those of the sort if they have only one value. */
function servesSort(fields: readonly string[], sort: readonly string[], tests: readonly FieldTest[]): boolean {
  const start = sort.length === 0 ? 0 : fields.indexOf(sort[0] as string);
  const isFixed = (name: string): boolean => tests.some(({ field, operator }) => field === name && operator === '$eq');
  return start >= 0 && fields.slice(0, start).every(isFixed) && sort.every((field, at) => fields[start + at] === field);
}

function rangesOf(fields: readonly string[], tests: readonly FieldTest[]): FieldRange[] {
  const ranges: FieldRange[] = [];
  for (const name of fields) {
    const bounds = (...operators: string[]): unknown[] =>
      tests
        .filter(({ field, operator }) => field === name && operators.includes(operator))
        .map(({ argument }) => argument)
        .toSorted((a, b) => collate(a, b));
    const range = { low: bounds('$eq', '$gt', '$gte').at(-1), high: bounds('$eq', '$lt', '$lte')[0] };
    if (range.low === undefined && range.high === undefined) {
      break;
    }
    ranges.push(range);
  }
  return ranges;
}
