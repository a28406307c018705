import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { Principal } from '#server/http/principal.ts';
import { OPERATIONS } from '#server/operations.ts';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { type Call, callsOf } from '../server/everyCall.ts';
import { callTool, mcpOverHttp, requiredInput } from '../server/mcpClient.ts';
import { lockingOutClients } from '../server/wholeConfig.ts';
import { GOODS_TOOLS, goodsCalls } from './goodsCalls.ts';
import { UNLIMITED } from './markedAccounts.ts';
import { type Answer, bodyOf } from './markedAnswers.ts';
import { type MarkedServer, WATCHED_PEER } from './markedServer.ts';
import { OF_ORG1, OF_ORG2, PAYEE } from './markedTransactions.ts';
import { MARKERS, OPEN_CHANNEL } from './markers.ts';

export const HIDDEN_CHANNEL = `${MARKERS.channel}0`;
const WITH_ASSETS = [
  { channel: HIDDEN_CHANNEL, chaincode: MARKERS.chaincode },
  { channel: OPEN_CHANNEL, chaincode: 'basic' },
];

/** Accounts and their audit trail are not part of a network. */
export const SWEPT = OPERATIONS.filter(({ shows }) => shows !== 'accounts');

export const isRead = ({ method }: Call) => method === 'GET';
/** This operation runs last, because it ends the findings about unexpected participants. */
export const isLast = ({ operation }: Call) => operation === 'registerSeen';

export const tracesOf = async ({ store }: MarkedServer) => (await store.changes(0, { limit: 10_000 })).traces;

export const tracesWith = (traces: readonly TraceSummary[], code: string, channel: string) =>
  traces.filter((one) => one.channel === channel && one.findings.some((finding) => finding.code === code));

/** All routes of assets share the search for a chaincode's channel, which is slow with this many channels. The overview covers it. */
function repeatsChannelSearch({ path }: Call): boolean {
  const isPlaced = WITH_ASSETS.some(({ channel }) => path.includes(`channel=${channel}`));
  return /\/assets\/(?!overview|accounts)/.test(path) && !isPlaced;
}

/** Each operation for each transaction, block, incident, key and client that it can be asked about. */
export async function markedCalls(server: MarkedServer): Promise<Call[]> {
  const traces = await tracesOf(server);
  const { incidents } = await readIncidents(server.store);
  const { txId } = tracesWith(traces, 'mvcc_conflict', HIDDEN_CHANNEL)[0]!;
  const node = { msp: 'Org1MSP', name: WATCHED_PEER, metric: 'fabric_version' };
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
    all: ['true'],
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

/** The inputs of a tool that has none of its own in `sweepTools`. One that requires a chaincode is asked about a hidden and an open one. */
function usualInputs(tool: string): object[] {
  const input = requiredInput(tool, { key: MARKERS.key, account: PAYEE, direction: 'back' });
  return 'chaincode' in input ? WITH_ASSETS.map((place) => Object.assign({}, input, place)) : [input];
}

/** Calls each tool of `/mcp`, and asks for a transaction with each finding and an incident of each kind. */
export async function sweepTools(server: MarkedServer, principal: Principal): Promise<Answer[]> {
  const traces = await tracesOf(server);
  const { incidents } = await readIncidents(server.store);
  const ofEachKind = new Map(
    incidents.map(({ kind, channel, id }) => [`${kind} ${channel === null}`, { id, limit: 50 }]),
  );
  const asked = new Set([
    ...FINDING_CODES.flatMap((code) => tracesWith(traces, code, OPEN_CHANNEL).slice(0, 1)),
    ...['mvcc_conflict', 'unindexed_query', 'endorsements_differ', 'endorsement_failed'].map(
      (code) => tracesWith(traces, code, HIDDEN_CHANNEL)[0]!,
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
  await using client = await mcpOverHttp(`${server.url}/mcp`, server.headersOf(principal));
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
