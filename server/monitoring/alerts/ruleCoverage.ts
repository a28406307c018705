import type { IncidentKind } from '#diagnosis/basics/kinds.ts';

/** The nodes' metrics, the answers to `--probe`, or FTL's own metrics. */
export type RuleData = 'nodes' | 'probes' | 'ftl';

/** How a user without Prometheus gets an alert. */
export type Coverage =
  /** `rule`: FTL evaluates the shipped rule itself. `check`: ownAlerts.ts does, because it also knows why a scrape fails. */
  | { readonly by: 'rule' | 'check'; readonly data: RuleData; readonly isSymptom: boolean }
  /** FTL sends an alert of this name with or without Prometheus. */
  | { readonly by: 'ftl' }
  /** The rule reads the same records as these kinds of incidents, which say more. */
  | { readonly by: 'incident'; readonly kinds: readonly IncidentKind[] }
  | { readonly by: 'nobody'; readonly reason: string };

const symptom = (data: RuleData, by: 'rule' | 'check' = 'rule'): Coverage => ({ by, data, isSymptom: true });
const fault = (data: RuleData): Coverage => ({ by: 'rule', data, isSymptom: false });
const incident = (...kinds: IncidentKind[]): Coverage => ({ by: 'incident', kinds });
const FTL: Coverage = { by: 'ftl' };

/** Lists every rule in grafana/prometheus/rules/alerts.yml, and the two alerts that only FTL's own scrapes can raise. */
export const RULE_COVERAGE: Readonly<Record<string, Coverage>> = {
  FtlIncident: FTL,
  FtlIncidentWarning: FTL,
  FtlPeerDown: symptom('nodes', 'check'),
  FtlOrdererDown: symptom('nodes', 'check'),
  FtlMetricsUnreadable: symptom('nodes', 'check'),
  FtlNodeUnhealthy: symptom('nodes', 'check'),
  FtlDown: { by: 'nobody', reason: 'FTL cannot report that it is down. Use `--alert-heartbeat`' },
  FtlNoNodes: { by: 'nobody', reason: 'It checks the targets of Prometheus. FTL also works from logs alone' },
  FtlProbeFails: symptom('probes'),
  FtlNoSpareEndorser: symptom('probes'),
  FtlPeerBehind: symptom('nodes', 'check'),
  FtlPeerStuck: symptom('nodes'),
  FtlPeerSilentInGossip: symptom('nodes'),
  FtlGossipPeersLost: symptom('nodes'),
  FtlOrganisationWithoutLeader: symptom('nodes'),
  FtlOrganisationWithTwoLeaders: symptom('nodes'),
  FtlOrdererWithoutLeader: symptom('nodes'),
  FtlCommitSlow: symptom('nodes'),
  FtlEndorsementsFail: symptom('nodes'),
  FtlConflicts: symptom('nodes'),
  FtlTransactionsInvalid: symptom('nodes'),
  FtlChaincodeTimeouts: symptom('nodes'),
  FtlChaincodeDoesNotStart: symptom('nodes'),
  FtlStateDatabaseSlow: symptom('nodes'),
  FtlDiskFilling: fault('nodes'),
  FtlDiskFull: fault('nodes'),
  FtlCertificateExpires30d: FTL,
  FtlCertificateExpires7d: FTL,
  FtlCertificateExpires1d: FTL,
  FtlLedgersDiverge: incident('ledgers_diverge'),
  FtlVerificationFailed: fault('ftl'),
  FtlRecordsAltered: fault('ftl'),
  FtlPartlyCommitted: incident('peer_behind'),
  FtlNeverOrdered: incident('transactions_failing', 'blocks_overdue', 'no_leader', 'quorum_lost'),
  FtlPeerBehindInTraces: incident('peer_behind', 'blind_spot'),
  FtlCollectorBehind: fault('ftl'),
  FtlStoreFails: FTL,
  FtlSourceFails: symptom('ftl'),
  FtlOtlpExportFails: fault('ftl'),
  FtlRecordsDropped: fault('ftl'),
  FtlDeadLetters: fault('ftl'),
};

/** Undefined for an alert that FTL does not evaluate from metrics. */
export function evaluatedRule(name = ''): Extract<Coverage, { data: RuleData }> | undefined {
  const coverage = RULE_COVERAGE[name];
  return coverage !== undefined && 'data' in coverage ? coverage : undefined;
}
