import type { Statistics } from '../api/types.ts';
import { definePageTexts } from '../i18n/pageTexts.ts';
import { formatMinute } from '../model/time.ts';

const expiredTexts = definePageTexts('expiredNote', {
  note: [
    'Of the deleted transactions from {from} to {time}, only counts are kept, each at the start of its hour (UTC). Durations, calls, lists, searches and incidents lack them.',
    '{from} 至 {time} 已删除的交易仅保留计数，均计入其所在小时（UTC）的起点。耗时、调用、列表、搜索和故障不含这些交易。',
  ],
});

interface Props {
  readonly expired: Statistics['expired'];
}

/** Says what figures lack where only sums are left. */
export function ExpiredNote({ expired }: Props) {
  const text = expiredTexts.useText();
  return expired === undefined ? null : (
    <p className="history-notice" role="note">
      {text('note', { from: formatMinute(expired.from), time: formatMinute(expired.to) })}
    </p>
  );
}
