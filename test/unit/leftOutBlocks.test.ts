import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test } from 'vitest';
import { timeOf } from '#collector/history/ledger.ts';
import { importAll } from '#collector/importAll.ts';
import { IncidentReader } from '#diagnosis/incidents/reading/incidentReader.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { HistoryRig, recordedLedger } from '#test/kit/collector/historyRig.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';

const LEDGER = recordedLedger('fabric-incidents');

async function importSince(since: number, ...logs: string[]) {
  await using rig = new HistoryRig('folder');
  rig.write(LEDGER);
  const server = await testServer({}, []);
  onTestFinished(() => server.stop());
  const modules = { store: server.store, registry: new Registry(), logger: pino({ level: 'silent' }) };
  await importAll({ paths: [rig.path('trade'), ...logs], history: { since } }, modules);
  await refreshAll(server.store);
  return server;
}

test('the verdict names --since if that option has excluded every block', async () => {
  const server = await importSince(timeOf(LEDGER.at(-1)!) + 1);
  expect(await (await server.get('/api/v1/status')).json()).toMatchObject({
    state: 'unknown',
    headline: 'All blocks are older than --since',
  });
});

test('does not extend the incident of a policy change to the first block that --since includes', async () => {
  const { store } = await importSince(timeOf(LEDGER[110]!), vectorPath('fabric-incidents', 'logs'));
  const { incidents } = await new IncidentReader(store).read();
  const { from, to } = incidents.find(({ kind }) => kind === 'policy_changed')!;
  expect(Date.parse(to!) - Date.parse(from)).toBeCloseTo(3000, -3);
});
