import type { Statistics } from '../api/types.ts';
import { definePageTexts } from '../i18n/pageTexts.ts';
import { formatMinute } from '../model/time.ts';

const expiredTexts = definePageTexts('expiredNote', {
  note: [
    'Transactions from {from} to {time} were deleted. Only their hourly counts are kept, shown at the start of each hour (UTC). Durations, calls, lists, searches and incidents do not include them.',
    '{from} 至 {time} 已删除的交易仅保留计数，均计入其所在小时（UTC）的起点。耗时、调用、列表、搜索和故障不含这些交易。',
  ],
  uncounted: [
    'Retention has deleted the transactions before {time}. Their number is unknown, and no figure includes them.',
    '保留策略已删除 {time} 之前的交易。其数量未知，所有数字均不含这些交易。',
  ],
});

interface Props {
  readonly statistics: Pick<Statistics, 'expired' | 'uncountedBefore'> | undefined;
}

/** Says what the figures lack for periods in which retention has deleted transactions. */
export function ExpiredNote({ statistics }: Props) {
  const { expired, uncountedBefore } = statistics ?? {};
  const text = expiredTexts.useText();
  return expired === undefined && uncountedBefore === undefined ? null : (
    <p className="history-notice" role="note">
      {uncountedBefore !== undefined && `${text('uncounted', { time: formatMinute(uncountedBefore) })} `}
      {expired !== undefined && text('note', { from: formatMinute(expired.from), time: formatMinute(expired.to) })}
    </p>
  );
}
