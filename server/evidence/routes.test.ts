import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { exportEvidence } from '#evidence/export/exportEvidence.ts';
import { missingBlocks } from '#evidence/export/missingBlocks.ts';
import { verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { type RecordedEvidence, recordedEvidence } from '#test/kit/evidence/recordedEvidence.ts';
import { expectProblem } from '#test/kit/server/answers.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { EvidenceExport } from './evidenceExport.ts';
import type { Principal } from '../http/principal.ts';

const folder = temporaryFolder();
const txId = BlockView.fromBytes(realBlock(37)).envelopes[1]?.channelHeader.txId as string;
let recorded: RecordedEvidence;
let server: TestServer;
let principal: Principal;

beforeAll(async () => {
  recorded = await recordedEvidence('v3.1.5', folder.path);
  const { store, blocks, exporter } = recorded;
  const evidence: EvidenceExport = {
    async write(request, output) {
      const modules = { store: request.store, blocks, exporter, records: 'there are none' };
      await exportEvidence({ ftl: 'test', ...request }, modules, output);
    },
    missingBlocks: (request) => missingBlocks(request, { store: request.store, blocks }),
  };
  server = await testServer({ evidence, authorize: () => principal }, [], () => store);
});
afterAll(async () => {
  await server.stop();
  await recorded[Symbol.asyncDispose]();
  folder.remove();
});

const operator: Principal = { name: 'operator', role: 'operator', contents: true };

async function verified(query: string) {
  const response = await server.get(`/api/v1/evidence.zip?${query}`);
  expect([response.status, response.headers.get('content-type')]).toEqual([200, 'application/zip']);
  const path = join(folder.path, 'answer.zip');
  writeFileSync(path, Buffer.from(await response.arrayBuffer()));
  return verifyEvidence(path);
}

test('exports an evidence file for a transaction that verifies as correct', async () => {
  principal = operator;
  expect(await verified(`txId=${txId.slice(0, 12)}`)).toMatchObject({ result: 'correct', subject: { txId } });
});

test.each([
  ['Org1MSP', 'left_out'],
  ['Org2MSP', 'creator'],
])('exports only transactions of its own members to a user limited to %s', async (msp, code) => {
  principal = { ...operator, visibility: { organizations: [msp], channels: null } };
  const { result, statements } = await verified(`txId=${txId}`);
  expect(result).toBe('incomplete');
  const codes = statements.map((one) => one.code);
  expect(codes).toEqual(expect.arrayContaining(['reduced_block', code]));
  expect(codes.includes('creator')).toBe(code === 'creator');
});

test('states in the evidence for a time range which transactions are hidden from the user', async () => {
  principal = { ...operator, visibility: { organizations: ['Org2MSP'], channels: null } };
  const { statements } = await verified('from=2026-01-01T00:00:00Z');
  expect(statements).toContainEqual({
    verdict: 'missing',
    code: 'other_transactions',
    text: expect.stringContaining('may see only transactions in which Org2MSP took part. All other'),
  });
  const reduced = statements.filter(({ code }) => code === 'reduced_block').map(({ text }) => text);
  expect(reduced).toEqual([expect.stringMatching(/^Transactions were left out of \d+ blocks \(.*\) of mychannel, so/)]);
});

test.each([
  ['no subject', 'channel=mychannel', 400, 'invalid_request'],
  ['two subjects', `txId=${txId}&organization=Org1MSP`, 400, 'invalid_request'],
  ['an unknown transaction', `txId=${'0'.repeat(64)}`, 404, 'trace_not_found'],
  ['an unknown organisation', 'organization=Org9MSP', 404, 'trace_not_found'],
] as const)('rejects an evidence export with %s', async (_name, query, status, code) => {
  principal = operator;
  const response = await server.get(`/api/v1/evidence.zip?${query}`);
  expect(response.status).toBe(status);
  await expectProblem(response, status, code);
});

test('refuses evidence to anonymous readers and without the right to see contents, even if none are stored', async () => {
  expect(await recorded.store.hasContents()).toBe(false);
  for (const [isAnonymous, contents, status] of [
    [true, true, 403],
    [false, false, 403],
    [false, true, 200],
  ] as const) {
    principal = { name: 'reader', role: 'reader', isAnonymous, contents };
    expect((await server.get(`/api/v1/evidence.zip?txId=${txId}`)).status).toBe(status);
    expect((await server.get(`/api/v1/evidence/missing?txId=${txId}`)).status).toBe(status);
  }
});

test.each([
  [null, []],
  [37, ['block']],
  [0, ['configuration']],
])('lists the parts that an export would lack when the missing block is %s', async (absent, kinds) => {
  principal = operator;
  const block = recorded.blocks.block.bind(recorded.blocks);
  using _ = vi
    .spyOn(recorded.blocks, 'block')
    .mockImplementation((channel, number) => (number === absent ? Promise.resolve(null) : block(channel, number)));
  const response = await server.get(`/api/v1/evidence/missing?txId=${txId}`);
  expect(await response.json()).toMatchObject({ items: kinds.map((what) => ({ what })) });
});
