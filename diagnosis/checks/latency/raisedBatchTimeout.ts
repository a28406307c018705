import { defineTexts } from '#trace/texts/templates.ts';
import { batchTimeoutsAt } from '../../harm/batchTimeouts.ts';
import { hypothesisFor } from '../../harm/describeHarm.ts';
import { LATE_MS } from '../../harm/locate.ts';
import { MIN_COMPARED } from '../../harm/place.ts';
import { NEARLY_ALL, shareOf } from '../../harm/statistics.ts';
import { durationValue } from '../../signals/time.ts';
import type { Check } from '../check.ts';

const TEXTS = defineTexts('incident.raisedBatchTimeout', {
  title: ['Transactions wait for a longer batch timeout', '交易在等待更长的出块超时'],
  cause: [
    'A configuration update raised `BatchTimeout` from {usual} to {current}, and the load does not fill blocks quickly.',
    '一次配置更新将 `BatchTimeout` 从 {usual} 提高到 {current}，而当前负载无法很快填满区块。',
  ],
  remedy: [
    'If the wait is not intended, lower `BatchTimeout` or `MaxMessageCount`.',
    '如果并非有意如此，请降低 `BatchTimeout` 或 `MaxMessageCount`。',
  ],
});

/** Blames the update only if the new timeout accounts for the waits. In that case, even the waits for a single block are an incident. */
export const raisedBatchTimeout: Check = (signals) =>
  signals.harms.flatMap((harm) => {
    const { current, usual } = batchTimeoutsAt(
      signals.timeline.evidence.network,
      harm.channel,
      harm.transactions[0]!.endedAt,
    );
    if (
      harm.effect !== 'slow' ||
      harm.transactions.length < MIN_COMPARED ||
      harm.place.stage !== 'order' ||
      current <= usual ||
      shareOf(harm.located, ({ ms }) => ms <= current + LATE_MS) < NEARLY_ALL
    ) {
      return [];
    }
    return hypothesisFor(harm, {
      kind: 'misconfiguration',
      nodes: [],
      title: TEXTS.title(),
      cause: TEXTS.cause({ usual: durationValue(usual), current: durationValue(current) }),
      remedy: TEXTS.remedy(),
    });
  });
