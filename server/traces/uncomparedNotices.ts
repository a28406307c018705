import { shortened } from '#base/terminalText.ts';
import { comparisonsOf, uncomparedValue, withAnyContents } from '#ledger/tables/contentsConditions.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { FieldCondition } from '#trace/search/contentsMatch.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { InputIssue } from '../http/parseInput.ts';
import type { ContentsReader } from './unknownFields.ts';

const TEXTS = defineTexts('uncomparedNotices', {
  date: [
    'some values of {name}, such as “{value}”, are not dates that FTL can read, so they were not compared',
    '{name} 的部分值（例如“{value}”）不是 FTL 能识别的日期，因此未参与比较',
  ],
  number: [
    'no value of {name} is a plain number, so nothing was compared. Write a date in full, as in {name}<2027-01-31',
    '{name} 的值都不是纯数字，因此未进行比较。日期请写完整，例如 {name}<2027-01-31',
  ],
});

/** No index finds such values. An application keeps to its formats, so its newest and oldest transactions show them. */
const SAMPLE = 100;
const MAX_CHECKED = 4;
const MAX_SHOWN = 40;

/** Says which comparisons of a search pass over values that may be in their range. */
export async function uncomparedNotices(
  store: UserStore,
  query: TraceQuery,
  { contents, isEmpty }: { readonly contents: ContentsReader; readonly isEmpty: boolean },
): Promise<InputIssue[]> {
  const comparisons = query.withContents === true && contents.isAllowed ? comparisonsOf(query) : [];
  const { cursor: _cursor, sort: _sort, ...widened } = withAnyContents(query);
  const issues: InputIssue[] = [];
  for (const condition of comparisons.slice(0, MAX_CHECKED)) {
    const name = condition.path;
    const value = 'dates' in condition ? await unreadDate(store, widened, condition, contents) : undefined;
    if (value !== undefined) {
      issues.push({ path: 'field', ...messageOf(TEXTS.date({ name, value: shortened(value, MAX_SHOWN) })) });
    } else if (!('dates' in condition) && isEmpty && (await hasNoNumber(store, name))) {
      issues.push({ path: 'field', ...messageOf(TEXTS.number({ name })) });
    }
  }
  return issues;
}

async function unreadDate(store: UserStore, query: TraceQuery, condition: FieldCondition, contents: ContentsReader) {
  // The audit trail must not show what a search found, so this is recorded whether or not there is anything to read.
  contents.noteShown();
  for (const order of ['desc', 'asc'] as const) {
    const { items, next } = await store.traces({ ...query, hasField: condition.path, order, limit: SAMPLE });
    const [value] = (await contents.read(store, items)).flatMap((one) => uncomparedValue(one, condition) ?? []);
    if (value !== undefined || next === null) {
      return value;
    }
  }
  return undefined;
}

async function hasNoNumber(store: UserStore, name: string): Promise<boolean> {
  const occurs = async (query: TraceQuery) => (await store.countTraces({ ...query, withContents: true }, 1)) > 0;
  return (
    (await occurs({ hasField: name })) &&
    !(await occurs({ field: `${name}>=0` })) &&
    !(await occurs({ field: `${name}<0` }))
  );
}
