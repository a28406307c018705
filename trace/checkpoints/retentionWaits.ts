import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import type { WholeReader } from '../reader.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';

const TEXTS = defineTexts('retentionWaits', {
  waiting: [
    '{setting} is {minutes}m, which means {minutes} min. {expired} of {total} {items} are older. After {time} UTC, FTL deletes {what}. If you meant months, write {minutes}mo and restart FTL before then. To delete without waiting, write {minutes}min',
    '{setting} 为 {minutes}m，表示 {minutes} 分钟。{total} {items}中有 {expired} 项已超过该时长。FTL 将在 {time} UTC 之后删除{what}。如果您指的是月，请改为 {minutes}mo 并在此之前重启 FTL。如需立即删除，请改为 {minutes}min',
  ],
  zero: [
    '{setting} is 0, which keeps nothing. After {time} UTC, FTL deletes {what}. To keep them, remove the setting or raise it, and restart FTL before then. To delete without waiting, write 1s',
    '{setting} 为 0，表示不保留任何数据。FTL 将在 {time} UTC 之后删除{what}。如需保留，请删除或调大该设置，并在此之前重启 FTL。如需立即删除，请改为 1s',
  ],
  transactions: ['transactions', '笔交易'],
  entries: ['entries of the audit trail', '条审计日志'],
  retention: [
    'all older transactions, incidents and log lines, also of earlier networks',
    '所有更早的交易、故障和日志行（包括之前网络的）',
  ],
  contentsRetention: ['all older contents, also of earlier networks', '所有更早的交易内容（包括之前网络的）'],
  sumsRetention: ['the counts of older transactions', '更早交易的计数'],
  auditTrailRetention: ['all older entries', '所有更早的条目'],
});

/** One checkpoint per setting. It is empty if retention is not waiting for that setting. */
export const RETENTION_WAIT_PREFIX = 'retention:wait:';

/** An announced deletion. Retention waits, because a setting in minutes may have been meant as months, or 0 as no limit. */
const RetentionWait = z.object({
  setting: z.enum(['retention', 'contentsRetention', 'sumsRetention', 'auditTrailRetention']),
  minutes: z.number(),
  expired: z.number(),
  total: z.number(),
  /** Milliseconds since 1970; 0 once a process has waited until then. */
  until: z.number(),
});
export type RetentionWait = z.infer<typeof RetentionWait>;

export async function readRetentionWaits(store: Pick<WholeReader, 'checkpoints'>): Promise<RetentionWait[]> {
  const texts = [...(await store.checkpoints(RETENTION_WAIT_PREFIX)).values()];
  return texts.flatMap((text) => RetentionWait.safeParse(tryParseJson(text)).data ?? []);
}

export function waitText({ until, ...wait }: RetentionWait): Text {
  const time = new Date(until).toISOString().slice(0, 16).replace('T', ' ');
  const items = wait.setting === 'auditTrailRetention' ? TEXTS.entries() : TEXTS.transactions();
  const facts = { setting: wait.setting, time, what: TEXTS[wait.setting]() };
  return wait.minutes === 0 ? TEXTS.zero(facts) : TEXTS.waiting({ ...wait, ...facts, items });
}

export const announcedDeletions = async (store: Pick<WholeReader, 'checkpoints'>): Promise<Text[]> =>
  (await readRetentionWaits(store)).filter(({ until }) => until > Date.now()).map(waitText);
