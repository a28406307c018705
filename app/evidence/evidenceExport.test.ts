import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pino from 'pino';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { Principal } from '#server/http/principal.ts';
import { vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { type RecordedEvidence, recordedEvidence, testNode } from '#test/kit/evidence/recordedEvidence.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { evidenceExport } from './evidenceExport.ts';

/** The server's export as `ftl serve` configures it, for accounts that see only a part of the network. */

const folder = temporaryFolder();
const blocks = vendoredRecording('v3.1.5').blocks.map(({ bytes }) => BlockView.fromBytes(bytes));
const envelopes = blocks.flatMap((block) => block.envelopes).filter(isTransaction);
const startedBy = (msp: string) => envelopes.filter(({ creator }) => creator?.mspId === msp);
let recorded: RecordedEvidence;
let server: TestServer;
let principal: Principal;

beforeAll(async () => {
  const txId = startedBy('Org1MSP')[0]?.channelHeader.txId as string;
  recorded = await recordedEvidence('v3.1.5', folder.path, { signer: testNode(), txId });
  for (const { number, bytes } of blocks) {
    writeFileSync(join(folder.path, `mychannel_${number}.block`), bytes);
  }
  const flags = { store: `sqlite:${join(folder.path, 'ftl.db')}`, blocks: [join(folder.path, '*.block')] };
  const { options } = loadOptions({ flags, environment: {} });
  const evidence = evidenceExport(options, pino({ level: 'silent' }));
  server = await testServer({ evidence, authorize: () => principal }, [], () => recorded.store);
});
afterAll(async () => {
  await server.stop();
  await recorded[Symbol.asyncDispose]();
  folder.remove();
});

function isTransaction(envelope: EnvelopeView): boolean {
  return envelope.channelHeader.typeName === 'ENDORSER_TRANSACTION';
}

async function exported(query: string) {
  const response = await server.get(`/api/v1/evidence.zip?${query}`);
  expect(response.status, JSON.stringify(server.log.at(-1))).toBe(200);
  const path = join(folder.path, 'answer.zip');
  writeFileSync(path, Buffer.from(await response.arrayBuffer()));
  const { files, manifest } = new EvidenceFiles(await EvidenceFiles.read(path));
  return { files, manifest, verification: await verifyEvidence(path) };
}

/** The client, its certificate, and the function, arguments and keys. */
function contentsOf({ creator, transaction: { action } }: EnvelopeView): string[] {
  const keys = action.readWriteSet.namespaces.flatMap(({ reads, writes }) =>
    [...reads, ...writes].map(({ key }) => key),
  );
  return [
    creator?.commonName ?? '',
    creator?.pem?.slice(100, 300) ?? '',
    ...action.invocation.args.map((one) => Buffer.from(one).toString('latin1')),
    ...keys.map((key) => Buffer.from(key).toString('latin1')),
  ];
}

const limitedTo = (organizations: string[] | null, channels: string[] | null = null): Principal => ({
  name: 'ann',
  role: 'reader',
  contents: true,
  visibility: { organizations, channels },
});

test.each([
  ['a time range', () => 'from=2020-01-01T00:00:00Z'],
  ['another organisation', () => 'organization=Org2MSP&to=2030-01-01T00:00:00Z'],
  ['a transaction', () => `txId=${startedBy('Org1MSP')[0]?.channelHeader.txId}`],
])('leaks no client data of other organisations in the evidence file for %s', async (_name, query) => {
  principal = limitedTo(['Org1MSP']);
  const own = startedBy('Org1MSP').flatMap(contentsOf).join(' ');
  const secrets = startedBy('Org2MSP').flatMap(contentsOf);
  const hidden = [...new Set(secrets)].filter((one) => one.length > 4 && !own.includes(one));
  expect(hidden).toEqual(expect.arrayContaining(['User1@org2.example.com', 'Second', 'down1']));

  const { files, manifest, verification } = await exported(query());
  expect(verification.statements.filter(({ verdict }) => verdict === 'failed')).toEqual([]);
  const parts = manifest.parts.map(({ path, kind }) => {
    const bytes = files.get(path) as Buffer;
    const inBlock = kind === 'block' ? BlockView.fromBytes(bytes).envelopes.filter(({ bytes: all }) => all.length) : [];
    return { path, bytes, inBlock };
  });
  // Configuration blocks name all organisations, and who approved them.
  const others = parts.filter(({ inBlock }) => inBlock.every(isTransaction));
  const leaks = others.flatMap(({ path, bytes }) =>
    hidden.filter((one) => bytes.includes(one, 0, 'latin1')).map((one) => [path, one]),
  );
  expect(leaks).toEqual([]);
  const creators = others.flatMap(({ inBlock }) => inBlock.map(({ creator }) => creator?.mspId));
  expect(new Set(creators)).toEqual(new Set(['Org1MSP']));
});

test('exports blocks but no node records to a user limited to the channel', async () => {
  const txId = startedBy('Org1MSP')[0]?.channelHeader.txId;
  principal = limitedTo(null, ['mychannel']);
  const { manifest } = await exported(`txId=${txId}`);
  expect(manifest.missing.map(({ what }) => what)).toEqual(['records']);
  principal = limitedTo(null, ['other']);
  expect((await server.get(`/api/v1/evidence.zip?txId=${txId}`)).status).toBe(404);
});
