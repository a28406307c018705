import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { callsOf } from '#test/kit/server/everyCall.ts';
import { MonitoredServers } from '#test/kit/server/monitoredServers.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import type { TestServer } from '#test/kit/server/runningServer.ts';
import { recordsOf } from '#test/unit/assembleRecorded.ts';
import { blockRecords, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { traceIdOf } from '#trace/record/record.ts';
import { exampleSpan } from '#store/conformance/exampleSpans.ts';
import { methodOf, type Operation, type Shown } from '../http/operation.ts';
import { VIEWS } from '../inbox/schemas.ts';
import { OPERATIONS } from '../operations.ts';
import type { Principal } from '../http/principal.ts';
import type { Role } from '#base/settings/roles.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';

/** Calls every operation as every kind of user, and searches the responses for names that members of Org1 must not see. */

const CHANNEL = 'mychannel';
const [OWN_NODE, OTHER_NODE] = ['peer0.org1.example.com', 'peer0.org2.example.com'] as const;
const BOUND = { visibility: { organizations: ['Org1MSP'], channels: null } } as const;
const USERS = {
  reader: { name: 'reader', role: 'reader' },
  operator: { name: 'operator', role: 'operator' },
  administrator: { name: 'administrator', role: 'administrator' },
  boundReader: { name: 'bound reader', role: 'reader', ...BOUND },
  boundOperator: { name: 'bound operator', role: 'operator', ...BOUND },
} as const satisfies Record<string, Principal>;
type User = keyof typeof USERS;

/** Transactions of Org2: one that Org1 endorsed, one that only Org2 knows. */
const SHARED = txIdOf('5ea1');
const PRIVATE = txIdOf('5ec4');
const OWN = txIdOf('0a11');
const spy = {
  kind: 'client',
  id: 'Org2MSP/Spy@org2.example.com',
  msp: 'Org2MSP',
  name: 'Spy@org2.example.com',
} as const;
const SECRETS = [
  'SecretFunction',
  'secret-key',
  'secret-value',
  'Spy@org2.example.com',
  'secret-note',
  'secret-span',
  PRIVATE,
];

function ofOrg2(txId: string, node: string, ms: number) {
  const about = { channel: CHANNEL, tx_id: txId, chaincode: 'basic', function: 'SecretFunction', node, sender: spy };
  return [
    record({ ...about, ms, point: 'endorse.request', receiver: peer(node) }),
    record({
      ...about,
      ms: ms + 5,
      point: 'endorse.response',
      receiver: peer(node),
      status: 500,
      error: 'secret-value',
    }),
    record({
      ...about,
      ms: ms + 9,
      point: 'block.tx',
      source: 'block',
      block: { number: 900 },
      tx_index: txId === SHARED ? 0 : 1,
      code: 'MVCC_READ_CONFLICT',
      endorsers: [peer(node)],
      rw_sets: [{ namespace: 'basic', reads: [{ key: 'secret-key' }], writes: [{ key: 'secret-key' }] }],
    }),
  ];
}

const RECORDS = [
  ...recordsOf(vectorPath('fabric-v2.5.9'), 'all', true),
  ...blockRecords({ number: 900, txs: { [SHARED]: 'MVCC_READ_CONFLICT', [PRIVATE]: 'MVCC_READ_CONFLICT' } }).filter(
    ({ record: { ftl } }) => ftl.tx_id === undefined,
  ),
  ...ofOrg2(SHARED, OWN_NODE, 900_000),
  ...ofOrg2(PRIVATE, OTHER_NODE, 900_100),
  ...blockRecords({ number: 901, txs: { [OWN]: 'MVCC_READ_CONFLICT' } }),
  exampleSpan({ trace: traceIdOf(CHANNEL, SHARED), id: 1, txId: SHARED, name: 'secret-span' }),
  exampleSpan({ trace: traceIdOf(CHANNEL, PRIVATE), id: 2, txId: PRIVATE, name: 'secret-span' }),
  // This span tries to link the first transaction to one of the sender's own.
  exampleSpan({ trace: traceIdOf(CHANNEL, SHARED), id: 3, txId: OWN }),
];

interface Call {
  readonly path: string;
  readonly body?: unknown;
}

interface Expected {
  readonly calls: readonly Call[];
  /** The lowest role that may call the operation; lower roles get 403. Defaults to `reader` for GET, and otherwise to `operator`. */
  readonly needs?: Role;
  /** The answer contains made-up names. */
  readonly hasExamples?: true;
  /** Statuses besides 200. */
  readonly others?: readonly number[];
}

const get = (...paths: string[]): Expected => ({ calls: paths.map((path) => ({ path })) });
const API = '/api/v1';
const traces = (format: string) =>
  get(
    `${API}/traces${format}`,
    `${API}/traces${format}?function=SecretFunction`,
    `${API}/traces${format}?function=NoFunction`,
    `${API}/traces${format}?participant=NoClient`,
    `${API}/traces${format}?chaincode=nothing`,
    `${API}/traces${format}?text=secret-key`,
    `${API}/traces${format}?startedBy=Org2MSP`,
  );
const keyCalls = (what: string): Expected => ({
  ...get(...['secret-key', 'asset1', 'item22'].map((key) => `${API}/keys/${what}?chaincode=basic&key=${key}`)),
  others: [404],
});
const nodePaths = (what: string) =>
  [OWN_NODE, OTHER_NODE].map((node) => `${API}/nodes/Org${node.at(9)}MSP/${node}/${what}`);
const subject = (txId: string) => ({ type: 'transaction', channel: CHANNEL, txId });

/** Calls that aim at a secret or need a certain input, and exceptions. Any other operation gets `usualCalls`. */
const EXPECTED: Readonly<Record<string, Expected>> = {
  getInbox: get(...VIEWS.map((view) => `${API}/inbox?view=${view}`)),
  getIncidentTimeline: { ...get(`${API}/incidents/none/timeline`), others: [404] },
  getIncident: { ...get(`${API}/incidents/none`), others: [404] },
  searchTraces: { ...traces(''), others: [400] },
  exportTracesAsCsv: { ...traces('.csv'), others: [400] },
  exportTracesAsNdjson: { ...traces('.ndjson'), others: [400] },
  getTrace: {
    ...get(
      ...[OWN, SHARED, PRIVATE, SHARED.slice(0, 8), PRIVATE.slice(0, 8), '5e'.padEnd(4, 'c4')].flatMap((id) => [
        `${API}/traces/${id}`,
        `${API}/traces/${id}?records=true&channel=${CHANNEL}`,
      ]),
    ),
    others: [400, 404],
  },
  // This operation has its own tests, because this server cannot read blocks.
  exportEvidence: {
    ...get(...[OWN, SHARED, PRIVATE].map((id) => `${API}/evidence.zip?txId=${id}`)),
    others: [404, 503],
  },
  listMissingEvidence: {
    ...get(...[OWN, SHARED, PRIVATE].map((id) => `${API}/evidence/missing?txId=${id}`)),
    others: [404, 503],
  },
  listRecords: { ...get(...[OWN, SHARED, PRIVATE].map((id) => `${API}/traces/${id}/records`)), others: [404] },
  listSpans: { ...get(...[OWN, SHARED, PRIVATE].map((id) => `${API}/traces/${id}/spans`)), others: [404] },
  getProvenance: {
    ...get(...[OWN, SHARED, PRIVATE].map((id) => `${API}/traces/${id}/provenance?direction=sources`)),
    others: [404],
  },
  listKeys: get(`${API}/keys?limit=1000&policies=true`, `${API}/keys?prefix=secret`),
  getKeyHistory: keyCalls('history'),
  getKeyValue: keyCalls('value'),
  exportKeyHistory: keyCalls('history.csv'),
  exportPurges: get(`${API}/purges.csv`, `${API}/purges.csv?startedBy=Org2MSP`),
  getSums: get(`${API}/sums?groupBy=function,creator,code`, `${API}/sums?groupBy=creator&function=NoFunction`),
  exportSums: get(`${API}/sums.csv?groupBy=function,creator,code`),
  getStatistics: get(`${API}/statistics?by=function,organization,node,finding,stage`),
  getLatencyMap: get(`${API}/latency-map`, `${API}/latency-map?function=NoFunction`),
  getDifferences: get(
    `${API}/differences?slowest=50`,
    `${API}/differences?block=900`,
    `${API}/differences?startedBy=Org2MSP`,
  ),
  listBlocks: get(`${API}/blocks?limit=1000`),
  getBlock: get(`${API}/blocks/${CHANNEL}/900`, `${API}/blocks/${CHANNEL}/0`),
  getChannel: get(`${API}/channels/${CHANNEL}`),
  listConfigUpdates: get(`${API}/channels/${CHANNEL}/config-updates`),
  getReachability: get(`${API}/reachability?from=2026-01-01T00:00:00Z`),
  listCertificates: {
    ...get(`${API}/certificates`, `${API}/certificates?organization=Org2MSP`),
    others: [400],
  },
  searchErrorMessages: get(`${API}/error-messages?text=secret-value`, `${API}/error-messages?text=rejected`),
  explainError: get(...[OWN, SHARED].map((id) => `${API}/explain?text=${id}+MVCC_READ_CONFLICT`)),
  getReport: get(`${API}/report?from=2026-01&to=2026-12&appendix=true&quotes=true`),
  exportReport: get(`${API}/report.html?from=2026-01&to=2026-12&appendix=true&quotes=true`),
  getActivity: get(...['', '?organization=Org2MSP', `?identity=${spy.id}`].map((query) => `${API}/activity${query}`)),
  listWorthALook: get(`${API}/worth-a-look`, `${API}/worth-a-look?source=participants&chaincode=basic`),
  listUnusual: get(`${API}/unusual`, `${API}/unusual?identity=${spy.id}`),
  addRegisterItems: {
    calls: [
      {
        path: `${API}/register`,
        body: { items: [{ kind: 'identity', name: 'Org1MSP/User1@org1.example.com' }], by: 'Ann' },
      },
    ],
  },
  registerSeen: {
    calls: [{ path: `${API}/register/seen`, body: { kinds: ['chaincode'], by: 'Ann' } }],
  },
  removeRegisterItems: {
    calls: [
      {
        path: `${API}/register/removals`,
        body: { items: [{ kind: 'identity', name: 'Org1MSP/User1@org1.example.com' }], reason: 'left', by: 'Ann' },
      },
    ],
  },
  previewRule: get(`${API}/rules/preview?search=state:failed`, `${API}/rules/preview?moreThan=1`),
  // Status 400 is expected, because each user after the first finds the name taken, unless the rule is hidden from them.
  addRule: {
    calls: [
      { path: `${API}/rules`, body: { name: 'Failed', search: 'state:failed', severity: 'info', includesPast: true } },
    ],
    others: [400],
  },
  removeRule: { calls: [{ path: `${API}/rules/removals`, body: { id: 'none' } }], others: [404] },
  listOpenFindings: get(`${API}/open-findings?explain=true`),
  addAcknowledgement: {
    calls: [
      {
        path: `${API}/acknowledgements`,
        body: { subject: { type: 'finding', code: 'mvcc_conflict', channel: CHANNEL, txId: OWN } },
      },
    ],
  },
  addFollowUp: { calls: [{ path: `${API}/follow-ups`, body: { subject: subject(SHARED) } }] },
  getNodeHealth: { ...get(...nodePaths('health')), others: [404] },
  getNodeMetrics: { ...get(...nodePaths('metrics')), others: [404] },
  listExposedMetrics: { ...get(...nodePaths('exposed-metrics')), others: [404] },
  getExposedMetric: { ...get(...nodePaths('exposed-metrics/ledger_blockchain_height')), others: [404] },
  getLogSpec: { ...get(...nodePaths('logspec')), others: [404] },
  putLogSpec: {
    calls: nodePaths('logspec').map((path) => ({ path, body: { spec: 'debug', minutes: 1 } })),
    others: [404],
  },
  deleteLogSpec: { ...get(...nodePaths('logspec')), others: [404] },
  listAlerts: get(`${API}/alerts`, `${API}/alerts?state=ended`),
  addSilence: {
    calls: [{ path: `${API}/silences`, body: { match: {}, duration: '1h' } }],
  },
  endSilence: {
    calls: [{ path: `${API}/silences/ends`, body: { id: 'none' } }],
    others: [404],
  },
  // These operations have their own tests, because this server runs no demonstration.
  getDemonstration: { ...get(`${API}/demonstration`), others: [404] },
  breakDemonstration: { calls: [{ path: `${API}/demonstration/faults`, body: { kind: 'peer_down' } }], others: [404] },
  repairDemonstration: { ...get(`${API}/demonstration/repairs`), others: [404] },
  preflight: {
    calls: [{ path: `${API}/preflight`, body: { file: 'CglteWNoYW5uZWwSABoA' } }],
    needs: 'reader',
    others: [404],
  },
  preflightRelease: get(`${API}/preflight/release?release=3.1.6`, `${API}/preflight/release?release=2.2.0`),
  live: get(`${API}/live?after=0`),
  listNetworks: get(`${API}/networks`, `${API}/networks?range=all`),
  searchNetworks: get(
    `${API}/networks/search?text=Spy`,
    `${API}/networks/search?text=org`,
    `${API}/networks/search?text=${PRIVATE.slice(0, 8)}`,
  ),
  getSession: get(`${API}/session`),
  openapi: { ...get(`${API}/openapi.json`), hasExamples: true },
  docs: { ...get('/api/docs'), hasExamples: true },
};

/** Calls from the operation's own schemas and examples, about what Org1 may and may not see. */
function usualCalls(operation: Operation): Expected {
  // The test server authenticates users itself, so it has no accounts.
  if (operation.shows === 'accounts') {
    return { calls: [] };
  }
  const known = { channel: CHANNEL, chaincode: 'basic', key: 'secret-key', number: '900', identity: spy.id };
  const calls = [OWN, SHARED, PRIVATE].flatMap((txId) => callsOf(operation, { known: { ...known, txId } }));
  return {
    calls: [...new Map(calls.map((call) => [call.path, call])).values()],
    // What an operation must be asked about may be hidden.
    others: calls[0]!.path === `${operation.path}?` ? [] : [404],
  };
}

/** None of these users has the right to see contents or to read raw logs. contentsSweep.test.ts covers users who have it. */
const REFUSED: readonly Shown[] = ['onlyContents', 'rawLogs'];
const REFUSED_IF_BOUND: readonly Shown[] = [...REFUSED, 'wholeNetwork'];

const authorize = (request: { readonly headers: Readonly<Record<string, unknown>> }): Principal =>
  USERS[request.headers['x-user'] as User];

const servers = new MonitoredServers();
let server: TestServer;
/** Clients of other organisations, keys that only their transactions used, and transactions that Org1 took no part in. */
let hidden: ReadonlySet<string>;

async function ask(user: User, { path, body }: Call, method = 'get'): Promise<{ status: number; text: string }> {
  const abort = new AbortController();
  const response = await fetch(server.url + path, {
    method,
    signal: abort.signal,
    headers: { 'x-user': user, ...(body !== undefined && { 'content-type': 'application/json' }) },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
  if (response.headers.get('content-type')?.startsWith('text/event-stream') !== true) {
    return { status: response.status, text: await response.text() };
  }
  let text = '';
  for await (const part of response.body!.pipeThrough(new TextDecoderStream())) {
    text += part;
    // Stop reading at the newest transaction, which comes last.
    if (text.includes(OWN)) {
      break;
    }
  }
  abort.abort();
  return { status: response.status, text };
}

const post = (path: string, body: object) => ask('operator', { path: API + path, body }, 'post');
/** Statuses of the decisions that `beforeAll` records. */
let decided: number[];

beforeAll(async () => {
  const { url } = await servers.node();
  const other = { ...targetAt(url, OTHER_NODE), id: peer(OTHER_NODE).id as string, msp: 'Org2MSP' };
  const targets = [targetAt(url, OWN_NODE), other];
  server = await servers.serve({ targets: () => targets }, { authorize });
  await server.add(RECORDS);

  // Decisions of other users about hidden subjects.
  const note = 'secret-note';
  const answers = [
    await post('/follow-ups', { subject: subject(PRIVATE), note }),
    await post('/follow-ups', { subject: { type: 'identity', id: spy.id }, note }),
    await post('/acknowledgements', { subject: { type: 'finding_kind', code: 'mvcc_conflict' }, note }),
    await post('/silences', { match: {}, duration: '1h', note }),
    await post('/rules', { name: note, search: 'function:SecretFunction', severity: 'info', includesPast: true }),
    await post('/register', {
      items: [
        { kind: 'identity', name: spy.id },
        { kind: 'chaincode', name: 'basic' },
      ],
      note,
    }),
    await post('/register', { items: [{ kind: 'function', name: 'basic.SecretFunction' }], note }),
  ];
  decided = answers.map(({ status }) => status);

  const all = (await server.store.changes(0, { limit: 10_000 })).traces;
  const names = new Set(SECRETS);
  const own = new Set<string>();
  for (const summary of all) {
    const trace = (await server.store.trace(summary))!;
    const isOwn = trace.creator?.startsWith('Org1MSP/') === true;
    const keys = trace.readWriteSets.flatMap(({ reads, writes }) => [...reads, ...writes].map(({ key }) => key));
    for (const key of keys) {
      (isOwn ? own : names).add(key);
    }
    if (!isOwn && trace.creator?.includes('@') === true) {
      names.add(trace.creator.slice(trace.creator.indexOf('/') + 1));
    }
    const isInvolved = trace.edges.some(({ point, to }) => point === 'endorse' && to.startsWith('Org1MSP/'));
    if (trace.creator !== null && !isOwn && !isInvolved && trace.type !== 'CONFIG') {
      names.add(trace.txId);
    }
  }
  hidden = new Set([...names].filter((name) => !own.has(name) && name.length > 5));
}, 120_000);
afterAll(() => servers[Symbol.asyncDispose]());

describe('visibility across all operations', () => {
  it('has hidden names to search for, and expectations only of operations that exist', () => {
    expect(OPERATIONS.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(EXPECTED)));
    expect(hidden.size).toBeGreaterThan(SECRETS.length);
    expect(new Set(decided)).toEqual(new Set([200]));
  });

  it('keeps metrics, test alerts and changes of silences for accounts that see the whole network', () => {
    expect(OPERATIONS.filter(({ shows }) => shows === 'wholeNetwork').map(({ id }) => id)).toEqual(
      expect.arrayContaining(['sendTestAlert', 'addSilence', 'endSilence', 'metrics', 'listTargets']),
    );
  });

  it.each(Object.keys(USERS) as User[])(
    'gives %s exactly the access that its role and visibility allow',
    async (user) => {
      const { role, ...more } = USERS[user];
      const isBound = 'visibility' in more;
      const roles = ['reader', 'operator', 'administrator'];
      const refused = isBound ? REFUSED_IF_BOUND : REFUSED;
      const told: string[] = [];
      for (const operation of OPERATIONS) {
        const {
          calls,
          needs = methodOf(operation) === 'get' ? 'reader' : 'operator',
          hasExamples = false,
          others = [],
        } = EXPECTED[operation.id] ?? usualCalls(operation);
        const mayCall = roles.indexOf(role) >= roles.indexOf(needs) && !refused.includes(operation.shows);
        for (const call of calls) {
          const { status, text } = await ask(user, call, methodOf(operation));
          expect([call.path, text.slice(0, 300), mayCall ? [200, ...others].includes(status) : status === 403]).toEqual(
            [call.path, text.slice(0, 300), true],
          );
          const asked = decodeURIComponent(call.path);
          const names = hasExamples ? [] : [...hidden];
          told.push(
            ...names
              .filter((name) => text.includes(name) && !asked.includes(name))
              .map((name) => `${call.path}: ${name}`),
          );
        }
      }
      const secrets = SECRETS.filter((secret) => told.some((one) => one.endsWith(secret)));
      expect({ told: isBound ? told : [], secrets }).toEqual({ told: [], secrets: isBound ? [] : SECRETS });
    },
    120_000,
  );
});
