import { DAY_MS } from '#base/timeUnits.ts';
import { type ExpiryBatch, type Stage, STAGES, stageOf } from '#diagnosis/configuration/expiry/expiry.ts';
import { expiryImpact, expiryRemedy, expiryTitle } from '#diagnosis/configuration/expiry/expiryWords.ts';
import { distinct } from '#trace/findings/wording.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { paragraph } from '#trace/texts/templates.ts';
import { type Alert, alertOf, annotationsOf } from './alerts.ts';

/** The names of the Prometheus rules, whose runbooks apply. Only the last day wakes somebody. It keeps the name by which users route it. */
const RULES = {
  30: { alertname: 'FtlCertificateExpires30d', severity: 'warning' },
  7: { alertname: 'FtlCertificateExpires7d', severity: 'warning' },
  1: { alertname: 'FtlCertificateExpires7d', severity: 'critical' },
} as const satisfies Record<Stage, object>;
export const EXPIRY_ALERT_NAMES: readonly string[] = distinct(STAGES.map((stage) => RULES[stage].alertname));

const MAX_NODES = 10;

const nameOf = (id: string): string => id.slice(id.indexOf('/') + 1);

/** Silences match `node` and `msp`, so the alert has these labels only if they cover the whole batch. */
function holderLabels({ certificates }: ExpiryBatch): Record<string, string> {
  const holders = distinct(certificates.map(({ holder }) => holder));
  const [msp = null, ...others] = distinct(holders.map(mspIdOf));
  const isOfNodes = holders.length <= MAX_NODES && certificates.every(({ kind }) => kind === 'node');
  return {
    ...(isOfNodes && { node: holders.map(nameOf).join(',') }),
    ...(msp !== null && others.length === 0 && { msp }),
  };
}

/** The one alert about a batch. `expires` identifies the batch, and `within` changes with each stage, which notifies again. */
export function expiryAlert(batch: ExpiryBatch, stage: Stage, now: number): Alert {
  const expires = new Date(batch.at).toISOString();
  const labels = { ...RULES[stage], expires, within: `${stage}d`, ...holderLabels(batch) };
  const remedy = expiryRemedy(batch);
  const texts = { summary: expiryTitle(batch, now), description: paragraph(expiryImpact(batch), remedy), remedy };
  const nodes = distinct(batch.certificates.flatMap((one) => one.nodes));
  return { ...alertOf(labels, annotationsOf(texts), batch.at - stage * DAY_MS), nodes };
}

/** Adds the alerts of batches, except those of which a Prometheus rule reports every holder. Alertmanager's copies only supply `silenced`. */
export function withExpiryAlerts(others: readonly Alert[], batches: readonly ExpiryBatch[], now: number): Alert[] {
  const ofRules = others.filter(({ name }) => EXPIRY_ALERT_NAMES.includes(name));
  const copies = ofRules.filter(({ cause }) => cause.type === 'expiry');
  const reported = new Set(ofRules.filter((one) => !copies.includes(one)).map(({ node }) => node));
  const own = batches.flatMap((batch): Alert | [] => {
    const stage = stageOf(batch, now);
    if (stage === null || batch.certificates.every(({ holder }) => reported.has(nameOf(holder)))) {
      return [];
    }
    const alert = expiryAlert(batch, stage, now);
    return Object.assign(alert, { silenced: copies.some((copy) => copy.silenced && copy.cause.id === alert.cause.id) });
  });
  return [...others.filter((one) => !copies.includes(one)), ...own];
}
