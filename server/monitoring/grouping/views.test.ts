import { expect, test } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { INCIDENT_KIND_NAMES } from '#diagnosis/basics/kinds.ts';
import { STAGES } from '#diagnosis/configuration/expiry/expiry.ts';
import { ALERTS } from '#test/kit/monitoring/ruleFiles.ts';
import { reportOf, sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { Dice } from '#test/kit/simulation/dice.ts';
import { simulationSeeds, totalsOfRuns } from '#test/kit/simulation/seeds.ts';
import { allReports, oneForEachFault } from '../../inbox/inboxItems.ts';
import { summarizeIncident } from '../../incidents/describeIncident.ts';
import { withIncidentAlerts } from '../alerts/activeAlerts.ts';
import { type Alert, alertOf } from '../alerts/alerts.ts';
import { alertSeverityOf } from '../alerts/alertSeverity.ts';
import { affectedNodes } from '../alerts/alertSubject.ts';
import type { TrackedAlert } from '../alerts/alertTracker.ts';
import { describeAlert } from '../alerts/describeAlert.ts';
import { expiryAlert, withExpiryAlerts } from '../alerts/expiryAlerts.ts';
import { evaluatedRule } from '../alerts/ruleCoverage.ts';
import { AlertStateMachine } from '../push/alertStateMachine.ts';
import { SAME_FAULT } from './sameFault.ts';

const NOW = Date.parse('2026-11-21T12:00:00Z');
const NODES = ['p0', 'p1', 'p2'];
const CHANNELS = ['a', 'b'];
const RULES = ALERTS.filter(({ alert }) => evaluatedRule(alert) !== undefined);
const KINDS = INCIDENT_KIND_NAMES.filter((kind) => SAME_FAULT.some(([causes]) => causes.includes(kind)));

/** Harmless incidents that began long before the alerts, so that only the same fault holds an alert back. */
const randomIncidents = (dice: Dice): Incident[] =>
  Array.from({ length: dice.below(4) }, (_, index) =>
    sampleIncident({
      id: `incident-${index}`,
      kind: dice.pick(KINDS),
      severity: dice.pick(['warning', 'error', 'critical'] as const),
      channel: dice.pick([null, ...CHANNELS]),
      nodes: [`M/${dice.pick(NODES)}`],
      place: { ...sampleIncident().place, party: dice.pick(['own', 'other'] as const) },
    }),
  );

/** One alert for each of some rules. They began an hour apart, so that none is taken for a symptom of another. */
const randomAlerts = (dice: Dice): TrackedAlert[] =>
  dice
    .shuffled(RULES)
    .slice(0, 8)
    .map(({ alert: alertname, labels }, index) => {
      const place = { node: dice.pick(NODES), msp: 'M', ...(dice.chance(0.5) && { channel: dice.pick(CHANNELS) }) };
      const activeAt = NOW - (index + 1) * HOUR_MS;
      const timing = { forMs: MINUTE_MS, activeAt, firedAt: activeAt + MINUTE_MS, endedAt: null };
      return Object.assign(alertOf({ alertname, ...labels, ...place }, {}, activeAt), timing);
    });

const inboxOf = (incidents: readonly Incident[], listed: readonly Alert[]) =>
  oneForEachFault(
    allReports({
      incidents: incidents.map((one) => summarizeIncident(one, new Map())),
      alerts: listed.map((one) => Object.assign(describeAlert(one), affectedNodes(one, []))),
      networkFindings: [],
      kinds: [],
      rules: [],
      followUps: [],
      acknowledgements: new Map(),
      silencedIds: [],
    }),
  );

/** The IDs of the incidents and the names of the rules that notify. */
function notified(incidents: readonly Incident[], alerts: readonly TrackedAlert[]): string[] {
  const report = { ...reportOf(incidents), at: new Date(NOW).toISOString() };
  const builtIn = { alerts, echoMs: () => 0, endOf: () => null };
  const evaluation = { report, builtIn, rules: { alerts: [], isKnown: () => true }, storeFailure: null };
  return new AlertStateMachine().update(evaluation, NOW).firing.map(({ cause }) => cause.id);
}

function compareViews(seed: number) {
  const dice = new Dice(seed);
  const [incidents, alerts] = [randomIncidents(dice), randomAlerts(dice)];
  const listed = withIncidentAlerts(alerts, incidents, []);
  const items = inboxOf(incidents, listed);

  // Each incident is in the list of alerts, and its item in the inbox holds the alerts that the list links to it.
  for (const { id } of incidents) {
    const linked = listed.filter(({ incident }) => incident === id);
    const repeats = items.find((item) => item.id === id)!.repeats.filter(({ alert }) => alert?.incident !== undefined);
    expect(linked).not.toEqual([]);
    expect(repeats.map(({ alert }) => alert!.name).toSorted()).toEqual(
      linked.flatMap(({ cause, name }) => (cause.type === 'metrics' ? name : [])).toSorted(),
    );
  }

  // Each item notifies once. An alert inside an item notifies only if it is more urgent than the item.
  const sent = notified(incidents, alerts);
  const nested = items.flatMap((item) => item.repeats.map((repeat) => ({ item, repeat })));
  const warnings = new Set(incidents.filter((one) => alertSeverityOf(one) === 'warning').map(({ id }) => id));
  const moreUrgent = nested.filter(({ item, repeat }) => warnings.has(item.id) && repeat.severity === 'critical');
  const others = sent.filter((id) => !moreUrgent.some(({ repeat }) => repeat.alert!.name === id));
  expect(others.toSorted()).toEqual(items.map(({ id, alert }) => alert?.name ?? id).toSorted());
  return {
    underIncidents: nested.filter(({ item }) => item.incident !== undefined).length,
    underAlerts: nested.filter(({ item }) => item.alert !== undefined).length,
    moreUrgent: sent.length - others.length,
  };
}

test('the list of alerts, the inbox and the notifications agree on which reports are one fault', () => {
  const totals = totalsOfRuns(simulationSeeds(300), compareViews);
  expect([...totals].filter(([, count]) => count === 0)).toEqual([]);
});

test('the warning about a certificate joins the incident of its expiry, also if Alertmanager returns it', () => {
  const expired = sampleIncident({ kind: 'certificate_expired', nodes: ['M/p0'] });
  const certificate = { holder: 'M/p0', kind: 'node', use: 'tls', at: NOW, isExact: true, stages: STAGES } as const;
  const batch = { at: NOW, certificates: [{ ...certificate, nodes: ['M/p0'] }], withoutQuorum: [], withoutPeers: [] };
  const copy = alertOf(expiryAlert(batch, 1, NOW).labels, {}, NOW);
  const listed = withIncidentAlerts(withExpiryAlerts([copy], [batch], NOW), [expired], []);
  expect(listed.map(({ name, incident }) => [name, incident])).toEqual([
    ['FtlIncident', expired.id],
    ['FtlCertificateExpires7d', expired.id],
  ]);
  expect(inboxOf([expired], listed)).toMatchObject([{ id: expired.id, repeats: [{ alert: { name: copy.name } }] }]);
});
