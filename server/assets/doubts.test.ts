import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { PeriodReport } from '#diagnosis/report/periodReport.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { LONG_NAMES, monthlyLedger } from '#test/kit/ledger/monthlyLedger.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const JANUARY = { from: '2026-01-01T00:00:00Z', to: '2026-02-01T00:00:00Z' };
const MARCH = { from: '2026-03-01T00:00:00Z', to: '2026-03-15T00:00:00Z' };
const DELETED = /^Cannot tell, because retention has deleted blocks/;

const stack = new AsyncDisposableStack();
let sound: TestServer;
let expired: TestServer;
let workflows: TestServer;

async function served(store: TraceStore): Promise<TestServer> {
  stack.defer(() => store.close());
  const server = await testServer({ authorize: () => ({ name: 'Ann', contents: true }) }, [], () => store);
  stack.defer(() => server.stop());
  // An export waits for the whole ledger, so no later answer depends on the speed of the machine.
  await sheetOf(server, 'month=2026-01');
  return server;
}

beforeAll(async () => {
  const { path } = stack.use(temporaryFolder());
  sound = await served(await monthlyLedger(join(path, 'sound.db')));
  expired = await served(await monthlyLedger(join(path, 'expired.db'), true));
  const blocks = ['bonds', 'paper', 'spice'].map((name) => vectorPath('fabric-workflows', `${name}.blocks.gz`));
  workflows = await served(await importedVectors(blocks, [], ['bonds', 'spice']));
});
afterAll(() => stack.disposeAsync());

async function answerOf(server: TestServer, tool: string, input: object) {
  await using client = await mcpOverHttp(`${server.url}/mcp`);
  return (await callTool(client, tool, input)).data;
}

const htmlOf = async (server: TestServer, query: string) =>
  (await server.get(`/api/v1/report.html?quotes=true&${query}`)).text();
/** The words of a report's last sheet. */
const sheetOf = async (server: TestServer, query: string) =>
  (await htmlOf(server, query))
    .split('class="doc-sheet"')
    .at(-1)!
    .replaceAll(/(?:<[^>]*>)+/g, ' ');

it.each([
  ['list_transfers', { type: 'burn' }],
  ['list_holders', { asset: 'other' }],
  ['get_statement', { account: 'cat', ...JANUARY }],
  ['follow_money', { account: 'dan', direction: 'forward' }],
  ['get_assets', { asset: 'other' }],
  ['get_assets', { part: 'patterns', ...JANUARY }],
  ['get_assets', { part: 'discrepancies' }],
])('tells an assistant that an empty %s of %o proves nothing, but only after retention', async (tool, input) => {
  const plain = await answerOf(sound, tool, { chaincode: 'app', ...input });
  expect(plain).toHaveProperty('lastBlock');
  expect(JSON.stringify(plain)).not.toMatch(/Cannot tell|uncertain|omissions/);
  expect((await answerOf(expired, tool, { chaincode: 'app', ...input }))['answer']).toMatch(DELETED);
});

it('tells an assistant which blocks a period has, and which figures are uncertain', async () => {
  expect(await answerOf(sound, 'list_transfers', { chaincode: 'app', ...MARCH, min: '7', max: '7' })).toMatchObject({
    period: 'blocks 4 to 5, by the clients’ clocks',
    mappingFit: expect.stringContaining('99 of the 99'),
    items: [{ time: expect.stringMatching(/^2026-01-31/), blockTime: expect.stringMatching(/^2026-03-12/) }],
  });
  expect(await answerOf(expired, 'get_assets', { chaincode: 'app', ...MARCH })).toMatchObject({
    figures: expect.stringContaining('a 0 means unknown'),
    discrepancies: expect.stringMatching(DELETED),
  });
  expect(await answerOf(sound, 'list_transfers', { chaincode: 'app', from: '2026-05-01T00:00:00Z' })).toMatchObject({
    answer: 'Cannot tell, because the collected ledger ends before this period.',
  });
});

it('lets an assistant tell two long names apart', async () => {
  const { items } = await answerOf(sound, 'list_holders', { chaincode: 'app' });
  const ids = (items as unknown as { account: { id: string } }[]).map(({ account }) => account.id);
  expect(new Set(ids.filter((id) => id.startsWith('W') && id.length < 40)).size).toBe(2);
});

it('reports a month with its blocks, and does not take a deleted or a later month for empty', async () => {
  const january = await sheetOf(sound, 'month=2026-01');
  expect(january).toMatch(
    /Transfers: 2 blocks 1 to 2, by the clients’ clocks .* 99 of the 99 .* app 1 2,900 10,000 0 10,000 /,
  );
  expect(january).not.toMatch(/\?|incomplete|unknown/);
  expect(await sheetOf(expired, 'month=2026-01')).toContain('Transfers: Cannot tell, because retention');
  expect(await sheetOf(expired, 'month=2026-03')).toMatch(/ app 96\? 1,247\? unknown unknown 10,000\? /);
  expect(await sheetOf(sound, 'month=2026-05')).toMatch(
    /Cannot tell, .* the collected ledger ends at 2026-03-21 12:00/,
  );
  expect(await sheetOf(expired, 'month=2026-01&language=zh')).toContain('无法判断，因为');
});

it('bounds long names in a report, and keeps them whole in its data', async () => {
  expect(new Set((await sheetOf(sound, 'month=2026-03')).match(/W{16}…M{6}#[\da-f]{6}/g)).size).toBe(2);
  expect(await sheetOf(sound, 'month=2026-03')).not.toContain('W'.repeat(17));
  expect(await htmlOf(sound, 'month=2026-03')).toContain(LONG_NAMES[1]);
  const { assets } = PeriodReport.parse(await (await sound.get('/api/v1/report?quotes=true&month=2026-03')).json());
  expect(assets!.chaincodes[0]!.volumes[0]!.flows.map(({ to }) => to)).toContain(`"${LONG_NAMES[1]}"`);
});

it('names the chaincodes whose assets FTL cannot read, in a report and to an assistant', async () => {
  const sheet = await sheetOf(workflows, 'from=2026-06&to=2027-03');
  const { omissions } = await answerOf(workflows, 'list_assets', {});
  for (const words of [sheet, String(omissions)]) {
    expect(words).toContain('cannot tell whether there are assets in bonds, because no mapping fits');
    expect(words).toContain('add a mapping on the page Assets, or to `assets` in ftl.yaml');
  }
  expect(sheet).toContain('assets in paper, because no contents are stored');
});
