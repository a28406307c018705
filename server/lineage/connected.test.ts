import { readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { compositeKey, keyParts } from '#trace/keys/keyParts.ts';
import { RecallPage } from './schemas.ts';

const store = await importedVectors([vectorPath('fabric-regulated/pharma.blocks.gz')], [], ['*']);
const server = await testServer(
  { authorize: () => ({ name: 'Ann', role: 'reader', contents: true }) },
  [],
  () => store,
);
afterAll(async () => {
  await server.stop();
  await store.close();
});

const QUESTIONS = JSON.parse(readFileSync(vectorPath('fabric-regulated/questions.json'), 'utf8')) as {
  id: string;
  answer: object;
}[];
const PACKS = Object.keys(QUESTIONS.find(({ id }) => id === 'pharma-recall-shipment')!.answer);
const KIND = 'org.pharma-network.pharmanet.shipment';
const SHIPMENT = { chaincode: 'pharmanet', key: compositeKey(KIND, ['DIST001', 'Amoxaren']), life: '1' };

const get = (path: string, more: Record<string, string> = {}) =>
  server.get(`/api/v1/lineage/${path}?${new URLSearchParams({ ...SHIPMENT, ...more }).toString()}`);
const csvRows = async (more?: Record<string, string>) =>
  (await (await get('recall.csv', more)).text()).trim().split('\r\n');

// An export waits for the index, so the later answers are complete on a slow machine too.
const [, ...NOTES] = await csvRows();

it('shows the six packs of a shipment as the first group', async () => {
  const { items, connected } = RecallPage.parse(await (await get('recall')).json());
  expect(items).toEqual([]);
  expect(connected.groups[0]!.records.map(({ key }) => keyParts(key)!.attributes.join(' '))).toEqual(PACKS);
});

it('marks a holder as a guess if it comes from a guessed asset mapping', async () => {
  const { connected } = RecallPage.parse(await (await get('recall')).json());
  expect(connected.groups[0]!.records[0]!.holder).toMatchObject({ field: 'owner', source: 'guessed' });
});

it('names the groups in an export, and gives their records rows only on request', async () => {
  expect(NOTES).toContainEqual(
    expect.stringMatching(/^"Also connected: 6 records named in the field \S+:assets: .*006/),
  );
  expect(NOTES.filter((row) => /^(?:connected|recalled),/.test(row))).toEqual([]);
  const added = await csvRows({ recalled: `${KIND}:assets/named` });
  expect(added.filter((row) => row.startsWith('recalled,'))).toHaveLength(6);
  const opened = await csvRows({ steps: '1' });
  expect(opened.filter((row) => /^connected,\S+\.drug\\/.test(row))).toHaveLength(6);
});

it('names a mistyped group in the answer and in an export', async () => {
  const choice = { recalled: `${KIND}:asets/named,${KIND}:assets/named`, notRecalled: `${KIND}:assets` };
  const { unknownGroups } = RecallPage.parse(await (await get('recall', choice)).json());
  expect(unknownGroups).toEqual([`${KIND}:asets/named`, `${KIND}:assets`]);
  expect(await csvRows(choice)).toContainEqual(expect.stringContaining(`has the ID ${KIND}:asets/named`));
});

it('gives an assistant the groups', async () => {
  await using client = await mcpOverHttp(`${server.url}/mcp`);
  const { data } = await callTool(client, 'get_lineage', { ...SHIPMENT, life: 1, recall: true });
  expect(data).toHaveProperty('connected.groups.0.items.length', PACKS.length);
});
