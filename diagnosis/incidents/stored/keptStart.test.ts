import { expect, test } from 'vitest';
import { applyRetention } from '#store/applyRetention.ts';
import { openStore } from '#store/openStore.ts';
import { probeRecord } from '#server/monitoring/probes/probeRecords.ts';
import { O1, P01, P12, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario, secondOf } from '#test/kit/trace/scenario.ts';
import { incidentsOf, settle } from '#test/truth/incidents/incidentsOf.ts';
import { valuesIn } from '#trace/texts/mapValues.ts';
import type { Incident } from '../../basics/incident.ts';
import { isoOf } from '../../signals/time.ts';
import { IncidentReader } from '../reading/incidentReader.ts';

const msOf = (second: number) => T0 / 1000 + second * 1000;

const probe = (second: number, reason: string) =>
  probeRecord({ id: `Org2MSP/${P12.name}`, node: P12.name, msp: 'Org2MSP', kind: 'peer' }, msOf(second), {
    point: 'node.event',
    event: 'not_answering',
    stage: 'lasts',
    error: `${P12.name} did not respond: ${reason}`,
  });

/** The peer logs nothing after second 20. */
const deadPeer = (until: number) => new Scenario().blocks(0, 20).blocks(20, until, { without: [P12] });

/** The ID, the start, and the times that the cause states. */
const startOf = ({ id, from, cause }: Incident) => ({
  id,
  from: secondOf(from),
  times: valuesIn(cause).flatMap((one) => (typeof one === 'object' && 'time' in one ? secondOf(one.time) : [])),
});

test('dates refused connections by the first refusal, also when a later health check is refused', async () => {
  const { records } = deadPeer(80).report(21, P01, 'peer_unreachable', 'connection refused', P12);
  const { incidents } = await incidentsOf([...records, probe(45, 'connection refused')]);
  expect(incidents.map(startOf)).toMatchObject([{ times: [21] }]);
});

test('keeps the first refusal that follows hundreds of timeouts', async () => {
  const scenario = deadPeer(300);
  for (let n = 0; n < 250; n++) {
    scenario.report(21 + n, P01, 'peer_unreachable', n < 220 ? 'context deadline exceeded' : 'connection refused', P12);
  }
  const { incidents } = await incidentsOf([...scenario.records, probe(22, 'connection reset')]);
  expect(incidents.map(startOf)).toMatchObject([{ times: [241] }]);
});

test('keeps the start of an open incident while retention deletes its first records', async () => {
  const { records } = deadPeer(30).add(1900, O1, { point: 'node.identity' });
  const probes = Array.from({ length: 30 }, (_, n) => probe(21 + 60 * n, 'connection refused'));
  const store = await openStore('sqlite::memory:');
  const starts = async () => {
    await settle(store);
    return (await new IncidentReader(store).read()).incidents.map(startOf);
  };
  await store.append([...records, ...probes]);
  const before = await starts();
  expect(before).toMatchObject([{ from: 20, times: [21] }]);
  for (const second of [600, 1200]) {
    await applyRetention(store, isoOf(msOf(second)));
    expect(await starts()).toEqual(before);
  }
  await store.close();
});
