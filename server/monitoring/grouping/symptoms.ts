// Decides which alerts on metrics need no notification of their own, because an incident or another alert explains them.
import { MINUTE_MS } from '#base/timeUnits.ts';
import { EFFECTS, type Incident } from '#diagnosis/basics/incident.ts';
import { isBlindSpot } from '#diagnosis/incidents/blindness.ts';
import { alertSeverityOf, JUDGED_BY_INCIDENT } from '../alerts/alertSeverity.ts';
import type { TrackedAlert } from '../alerts/alertTracker.ts';
import { evaluatedRule } from '../alerts/ruleCoverage.ts';
import { repeatsIncident } from './faults.ts';

/** A symptom that begins within this time of another fault is taken for its consequence. */
const TOGETHER_MS = 15 * MINUTE_MS;

export const isCritical = ({ severity }: TrackedAlert): boolean => severity === 'critical';
/** A symptom can have many causes, so it waits for any fault that may explain it. */
export const isSymptom = ({ name }: TrackedAlert): boolean => evaluatedRule(name)?.isSymptom === true;
const isOfFtl = ({ name }: TrackedAlert): boolean => evaluatedRule(name)?.data === 'ftl';

/** Whether a symptom began together with an alert of another rule that is about the same node and at least as severe. */
export const cameWith = (alert: TrackedAlert, other: TrackedAlert): boolean =>
  isSymptom(alert) &&
  other.name !== alert.name &&
  !isOfFtl(other) &&
  !isOfFtl(alert) &&
  (other.node ?? alert.node) === (alert.node ?? other.node) &&
  (isCritical(other) || !isCritical(alert)) &&
  Math.abs(other.activeAt - alert.activeAt) <= TOGETHER_MS;

/** A blind spot explains nothing in the network, where metrics may be all that FTL still sees. */
function mayCause(incident: Incident, symptom: TrackedAlert): boolean {
  const { from, transactions } = incident;
  return isBlindSpot(incident)
    ? isOfFtl(symptom)
    : Date.parse(from) >= symptom.activeAt - TOGETHER_MS || EFFECTS.some((effect) => transactions[effect] > 0);
}

export function explains(incident: Incident, alert: TrackedAlert): boolean {
  const isSameFault = repeatsIncident(alert, incident);
  // A receiver that takes only critical alerts would hear of neither. Stopping a whole network is deliberate.
  const isLessUrgent = isCritical(alert) && incident.to === null && alertSeverityOf(incident) === 'warning';
  if (isLessUrgent && incident.kind !== 'network_stopped') {
    return isSameFault && JUDGED_BY_INCIDENT.has(alert.name);
  }
  return isSameFault || (isSymptom(alert) && mayCause(incident, alert));
}
