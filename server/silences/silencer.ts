import type { IncidentReport } from '#diagnosis/incidents/incident.ts';
import { incidentById } from '#diagnosis/incidents/incidentById.ts';
import type { Journal } from '../journal/journal.ts';
import { matchesIncident } from './matchesIncident.ts';
import { type SavedSilence, SILENCES, stateOf } from './savedSilences.ts';
import type { SilenceMatch } from './schemas.ts';

type Labels = Readonly<Record<string, string>>;

/** Decides from memory which alerts notify nobody, so that silences begin, hold and end while the store fails. */
export class Silencer {
  readonly #journal: Journal;
  #silences: readonly SavedSilence[] = [];
  #report: Pick<IncidentReport, 'incidents' | 'retired'> = { incidents: [] };

  constructor(journal: Journal) {
    this.#journal = journal;
  }

  /**
   * Reads the silences, which other processes add too. Never rejects.
   * @param report null if the incidents cannot be read
   */
  async update(report: IncidentReport | null): Promise<void> {
    this.#report = report ?? this.#report;
    try {
      this.#silences = [...(await this.#journal.state(SILENCES)).values()];
    } catch {
      // Other parts report a store that cannot be read.
    }
  }

  /** Alerts about FTL itself are never silenced. */
  isSilenced(labels: Labels, now: number): boolean {
    return this.#silences.some((one) => stateOf(one, now) === 'active' && this.#matches(one.match, labels));
  }

  #matches(match: SilenceMatch, { rule, incident: id }: Labels): boolean {
    if (rule !== undefined) {
      return match.rule?.includes(rule) ?? Object.keys(match).length === 0;
    }
    // An alert keeps its labels when its incident spreads to further nodes, so the incident decides.
    const incident = id === undefined ? undefined : incidentById(this.#report, id);
    return incident !== undefined && matchesIncident(match, incident, this.#report);
  }
}
