import { readHash } from '#trace/search/writtenHash.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { InputIssue } from '../http/parseInput.ts';

const TEXTS = defineTexts('hashNotices', {
  notAnId: [
    'no matching transaction has this ID. If it is the SHA-256 of a document, /api/v1/hash-uses looks for it in the contents',
    '没有符合条件的交易使用此 ID。如果它是文档的 SHA-256，可通过 /api/v1/hash-uses 在交易内容中查找',
  ],
});

/** For a search that found nothing. Otherwise, its empty list would read as "this document was never notarised". */
export const hashNotices = (q = ''): InputIssue[] =>
  readHash(q) === null ? [] : [{ path: 'q', ...messageOf(TEXTS.notAnId()) }];
