import { afterAll, beforeEach, expect, it } from 'vitest';
import { CaseFile } from '#ledger/cases/answers.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { queryWithoutSought } from '../http/soughtContents.ts';
import { TraceList } from '../traces/schemas.ts';

const vectors = ['tradechannel', 'shippingchannel', 'pharma'].map((name) => `fabric-regulated/${name}.blocks.gz`);
const store = await importedVectors(
  vectors.map((name) => vectorPath(name)),
  [],
  ['*'],
);
let contents = true;
const server = await testServer({ authorize: () => ({ name: 'Ann', role: 'reader', contents }) }, [], () => store);
beforeEach(() => void (contents = true));
afterAll(async () => {
  await server.stop();
  await store.close();
});

const get = (path: string, query: Record<string, string>) =>
  server.get(`/api/v1/${path}?${new URLSearchParams(query).toString()}`);
const search = async (query: Record<string, string>) => TraceList.parse(await (await get('traces', query)).json());

async function fileOf(value: string, more: Record<string, string> = {}): Promise<CaseFile> {
  const file = CaseFile.parse(await (await get('case', { value, ...more })).json());
  return file.omissions.some(({ kind }) => kind === 'indexing') ? fileOf(value, more) : file;
}

it('lists the steps of a trade in four chaincodes and two channels, in order of time', async () => {
  const { items, total, omissions } = await fileOf('trade-1');
  expect([total, items.length, omissions]).toEqual([14, 14, []]);
  expect(new Set(items.map(({ chaincode }) => chaincode)).size).toBe(4);
  expect(items.map(({ time }) => time)).toEqual(items.map(({ time }) => time!).toSorted());
  expect(items[0]).toMatchObject({ function: 'requestTrade', signer: 'ImporterOrgMSP/ilse', code: 'VALID' });
  expect(items[0]!.occurrences).toContainEqual({ part: 'argument', name: '1', field: '' });
});

it('continues across channels where a page has ended', async () => {
  const first = await fileOf('trade-1', { limit: '6' });
  const second = await fileOf('trade-1', { cursor: first.next! });
  expect([...first.items, ...second.items]).toEqual((await fileOf('trade-1')).items);
  expect((await get('case', { value: 'trade-1', cursor: 'x' })).status).toBe(400);
});

it('lists what a person signed, by the name and by the identity', async () => {
  const { items } = await search({ participant: 'ImporterOrgMSP/ilse', limit: '1000' });
  const signed = items.map(({ txId }) => txId).toSorted();
  expect(signed.length).toBeGreaterThan(5);
  for (const value of ['ilse', 'ImporterOrgMSP/ilse']) {
    expect((await fileOf(value)).items.map(({ txId }) => txId).toSorted()).toEqual(signed);
  }
});

it('finds a composite key in the values that name it', async () => {
  const [{ occurrences } = { occurrences: [] }] = (await fileOf('MAN001')).items;
  const key = occurrences.find(({ name }) => name.startsWith(compositeKey('').slice(0, 6)))!.name;
  const places = (await fileOf(key)).items.flatMap((step) => step.occurrences);
  expect(places.filter(({ name, field }) => name !== key && field)).not.toHaveLength(0);
});

it('says what matched in each row of a search, and selects the same rows as without that', async () => {
  const [{ items }, plain] = [await search({ q: 'trade-1', matches: 'true' }), await search({ q: 'trade-1' })];
  expect(items.map(({ matches: _matches, ...row }) => row)).toEqual(plain.items);
  const partial = items.flatMap(({ matches = [] }) => matches.filter(({ isExact }) => !isExact));
  expect([items.length, partial.map(({ text }) => text)]).toEqual([17, ['trade-12', 'trade-12', 'trade-12']]);
});

it('finds the function of a contract by its own name, without a notice', async () => {
  const { items, notices } = await search({ q: 'function:retailDrug' });
  expect(items).not.toHaveLength(0);
  expect([items.filter((one) => !one.function?.endsWith(':retailDrug')), notices]).toEqual([[], undefined]);
  expect((await search({ function: 'Drug' })).items).toEqual([]);
  expect((await search({ q: 'retailDrug -function:retailDrug' })).items).toEqual([]);
});

it('gives an assistant the same steps', async () => {
  await using client = await mcpOverHttp(`${server.url}/mcp`);
  const { data } = await callTool(client, 'get_case', { value: 'trade-1' });
  expect(data).toMatchObject({ total: 14, items: { length: 14 }, link: `${server.url}/case?value=trade-1` });
});

it('needs the right to see contents, and keeps the value out of the log', async () => {
  contents = false;
  expect((await get('case', { value: 'trade-1' })).status).toBe(403);
  expect(queryWithoutSought('value=trade-1&case=trade-1', false)).not.toContain('trade');
});
