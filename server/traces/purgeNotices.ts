import type { TraceReader } from '#trace/reader.ts';
import { searchTerms, type TraceQuery } from '#trace/search/traceQuery.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { InputIssue } from '../http/parseInput.ts';

const TEXTS = defineTexts('purgeNotices', {
  indexing: [
    'purges may be missing, because the transactions that an earlier release collected are not indexed yet. ftl start or ftl serve indexes them in the background',
    '可能缺少部分清除记录，因为早期版本收集的交易尚未建立索引。ftl start 或 ftl serve 会在后台建立索引',
  ],
});

/** Says if a search for purges cannot find all of them. Otherwise, an empty list would read as "nothing was purged". */
export async function purgeNotices(store: TraceReader, query: TraceQuery): Promise<InputIssue[]> {
  const asksForPurges = searchTerms(query).some(({ isPurge }) => isPurge !== undefined);
  return asksForPurges && !(await store.arePurgesIndexed())
    ? [{ path: 'isPurge', ...messageOf(TEXTS.indexing()) }]
    : [];
}
