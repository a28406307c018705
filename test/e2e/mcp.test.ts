import { join } from 'node:path';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Operation } from '#server/http/operation.ts';
import { ASSET_TOOLS } from '#server/mcp/assetTools.ts';
import { TOOLS } from '#server/mcp/mcpServer.ts';
import type { Tool } from '#server/mcp/tool.ts';
import { BIN, runFtl } from '#test/kit/processes/ftlProcess.ts';
import { importInto, storeIn } from '#test/kit/processes/importedStore.ts';
import { type ServingFtl, spawnServing } from '#test/kit/processes/servingFtl.ts';
import { callTool, mcpClient, mcpOverHttp, requiredInput, TOOL_NAMES } from '#test/kit/server/mcpClient.ts';
import { SHIPPED_RECORDING } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const folder = temporaryFolder();
const STORE = ['--store', storeIn(folder.path)];
const NO_ASSETS = { detail: expect.stringContaining('--contents basic') };
const TABLE = { chaincode: 'basic', of: 'calls', name: 'TransferAsset' };
const NO_TABLE = { detail: expect.stringMatching(/no such table.*contents/) };
const WITHOUT_TABLES: Readonly<Record<string, object>> = {
  list_tables: { items: [], message: expect.stringContaining('--contents') },
  get_case: { items: [], omissions: [{ kind: 'contents' }] },
  get_related_records: { isComplete: false, unsearched: [{ reason: 'contents', places: ['mychannel'] }] },
  describe_table: NO_TABLE,
  query_tables: NO_TABLE,
};
let ftl: ServingFtl;
let url: string;

beforeAll(async () => {
  await importInto(folder.path, [join(SHIPPED_RECORDING, 'logs'), join(SHIPPED_RECORDING, 'blocks')]);
  ftl = spawnServing(['serve', ...STORE], { cwd: folder.path });
  url = await ftl.url;
});
afterAll(async () => {
  await ftl.end();
  folder.remove();
});

/** Whether the tool asks an operation that shows only contents. Its call ends at the first question. */
async function needsContents({ inputSchema, answer }: Tool, input: object): Promise<boolean> {
  const asked: Operation[] = [];
  const stop = (operation: Operation) => {
    asked.push(operation);
    return Promise.reject(new Error('stopped'));
  };
  await expect(answer(inputSchema.parse(input), stop)).rejects.toThrow('stopped');
  return asked.some(({ shows }) => shows === 'onlyContents');
}

it.each([
  ['stdio', 'legacy'],
  ['stdio', 'auto'],
  ['HTTP', 'legacy'],
  ['HTTP', 'auto'],
] as const)('answers every tool for the official client over %s with %s negotiation', async (transport, mode) => {
  const args = [BIN, 'mcp', ...STORE, '--public-url', url];
  await using client = await (transport === 'HTTP'
    ? mcpOverHttp(`${url}/mcp`, {}, mode)
    : mcpClient(new StdioClientTransport({ command: process.execPath, args, cwd: folder.path }), mode));
  const { tools } = await client.listTools();
  expect(tools.map(({ name, annotations }) => [name, annotations?.readOnlyHint])).toEqual(
    TOOL_NAMES.map((name) => [name, true]),
  );
  const ask = async (name: string, input?: object) => {
    const { text, isError, data } = await callTool(client, name, input);
    expect(isError, text).toBe(false);
    expect(text.length, name).toBeLessThan(10_000);
    expect(data['link']).toContain(`${url}/`);
    return data;
  };

  const { state, headline } = (await (await fetch(`${url}/api/v1/status`)).json()) as Record<string, string>;
  expect(await ask('get_status')).toMatchObject({ state, headline });
  const { id, certainty } = (await ask('list_incidents', { open: false })).items[0]!;
  expect(certainty).toMatch(/established|suspected|unknown/);
  expect(await ask('get_incident', { id })).toMatchObject({ certainty, link: `${url}/incidents/${String(id)}` });

  const conflicts = await ask('search_traces', { q: 'code:MVCC_READ_CONFLICT' });
  const { txId, creator } = conflicts.items[0]!;
  const { count } = conflicts['total'] as { count: number };
  expect(await ask('get_trace', { txId })).toMatchObject({ state: 'invalid', creator });
  expect(await ask('sum_traces', { q: 'code:MVCC_READ_CONFLICT', groupBy: 'code' })).toMatchObject({ counted: count });
  expect(await ask('get_statistics')).toMatchObject({ outcomes: { MVCC_READ_CONFLICT: count } });
  expect(await ask('explain_error', { text: `${String(txId)}: no Raft leader` })).toMatchObject({
    causes: [{ id: 'no_raft_leader' }],
    traces: [{ txId }],
  });

  expect((await ask('get_key_history', { chaincode: 'basic', key: 'item22' })).items).not.toHaveLength(0);
  for (const part of ['ledgers', 'leaders', 'certificates']) {
    expect((await ask('get_network', { part })).items).not.toHaveLength(0);
  }
  for (const name of ['search_traces', 'list_changes', 'get_network']) {
    const [first, both] = await Promise.all([ask(name, { limit: 1 }), ask(name, { limit: 2 })]);
    const second = await ask(name, { limit: 1, cursor: first['next'] });
    expect([...first.items, ...second.items]).toEqual(both.items);
  }

  const period = { from: '2026-11-01T00:00:00Z', to: '2026-12-01T00:00:00Z' };
  expect(JSON.stringify((await ask('get_dashboard', period)).items)).toContain('Org3MSP');
  expect((await ask('get_dashboard', { ...period, part: 'reliance' }))['answers']).toHaveLength(4);

  const known = {
    ...period,
    id,
    txId,
    ...TABLE,
    question: { from: TABLE },
    key: 'item22',
    account: 'Tom',
    value: 'Tom',
    direction: 'back',
    text: 'no Raft leader',
  };
  for (const [name, tool] of Object.entries(TOOLS)) {
    const input = requiredInput(name, known);
    if (!(await needsContents(tool, input))) {
      await ask(name, input);
      continue;
    }
    // This store has no contents. server/assets/routes.test.ts checks the answers about assets.
    const withRight = name in ASSET_TOOLS && 'chaincode' in input ? NO_ASSETS : { hasContents: false };
    expect((await callTool(client, name, input)).data, name).toMatchObject(
      transport === 'stdio' ? { code: 'forbidden' } : (WITHOUT_TABLES[name] ?? withRight),
    );
  }
  // Only the command needs --show-contents, because the server has no accounts.
  expect((await callTool(client, 'search_traces', { q: 'content:Tom' })).isError).toBe(transport === 'stdio');
});

it('ends without output when its input ends, and fails at once without a store', async () => {
  expect(await runFtl(['mcp', ...STORE], { input: '' })).toMatchObject({ status: 0, stdout: '' });
  const missing = await runFtl(['mcp', '--store', 'sqlite:none.db'], { cwd: folder.path });
  expect(missing).toMatchObject({ status: 1, stdout: '' });
  expect(missing.stderr).toContain('none.db');
});
