import { causeChain } from '#base/causeChain.ts';
import { noRoomReason } from '#base/noRoom.ts';
import { sqliteCodeOf } from '#base/sqliteCode.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('diskTrouble', {
  full: [
    'A disk is full, or its quota is used up. The operator must free some space on the machine of FTL or of its Elasticsearch, and finds the details in FTL’s log. Then try again.',
    '磁盘已满，或其配额已用完。运维人员需要在 FTL 或其 Elasticsearch 所在的机器上释放空间，详情见 FTL 的日志。之后请重试。',
  ],
  readOnly: [
    'A disk, a file or an Elasticsearch index is read-only. The operator must make it writable, and finds the details in FTL’s log. Then try again.',
    '磁盘、文件或 Elasticsearch 索引为只读。运维人员需要将其设为可写，详情见 FTL 的日志。之后请重试。',
  ],
});

const [SQLITE_READONLY, SQLITE_FULL] = [8, 13];

/** The cause and the remedy, without any path, if an error comes from a full or read-only disk. Null for any other error. */
export function diskTrouble(error: unknown): Text | null {
  for (const cause of causeChain(error)) {
    const { code } = cause as { readonly code?: unknown };
    if (code === 'disk_full' || sqliteCodeOf(cause) === SQLITE_FULL || noRoomReason(cause) !== null) {
      return TEXTS.full();
    }
    if (code === 'read_only' || code === 'EROFS' || sqliteCodeOf(cause) === SQLITE_READONLY) {
      return TEXTS.readOnly();
    }
  }
  return null;
}
