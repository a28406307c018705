// Asks FTL about a recording.
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { importAll } from '#collector/importAll.ts';
import { CHECKS } from '#diagnosis/checks/checks.ts';
import type { Incident, IncidentReport } from '#diagnosis/basics/incident.ts';
import { currentId } from '#diagnosis/incidents/incidentById.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { IncidentReader } from '#diagnosis/incidents/reading/incidentReader.ts';
import { AlertStateMachine } from '#server/monitoring/push/alertStateMachine.ts';
import { fingerprintOf } from '#server/monitoring/push/receivers/receiver.ts';
import { openStore } from '#store/openStore.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { readMarkKey, writeReadMark } from '#trace/checkpoints/readMarks.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { POINTS } from '#trace/record/points.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { english } from '#trace/texts/render.ts';
import { settle } from '../../../truth/incidents/incidentsOf.ts';
import type { Diagnosis } from './judge.ts';
import type { Step } from './judgeReplay.ts';

/** Disables these checks for the rest of this process. */
export function switchOff(names: readonly string[]): void {
  for (const name of names.includes('all') ? Object.keys(CHECKS) : names) {
    if (!(name in CHECKS)) {
      throw new Error(`unknown check ${name}. Use all, or some of ${Object.keys(CHECKS).join(', ')}`);
    }
    Object.assign(CHECKS, { [name]: () => [] });
  }
}

/** Imports the files as `ftl import` does. */
export async function diagnose(paths: readonly string[]): Promise<{ diagnoses: Diagnosis[]; records: StoredRecord[] }> {
  const store = await openStore('sqlite::memory:');
  const records: StoredRecord[] = [];
  const append = store.append.bind(store);
  store.append = (batch, checkpoints) => {
    records.push(...batch);
    return append(batch, checkpoints);
  };
  try {
    await importAll({ paths }, { store, registry: new Registry(), logger: pino({ level: 'silent' }) });
    return { diagnoses: diagnosesIn(await readIncidents(store)), records };
  } finally {
    await store.close();
  }
}

/** Feeds the records to a new store as a running collector would, and yields FTL's diagnoses after each step. */
export async function* replay(records: readonly StoredRecord[], from: number, stepMs: number): AsyncGenerator<Step> {
  const arrivalOf = arrivalTimes(records);
  const batches = Map.groupBy(records, (one) => Math.max(0, Math.ceil((arrivalOf(one) - from) / stepMs)));
  batches.delete(Infinity);
  let at = from;
  const store = await openStore('sqlite::memory:', { clock: () => at });
  const reader = new IncidentReader(store, () => at);
  const alerts = new AlertStateMachine();
  const rules = { alerts: [], isKnown: () => true };
  let sent: ReadonlySet<string> = new Set();
  try {
    for (let step = 0, last = Math.max(...batches.keys()); step < last; step++, at += stepMs) {
      const checkpoints = new Map([
        [HEARTBEAT_PREFIX, JSON.stringify({ since: from, until: at })],
        [readMarkKey('replay'), writeReadMark({ until: at * 1000, hasLiveBlocks: true })],
      ]);
      await store.append(batches.get(step) ?? [], checkpoints);
      await settle(store);
      const report = await reader.read();
      const firing = alerts.update({ report, rules, storeFailure: null }, at).firing.map(({ labels }) => labels);
      const notified = firing
        .filter((labels) => !sent.has(fingerprintOf(labels)))
        .map((labels) => currentId(report, labels['incident']!));
      sent = new Set(firing.map(fingerprintOf));
      yield { at, diagnoses: diagnosesIn(report), notified };
    }
  } finally {
    await store.close();
  }
}

/** The content of a block has its clients' times, but exists only once a peer has committed the block. */
function arrivalTimes(records: readonly StoredRecord[]): (one: StoredRecord) => number {
  const commits = records
    .filter(({ record }) => record.ftl.point === 'gossip.commit')
    .toSorted((a, b) => timeOf(a) - timeOf(b));
  return (one) => {
    const { point, block, channel } = one.record.ftl;
    if (POINTS[point].writtenBy !== 'block source') {
      return timeOf(one);
    }
    const commit = commits.find(
      ({ record }) => record.ftl.channel === channel && (record.ftl.block?.number ?? 0) >= (block?.number ?? 0),
    );
    return commit === undefined ? Infinity : timeOf(commit);
  };
}

function timeOf({ record }: StoredRecord): number {
  return Date.parse(record['@timestamp']);
}

/** A settled incident is the same object at each step. */
const KNOWN = new WeakMap<Incident, Diagnosis>();

function diagnosesIn({ incidents, affected, failedChecks }: IncidentReport): Diagnosis[] {
  if (failedChecks !== undefined) {
    throw new AggregateError(failedChecks.values(), 'checks failed');
  }
  return incidents.map((incident) => {
    const diagnosis =
      KNOWN.get(incident) ??
      diagnosisOf(
        incident,
        (affected.get(incident.id) ?? []).map(({ txId }) => txId),
      );
    KNOWN.set(incident, diagnosis);
    return diagnosis;
  });
}

function diagnosisOf(incident: Incident, txIds: readonly string[]): Diagnosis {
  const { id, kind, severity, certainty, place } = incident;
  const nodes = [...new Set([...incident.nodes, ...place.nodes])];
  const parties = [...nodes.map(mspIdOf), place.party === 'ordering' ? 'OrdererMSP' : place.organization];
  return {
    id,
    kind,
    severity,
    certainty,
    from: Date.parse(incident.from),
    nodes: nodes.map((one) => one.slice(one.indexOf('/') + 1)),
    parties: [...new Set(parties.filter((one) => one !== null))],
    title: english(incident.title),
    cause: english(incident.cause),
    channel: incident.channel,
    remedy: english(incident.remedy),
    clues: (incident.clues ?? []).map(({ text }) => english(text)),
    txIds,
  };
}
