import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TraceSpanReader } from '#app/opentelemetry/traceSpanReader.ts';
import { GOODS_TOOLS, OPEN_GOODS, SHOWING_GOODS } from '#test/kit/markers/goodsCalls.ts';
import {
  ALL,
  limited,
  limitedAccounts,
  OF_OTHER_ORGANISATION,
  ORG1,
  UNLIMITED,
  WITHOUT_CONTENTS,
} from '#test/kit/markers/markedAccounts.ts';
import { type Answer, bodyOf, placesOf } from '#test/kit/markers/markedAnswers.ts';
import {
  HIDDEN_CHANNEL,
  isLast,
  isRead,
  markedCalls,
  SWEPT,
  sweepTools,
  tracesOf,
  tracesWith,
} from '#test/kit/markers/markedCalls.ts';
import { markedNetwork } from '#test/kit/markers/markedNetwork.ts';
import { type MarkedServer, markedServer } from '#test/kit/markers/markedServer.ts';
import { MARKERS, OPEN_CHANNEL, SECRET } from '#test/kit/markers/markers.ts';
import type { Call } from '#test/kit/server/everyCall.ts';
import { TOOL_NAMES } from '#test/kit/server/mcpClient.ts';
import { until } from '#test/kit/server/monitoredServers.ts';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { INCIDENT_KIND_NAMES } from '#diagnosis/basics/kinds.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { NODE_EVENT_KINDS } from '#trace/record/nodeEvents.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { NETWORK_FINDING_CODES } from '#diagnosis/configuration/kinds.ts';
import type { Principal } from '../http/principal.ts';
import { describeAsAlert } from '../monitoring/alerts/incidentAlerts.ts';

/** Calls every operation on a network with every kind of finding and incident, and searches the answers for markers of hidden things. */

const NETWORK = markedNetwork();
const ACCOUNTS = limitedAccounts(NETWORK.openChannels);
let server: MarkedServer;
let traces: readonly TraceSummary[];
let calls: Call[];
let unlimited: Answer[];

const get = (principal: Principal, path: string) =>
  server.ask(principal, { operation: '', method: 'GET', path: `/api/v1/${path}` });
const withFinding = (code: string, channel: string) => tracesWith(traces, code, channel);

async function sweep(principal: Principal, isWanted: (call: Call) => boolean): Promise<Answer[]> {
  const answers = [];
  for (const call of calls.filter(isWanted)) {
    answers.push(await server.ask(principal, call));
  }
  return answers;
}

async function serve(network: typeof NETWORK): Promise<void> {
  server = await markedServer(network);
  traces = await tracesOf(server);
  // Trigger a scrape, which turns the failed health check into an alert.
  await get(UNLIMITED, 'monitoring');
  await until(
    () => get(UNLIMITED, 'alerts'),
    ({ text }) => text.includes('FtlNodeUnhealthy'),
  );
  calls = await markedCalls(server);
}

beforeAll(async () => {
  await serve(NETWORK);
  // The unlimited account goes first, so that limited accounts encounter the decisions and caches that its calls leave behind.
  unlimited = [
    ...(await sweep(UNLIMITED, (call) => !isRead(call) && !isLast(call))),
    ...(await sweep(UNLIMITED, isRead)),
  ];
});
afterAll(() => server[Symbol.asyncDispose]());

it.each([OPEN_CHANNEL, HIDDEN_CHANNEL])('has a transaction with each kind of finding on the channel %s', (channel) => {
  expect(FINDING_CODES.filter((code) => withFinding(code, channel).length === 0)).toEqual([]);
});

it.each([
  ['getIncident', INCIDENT_KIND_NAMES],
  ['listNetworkFindings', NETWORK_FINDING_CODES],
  // A chaincode's last words are not an event of its peer.
  ['listNodes', NODE_EVENT_KINDS.filter((kind) => kind !== 'chaincode_last_words')],
])('shows an unlimited account every kind of incident, finding or node event in %s', (operation, kinds) => {
  const answers = unlimited.filter(({ call }) => call.operation === operation);
  expect(kinds.filter((kind) => !answers.some(({ text }) => new RegExp(`"(kind|code)":"${kind}"`).test(text)))).toEqual(
    [],
  );
});

it('shows an unlimited account clues with markers of channels, chaincodes and other organisations', () => {
  const answers = unlimited.filter(({ call }) => call.operation === 'getIncident');
  const clues = JSON.stringify(answers.map((answer) => bodyOf(answer)['clues']));
  const words = ['"type":"metric"', MARKERS.channel, MARKERS.chaincode, MARKERS.nodeLog];
  expect(words.filter((word) => !clues.includes(word))).toEqual([]);
});

it.each([
  ['observations', [MARKERS.channel]],
  ['candidates', [MARKERS.channel, MARKERS.error]],
])('shows an unlimited account %s with the markers %j', (field, words) => {
  const answers = unlimited.filter(({ call }) => call.operation === 'getIncident');
  const shown = JSON.stringify(answers.map((answer) => bodyOf(answer)[field]));
  expect(words.filter((word) => !shown.includes(word))).toEqual([]);
});

it('shows every marker to an unlimited account, and markers in each export and stream', () => {
  const seen = new Set(Object.keys(placesOf(unlimited, ALL)).flatMap((place) => place.split(' ')));
  const outputs = ['live', 'preflight', ...SWEPT.map(({ id }) => id).filter((id) => id.startsWith('export'))];
  expect([...ALL, ...outputs].filter((name) => !seen.has(name))).toEqual([]);
});

it('shows an unlimited account the payers of both organisations in the answers about assets', () => {
  const places = Object.keys(placesOf(unlimited, ALL));
  const operations = ['listTransfers', 'exportTransfers', 'listHolders', 'getStatement', 'getFlows', 'getReport'];
  const expected = operations.flatMap((name) => [`${name} value`, `${name} org1Value`]);
  expect(
    [...expected, 'listAssets channel', 'listAssetAccounts channel'].filter((one) => !places.includes(one)),
  ).toEqual([]);
  const files = unlimited.filter(({ call }) => call.path.includes('statement='));
  expect(files.map(({ text }) => text.includes('closing balance'))).toEqual([true, true]);
});

it('shows an unlimited account the values of another organisation in each answer about goods, on both channels', () => {
  const places = Object.keys(placesOf(unlimited, ALL));
  const expected = SHOWING_GOODS.flatMap((name) => [`${name} value`, `${name} openValue`]);
  expect(expected.filter((one) => !places.includes(one))).toEqual([]);
  const ofProtobuf = unlimited.filter(
    ({ call }) => call.path.includes(OPEN_GOODS.channel) && /f2|seal/.test(call.path),
  );
  expect(ofProtobuf.map(({ text }) => text.includes(`${MARKERS.openValue} seal`))).toEqual([
    true,
    true,
    true,
    true,
    true,
  ]);
});

it('shows an organisation its own part of the goods, so that the absence of markers is not a refusal', async () => {
  const answers = await sweep(ORG1, (call) => isRead(call) && call.path.includes(OPEN_GOODS.channel));
  // Only Org2 has written this key.
  expect(answers.filter(({ call, status }) => status !== (call.path.includes('seal-2') ? 404 : 200))).toEqual([]);
  expect(placesOf(answers, OF_OTHER_ORGANISATION)).toEqual({});
  const own = ['listRecordChanges', 'getLifeCycle', 'getLineage', 'getRecallList', 'previewMapping'];
  expect(Object.keys(placesOf(answers, ['org1Value']))).toEqual(
    expect.arrayContaining(own.map((name) => `${name} org1Value`)),
  );
});

it('shows no secret even to an unlimited account, although the store has them, as after an upgrade', async () => {
  expect(JSON.stringify(await server.store.exportRecords(null))).toContain(SECRET);
  expect(placesOf(unlimited, ['secret'])).toEqual({});
  const quoting = unlimited.filter(({ text }) => text.includes('build:(removed)@')).map(({ call }) => call.operation);
  expect([...new Set(quoting)]).toEqual(
    expect.arrayContaining([
      'getStatus',
      'getInbox',
      'getIncident',
      'listNodes',
      'getTrace',
      'listRecords',
      'listSpans',
    ]),
  );
});

it('finds errors by their words, but not by a secret', async () => {
  expect(bodyOf(await get(UNLIMITED, 'error-messages?text=build:'))['items']).not.toHaveLength(0);
  for (const route of ['error-messages', 'traces']) {
    expect(bodyOf(await get(UNLIMITED, `${route}?text=${SECRET.slice(0, 4)}`))['items']).toHaveLength(0);
  }
});

it('keeps secrets out of notifications and OTLP', async () => {
  const { incidents } = await readIncidents(server.store);
  const reader = new TraceSpanReader(server.store, { network: null, publicUrl: null });
  const read = await reader.read(withFinding('endorsement_failed', HIDDEN_CHANNEL)[0]!);
  const spans = read?.spans.map(({ attributes, events, status }) => [attributes, events, status]);
  for (const sent of [JSON.stringify(incidents.map((one) => describeAsAlert(one))), JSON.stringify(spans)]) {
    expect(sent).toContain('build:(removed)@');
    expect(sent).not.toContain(SECRET);
  }
});

it.each(ACCOUNTS)('shows no hidden marker to an account %s', async (_, principal, hidden) => {
  const answers = await sweep(principal, isRead);
  expect(placesOf(answers, [...hidden, 'secret'])).toEqual({});
  expect(answers.filter(({ status }) => status === 500)).toEqual([]);
  expect(answers.some(({ call, status }) => call.operation === 'getTrace' && status === 200)).toBe(true);
});

it('shows markers to an unlimited account at /mcp, where every tool succeeds', async () => {
  const answers = (await sweepTools(server, UNLIMITED)).filter(({ status }) => status === 200);
  expect(new Set(answers.map(({ call }) => call.operation))).toEqual(new Set(TOOL_NAMES));
  const seen = new Set(Object.keys(placesOf(answers, ALL)).flatMap((place) => place.split(' ')));
  expect(placesOf(answers, ['secret'])).toEqual({});
  const places = Object.keys(placesOf(answers, ALL));
  const ofGoods = Object.keys(GOODS_TOOLS).flatMap((name) => [`${name} value`, `${name} openValue`]);
  expect(ofGoods.filter((one) => !places.includes(one))).toEqual([]);
  // No tool returns the spans of applications.
  expect(ALL.filter((marker) => marker !== 'span' && !seen.has(marker))).toEqual([]);
});

it.each(ACCOUNTS)('shows no hidden marker at /mcp to an account %s', async (_, principal, hidden) => {
  const answers = await sweepTools(server, principal);
  expect(placesOf(answers, [...hidden, 'secret'])).toEqual({});
  expect(answers.filter(({ status }) => status === 500)).toEqual([]);
  expect(answers.filter(({ call, status }) => call.operation === 'get_network' && status !== 200)).toEqual([]);
  expect(answers.some(({ call, status }) => call.operation === 'get_trace' && status === 200)).toBe(true);
});

it.each([
  `traces?text=${MARKERS.key}`,
  `traces?key=${MARKERS.key}`,
  `traces?text=${MARKERS.client}`,
  `traces?function=${MARKERS.function}`,
  `traces?q=key:${MARKERS.key} OR fn:${MARKERS.function}`,
  `traces?q=NOT (NOT ${MARKERS.client} AND NOT key:${MARKERS.key})`,
  'traces?isPurge=true&startedBy=Org2MSP',
  `keys?prefix=${MARKERS.key}`,
  `error-messages?text=${MARKERS.key}`,
  `traces?q=write.f1:"${MARKERS.openValue} seal"`,
  `state?chaincode=${OPEN_GOODS.chaincode}&q=f1:"${MARKERS.openValue} seal"`,
  `state/changes?chaincode=${OPEN_GOODS.chaincode}&q=before:${MARKERS.openValue}`,
  `state/changes?chaincode=${OPEN_GOODS.chaincode}&q=NOT before.owner!=${MARKERS.openValue}`,
  `lineage/recall?chaincode=${OPEN_GOODS.chaincode}&key=${MARKERS.key}-3&madeFrom=input`,
])('does not let another organisation confirm a guessed hidden value with %s', async (path) => {
  expect(bodyOf(await get(UNLIMITED, path))['items']).not.toHaveLength(0);
  expect(bodyOf(await get(ORG1, path))['items']).toHaveLength(0);
});

it('does not let another organisation confirm a guessed hidden value with a question about tables', async () => {
  const from = { ...OPEN_GOODS, of: 'versions', name: 'lot' };
  for (const column of ['owner', 'before.owner']) {
    const path = `query?question=${JSON.stringify({ from, where: [{ column, is: 'equals', value: MARKERS.openValue }] })}`;
    expect(bodyOf(await get(UNLIMITED, path))['count']).toBeGreaterThan(0);
    expect(bodyOf(await get(ORG1, path))['count']).toBe(0);
  }
});

it('shows the key of differing endorsements, but shows the values only to users with the right to see contents', async () => {
  const path = `traces/${withFinding('endorsements_differ', OPEN_CHANNEL)[0]!.txId}`;
  expect((await get(ORG1, path)).text).toContain(`wrote “${MARKERS.org1Value}2” for key asset`);
  const answer = await get(WITHOUT_CONTENTS, path);
  expect(answer.text).toContain('wrote “(hidden)” for key asset');
  expect(bodyOf(answer)['hidden']).toEqual(['endorsementDifferences']);
});

it('keeps the values of differing endorsements out of OTLP', async () => {
  const reader = new TraceSpanReader(server.store, { network: null, publicUrl: null });
  const read = await reader.read(withFinding('endorsements_differ', OPEN_CHANNEL)[0]!);
  const sent = JSON.stringify(read?.spans.map(({ attributes, events, status }) => [attributes, events, status]));
  expect(sent).toContain('for key asset');
  expect(sent).not.toContain(MARKERS.org1Value);
});

/** Saving answers with the account's whole list, so a question that it has saved would return with the answer to its next request. */
async function removeOwnQuestion(principal: Principal, saved: Answer): Promise<Answer> {
  const { id } = (bodyOf(saved)['items'] as { id: string }[]).at(-1)!;
  const path = '/api/v1/saved-questions/removals';
  return server.ask(principal, { operation: 'removeSavedQuestion', method: 'POST', path, body: { id } });
}

// These come last, because an account may read the markers that it has written.
it.each(ACCOUNTS)(
  'shows no hidden marker in the responses to write requests of an account %s',
  async (_, principal, hidden) => {
    const answers: Answer[] = [];
    for (const call of calls.filter((one) => !isRead(one))) {
      const answer = await server.ask(principal, call);
      answers.push(answer);
      if (call.operation === 'saveQuestion' && answer.status < 300) {
        answers.push(await removeOwnQuestion(principal, answer));
      }
    }
    expect(placesOf(answers, hidden)).toEqual({});
  },
);

it('calls every operation in a way that succeeds for an unlimited account', async () => {
  const answers = [...unlimited, ...(await sweep(UNLIMITED, isLast))];
  const succeeded = new Set(answers.filter(({ status }) => status < 300).map(({ call }) => call.operation));
  expect(SWEPT.map(({ id }) => id).filter((id) => !succeeded.has(id))).toEqual([]);
});

describe('with an organisation that is only on hidden channels', () => {
  const network = markedNetwork('stranger');
  const ofStranger = ['organization', 'peer', 'address'] as const;
  let wanted: ReadonlySet<Call>;

  beforeAll(async () => {
    await server[Symbol.asyncDispose]();
    await serve(network);
    // The sweeps above show that nothing on a hidden channel is revealed. These tests cover data that belongs to no channel.
    const { incidents } = await readIncidents(server.store);
    const ids = incidents.flatMap(({ id, channel }) => (channel === null ? id : []));
    const byOperation = Map.groupBy(calls.filter(isRead), ({ operation }) => operation);
    wanted = new Set([
      ...byOperation.values().flatMap((all) => all.filter(({ path }, n) => n < 2 || /[?&](?:from|range)=/.test(path))),
      ...byOperation.get('getIncident')!.filter(({ path }) => ids.some((id) => path.includes(id))),
    ]);
  });

  it('shows the organisation and its peers to an unlimited account', async () => {
    const answers = await sweep(UNLIMITED, ({ operation }) => operation === 'listNodes');
    expect(Object.keys(placesOf(answers, ofStranger))).toHaveLength(ofStranger.length);
  });

  it.each([
    ['of other channels', null],
    ['of other channels and organisations', ['Org1MSP', 'OrdererMSP']],
  ])('hides an organisation that is only on hidden channels from an account %s', async (_, organizations) => {
    const principal = limited(organizations, network.openChannels);
    const answers = [...(await sweep(principal, (call) => wanted.has(call))), ...(await sweepTools(server, principal))];
    expect(placesOf(answers, [...ofStranger, 'channel', 'chaincode'])).toEqual({});
    expect(answers.some(({ call, status }) => call.operation === 'getIncident' && status === 200)).toBe(true);
    expect(answers.filter(({ status }) => status === 500)).toEqual([]);
  });
});
