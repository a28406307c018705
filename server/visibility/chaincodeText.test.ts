import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { TraceSpanReader } from '#app/opentelemetry/traceSpanReader.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { P2, peer, record, START, txIdOf } from '#store/conformance/exampleRecords.ts';
import { incidentWithoutChaincodeText } from '#store/visible/hideChaincodeText.ts';
import { AlertWebhook } from '#test/kit/monitoring/alertWebhook.ts';
import { CHANNEL, ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { callTool, mcpOverHttp, requiredInput, TOOL_NAMES } from '#test/kit/server/mcpClient.ts';
import { CHAINCODE_TEXT, GUESSED_WORDS, REFUSED_CALLS, refusedCalls } from '#test/kit/server/refusedCalls.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import type { Trace } from '#trace/trace.ts';
import type { Principal } from '../http/principal.ts';

const HOLDER: Principal = { name: 'ann', role: 'operator', contents: true };
const WITHOUT_RIGHT: Principal = { name: 'ben', role: 'operator' };
const OF_STARTER: Principal = { ...WITHOUT_RIGHT, visibility: { organizations: ['Org2MSP'], channels: null } };
const OF_PEER = txIdOf('beef');
const PEER_ERROR = 'make sure the chaincode other has been successfully defined on channel mychannel';

let principal = HOLDER;
let server: TestServer;
beforeAll(async () => {
  const about = { ms: 9000, node: P2, channel: CHANNEL, tx_id: OF_PEER, receiver: peer(P2) };
  server = await testServer({ authorize: () => principal }, [
    ...ledgerWithContents([{ writes: { car: {} } }]),
    record({ ...about, point: 'endorse.response', status: 500, error: PEER_ERROR }),
    ...refusedCalls(10_000),
  ]);
});
afterAll(() => server.stop());

async function textAt(user: Principal, path: string): Promise<string> {
  principal = user;
  return (await server.get(`/api/v1/${path}`)).text();
}

it.each(REFUSED_CALLS)('says that the call %s was refused, and with which status, but not why', async (txId) => {
  const path = `traces/${txId}?records=true`;
  expect(await textAt(HOLDER, path)).toMatch(CHAINCODE_TEXT);
  for (const user of [WITHOUT_RIGHT, OF_STARTER]) {
    const text = await textAt(user, path);
    expect(text).not.toMatch(CHAINCODE_TEXT);
    const { findings, hidden } = JSON.parse(text) as Trace;
    expect(hidden).toContain('errors');
    expect(findings[0]?.message).toMatch(/rejected the proposal with status 500: .*\(hidden\)/s);
  }
});

it('still says that the chaincode itself returned the error', async () => {
  expect(await textAt(WITHOUT_RIGHT, `traces/${REFUSED_CALLS[2]}`)).toContain('returned its own error message');
});

it("shows a peer's own error without the right", async () => {
  const text = await textAt(WITHOUT_RIGHT, `traces/${OF_PEER}`);
  expect(text).toContain(PEER_ERROR);
  expect(text).toBe(await textAt(HOLDER, `traces/${OF_PEER}`));
});

it('does not confirm guessed words of an error', async () => {
  const path = `error-messages?text=${GUESSED_WORDS}`;
  expect(JSON.parse(await textAt(HOLDER, path)).items).not.toEqual([]);
  expect(JSON.parse(await textAt(WITHOUT_RIGHT, path)).items).toEqual([]);
});

it('keeps the text out of the answers of all MCP tools', async () => {
  const { incidents } = await readIncidents(server.store);
  const quoting = async (user: Principal) => {
    principal = user;
    await using client = await mcpOverHttp(`${server.url}/mcp`);
    const calls = [
      ...TOOL_NAMES.map(
        (name) => [name, requiredInput(name, { txId: REFUSED_CALLS[0], text: GUESSED_WORDS })] as const,
      ),
      ...incidents.map(({ id }) => ['get_incident', { id }] as const),
    ];
    const names = new Set<string>();
    for (const [name, input] of calls) {
      if (CHAINCODE_TEXT.test(JSON.stringify(await client.callTool({ name, arguments: input })))) {
        names.add(name);
      }
    }
    expect((await callTool(client, 'get_trace', { txId: REFUSED_CALLS[0] })).isError).toBe(false);
    return [...names];
  };
  expect(await quoting(HOLDER)).toEqual(expect.arrayContaining(['get_trace', 'get_incident']));
  expect(await quoting(WITHOUT_RIGHT)).toEqual([]);
});

it('keeps the text out of notifications', async () => {
  await using webhook = await AlertWebhook.start();
  const push = { urls: [webhook.url], format: 'webhook', network: null, pageUrl: '' } as const;
  const notifying = await testServer({ monitoring: { push } }, refusedCalls(Date.now() - START - 100_000, ['goPeer']));
  onTestFinished(() => notifying.stop());
  // An incident from before the server's start is sent only when a collector has caught up.
  const since = Date.now();
  const beat = async () => {
    await notifying.store.append([], new Map([[`${HEARTBEAT_PREFIX}a`, JSON.stringify({ since, until: Date.now() })]]));
    return JSON.stringify(webhook.told);
  };
  await expect.poll(beat, { interval: 500 }).toContain('(hidden)');
  expect(JSON.stringify(webhook.told)).not.toMatch(CHAINCODE_TEXT);
});

it('keeps the text out of exported spans', async () => {
  const reader = new TraceSpanReader(server.store, { network: null, publicUrl: null });
  for (const txId of REFUSED_CALLS) {
    const read = await reader.read({ channel: CHANNEL, txId });
    const sent = JSON.stringify(read?.spans.map(({ attributes, events, status }) => [attributes, events, status]));
    expect(sent).toContain('(hidden)');
    expect(sent).not.toMatch(CHAINCODE_TEXT);
  }
});

it("shows a grouped error only if it is known to be a node's, which earlier releases did not store", async () => {
  const [incident] = (await readIncidents(server.store)).incidents;
  const group = { at: incident!.from, node: null, records: [], count: 1, stage: 'endorse', error: 'no' } as const;
  const errors = [{ ...group, isOfNode: true }, { ...group, stage: 'order' }, group] as const;
  const shown = incidentWithoutChaincodeText({ ...incident!, errors });
  expect(shown.errors?.map(({ error }) => error)).toEqual(['no', 'no', '(hidden)']);
});
