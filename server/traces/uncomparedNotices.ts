import { shortened } from '#base/terminalText.ts';
import { comparisonsOf, uncomparedValue, withAnyContents } from '#ledger/tables/contentsConditions.ts';
import type { UserStore } from '#store/traceStore.ts';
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
    'some values of {name}, such as “{value}”, are not plain numbers, so they were not compared',
    '{name} 的部分值（例如“{value}”）不是纯数字，因此未参与比较',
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
  // A match shows that the application writes plain numbers, whereas it may write dates in several ways.
  for (const condition of comparisons.filter((one) => isEmpty || 'dates' in one).slice(0, MAX_CHECKED)) {
    const name = condition.path;
    for (const order of ['desc', 'asc'] as const) {
      const { items, next } = await store.traces({ ...widened, hasField: name, order, limit: SAMPLE });
      const [value] = (await contents.read(store, items)).flatMap((one) => uncomparedValue(one, condition) ?? []);
      if (value !== undefined) {
        const text = TEXTS['dates' in condition ? 'date' : 'number']({ name, value: shortened(value, MAX_SHOWN) });
        issues.push({ path: 'field', ...messageOf(text) });
      }
      if (value !== undefined || next === null) {
        break;
      }
    }
  }
  return issues;
}
