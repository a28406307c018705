import type { ReportWithLag } from '../alerts/notificationDelay.ts';
import type { RuleAlerts } from '../alerts/ruleAlerts.ts';

/** The input of the alert state machine: the state of incidents, rules and the store at one moment. */
export interface Evaluation {
  /** Null if the incidents are unknown. */
  readonly report: ReportWithLag | null;
  readonly rules: RuleAlerts;
  readonly storeFailure: { readonly error: unknown; readonly since: number } | null;
}

/** Whether the report may lack incidents. A store failure counts, because a collector that cannot write looks alive for a while. */
export const isBehind = ({ report, storeFailure }: Evaluation): boolean => report?.lag != null || storeFailure !== null;
