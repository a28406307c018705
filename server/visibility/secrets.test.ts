import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, it, onTestFinished } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { evidenceExport } from '#app/evidence/evidenceExport.ts';
import { importAll } from '#collector/importAll.ts';
import { decodeIncident, encodeIncident } from '#diagnosis/incidents/stored/storedIncident.ts';
import { verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import { appendChunks } from '#store/lines/appendChunks.ts';
import { openLinesFile } from '#store/lines/linesFile.ts';
import { EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { OUTAGE, PushWorld } from '#test/kit/monitoring/pushWorld.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { checkStream, recordsOf } from '#test/kit/trace/recordStream.ts';
import { RecordChain } from '#trace/record/recordChain.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Principal } from '../http/principal.ts';

/** markerSweep.test.ts searches every route for secrets. These tests cover the collector, chains, and what earlier releases have stored. */

const SECRET = 'Zq7Xw9Kv3Jm5';
const ERROR = `fetching https://build:${SECRET}@repo.example.com/cc.tgz: 401`;
const REDACTED = 'https://build:(removed)@repo.example.com';
const READER: Principal = { name: 'Ann', role: 'reader', contents: true, rawLogs: true };
const TEXTS = defineTexts('secretsTest', { wrote: ['It wrote {message}', '它写道 {message}'] });

async function served(log: string) {
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  const [path, zip] = [join(folder.path, 'peer0.log'), join(folder.path, 'evidence.zip')];
  const rawLogs = { path: join(folder.path, 'lines'), ignoresMasks: false };
  const logger = pino({ level: 'silent' });
  const { options } = loadOptions({ flags: {}, environment: { FTL_STORE: `sqlite:${folder.path}/ftl.db` } });
  const server = await testServer({ authorize: () => READER, evidence: evidenceExport(options, logger), rawLogs }, []);
  onTestFinished(() => server.stop());
  writeFileSync(path, log);
  const imported = await importAll({ paths: [path] }, { store: server.store, registry: new Registry(), logger });
  return {
    imported,
    linesPath: rawLogs.path,
    stored: (await server.store.exportRecords(null)).records.map(({ record }) => JSON.stringify(record)),
    text: async (route: string) => (await server.get(`/api/v1/${route}`)).text(),
    async evidence(txId: string) {
      writeFileSync(zip, await (await server.get(`/api/v1/evidence.zip?txId=${txId}`)).bytes());
      return { text: [...(await EvidenceFiles.read(zip))].join('\n'), result: (await verifyEvidence(zip)).result };
    },
  };
}

const GO_LOG = [
  `ERRO [dockercontroller] buildImage -> Error building image: ${ERROR}`,
  'WARN [couchdb] queryDocuments -> The query [{"selector":{"owner":"Zoe Smith"}}] caused the following warning: [No matching index found, create an index to optimize query time.]',
  `ERRO [unknown] login -> refused password=${SECRET} and Bearer ${SECRET}`,
]
  .map((entry, n) => `2026-01-01 00:00:0${n}.000 UTC 000${n + 1} ${entry}\n`)
  .join('');

it("neither stores nor shows the secrets and query values in a Go peer's log, and still advises an index", async () => {
  const server = await served(GO_LOG);
  const answers = await Promise.all(['status', 'inbox', 'incidents', 'nodes', 'advice'].map(server.text));
  for (const text of [server.stored.join(), JSON.stringify(server.imported), ...answers]) {
    expect(text).not.toMatch(new RegExp(`${SECRET}|Zoe`));
  }
  expect(server.stored.join()).toContain(REDACTED);
  expect(answers[3]).toContain(REDACTED);
  expect(answers[4]).toContain('"fields":["owner"]');
});

it('stores chained records unchanged, and leaves only the part with a secret out of evidence', async () => {
  const chain = new RecordChain('peer0', '0123456789abcdef');
  const [failed, later] = ['a'.repeat(64), 'b'.repeat(64)];
  const line = (fields: object) => {
    const head = { '@timestamp': `2026-01-01T00:00:0${chain.next}.000000Z`, 'service.node.name': 'peer0' };
    const ftl = { version: 1, point: 'endorse.response', channel: 'trade', receiver: { name: 'peer0' }, ...fields };
    return chain.add(`${JSON.stringify({ ...head, ftl })}\n`);
  };
  const log = line({ tx_id: failed, status: 500, error: ERROR }) + line({ tx_id: later, status: 200 });
  const server = await served(log);
  const chained = server.stored.filter((one) => one.includes('"chain"'));
  expect(chained).toEqual(log.trimEnd().split('\n'));
  expect(checkStream(recordsOf(chained.join('\n')))).toEqual({ broken: [], missing: [] });

  const evidence = await server.evidence(failed);
  for (const text of [evidence.text, await server.text(`traces/${failed}?records=true`)]) {
    expect(text).toContain(REDACTED);
    expect(text).not.toContain(SECRET);
  }
  expect(evidence.text).toContain('hashed together with a text that may contain a secret');
  const intact = await server.evidence(later);
  expect(intact.text).toContain('"kind": "records"');
  expect([evidence.result, intact.result]).toEqual(['incomplete', 'incomplete']);
});

it('neither shows nor finds a secret in a raw line that an earlier release has kept', async () => {
  const server = await served(GO_LOG);
  const db = openLinesFile(server.linesPath);
  const times = { first: 1, last: 1, times: [1], ordinals: [0] };
  appendChunks(
    db,
    [{ writer: { name: 'peer0', kind: 'node' }, pass: 1, ...times, texts: [`api key: ${SECRET}`] }],
    1e6,
  );
  db.close();
  expect(await server.text('logs?search=api')).toContain('api key: (removed)');
  expect(JSON.parse(await server.text(`logs?search=${SECRET.slice(0, 3)}`))).toMatchObject({ items: [] });
});

/** Stores and loads an incident that has this quotation. Earlier releases wrote no mark `isRedacted`. */
function reloaded(quote: string, isRedacted?: true) {
  const incident = sampleIncident({ title: TEXTS.wrote({ message: { quote } }) });
  const { json } = encodeIncident({ incident, affected: [], related: [], derivedId: incident.id, createdAt: 0 });
  const row = isRedacted === true ? json : JSON.stringify({ ...JSON.parse(json), isRedacted });
  return decodeIncident(row)?.incident.title.values['message'];
}

it('redacts the quotations of an incident that an earlier release has stored, also shortened ones', () => {
  expect(reloaded(ERROR)).toEqual({ quote: expect.stringContaining(REDACTED) });
  expect(reloaded(`fetching…${SECRET.slice(4)}@repo failed`)).toEqual({ quote: 'fetching…(removed) failed' });
  expect(reloaded('fetching…connection refused', true)).toEqual({ quote: 'fetching…connection refused' });
});

it('redacts a notification that an earlier release has left in the outbox', async () => {
  const world = new PushWorld();
  world.respond = () => OUTAGE;
  world.set('build', { title: TEXTS.wrote({ message: { quote: ERROR } }) });
  const earlier = world.start();
  await world.run(10);
  world.end('build');
  await world.run(120);
  world.kill(earlier);
  world.incidents.clear();
  expect([...world.checkpoints.values()].join()).toContain(SECRET);

  world.respond = () => ({ isDelivered: true });
  world.start();
  await world.run(120);
  expect(JSON.stringify(world.received)).toContain(REDACTED);
  expect(JSON.stringify(world.received)).not.toContain(SECRET);
});
