import type { IncidentReport } from '../../basics/incident.ts';
import type { IncidentEvidence } from '../../signals/evidence.ts';
import type { Period } from '../../signals/time.ts';
import { explainFaults, findFaults } from '../deriveIncidents.ts';

/** Derives incidents, and notes what the report does not tell. That decides whether a `Lull` may follow. */
export class DerivationWatch {
  /** The groups of the last derivation. A group without harm is not an incident, but may become one. */
  groups: readonly Period[] = [];
  /** The time ranges whose calls the last derivation asked for while it looked for faults. */
  asked: readonly Period[] = [];

  readonly derive = (evidence: IncidentEvidence): IncidentReport => {
    const [faults, asked] = evidence.traffic.traced(() => findFaults(evidence));
    [this.groups, this.asked] = [faults.groups, asked];
    return explainFaults(faults);
  };
}
