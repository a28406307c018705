import { globSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { readChanges } from '#server/changes/routes.ts';
import { Journal } from '#server/journal/journal.ts';
import { REPORT_EXAMPLE } from '#server/report/example.ts';
import { readReport } from '#server/report/readReport.ts';
import { reportHtml } from '#server/report/reportHtml.ts';
import type { UserStore } from '#store/traceStore.ts';
import { english } from '#trace/texts/render.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import type { Fault } from '../perf/faults/recording.ts';

const pathOf = (name: string) => vectorPath('fabric-production-faults', name);
const FAULTS = JSON.parse(readFileSync(pathOf('incidents.json'), 'utf8')) as Fault[];

async function incidentsIn(
  paths: readonly string[],
  inspect?: (store: UserStore) => Promise<void>,
): Promise<Incident[]> {
  const store = await importedVectors([...paths, pathOf('trade.blocks.gz'), pathOf('audit.blocks.gz')]);
  try {
    const { incidents, failedChecks } = await readIncidents(store);
    expect(failedChecks).toBeUndefined();
    await inspect?.(store);
    return incidents.filter(({ severity }) => severity !== 'warning').toSorted((a, b) => a.from.localeCompare(b.from));
  } finally {
    await store.close();
  }
}

const wordsOf = ({ title, cause }: Incident) => `${english(title)}\n${english(cause)}`;
const faultAt = (incident: Incident) =>
  FAULTS.findLast(({ from }) => Date.parse(from) - 10_000 <= Date.parse(incident.from))!;

const views = { all: [] as Incident[], bank: [] as Incident[] };
let report: PeriodReport;
let updates: Awaited<ReturnType<typeof readChanges>>;

beforeAll(async () => {
  views.all = await incidentsIn([pathOf('logs'), pathOf('metrics.om.gz')], async (store) => {
    const sources = {
      store,
      journal: new Journal(store),
      ruleStates: async () => [],
      readDashboard: async () => REPORT_EXAMPLE.dashboard,
      version: '1',
    };
    report = await readReport(sources, { from: FAULTS[0]!.from, to: '2026-12-31T02:01:00Z' }, Date.parse('2027'));
    updates = await readChanges(store, { channel: 'trade' });
  });
  views.bank = await incidentsIn(globSync(pathOf('logs/*bank*')));
});

describe.for(['all', 'bank'] as const)('with the logs of %s', (view) => {
  test('reports each harmful fault as one ended incident, and no harmless event as an error', () => {
    const harmful = FAULTS.filter(({ harm, seenBy }) => (view === 'all' ? harm : seenBy['BankMSP']));
    expect(views[view].map((one) => faultAt(one).kind)).toEqual(harmful.map(({ kind }) => kind));
    expect(views[view].filter(({ to }) => to === null)).toEqual([]);
  });

  test('makes none of the known false statements, and needs at most three sentences for a cause', () => {
    for (const incident of views[view]) {
      expect(wordsOf(incident)).not.toMatch(new RegExp(faultAt(incident).untrue ?? '^$', 'i'));
      expect(
        english(incident.cause)
          .replace(/“[^”]*”/g, '')
          .split('. ').length,
      ).toBeLessThanOrEqual(3);
    }
  });
});

test('names the cause and the node of each fault', () => {
  for (const incident of views.all) {
    const { words, node, subject = '' } = faultAt(incident);
    expect(wordsOf(incident)).toMatch(new RegExp(words!, 'i'));
    expect(`${wordsOf(incident)} ${incident.channel}`).toContain(subject);
    expect(incident.place.nodes.map((id) => id.split('/')[1])).toEqual([node ?? []].flat());
  }
});

test('answers each fault first with the question that solves it', () => {
  expect(Object.fromEntries(views.all.map((one) => [faultAt(one).kind, one.clues?.[0]?.type]))).toEqual({
    called_chaincode_down: 'message',
    key_level_policy: 'change',
    peer_cut_off_from_peers: 'link',
    writers_policy_changed: 'change',
    collection_needs_too_many_peers: 'change',
    leader_cut_off_from_orderers: 'link',
    tls_certificate_of_other_ca: 'change',
    slow_chaincode_on_sparse_channel: 'metric',
    chaincode_slows_gradually: 'metric',
    orderer_endpoints_do_not_resolve: 'change',
  });
});

test('notices failed calls from the blocks and the metrics alone, and only during harmful faults', async () => {
  const incidents = await incidentsIn([pathOf('metrics.om.gz')]);
  expect(incidents.map((one) => faultAt(one).kind)).toEqual([
    'key_level_policy',
    'peer_cut_off_from_peers',
    'orderer_endpoints_do_not_resolve',
  ]);
  expect(wordsOf(incidents[2]!)).toMatch(/“Submit returned Unavailable”.* At least 4 calls/);
  expect(incidents[2]!.clues?.[0]?.type).toBe('change');
});

test('reports no fault twice if metrics also cover the gateways whose logs are missing', async () => {
  const faults = (await incidentsIn([...globSync(pathOf('logs/*bank*')), pathOf('metrics.om.gz')])).map(faultAt);
  expect(faults).toEqual(FAULTS.filter((one) => one.harm && faults.includes(one)));
  expect(faults).toEqual(expect.arrayContaining(views.bank.map(faultAt)));
});

test('reports by channel how long clients could not commit, and keeps the figure of ordering', () => {
  expect(report.period.availability.unavailableMs).toBe(15_682);
  const seconds = report.channels.map(({ channel, unavailableMs }) => [channel, unavailableMs / 1000]);
  // The clients' notes show pauses of 17 s and 65 s on audit, and of 12 s and 21 s on trade.
  expect(seconds).toEqual([
    ['audit', expect.closeTo(82, -1)],
    ['trade', expect.closeTo(33, -1)],
  ]);
  expect(report.incidents.filter((one) => one.withoutCommitsMs > 0).map(({ title }) => title)).toEqual([
    expect.stringContaining('Endpoints'),
    expect.stringContaining('Leader orderer3'),
  ]);
});

test('reports harmful changes with their incidents, and a restored policy as an undo', () => {
  const blamed = report.changes.filter(({ incident }) => incident !== undefined);
  expect(new Set(blamed.map(({ block }) => block))).toEqual(new Set([127, 150, 60]));
  const words = reportHtml(report).replace(/<[^>]+>/g, '');
  expect(words).toMatch(/Writers was strengthened[^.]+\.\s*Incident: Failed calls after a change of \S+Writers/);
  expect(words).toMatch(/Undoes block 127: The policy \S+Writers was restored/);
  expect(words).not.toContain('weakened');
});

test('marks a restored policy as an undo in the list of changes, and keeps its strength', () => {
  const byBlock = new Map(updates.items.map(({ block, changes }) => [block, changes]));
  expect(byBlock.get(139)).toMatchObject([{ strength: 'weakened', undoes: 127 }]);
  expect(byBlock.get(127)?.map(({ undoes }) => undoes)).toEqual([undefined]);
});
