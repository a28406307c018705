import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TraceSpanReader } from '#app/opentelemetry/traceSpanReader.ts';
import { GOODS_TOOLS, goodsCalls, OPEN_GOODS, SHOWING_GOODS } from '#test/kit/markers/goodsCalls.ts';
import { markedNetwork } from '#test/kit/markers/markedNetwork.ts';
import { type Answer, markedServer, WATCHED_PEER } from '#test/kit/markers/markedServer.ts';
import { OF_ORG1, OF_ORG2, PAYEE } from '#test/kit/markers/markedTransactions.ts';
import { type Marker, MARKERS, OPEN_CHANNEL, SECRET, STRANGER_MARKERS } from '#test/kit/markers/markers.ts';
import { type Call, callsOf } from '#test/kit/server/everyCall.ts';
import { callTool, mcpOverHttp, requiredInput, TOOL_NAMES } from '#test/kit/server/mcpClient.ts';
import { until } from '#test/kit/server/monitoredServers.ts';
import { lockingOutClients } from '#test/kit/server/wholeConfig.ts';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { INCIDENT_KIND_NAMES } from '#diagnosis/basics/kinds.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { NODE_EVENT_KINDS } from '#trace/record/nodeEvents.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { NETWORK_FINDING_CODES } from '#diagnosis/configuration/kinds.ts';
import type { Principal } from '../http/principal.ts';
import { describeAsAlert } from '../monitoring/alerts/incidentAlerts.ts';
import { OPERATIONS } from '../operations.ts';

/** Calls every operation on a network with every kind of finding and incident, and searches the answers for markers of hidden things. */

const NETWORK = markedNetwork();
const HIDDEN_CHANNEL = `${MARKERS.channel}0`;
const WITH_ASSETS = [
  { channel: HIDDEN_CHANNEL, chaincode: MARKERS.chaincode },
  { channel: OPEN_CHANNEL, chaincode: 'basic' },
];
const UNLIMITED: Principal = { name: 'Ann', role: 'operator', contents: true, rawLogs: true };
const limited = (organizations: string[] | null, channels: string[] | null): Principal => ({
  ...UNLIMITED,
  visibility: { organizations, channels },
});
const ORG1 = limited(['Org1MSP'], null);
const WITHOUT_CONTENTS = { ...UNLIMITED, contents: false };

const WORDS = { ...MARKERS, ...STRANGER_MARKERS, secret: SECRET };
const ALL = Object.keys(MARKERS) as Marker[];
const OF_OTHER_ORGANISATION: Marker[] = [
  'nodeLog',
  'client',
  'function',
  'key',
  'error',
  'query',
  'span',
  'value',
  'openValue',
];
/** Each account with the markers that it must not see. */
const ACCOUNTS: [string, Principal, Marker[]][] = [
  ['of another organisation', ORG1, OF_OTHER_ORGANISATION],
  ['of the orderers', limited(['OrdererMSP'], null), [...OF_OTHER_ORGANISATION, 'org1Value']],
  // Org2 has valid transactions on the open channels.
  [
    'of other channels',
    limited(null, NETWORK.openChannels),
    ['channel', 'chaincode', 'channelLog', 'error', 'query', 'span', 'value'],
  ],
  ['without the right to see contents', WITHOUT_CONTENTS, ['value', 'org1Value', 'openValue']],
  ['with all limits', { ...limited(['Org1MSP'], NETWORK.openChannels), contents: false }, ALL],
];

/** Accounts and their audit trail are not part of a network. */
const SWEPT = OPERATIONS.filter(({ shows }) => shows !== 'accounts');

let server: Awaited<ReturnType<typeof markedServer>>;
let traces: readonly TraceSummary[];
let calls: Call[];
let unlimited: Answer[];

const get = (principal: Principal, path: string) =>
  server.ask(principal, { operation: '', method: 'GET', path: `/api/v1/${path}` });
const bodyOf = ({ text }: Answer) => JSON.parse(text.slice(text.indexOf('\n\n'))) as Record<string, unknown>;
const withFinding = (code: string, channel: string) =>
  traces.filter((one) => one.channel === channel && one.findings.some((finding) => finding.code === code));

/** All routes of assets share the search for a chaincode's channel, which is slow with this many channels. The overview covers it. */
function repeatsChannelSearch({ path }: Call): boolean {
  const isPlaced = WITH_ASSETS.some(({ channel }) => path.includes(`channel=${channel}`));
  return /\/assets\/(?!overview|accounts)/.test(path) && !isPlaced;
}

/** Each operation for each transaction, block, incident, key and client that it can be asked about. */
async function everyCall(): Promise<Call[]> {
  const { incidents } = await readIncidents(server.store);
  const { txId } = withFinding('mvcc_conflict', HIDDEN_CHANNEL)[0]!;
  const node = { msp: 'Org1MSP', name: WATCHED_PEER };
  const subjects = [
    {
      channel: HIDDEN_CHANNEL,
      chaincode: MARKERS.chaincode,
      key: MARKERS.key,
      identity: OF_ORG2.creator.id,
      organization: 'Org2MSP',
    },
    { channel: OPEN_CHANNEL, chaincode: 'basic', key: OF_ORG1.key, organization: 'Org1MSP' },
    { channel: `${MARKERS.channel}1` },
  ];
  // The transactions of a network's normal load are all alike, so they are grouped by kind.
  const byKind = Map.groupBy(traces, (one) =>
    [one.channel, one.state, one.creator, one.function, one.findings.map(({ code }) => code)].join(),
  );
  const isLoad = (channel: string) => traces.filter((one) => one.channel === channel).length > 70;
  const asked = [...byKind.values()].flatMap((alike) => (isLoad(alike[0]!.channel) ? alike.slice(0, 1) : alike));
  const ofTraces = asked.map((one) => ({ txId: one.txId, channel: one.channel, number: `${one.block?.number ?? 0}` }));
  const tried = {
    records: ['true'],
    text: ['marked', 'different results', 'range query'],
    search: ['state:failed'],
    prefix: ['m'],
    groupBy: ['function,creator,code', 'write,arg1,event,code'],
    column: ['function,creator,write,arg1,event'],
    by: ['function,organization,node,finding,stage'],
    state: ['ended'],
    view: ['findings', 'follow-up'],
    direction: ['sources'],
    range: ['all'],
    from: ['2026-01-01T00:00:00Z'],
    // Ask for a name close to the markers, because notices suggest the nearest known names.
    ...Object.fromEntries(['channel', 'chaincode', 'function', 'participant'].map((name) => [name, ['marked']])),
  };
  const subject = { type: 'finding', code: 'mvcc_conflict', channel: HIDDEN_CHANNEL, txId };
  const rule = { name: MARKERS.error, search: `function:${MARKERS.function}`, severity: 'info', includesPast: true };
  const added = await server.ask(UNLIMITED, {
    operation: '',
    method: 'POST',
    path: '/api/v1/rules',
    body: { ...rule, name: 'Old' },
  });
  const silence = { match: { channel: [HIDDEN_CHANNEL] }, duration: '1h', note: MARKERS.error };
  const silenced = await server.ask(UNLIMITED, {
    operation: '',
    method: 'POST',
    path: '/api/v1/silences',
    body: silence,
  });
  const items = [{ kind: 'identity', name: `${OF_ORG2.creator.id}2` }];
  const bodies: Readonly<Record<string, object>> = {
    addAcknowledgement: { subject, note: 'seen' },
    addFollowUp: { subject, note: 'seen' },
    addSilence: silence,
    endSilence: { id: bodyOf(silenced)['id'] },
    addRule: rule,
    preflight: lockingOutClients(HIDDEN_CHANNEL),
    removeRule: { id: bodyOf(added)['id'] },
    addRegisterItems: {
      items: [
        ...items,
        { kind: 'function', name: `${MARKERS.chaincode}.${MARKERS.function}` },
        { kind: 'organization', name: 'Org1MSP' },
        { kind: 'identity', name: 'Org1MSP/Ann' },
        { kind: 'chaincode', name: 'basic' },
        { kind: 'function', name: 'basic.Transfer' },
      ],
    },
    removeRegisterItems: { items, reason: 'left' },
  };
  const all = SWEPT.flatMap((operation) => {
    const [known, more] = /\{(txId|number)\}/.test(operation.path)
      ? [ofTraces, { records: tried.records }]
      : [operation.path.includes('{id}') ? incidents.map(({ id }) => ({ id })) : subjects, tried];
    return known
      .flatMap((one, n) =>
        callsOf(operation, {
          known: { ...node, txId, ...one },
          tried: n === 0 || known === ofTraces ? more : {},
        }),
      )
      .filter((call) => !repeatsChannelSearch(call))
      .map((call) => Object.assign(call, { body: bodies[operation.id] ?? call.body }));
  });
  for (const place of WITH_ASSETS) {
    const query = new URLSearchParams({ ...place, statement: PAYEE }).toString();
    all.push({ operation: 'exportEvidence', method: 'GET', path: `/api/v1/evidence.zip?${query}`, body: undefined });
  }
  all.push({
    operation: 'listAssetAccounts',
    method: 'GET',
    path: `/api/v1/assets/accounts?name=${PAYEE}`,
    body: undefined,
  });
  return [...new Map([...all, ...goodsCalls()].map((call) => [JSON.stringify(call), call])).values()];
}

async function sweep(principal: Principal, isWanted: (call: Call) => boolean): Promise<Answer[]> {
  const answers = [];
  for (const call of calls.filter(isWanted)) {
    answers.push(await server.ask(principal, call));
  }
  return answers;
}

/** The inputs of a tool that has none of its own in `sweepTools`. One that requires a chaincode is asked about a hidden and an open one. */
function usualInputs(tool: string): object[] {
  const input = requiredInput(tool, { key: MARKERS.key, account: PAYEE, direction: 'back' });
  return 'chaincode' in input ? WITH_ASSETS.map((place) => Object.assign({}, input, place)) : [input];
}

/** Calls each tool of `/mcp`, and asks for a transaction with each finding and an incident of each kind. */
async function sweepTools(principal: Principal): Promise<Answer[]> {
  const { incidents } = await readIncidents(server.store);
  const ofEachKind = new Map(
    incidents.map(({ kind, channel, id }) => [`${kind} ${channel === null}`, { id, limit: 50 }]),
  );
  const asked = new Set([
    ...FINDING_CODES.flatMap((code) => withFinding(code, OPEN_CHANNEL).slice(0, 1)),
    ...['mvcc_conflict', 'unindexed_query', 'endorsements_differ', 'endorsement_failed'].map(
      (code) => withFinding(code, HIDDEN_CHANNEL)[0]!,
    ),
  ]);
  const inputs: Readonly<Record<string, object[]>> = {
    list_incidents: [{ limit: 50 }, { channel: 'marked' }],
    get_incident: [...ofEachKind.values()],
    get_dashboard: ['worthALook', 'reliance', 'whoDidWhat'].map((part) => ({
      part,
      from: '2026-01-01T00:00:00Z',
      to: '2027-01-01T00:00:00Z',
      limit: 50,
    })),
    get_network: ['nodes', 'ledgers', 'leaders', 'certificates'].map((part) => ({ part, limit: 50 })),
    search_traces: [{ state: 'failed', limit: 50 }, { state: 'query' }, { q: 'marked' }, { q: 'function:marked' }],
    sum_traces: [{ groupBy: 'function,creator,code' }, { groupBy: 'write,arg1,code' }],
    get_trace: [...asked].map(({ txId, channel }) => ({ txId, channel })),
    get_statistics: ['function', 'organization', 'node'].map((by) => ({ by })),
    get_key_history: [
      { channel: HIDDEN_CHANNEL, chaincode: MARKERS.chaincode, key: MARKERS.key },
      { channel: OPEN_CHANNEL, chaincode: 'basic', key: OF_ORG1.key },
    ],
    ...GOODS_TOOLS,
    get_state: [
      { chaincode: MARKERS.chaincode },
      { channel: OPEN_CHANNEL, chaincode: 'basic' },
      ...GOODS_TOOLS.get_state,
    ],
    explain_error: [...asked].slice(-3).map(({ txId }) => ({ text: `transaction ${txId} failed` })),
  };
  await using client = await mcpOverHttp(`${server.url}/mcp`, { 'x-principal': JSON.stringify(principal) });
  const answers: Answer[] = [];
  for (const { name } of (await client.listTools()).tools) {
    for (const body of inputs[name] ?? usualInputs(name)) {
      const { text, isError, data } = await callTool(client, name, body);
      const call = { operation: name, method: 'POST', path: '/mcp', body };
      answers.push({ call, text, status: isError ? Number(data['status']) : 200 });
    }
  }
  return answers;
}

const isRead = ({ method }: Call) => method === 'GET';
/** This operation runs last, because it ends the findings about unexpected participants. */
const isLast = ({ operation }: Call) => operation === 'registerSeen';

/** Returns one location for each operation and marker. A response may repeat values from the request. */
function placesOf(answers: readonly Answer[], markers: readonly (keyof typeof WORDS)[]): Record<string, string> {
  return Object.fromEntries(
    answers.flatMap(({ call, text }) =>
      markers.flatMap((marker) => {
        const at = JSON.stringify(call).includes(WORDS[marker]) ? -1 : text.indexOf(WORDS[marker]);
        return at < 0 ? [] : [[`${call.operation} ${marker}`, text.slice(Math.max(0, at - 130), at + 30)]];
      }),
    ),
  );
}

async function serve(network: typeof NETWORK): Promise<void> {
  server = await markedServer(network);
  ({ traces } = await server.store.changes(0, { limit: 10_000 }));
  // Trigger a scrape, which turns the failed health check into an alert.
  await get(UNLIMITED, 'monitoring');
  await until(
    () => get(UNLIMITED, 'alerts'),
    ({ text }) => text.includes('FtlNodeUnhealthy'),
  );
  calls = await everyCall();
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
  const answers = (await sweepTools(UNLIMITED)).filter(({ status }) => status === 200);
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
  const answers = await sweepTools(principal);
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
    const answers = [...(await sweep(principal, (call) => wanted.has(call))), ...(await sweepTools(principal))];
    expect(placesOf(answers, [...ofStranger, 'channel', 'chaincode'])).toEqual({});
    expect(answers.some(({ call, status }) => call.operation === 'getIncident' && status === 200)).toBe(true);
    expect(answers.filter(({ status }) => status === 500)).toEqual([]);
  });
});
