import { z } from 'zod';
import { backoffDelay } from '#base/backoff.ts';
import type { RuleAlert } from '../alerts/ruleAlerts.ts';

/** Between two notifications of a rule, which may match many times a second. */
const PAUSE = { firstMs: 10_000, maxMs: 3_600_000 };

/** The last notification of a rule, with the findings that it covers. */
export const FiredRule = z.object({
  rule: z.string(),
  number: z.number(),
  at: z.number(),
  count: z.number(),
  latest: z.number(),
});
type FiredRule = z.infer<typeof FiredRule>;

/** Further findings give the notification the next number, once its pause is over. */
export function nextNotification(last: FiredRule | undefined, { labels, findings }: RuleAlert, now: number): FiredRule {
  const next = { rule: labels['rule']!, number: (last?.number ?? 0) + 1, at: now, ...findings };
  if (last === undefined) {
    return next;
  }
  // A finding that was collected late is not the latest one.
  if (findings.latest <= last.latest && findings.count <= last.count) {
    return { ...last, count: findings.count };
  }
  return now - last.at >= backoffDelay(last.number - 1, PAUSE) ? next : last;
}
