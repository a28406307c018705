import {
  AFTER_EXPIRY_MS,
  BATCH_MS,
  type ExpiryBatch,
  STAGES,
  stageOf,
} from '#diagnosis/configuration/expiry/expiry.ts';
import { withLabels } from '../alerts/alerts.ts';
import { expiryAlert } from '../alerts/expiryAlerts.ts';
import type { AlertEnd, AlertState, Condition } from './alertState.ts';
import type { Evaluation } from './evaluation.ts';

const RENEWED = {
  summary: 'The certificates were renewed, or are no longer in use',
  summary_zh: '证书已更新，或已不再使用',
  description: 'None of the certificates of this warning is still known to be in use.',
  description_zh: '本告警涉及的证书均已不再被发现在使用。',
};
const EXPIRED = {
  withdrawn: 'true',
  description:
    'The certificates have expired, and FTL has seen no renewal. Open connections outlast an expiry, so check the installed certificates before the next restart.',
  description_zh: '证书已过期，FTL 未发现其已更新。已建立的连接在过期后仍然有效，请在下次重启之前检查实际安装的证书。',
};

/** Returns one alert for each batch of certificates, at the nearest stage that has begun. */
export function expiryConditions(states: readonly AlertState[], evaluation: Evaluation, now: number): Condition[] {
  const { expiries, report } = evaluation;
  const open = new Set(states.filter(({ labels, phase }) => 'expires' in labels && phase !== 'resolved'));
  return (expiries?.batches ?? []).flatMap((batch): Condition | [] => {
    // The alert keeps the time of its first notification, although renewals and new evidence move the start of the batch.
    const sent = open.values().find(({ labels }) => Math.abs(Date.parse(labels['expires']!) - batch.at) <= BATCH_MS);
    const stage = stageOf(batch, now);
    if (sent === undefined) {
      const isDue = stage !== null && report?.isLive === true && isNews(batch, evaluation, now);
      return isDue ? { alert: expiryAlert(batch, stage, now) } : [];
    }
    open.delete(sent);
    const sentStage = STAGES.find((days) => `${days}d` === sent.labels['within']) ?? STAGES[0];
    const isNearer = stage !== null && stage < sentStage && now < batch.at;
    const alert = expiryAlert(batch, isNearer ? stage : sentStage, now);
    return {
      alert: withLabels(alert, isNearer ? { ...alert.labels, expires: sent.labels['expires']! } : sent.labels),
    };
  });
}

/** A past expiry is no warning. If it does harm, it is an incident. */
const isNews = ({ certificates }: ExpiryBatch, { expiries }: Evaluation, now: number): boolean =>
  certificates.some(({ at, holder, use }) => at > now && !(use === 'tls' && expiries?.leftToRules?.has(holder)));

/** The end of the alert about a batch that the evaluation no longer has; null while the batches are unknown. */
export function endOfExpiry(expires: string, { expiries }: Evaluation, now: number): AlertEnd | null {
  const first = Date.parse(expires);
  // The rest of a partly renewed batch can join another batch, which does not renew it.
  const remains = ({ certificates }: ExpiryBatch) =>
    certificates.some(({ at }) => at >= first && at <= first + BATCH_MS);
  if (expiries == null || expiries.batches.some(remains)) {
    return null;
  }
  return { annotations: now - first >= AFTER_EXPIRY_MS - BATCH_MS ? EXPIRED : RENEWED, endsAt: now };
}
