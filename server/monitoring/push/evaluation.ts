import type { Incident } from '#diagnosis/basics/incident.ts';
import type { ExpiryBatch } from '#diagnosis/configuration/expiry/expiry.ts';
import type { BuiltInState } from '../alerts/builtInAlerts.ts';
import type { ReportWithLag } from '../alerts/notificationDelay.ts';
import type { RuleAlerts } from '../alerts/ruleAlerts.ts';

export interface Expiries {
  readonly batches: readonly ExpiryBatch[];
  /** The nodes of whose TLS certificates Prometheus and Alertmanager warn. */
  readonly leftToRules?: ReadonlySet<string>;
}

/** The input of the alert state machine: the state of incidents, rules and the store at one moment. */
export interface Evaluation {
  /** Null if the incidents are unknown. */
  readonly report: ReportWithLag | null;
  /** The report is from an earlier evaluation, because the store is too slow to give a new one. */
  readonly isStale?: boolean;
  /** The incidents of the report that rest on evidence from before FTL's start, while FTL has not caught up. */
  readonly unconfirmed?: ReadonlySet<Incident>;
  readonly rules: RuleAlerts;
  /** Null or absent while the certificates are unknown. */
  readonly expiries?: Expiries | null;
  /** Absent if Prometheus evaluates the rules on metrics. */
  readonly builtIn?: BuiltInState | undefined;
  readonly storeFailure: { readonly error: unknown; readonly since: number } | null;
}

/** Whether the report may lack incidents. A store failure counts, because a collector that cannot write looks alive for a while. */
export const isBehind = ({ report, isStale = false, storeFailure }: Evaluation): boolean =>
  isStale || report?.lag != null || storeFailure !== null;
