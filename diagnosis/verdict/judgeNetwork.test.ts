import { expect, test } from 'vitest';
import { exampleIncident } from '#test/kit/server/exampleIncident.ts';
import type { LedgerComparison, LedgerPeer } from '../ledgers/ledgerComparison.ts';
import type { NetworkFinding } from '../configuration/networkFinding.ts';
import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { render } from '#trace/texts/render.ts';
import type { VerdictEvidence } from './evidence.ts';
import { judgeNetwork } from './judgeNetwork.ts';

const [ORDERER, PEER, OTHER] = ['OrdererMSP/orderer.com', 'Org1MSP/peer.org1', 'Org2MSP/peer.org2'];
/** Seconds after the last record. */
const at = (seconds: number) => new Date(Date.UTC(2026, 10, 21, 12) + seconds * 1000).toISOString();

const node = (id: string, fields: Partial<NodeSummary> = {}): NodeSummary => ({
  id,
  kind: id === ORDERER ? 'orderer' : 'peer',
  msp: id.split('/')[0]!,
  pkiId: null,
  firstSeenAt: at(-3600),
  lastSeenAt: at(0),
  starts: [],
  addresses: [],
  observed: true,
  channels: [],
  streamBreaks: [],
  events: [],
  ...fields,
});
const CURRENT = {
  lastBlock: 62,
  ledger: 'same',
  reason: null,
  progress: 'current',
  blocksBehind: 0,
  lacksSince: null,
} as const;
const ledger = (other: Partial<LedgerPeer> = {}, fields: Partial<LedgerComparison> = {}): LedgerComparison => ({
  channel: 'trade',
  height: 63,
  state: 'same',
  upTo: { number: 62, at: at(0) },
  conflict: null,
  peers: [
    { id: PEER, ...CURRENT },
    { id: OTHER, ...CURRENT, ...other },
  ],
  ...fields,
});
const live = (seconds: number) => ({ at: at(seconds), isLive: true, incidents: [] });
const calls = (length: number, hasFailed = false, chaincode = 'basic') =>
  Array.from({ length }, () => ({ chaincode, at: at(-40), result: hasFailed ? 'failed' : 'succeeded' }) as const);
const HEALTHY: VerdictEvidence = {
  report: live(1),
  readUntil: at(1),
  lag: null,
  isProbing: false,
  nodes: [node(ORDERER), node(PEER), node(OTHER)],
  leaders: [],
  ledgers: [ledger()],
  certificates: [],
  configurationFindings: [],
  hasTransactions: true,
  calls: calls(10),
  proposals: null,
  lastFailure: null,
};
const IMPORTED = { report: { ...live(0), isLive: false }, readUntil: null };

function withError(
  seconds: number,
  message = 'ERRO [comm] boom',
  fields: Partial<NodeEvent> = {},
  starts: string[] = [],
): Partial<VerdictEvidence> {
  const [from, to] = [at(seconds), at(seconds)];
  const event = {
    node: PEER,
    kind: 'unrecognised',
    channel: null,
    other: null,
    from,
    to,
    ended: false,
    message,
    records: [],
    ...fields,
  };
  return { nodes: [node(ORDERER), node(PEER, { starts, events: [event as NodeEvent] })] };
}
/** Each node has logged its stop, and the first node starts at these times. */
const allStopped = (starts: string[] = []) => ({
  nodes: [ORDERER, PEER, OTHER].map((id, n) =>
    node(id, {
      starts: n === 0 ? starts : [],
      events: withError(0, '', { node: id, kind: 'stopped' }).nodes![1]!.events,
    }),
  ),
});
const misconfigured = (severity: NetworkFinding['severity']) => ({
  configurationFindings: [{ severity } as NetworkFinding],
});
const CONFLICT = { block: 7, at: null, finding: null, txId: null, severalNetworks: false, sides: [] };
const LACKING = { lastBlock: 50, lacksSince: at(-60) };

test.for<[string, Partial<VerdictEvidence>, string]>([
  ['a working network', {}, 'ok: The network is in order'],
  ['imported logs', IMPORTED, 'ok: No open incident at the end of the logs'],
  ['an idle network', { report: live(600) }, 'ok: The network is in order. The network is idle'],
  ['nodes that have all stopped', { ...allStopped(), report: live(600) }, 'unknown: All nodes whose logs FTL reads'],
  ['stopped nodes of which one has started again', { ...allStopped([at(5)]), report: live(10) }, 'ok: '],
  ['imported logs that end with a stop', { ...allStopped(), ...IMPORTED }, 'ok: No open incident at the end'],
  ['a network without transactions', { hasTransactions: false }, 'ok: The network is in order. The records contain no'],
  ['two hours of silence', { report: live(7200) }, 'unknown: Nothing has been logged for 2 h'],
  ['two hours of silence of nodes that are asked', { report: live(7200), isProbing: true }, 'ok: '],
  ['a collector that has stopped', { report: IMPORTED.report }, 'unknown: FTL is not reading the latest logs'],
  ['an import long after a collector ran', { ...IMPORTED, readUntil: at(-3600) }, 'ok: No open incident at the end'],
  ['an empty store', { nodes: [], ledgers: [], hasTransactions: false }, 'unknown: No logs or blocks have been read'],
  [
    'a collector that waits for its network',
    { nodes: [], ledgers: [], hasTransactions: false, isCollecting: true },
    'unknown: No logs or blocks have been read. FTL is collecting',
  ],
  ['nodes that have done no work', { ledgers: [] }, 'unknown: The records do not show'],
  ['blocks without logs', { ...IMPORTED, nodes: [] }, 'unknown: The records do not show'],
  [
    'an unrecognised last line',
    { ...withError(0), report: live(900) },
    'unknown: The log of peer.org1 ends with an error',
  ],
  [
    'an unrecognised error during an incident that has ended',
    {
      ...withError(-60),
      report: { ...live(1), incidents: [exampleIncident('ended', { from: at(-90), to: at(-30) })] },
    },
    'ok: ',
  ],
  ['an error that concerns one request', withError(0, 'ERRO [grpc] GoAway with debug data too_many_pings'), 'ok: '],
  [
    'an error that only the catalogue knows',
    withError(0, 'ERRO [x] write /data: no space left on device'),
    'unknown: peer.org1 reports an error: ',
  ],
  ['an unrecognised warning', withError(0, 'WARN [comm] slow'), 'ok: '],
  ['a recent unrecognised error', withError(-60), 'unknown: peer.org1 reports an error'],
  ['an unrecognised error long before further work', withError(-900), 'ok: '],
  [
    'a peer that is behind',
    { ledgers: [ledger({ ...LACKING, progress: 'behind', blocksBehind: 12 })] },
    'unknown: No open incident, but peer.org2 is behind by 12 blocks',
  ],
  [
    'a peer that lacks a block for a moment',
    { ledgers: [ledger({ lastBlock: 61, lacksSince: at(-3), progress: 'behind' })] },
    'ok: ',
  ],
  [
    'a peer that has fallen silent',
    { ledgers: [ledger({ ...LACKING, progress: 'unknown' })] },
    'unknown: No open incident, but the records of peer.org2 end',
  ],
  ['an imported log that ends early', { ...IMPORTED, ledgers: [ledger({ ...LACKING, progress: 'unknown' })] }, 'ok: '],
  [
    'ledgers that differ',
    { ledgers: [ledger({}, { state: 'different', conflict: CONFLICT })] },
    'incident: The ledgers of trade differ, starting at block 7',
  ],
  ['an error in the configuration', misconfigured('error'), 'unknown: No open incident, but the configuration'],
  [
    'a warning about the configuration',
    misconfigured('warning'),
    'ok: The network is in order. There are warnings about the configuration',
  ],
])('judges %s', ([, evidence, expected]) => {
  const { state, headline, detail, areas } = judgeNetwork({ ...HEALTHY, ...evidence });
  const text = `${state}: ${render(headline).en}. ${detail === null ? '' : render(detail).en}`;
  expect(text.slice(0, expected.length)).toBe(expected);
  expect(areas.filter((area) => area.state === 'unknown' && area.hint === null)).toEqual([]);
});

const REFUSED = 'remote error: tls: bad certificate';
const HANDSHAKE = { kind: 'handshake_failed' } as const;
const NO_INDEX = 'No matching index found, create an index to optimize query time';
const QUERY = { kind: 'query_without_index' } as const;
const MISSING = 'GET_STATE failed: transaction ID: 5e0c: private data matching public hash version is not available';
const NO_WORK = { ...IMPORTED, ledgers: [] };

test.for<[string, Partial<VerdictEvidence>, RegExp]>([
  [
    'leads with the last error of a few imported lines, also just after a start',
    { ...NO_WORK, ...withError(0, REFUSED, HANDSHAKE, [at(-2)]) },
    /^unknown: peer.org1 reports an error: The other side rejected .* It wrote at .*bad certificate.*--clientauth/,
  ],
  [
    'mentions an error of a working network',
    withError(-5, NO_INDEX, QUERY),
    /^ok: The network is in order. peer.org1 reported at .*index/,
  ],
  [
    'mentions failed handshakes that last',
    withError(-5, REFUSED, { ...HANDSHAKE, from: at(-125) }),
    /^ok: .* reported at .*TLS certificate/,
  ],
  [
    'mentions a call that the peer could not serve',
    { lastFailure: { node: PEER, to: at(-5), message: MISSING } },
    /^ok: .* reported at .*only the hash of the private data/,
  ],
])('%s', ([, evidence, expected]) => {
  const { state, headline, detail } = judgeNetwork({ ...HEALTHY, ...evidence });
  expect(`${state}: ${render(headline).en}. ${render(detail!).en}`).toMatch(expected);
});

test.for<[string, Partial<VerdictEvidence>]>([
  ['one failed handshake in a working network', withError(-5, REFUSED, HANDSHAKE)],
  ['an error just after a start', withError(-5, NO_INDEX, QUERY, [at(-8)])],
  [
    'a database that the peer has reached since',
    withError(-15, 'Attempt 1 of 4 returned error: connection refused. Retrying couchdb request in 1s', {
      kind: 'state_database_unreachable',
    }),
  ],
  ['an old error', withError(-900, NO_INDEX, QUERY)],
  ['an error that has ended', withError(-5, NO_INDEX, { ...QUERY, ended: true })],
  [
    'an error just after an incident',
    {
      ...withError(-25, NO_INDEX, QUERY),
      report: { ...live(1), incidents: [exampleIncident('ended', { from: at(-90), to: at(-30) })] },
    },
  ],
])('does not mention %s', ([, evidence]) => {
  expect(judgeNetwork({ ...HEALTHY, ...evidence })).toMatchObject({ state: 'ok', detail: null });
});

const statesOf = (evidence: Partial<VerdictEvidence>) =>
  judgeNetwork({ ...HEALTHY, ...evidence }).areas.map(({ area, state }) => `${area} ${state}`);

test("leads with the first open incident, and marks the incident's area and the area of the node at fault", () => {
  const open = exampleIncident('open', { area: 'certificates', nodes: [ORDERER] });
  const ended = exampleIncident('ended', { area: 'peers', to: at(-5) });
  const report = { ...live(1), incidents: [open, ended] };
  expect(judgeNetwork({ ...HEALTHY, report })).toMatchObject({
    state: 'incident',
    headline: open.title,
    open: [open],
    ended: [ended],
  });
  expect(statesOf({ report })).toEqual([
    'ordering incident',
    'peers ok',
    'ledgers ok',
    'chaincode ok',
    'certificates incident',
  ]);
});

test('treats blocks as proof of ordering if no orderer log is read', () => {
  expect(statesOf({ nodes: [node(ORDERER, { observed: false }), node(PEER)] })).toEqual([
    'ordering ok',
    'peers ok',
    'ledgers ok',
    'chaincode ok',
    'certificates unknown',
  ]);
});

test('shows no area as healthy after the collector has stopped', () => {
  expect(statesOf({ report: IMPORTED.report }).filter((area) => !area.endsWith('unknown'))).toEqual([]);
});

const SUMMARISING = { summarising: { transactions: 900, seconds: 40 }, reading: null };
const READING = { summarising: null, reading: { bytes: 7e8, seconds: 40 } };
const openIncident = (records: string[], isLive = true) => {
  const evidence = [{ at: at(-9), node: PEER, text: exampleIncident('open').title, records }];
  return { ...live(1), isLive, incidents: [exampleIncident('open', { to: null, evidence })] };
};

test.for<[string, Partial<VerdictEvidence>]>([
  ['a working network while summaries wait', { lag: SUMMARISING }],
  ['a working network while logs are unread', { lag: READING }],
  ['the part of the logs that has been read since the start', { ...IMPORTED, lag: READING }],
  ['an empty store while logs are unread', { nodes: [], ledgers: [], hasTransactions: false, lag: READING }],
  ['an incident in logs that are read unevenly', { report: openIncident(['1'], false), lag: READING }],
  ['an incident that no node has logged while summaries wait', { report: openIncident([]), lag: SUMMARISING }],
])('says that FTL is behind instead of judging %s', ([, evidence]) => {
  const { state, headline, areas, open } = judgeNetwork({ ...HEALTHY, ...evidence });
  expect([state, render(headline).en, open]).toEqual(['unknown', 'FTL is behind, so the current state is unknown', []]);
  expect(areas.filter((area) => area.state !== 'unknown')).toEqual([]);
});

test('reports an incident that a node has logged while summaries are pending, and mentions that they are', () => {
  const { state, detail } = judgeNetwork({ ...HEALTHY, report: openIncident(['1']), lag: SUMMARISING });
  expect([state, render(detail!).en]).toEqual(['incident', 'FTL has not evaluated all stored transactions yet.']);
});

test('says what blocks alone prove', () => {
  const evidence = { ...IMPORTED, nodes: [] };
  expect(render(judgeNetwork({ ...HEALTHY, ...evidence }).detail!).en).toMatch(
    /^The blocks prove that ordering worked/,
  );
  expect(statesOf(evidence)).toEqual(expect.arrayContaining(['ordering ok', 'peers unknown', 'chaincode unknown']));
  expect(statesOf({ ...evidence, ledgers: [ledger({}, { height: 1 })] })).toContain('ordering unknown');
});

const ENDED = { ...live(1), incidents: [exampleIncident('ended', { from: at(-90), to: at(-30) })] };
const wasUnavailable = (from: number) => ({
  report: {
    ...live(1),
    incidents: [exampleIncident('ended', { kind: 'chaincode_unavailable', from: at(from), to: at(-20) })],
  },
});

test.for<[string, string, Partial<VerdictEvidence>]>([
  ['unknown', 'an outage of the chaincode that no call has followed', wasUnavailable(-30)],
  ['ok', 'an outage of the chaincode that began before its successful calls', wasUnavailable(-90)],
  ['unknown', 'one answered call', { calls: calls(1) }],
  ['unknown', 'many failures between answers', { calls: [...calls(10), ...calls(10, true)] }],
  ['unknown', 'failures of a second chaincode', { calls: [...calls(40), ...calls(3, true, 'loans')] }],
  ['ok', 'a small share of errors', { calls: [...calls(40), ...calls(4, true)] }],
  ['ok', 'failures in an ended incident', { calls: [...calls(10), ...calls(10, true)], report: ENDED }],
])('judges chaincode as %s after %s', ([state, , evidence]) => {
  expect(statesOf(evidence)).toContain(`chaincode ${state}`);
});

const unlogged = (length: number) =>
  Array.from({ length }, () => ({ chaincode: 'basic', at: at(-40), result: 'unknown' }) as const);
const counted = (failed: number, total: number, isOfAllPeers = true) => ({
  calls: [...calls(1), ...unlogged(6)],
  proposals: { byChaincode: new Map([['basic', { failed, total }]]), since: 0, isOfAllPeers },
});
const UNKNOWN_RESULTS = 'unknown: the result of 6 of the latest 7 calls is unknown';

test.for<[string, Partial<VerdictEvidence>, string]>([
  ['there are no metrics', { ...counted(0, 0), proposals: null }, UNKNOWN_RESULTS],
  ['metrics count failures', counted(6, 7), 'unknown: 6 of the latest 7 proposals for basic failed'],
  ['metrics count no failure', counted(0, 8), 'ok: the peers endorsed 8 of the latest 8 proposals'],
  [
    'metrics count no failure of the first few',
    { ...counted(0, 6), calls: [...calls(2), ...unlogged(2)] },
    'ok: the peers endorsed 6 of the latest 6 proposals',
  ],
  ['metrics have missed calls', counted(0, 4), UNKNOWN_RESULTS],
  ['a peer has no metrics', counted(0, 8, false), UNKNOWN_RESULTS],
  [
    'they are few',
    { calls: [...calls(40), ...unlogged(4)] },
    'ok: 40 of the latest 44 calls are known to have succeeded',
  ],
])('judges calls without a logged response if %s', ([, evidence, expected]) => {
  const { state, summary } = judgeNetwork({ ...HEALTHY, ...evidence }).areas.find(({ area }) => area === 'chaincode')!;
  expect(`${state}: ${render(summary).en}`).toBe(expected);
});

test.for([
  ['unknown', -60],
  ['ok', -15],
] as const)('judges peers as %s if one was reported offline at -20 s and last wrote at %i s', ([state, seconds]) => {
  const { nodes = [] } = withError(-20, '', { kind: 'peer_unreachable', other: OTHER });
  expect(statesOf({ nodes: [...nodes, node(OTHER, { lastSeenAt: at(seconds) })] })).toContain(`peers ${state}`);
});

test.for([
  ['unknown', []],
  ['incident', [exampleIncident('open')]],
] as const)('names a check that failed, in the state %s', ([state, incidents]) => {
  const report = { ...live(1), incidents, failedChecks: new Map([['slowLink', new TypeError('a defect')]]) };
  const verdict = judgeNetwork({ ...HEALTHY, report });
  expect(verdict.state).toBe(state);
  expect(render(verdict.detail!).en).toContain('Some of FTL’s checks failed (slowLink)');
  expect(verdict.areas.map((area) => area.state)).not.toContain('ok');
});

test('shows a blind spot as an unknown state, not as a fault of the network', () => {
  const spot = exampleIncident('open', { kind: 'blind_spot', area: 'peers', nodes: [OTHER] });
  const report = { ...live(1), incidents: [spot] };
  expect(judgeNetwork({ ...HEALTHY, report })).toMatchObject({ state: 'unknown', headline: spot.title, open: [] });
  expect(statesOf({ report })).toContain('peers unknown');
});

test.for([
  ['ok', -23],
  ['ok', -10],
  ['unknown', -90],
] as const)(
  'judges peers as %s if a peer that started at %i s last reported another as unreachable at -20 s',
  ([state, seconds]) => {
    const { nodes = [] } = withError(-20, '', { kind: 'peer_unreachable', other: OTHER }, [at(seconds)]);
    expect(statesOf({ nodes: [...nodes, node(OTHER, { lastSeenAt: at(-60) })] })).toContain(`peers ${state}`);
  },
);

test('says "no recent successful call seen" if the latest calls failed during an incident', () => {
  const { areas } = judgeNetwork({ ...HEALTHY, calls: calls(50, true), report: ENDED });
  expect(areas.map(({ summary }) => render(summary).en)).toContain('no recent successful call seen');
});

test('does not call the chaincode of a stopped network healthy', () => {
  const incidents = [exampleIncident('down', { kind: 'network_stopped', to: null })];
  const { areas } = judgeNetwork({ ...HEALTHY, report: { ...live(1), incidents } });
  expect(areas.find(({ area }) => area === 'chaincode')?.state).toBe('unknown');
});

const logging = (...messages: string[]) => ({
  nodes: messages.flatMap((message) => withError(0, message, QUERY).nodes!),
});
const THREE = [NO_INDEX, 'too many open files', 'too_many_pings'];
const blindTo = (nodes: string[], isLive = true) => ({
  isCollecting: true,
  lag: null,
  report: { ...live(1), isLive, incidents: [exampleIncident('open', { kind: 'blind_spot', area: 'peers', nodes })] },
});

test.for<[string, Partial<VerdictEvidence>, RegExp]>([
  ['a minute of silence', { report: live(60) }, /in order\. $/],
  ['a longer silence', { report: live(61) }, /is idle: nothing has been logged for 1 min/],
  ['an hour of silence', { report: live(3600) }, /is idle/],
  ['more than an hour of silence', { report: live(3601) }, /^Nothing has been logged for 1 h/],
  ['silence at the end of an import', { ...IMPORTED, report: { ...live(7200), isLive: false } }, /logs\. $/],
  ['one silent node', { nodes: [node(ORDERER, { lastSeenAt: at(-7200) }), node(PEER)] }, /in order\. $/],
  ['records a minute after the collector stopped', { ...IMPORTED, readUntil: at(-60) }, /No incident was open then\.$/],
  ['later records', { ...IMPORTED, readUntil: at(-61) }, /at the end of the logs/],
  ['unread logs', { lag: READING }, /latest logs and blocks yet\.$/],
  ['an incident when the collector stopped', { report: openIncident(['1'], false) }, /look at its log\.$/],
  ['an incident in a silent network', { report: { ...openIncident(['1']), at: at(7200) } }, /\. $/],
  ['an empty store', { nodes: [], ledgers: [], hasTransactions: false }, /Import files/],
  ['blocks that were left out', { nodes: [], ledgers: [], hasTransactions: false, isAllLeftOut: true }, /^All blocks/],
  ['transactions alone', { nodes: [], ledgers: [] }, /No log of a node shows/],
  ['a critical configuration', misconfigured('critical'), /has errors/],
  ['one missing block', { ledgers: [ledger({ ...LACKING, progress: 'behind', blocksBehind: 1 })] }, /by 1 block\./],
  ['two errors', logging(...THREE.slice(1)), /^(?!.*more errors).*reported at.*reported at/],
  ['three errors', logging(...THREE), /reported at.*reported at.*more errors\.$/],
  [
    'two errors without work',
    { ...NO_WORK, ...logging(...THREE.slice(1)) },
    /^(?!.*more errors).*It wrote.*reported at/,
  ],
  ['three errors without work', { ...NO_WORK, ...logging(...THREE) }, /It wrote.*reported at.*more errors\.$/],
  ['a long error', { ...NO_WORK, ...logging(NO_INDEX.padEnd(900, ' x')) }, /“.{280,305}”/],
])('words the verdict about %s', ([, evidence, expected]) => {
  const { headline, detail } = judgeNetwork({ ...HEALTHY, ...evidence });
  expect(`${render(headline).en}. ${detail === null ? '' : render(detail).en}`).toMatch(expected);
});

test('doubts every area only if a running collector gets no log at all', () => {
  const all = blindTo([ORDERER, PEER, OTHER]);
  expect(statesOf(blindTo([OTHER]))).toContain('ledgers ok');
  expect(statesOf({ ...all, nodes: [...HEALTHY.nodes, node('unread', { observed: false })] })).toContain(
    'ledgers unknown',
  );
  expect(statesOf({ ...all, isCollecting: false })).toContain('ledgers ok');
  const stalled = blindTo([OTHER], false);
  expect(judgeNetwork({ ...HEALTHY, ...stalled }).headline).toEqual(stalled.report.incidents[0]!.title);
});

test('says whose times are not in UTC, without changing the state', () => {
  const nodes = [node(ORDERER), node(PEER, { ambiguousZone: 'CST' }), node(OTHER)];
  const { state, detail } = judgeNetwork({ ...HEALTHY, nodes });
  expect(state).toBe('ok');
  expect(render(detail!).en).toContain('The times of peer.org1 are shown as printed, not in UTC, because CST');
});

const HARMLESS = {
  missingChaincodes: [{ peer: PEER, chaincode: 'catalog', at: at(-5), remedy: exampleIncident('a').remedy }],
  silences: [{ organization: 'Org1MSP', channel: 'trade', since: at(-40) }],
};

test('turns grey, not red, for a missing chaincode and a silence, and names both', () => {
  const { state, headline, detail, open } = judgeNetwork({ ...HEALTHY, ...HARMLESS });
  expect([state, open]).toEqual(['unknown', []]);
  expect(render(headline).en).toBe('No open incident, but the chaincode catalog is not installed on peer.org1');
  expect(render(detail!).en).toContain('Also, no transaction from Org1MSP has reached trade since 11:59:20');
});

test('leads with an open incident, and keeps a missing chaincode in its area', () => {
  const incident = exampleIncident('a');
  const verdict = judgeNetwork({ ...HEALTHY, ...HARMLESS, report: { ...live(1), incidents: [incident] } });
  expect(verdict).toMatchObject({ state: 'incident', headline: incident.title });
  expect(render(verdict.areas.find(({ area }) => area === 'chaincode')!.summary).en).toContain('is not installed');
});
