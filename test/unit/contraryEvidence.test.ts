// Statements that FTL's own records contradict, on cuts of a recording in which it once made them.
import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { probeRecord } from '#collector/probe/probeJournal.ts';
import { readExpiries } from '#diagnosis/configuration/expiry/expiryBatches.ts';
import { openStore } from '#store/openStore.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import { simulationRuns } from '#test/kit/setup/testRuns.ts';
import { unansweredChecks, unansweredProbes } from '#test/kit/trace/lostRoute.ts';
import { replay } from '#test/perf/faults/score/replay.ts';
import { falseClaims } from '#test/truth/incidents/checkClaims.ts';
import { falseWarnings } from '#test/truth/incidents/contraryRecords.ts';
import { incidentsOf, settle } from '#test/truth/incidents/incidentsOf.ts';
import { randomCuts } from '#test/truth/incidents/randomCuts.ts';
import { readAndClose } from '#test/truth/incidents/readAndClose.ts';
import { Recorded } from '#test/truth/incidents/recorded.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { english } from '#trace/texts/render.ts';

const at = (time: string) => Date.parse(`2027-01-04T${time}Z`);
const timeOf = ({ record }: StoredRecord) => Date.parse(record['@timestamp']);

const PEER = 'PharmacyMSP/peer1.pharmacy.example.com';
const ORDERERS = [1, 2, 3].map((n) => `OrderingMSP/orderer${n}.ordering.example.com`);
const NODES = [...ORDERERS, 'PharmacyMSP/peer0.pharmacy.example.com', PEER];
const [ALL, MEMBER] = [/./, /pharmacy/];

let whole: readonly StoredRecord[];
beforeAll(async () => {
  ({ records: whole } = await readAndClose(await importedRecording('fabric-member-faults')));
});

const isStanding = ({ record }: StoredRecord) =>
  /^(?:node\.(?:start|identity)|channel\.config)$/.test(record.ftl.point);

/** The records of some logs in a period, with the starts and the configurations before it. */
function cut(logs: RegExp, from: string, to: string): StoredRecord[] {
  return whole
    .filter(({ record }) => logs.test(record['service.node.name'] ?? 'pharmacy'))
    .filter((one) => timeOf(one) <= at(to) && (timeOf(one) >= at(from) || isStanding(one)));
}

/** The incidents and notifications of a live FTL that gets these records. */
async function replayed(records: readonly StoredRecord[], from: string, to: string, stepMs = 2000) {
  // A replay ends with its last record.
  const clock = probeRecord('certificate.seen', {}, at(to) + stepMs);
  const times = { since: at(from), from: at(from), to: at(to), stepMs };
  const steps = await Array.fromAsync(replay({ records: [...records, clock], metrics: [] }, times));
  const pages = steps.flatMap((step) => step.pages.map((page) => ({ ...page, at: step.at })));
  return {
    kinds: [...new Set(steps.flatMap(({ diagnoses }) => diagnoses.map(({ kind }) => kind)))],
    pages: pages.filter(({ incident }) => incident !== null),
    warnings: pages.filter(({ incident, summary }) => incident === null && summary.includes('peer1')),
  };
}

async function warnedAt(records: readonly StoredRecord[], now: number) {
  const store = await openStore('sqlite::memory:');
  try {
    await store.append(records);
    await settle(store);
    return (await readExpiries(store, now)).flatMap(({ certificates }) => certificates);
  } finally {
    await store.close();
  }
}

/** The records about nodes, which are all that warnings of expiries need from logs. */
const ofNodes = (records: readonly StoredRecord[]) =>
  records.filter(({ record }) => record.ftl.point.startsWith('node.'));

describe('the warning that a certificate expires', () => {
  test('gives the second that the log foretold, and is not sent again in a later crash loop', async () => {
    const records = ofNodes(cut(/peer1/, '13:08:00', '13:31:25'));
    const first = await replayed(records, '13:10:00', '13:14:00', 30_000);
    expect(first.warnings.map(({ summary }) => summary)).toEqual([
      expect.stringMatching(/peer1\S+ expires on 2027-01-04 13:12:10 UTC$/),
    ]);
    for (const time of ['13:30:47', '13:30:59', '13:31:11']) {
      const known = records.filter((one) => timeOf(one) <= at(time));
      const onlyWarnings = known.filter(({ record }) => record.ftl.trait?.name !== 'expiry');
      expect([await warnedAt(known, at(time)), await warnedAt(onlyWarnings, at(time))], time).toEqual([[], []]);
    }
  });

  test('never contradicts the log of its holder, wherever the recording is cut', async () => {
    const records = whole.filter(({ record }) => /^(?:node\.|channel\.config|certificate)/.test(record.ftl.point));
    let count = 0;
    for (const part of randomCuts(records, 3, simulationRuns(12))) {
      const warned = await warnedAt(part.records, Math.max(...part.records.map(timeOf)));
      expect(falseWarnings(warned, new Recorded(part.records)), part.name).toEqual([]);
      count += warned.length;
    }
    expect(count).toBeGreaterThan(0);
  });
});

describe('when only FTL’s route fails', () => {
  test('there is one blind spot, no other incident at any time, and no notification', async () => {
    const route = { nodes: NODES, from: at('13:19:37'), to: at('13:21:17') };
    const records = [
      ...cut(ALL, '13:19:20', '13:21:30'),
      ...(await unansweredChecks(route)),
      ...unansweredProbes(route),
    ];
    expect(await replayed(records, '13:19:45', '13:21:29', 4000)).toMatchObject({ kinds: ['blind_spot'], pages: [] });
    const report = await incidentsOf(records);
    expect(report.incidents).toMatchObject([
      { nodes: NODES, certainty: 'established', to: expect.stringMatching(/21:19/) },
    ]);
    expect(english(report.incidents[0]!.cause)).toMatch(/^FTL got no response from \S+ on, but .* kept working\.$/);
    expect(falseClaims(report, records)).toEqual([]);

    const blaming = { ...report, incidents: [{ ...report.incidents[0]!, kind: 'quorum_lost' as const }] };
    expect(falseClaims(blaming, records).join()).toContain('wrote blocks while only FTL missed it');
  });

  test('no node is blamed, whichever nodes it loses and whichever logs it has', async () => {
    const routes = fc.record({
      nodes: fc.subarray(NODES, { minLength: 1 }),
      second: fc.integer({ min: 0, max: 40 }),
      length: fc.integer({ min: 12, max: 80 }),
      hasProbes: fc.boolean(),
    });
    for (const [seed, drawn] of fc.sample(fc.noBias(routes), { seed: 5, numRuns: simulationRuns(6) }).entries()) {
      const from = at('13:19:25') + 1000 * drawn.second;
      const route = { nodes: drawn.nodes, from, to: from + 1000 * drawn.length };
      const unanswered = [...(await unansweredChecks(route)), ...(drawn.hasProbes ? unansweredProbes(route) : [])];
      const logs = cut(ALL, '13:19:20', '13:21:30');
      const all = [...logs, ...unanswered];
      const report = await incidentsOf(all);
      expect(new Set(report.incidents.map(({ kind }) => kind)), JSON.stringify(drawn)).toEqual(new Set(['blind_spot']));
      expect(falseClaims(report, all)).toEqual([]);
      const [part] = randomCuts(logs, seed, 1);
      const until = Math.max(...part!.records.map(timeOf));
      const given = [...part!.records, ...unanswered.filter((one) => timeOf(one) <= until)];
      const { incidents } = await incidentsOf(given);
      const proved = incidents.filter(({ kind, certainty }) => kind !== 'blind_spot' && certainty === 'established');
      expect(proved, `${JSON.stringify(drawn)} ${part!.name}`).toEqual([]);
    }
  });
});

describe('a member without the orderers’ logs', () => {
  test('is not paged for two brief elections during a rolling restart', async () => {
    const records = cut(MEMBER, '13:23:30', '13:24:40');
    expect(await replayed(records, '13:23:50', '13:24:39')).toMatchObject({ kinds: [], pages: [] });
  });

  test('would be refuted by the orderers’ logs if it took both elections for one', async () => {
    const records = cut(MEMBER, '13:23:30', '13:24:40').filter(
      ({ record }) => record.ftl.point !== 'deliver.subscribe',
    );
    const report = await incidentsOf(records);
    const incidents = [{ ...report.incidents[0]!, kind: 'no_leader' as const, channel: 'supply' }];
    expect(falseClaims({ ...report, incidents }, records, whole).join()).toContain('had a leader in between');
  });

  test('is paged once for a lasting loss of the leader on an idle channel', async () => {
    // Only the refused subscriptions remain: no call waits, and no connection fails.
    const records = cut(/peer0.pharmacy/, '13:28:00', '13:29:35').filter(
      ({ record: { ftl } }) =>
        ftl.channel === 'supply' && (ftl.event === 'delivery_refused' || /^(?:deliver.sub|channel)/.test(ftl.point)),
    );
    const { pages } = await replayed(records, '13:28:10', '13:29:34', 4000);
    expect(pages).toMatchObject([{ summary: expect.stringContaining('there is no leader') }]);
  });
});

describe('a certificate that has expired as its node foretold', () => {
  test('is the established cause of the handshakes that fail, without rivals', async () => {
    const records = cut(MEMBER, '13:00:00', '13:12:50');
    const report = await incidentsOf(records);
    const [incident] = report.incidents;
    expect(report.incidents).toMatchObject([
      { kind: 'certificate_expired', nodes: [PEER], proof: { kind: 'recomputed' } },
    ]);
    expect([english(incident!.title), incident!.candidates]).toEqual([
      'The TLS certificate of peer1.pharmacy.example.com expired',
      undefined,
    ]);
    expect(falseClaims(report, records)).toEqual([]);

    const unconnected = { ...report, incidents: [{ ...incident!, kind: 'transactions_failing' as const }] };
    expect(falseClaims(unconnected, records).join()).toContain('was known to have expired');
  });

  test('is one incident with one notification if a probe and other nodes see it too', async () => {
    const sender = { id: PEER, kind: 'peer' } as const;
    const probe = { question: 'tls', outcome: 'failed', reason: 'expired', error: 'CERT_HAS_EXPIRED' } as const;
    const probed = probeRecord('probe.event', { sender, stage: 'began', probe }, at('13:12:12.715'));
    const records = [...cut(ALL, '13:00:00', '13:12:50'), probed];
    const { kinds, pages } = await replayed(records, '13:12:10', '13:12:48', 6000);
    expect([kinds, pages.length]).toEqual([['certificate_expired'], 1]);
    expect((await incidentsOf(records)).incidents).toMatchObject([{ nodes: [PEER], certainty: 'established' }]);
  });
});
