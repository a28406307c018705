import { readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { LineagePage, RecallPage } from './schemas.ts';

const store = await importedVectors(
  ['textile', 'spice'].map((name) => vectorPath(`fabric-workflows/${name}.blocks.gz`)),
  [],
  ['*'],
);
const server = await testServer(
  { authorize: () => ({ name: 'Ann', role: 'reader', contents: true }) },
  [],
  () => store,
);
afterAll(async () => {
  await server.stop();
  await store.close();
});

const QUESTIONS = JSON.parse(readFileSync(vectorPath('fabric-workflows/questions.json'), 'utf8')) as {
  id: string;
  answer: unknown;
}[];
const truth = (question: string) => QUESTIONS.find(({ id }) => id === question)!.answer;

const get = (path: string, chaincode: string, key: string, more: Record<string, string> = {}) =>
  server.get(`/api/v1/${path}?${new URLSearchParams({ chaincode, key, ...more }).toString()}`);

/** An export waits for the index, so the answer after it is complete on a slow machine too. */
async function complete(path: string, ...question: [chaincode: string, key: string, more?: Record<string, string>]) {
  await (await get('lineage.csv', question[0], question[1])).text();
  const answer: unknown = await (await get(path, ...question)).json();
  expect(answer).toMatchObject({ omissions: [], undecided: [] });
  return answer;
}

const lineageOf = async (chaincode: string, key: string, more: Record<string, string> = {}) =>
  LineagePage.parse(await complete('lineage', chaincode, key, more));
const recallOf = async (chaincode: string, key: string) =>
  RecallPage.parse(await complete('lineage/recall', chaincode, key));
const field = ({ fields }: { fields: [string, string][] }, name: string) => new Map(fields).get(name);

it('traces a shirt to its raw batches and their suppliers', async () => {
  const { madeFrom, links } = await lineageOf('textile', 'b-shirt2');
  const raw = madeFrom.filter(({ key }) => !links.some(({ to }) => to === key));
  expect(Object.fromEntries(raw.map((item) => [item.key, field(item, 'supplierID')]))).toEqual(truth('textile-origin'));
  expect(raw).toMatchObject(raw.map(() => ({ depth: 5, exists: false })));
});

it('lists the existing batches that contain a recalled one', async () => {
  const { items, deleted } = await recallOf('textile', 'b-cot3');
  expect(items.map(({ key }) => key).toSorted()).toEqual(truth('textile-recall'));
  expect(deleted).toBe(3);
  const stock = truth('textile-stock') as Record<string, unknown>;
  expect(items.map(({ holder, quantity }) => [holder?.account.id, Number(quantity?.amount)])).toEqual(
    items.map(({ key }) => stock[key]),
  );
});

it('gives the direct inputs with their quantities and their evidence', async () => {
  const { madeFrom, continues } = await lineageOf('textile', 'b-fab2', { depth: '1', direction: 'madeFrom' });
  expect(Object.fromEntries(madeFrom.map(({ key, link }) => [key, Number(link.quantity?.amount)]))).toEqual(
    truth('textile-inputs'),
  );
  const [{ txId }] = truth('textile-mass-balance') as [{ txId: string }];
  expect(madeFrom[1]).toMatchObject({ txId, link: { step: 'p-6', isRead: true, effect: 'deleted' } });
  expect(continues).toEqual(['b-yarn1', 'b-yarn2']);
});

it('finds the garment that contains conventional cotton', async () => {
  const garments = (await recallOf('textile', 'b-cot3')).items.filter((item) => field(item, 'batchType') === 'GARMENT');
  expect(garments.map(({ key }) => key)).toEqual(truth('textile-organic'));
});

it('says who bought the packets of a lot, and where a packet comes from', async () => {
  const { items } = await recallOf('spice', compositeKey('lot', ['L3']));
  expect(items.map(({ kind }) => kind)).toEqual(Array.from({ length: 16 }, () => 'packet'));
  const sold = items.filter((item) => field(item, 'status') === 'PURCHASED');
  expect(Object.fromEntries(sold.map((item) => [field(item, 'packetId'), item.holder?.account.id]))).toEqual(
    truth('spice-recall'),
  );
  const { madeFrom } = await lineageOf('spice', compositeKey('packet', ['L1-PKT-99']));
  expect(madeFrom.flatMap((lot) => [field(lot, 'lotId'), field(lot, 'farmerId')])).toEqual(truth('spice-origin'));
});

it('exports a recall list with the fields of its records, and names the choice', async () => {
  const csv = await (
    await get('lineage/recall.csv', 'textile', 'b-cot3', { holder: 'supplierID', quantity: 'quantity' })
  ).text();
  const [headings, ...rows] = csv.trim().split('\r\n');
  expect(headings).toContain('value.batchType');
  expect(rows.filter((row) => row.startsWith('wentInto,'))).toHaveLength(6);
  expect(rows[0]).toMatch(/^wentInto,b-cot3-leftover,b,1,true,farm-south,,supplierID,chosen,500,/);
  expect(rows[6]).toMatch(/^"Chosen fields: holder supplierID; quantity quantity",/);
});

it('exports a guessed holder and quantity only under the names of their fields', async () => {
  const [headings = [], row = []] = (await (await get('lineage/recall.csv', 'textile', 'b-cot3')).text())
    .split('\r\n')
    .map((line) => line.replaceAll('"', '').split(','));
  const cell = (name: string) => row[headings.indexOf(name)];
  expect(['holder', 'holder source', 'quantity'].map(cell)).toEqual(['', 'guessed', '']);
  expect(['holder', 'quantity'].map((role) => cell(`value.${cell(`${role} field`)}`))).toEqual(['Org1MSP:gin', '500']);
});

it('answers for an unknown key, and refuses too many fields', async () => {
  expect(await lineageOf('textile', 'nothing')).toMatchObject({ record: null, madeFrom: [], hasContents: true });
  expect((await get('lineage', 'textile', 'b-m1', { holder: 'a,'.repeat(51) })).status).toBe(400);
});

it('gives an assistant the recall list', async () => {
  await recallOf('textile', 'b-cot3');
  await using client = await mcpOverHttp(`${server.url}/mcp`);
  const { data } = await callTool(client, 'get_lineage', { chaincode: 'textile', key: 'b-cot3', recall: true });
  expect(data).toMatchObject({ items: { length: 6, 0: { key: 'b-cot3-leftover', evidence: { isRead: true } } } });
  expect(data).toMatchObject({
    items: { length: 6, 0: { holder: null, quantity: null } },
    guesses: [{ role: 'holder' }, { role: 'quantity' }],
  });
});
