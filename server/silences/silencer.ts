import type { IncidentReport } from '#diagnosis/basics/incident.ts';
import { incidentById } from '#diagnosis/incidents/incidentById.ts';
import type { Journal } from '../journal/journal.ts';
import { causeOf, type Labels } from '../monitoring/alerts/alerts.ts';
import { matchesIncident, matchesLabels, matchesRule } from './matching.ts';
import { endOf, type SavedSilence, SILENCES } from './savedSilences.ts';
import type { SilenceMatch } from './schemas.ts';

/** Tells which alerts are silenced. It caches the silences, so that they still begin and end while the store is failing. */
export class Silencer {
  readonly #journal: Journal;
  #silences: readonly SavedSilence[] = [];
  #report: Pick<IncidentReport, 'incidents' | 'retired'> = { incidents: [] };

  constructor(journal: Journal) {
    this.#journal = journal;
  }

  /** Reads the silences, which other processes add too, and then the incidents, which may fail or take long. */
  async update<R extends IncidentReport>(readIncidents: () => Promise<R>): Promise<R> {
    try {
      this.#silences = [...(await this.#journal.state(SILENCES)).values()];
    } catch {
      // The cached silences stay in force. `FtlStoreFails` reports the store's failure.
    }
    const report = await readIncidents();
    this.#report = report;
    return report;
  }

  /** Test alerts and `FtlStoreFails` are never silenced. @param at may be in the past */
  isSilenced(labels: Labels, at: number): boolean {
    return this.#silences.some(
      (one) => Date.parse(one.from) <= at && at < Date.parse(endOf(one)) && this.#matches(one.match, labels),
    );
  }

  #matches(match: SilenceMatch, labels: Labels): boolean {
    const { kind = '', channel, node, msp = '' } = labels;
    const { type, id } = causeOf(labels);
    if (type === 'custom_rule') {
      return matchesRule(match, id);
    }
    if (type !== 'incident') {
      return (type === 'expiry' || 'builtin' in labels) && matchesLabels(match, labels);
    }
    // An alert's labels do not follow its incident to further nodes, so they are used only while the incident is unknown.
    const nodes = node?.split(',').map((name) => `${msp}/${name}`) ?? [];
    const incident = incidentById(this.#report, id) ?? { id, kind, channel: channel ?? null, nodes };
    return matchesIncident(match, incident, this.#report);
  }
}
