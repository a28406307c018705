import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ftlOfAllFormats } from '#test/kit/logs/entries.ts';
import { fabricLog } from '../fabricLog.ts';

type Line = readonly [message: string, fields?: Record<string, unknown>];

/** Returns the node events of a logger's lines, each with its kind, channel and other party. */
const told = (logger: string, ...lines: readonly Line[]) =>
  ftlOfAllFormats(entries(logger, lines))
    .filter(({ point }) => point === 'node.event')
    .map(({ event, stage, channel, receiver }) =>
      [event, stage, channel, receiver?.address].filter((part) => part !== undefined).join(' '),
    );

const c = { channel: 'c' };
const ORDERER = 'o1.one:7050';

describe('the problems that a node logs about itself', () => {
  it.each<[logger: string, line: Line, expected: string]>([
    ['certmonitor', ['The server TLS certificate has expired'], 'certificate_expired began'],
    ['certmonitor', ['The enrollment certificate expires within 2 days and 3 hours'], 'certificate_expires began'],
    ['certmonitor', ['The client TLS certificate will expire within one week'], 'certificate_expires began'],
    [
      'comm.tls',
      [
        'Client TLS handshake failed after 1ms with error: x509: certificate has expired',
        { 'remote address': ORDERER },
      ],
      `certificate_expired began ${ORDERER}`,
    ],
    [
      'core.comm',
      [
        'Server TLS handshake failed in 1ms with error tls: bad',
        { server: 'PeerServer', 'remote address': '1.1.1.1:2' },
      ],
      'handshake_failed began',
    ],
    [
      'core.comm',
      ['TLS handshake failed with error tls: bad', { server: 'Orderer', 'remote address': '1.1.1.1:2' }],
      'handshake_failed began',
    ],
    [
      'gossip.discovery',
      ['Could not connect to Endpoint: , InternalEndpoint: p1.one:7051, PKI-ID: aa, Metadata:  : EOF'],
      'peer_unreachable began p1.one:7051',
    ],
    ['gossip.comm', ["p1.two:7051, PKIid:aa isn't responsive: EOF"], 'peer_unreachable began p1.two:7051'],
    [
      'gossip.comm',
      ['Failed obtaining connection for p1.two:7051, PKIid:aa reason: context deadline exceeded'],
      'peer_unreachable began p1.two:7051',
    ],
    [
      'gateway',
      ['Failed to connect to orderer', { address: ORDERER, err: 'x' }],
      `orderer_unreachable began ${ORDERER}`,
    ],
    [
      'gossip.comm',
      [
        'Identity store rejected 1.1.1.1:2 : failed classifying identity: Peer Identity {"CN":"p0.two","MSP":"TwoMSP"} cannot be validated. No MSP found able to do that.',
      ],
      'request_refused began',
    ],
    [
      'discovery',
      [
        'Failed constructing descriptor for chaincode chaincodes:<name:"cc" > : cannot satisfy any principal combination',
      ],
      'request_refused began',
    ],
    ['gateway', ['PeersForEndorsement failed.', { error: 'no combination', ...c }], 'request_refused began c'],
    [
      'peer.blocksprovider',
      [`Could not connect to ordering service: could not dial endpoint '${ORDERER}': x`, c],
      `orderer_unreachable began c ${ORDERER}`,
    ],
    [
      'peer.blocksprovider',
      ['Disconnected from ordering service. Attempt to re-connect in 100ms', c],
      'orderer_unreachable began c',
    ],
    [
      'peer.blocksprovider',
      ['Encountered an error reading from deliver stream: received bad status FORBIDDEN from orderer', c],
      'delivery_refused began c',
    ],
    [
      'peer.blocksprovider',
      ['Got error while attempting to receive blocks: received bad status FORBIDDEN from orderer', c],
      'delivery_refused began c',
    ],
    [
      'peer.blocksprovider',
      [
        `Failure while processing incoming blocks: block [7] from orderer [Address: ${ORDERER}] could not be verified`,
        c,
      ],
      'block_refused began c o1.one:7050',
    ],
    [
      'common.deliver',
      ['[channel: c] Client 1.1.1.1:2 is not authorized: implicit policy evaluation failed'],
      'request_refused began c',
    ],
    [
      'orderer.common.cluster.step',
      ['Certificate of o2 from o2.one:7050 for channel c expires in less than 23h'],
      'certificate_expires began c',
    ],
    [
      'orderer.common.cluster',
      [`Unable to obtain connection to 2(${ORDERER}) (channel c): context deadline exceeded`],
      `consenter_unreachable began c ${ORDERER}`,
    ],
    [
      'endorser',
      ['access denied', { channel: '', txID: '5e0cf7bd', error: 'MSP X is unknown' }],
      'request_refused began',
    ],
    ['orderer.common.cluster.puller', [`Failed connecting to ${ORDERER}: x`], `consenter_unreachable began ${ORDERER}`],
    ['orderer.consensus.etcdraft', ['No leader is present, cluster size is 3', c], 'no_leader began c'],
    ['orderer.consensus.etcdraft', ['WAL sync took 4 seconds and the network', c], 'disk_slow began c'],
    ['orderer.consensus.smartbft.chain', ['Halting chain.', c], 'channel_stopped began c'],
    [
      'orderer.consensus.smartbft.consensus',
      ['Heartbeat timeout (1m0s) from 1 expired; last heartbeat was observed 1m1s ago', c],
      'no_leader began c',
    ],
    [
      'couchdb',
      ['Attempt 2 of 4 returned error: refused. Retrying couchdb request in 250ms'],
      'state_database_unreachable began',
    ],
    ['gossip.state', ['Failed executing VSCC due to couchdb. Aborting chain processing', c], 'channel_stopped began c'],
    ['gossip.state', ['[c] Current block height (3) is too far behind other peers at height (99)'], 'behind began c'],
    ['peer', ['Failed to load ledger c(no such file)'], 'channel_stopped began c'],
    [
      'nodeCmd',
      ['Too many requests for /protos.Endorser, exceeding concurrency limit (2500)'],
      'request_refused began',
    ],
    ['dockercontroller', ['create container failed: no such image'], 'chaincode_unavailable began'],
    [
      'endorser',
      ['Failed to preProcess proposal', { error: 'duplicate transaction found [aa]. Creator [0a07]' }],
      'request_refused began',
    ],
    ['lifecycle', ["could not launch chaincode 'cc:aa': timeout"], 'chaincode_unavailable began'],
  ])('%s: %j', (logger, line, expected) => {
    expect(told(logger, line)).toEqual([expected]);
  });

  it('ignores port probes, and signals that do not stop the node', () => {
    expect(
      told('core.comm', ['Server TLS handshake failed in 1ms with error EOF', { 'remote address': '1.1.1.1:2' }]),
    ).toEqual([]);
    expect(told('nodeCmd', ['Received signal: 10 (user defined signal 1)'])).toEqual([]);
  });

  it('ignores a warning about an expiry time that was never set', () => {
    const warning = 'Certificate of o2 from o2.one:7050 for channel c expires in less than -2562047h47m16.854775808s';
    expect(told('orderer.common.cluster.step', [warning])).toEqual([]);
  });

  it('ignores a stream that the peer ended itself', () => {
    const reading = 'Encountered an error reading from deliver stream: rpc error: code =';
    const fields = { ...c, 'orderer-address': ORDERER };
    expect(told('peer.blocksprovider', [`${reading} Canceled desc = context canceled`, fields])).toEqual([]);
    expect(
      told('peer.blocksprovider', [`${reading} Unavailable desc = error reading from server: EOF`, fields]),
    ).toEqual([`orderer_unreachable began c ${ORDERER}`]);
  });

  it.each<[logger: string, began: Line, ended: Line, event: string]>([
    ['orderer.consensus.etcdraft', ['Raft leader changed: 2 -> 0', c], ['Raft leader changed: 0 -> 3', c], 'no_leader'],
    [
      'orderer.consensus.smartbft.consensus',
      ['Heartbeat timeout expired, complaining about leader: 1', c],
      ['Changing to follower role, current view: 1, current leader: 2', c],
      'no_leader',
    ],
    [
      'peer.blocksprovider',
      ['Disconnected from ordering service. Attempt to re-connect in 100ms', c],
      ['Pulling next blocks from ordering service', { ...c, 'orderer-address': ORDERER, nextBlock: 7 }],
      'orderer_unreachable',
    ],
    [
      'kvledger',
      ['Blocking the commit till snapshot generation completes', { channelID: 'c', blockNumber: 7 }],
      ['Unblocking the commit', { channelID: 'c' }],
      'paused',
    ],
    [
      'orderer.consensus.etcdraft',
      ['Failed to send StepRequest to 2, because: x', c],
      ['Successfully sent StepRequest to 2 after failed attempt(s)', c],
      'consenter_unreachable',
    ],
  ])('records the end of a problem: %s, %j', (logger, began, ended, event) => {
    expect(told(logger, began, ended)).toEqual([`${event} began c`, `${event} ended c`]);
  });

  it("reports a broken stream to a consenter only once, so that the next call's refusal is not hidden", () => {
    const lines: Line[] = [
      ['Failed sending to 3: EOF', c],
      ['Failed sending to 3: dial tcp 172.20.0.13:7050: connect: connection refused', c],
    ];
    const events = ftlOfAllFormats(entries('orderer.consensus.smartbft.egress', lines));
    expect(events.flatMap(({ error }) => error ?? [])).toEqual([lines[1]![0]]);
  });

  it('records how long a request had been forwarded when the node complains about that request', () => {
    const forward = (id: string): Line => [`Request {aa ${id}} timeout expired, forwarding request to leader: 1`, c];
    const complaint: Line = ['Request {aa 01} leader-forwarding timeout expired, complaining about leader: 1', c];
    const waited = (...lines: Line[]) =>
      ftlOfAllFormats(entries('orderer.consensus.smartbft.consensus', lines)).flatMap(({ event, duration_us }) =>
        event === 'no_leader' ? [duration_us] : [],
      );
    expect(waited(forward('01'), forward('02'), complaint)).toEqual([2000]);
    expect(waited(forward('02'), complaint)).toEqual([undefined]);
  });

  it('records which peers the node reaches again', () => {
    const down = entries('gossip.comm', [
      ["p1.one:7051, PKIid:aa isn't responsive: EOF"],
      ["p2.one:7051, PKIid:bb isn't responsive: EOF"],
    ]);
    const view = ', current view:  [[p1.one:7051 p1:7051] [p2.one:7051]]]';
    const seen = entries('gossip.channel', [
      [`[[c] Membership view has changed. peers went offline:  [[p1.one:7051 p1:7051]] ${view}`],
      [`[[c] Membership view has changed. peers went online:  [[p1.one:7051 p1:7051]] ${view}`],
      [`[[c] Membership view has changed. peers went offline:  [[p3:1]] , peers went online:  [[p2.one:7051]] ${view}`],
    ]);
    expect(ftlOf([...down, ...seen]).map(({ stage, receiver }) => [stage, receiver?.address])).toEqual([
      ['began', 'p1.one:7051'],
      ['began', 'p2.one:7051'],
      ['ended', 'p1.one:7051'],
      ['ended', 'p2.one:7051'],
    ]);
  });

  it('reports that the state database has recovered when a block is committed', () => {
    const down = entries('couchdb', [['Attempt 1 of 4 returned error: refused. Retrying couchdb request in 125ms']]);
    const commit = entries('kvledger', [
      ['[c] Committed block [7] with 1 transaction(s) in 20ms (state_validation=0ms) commitHash=[aa]'],
    ]);
    expect(ftlOf([...down, ...commit]).map(({ point, stage }) => [point, stage])).toEqual([
      ['node.event', 'began'],
      ['gossip.commit', undefined],
      ['node.event', 'ended'],
    ]);
  });
});

const at = '2026-11-21 01:24:48.082 UTC';
const last = (line: string) => ftlOf([line]).map(({ event, error }) => [event, error]);

describe('a process that ends', () => {
  it.each([
    `${at} 0001 PANI [any.logger] f -> out of luck`,
    `\u001b[31m${at} 0001 PANI\u001b[0m [any.logger] \u001b[1mf\u001b[0m -> out of luck`,
    `${at} [any.logger] f -> FATA 001 out of luck`,
    '{"level":"panic","ts":1795220418,"name":"any.logger","caller":"a.go:1","msg":"out of luck"}',
    '{"level":"fatal","ts":1795220418,"name":"any.logger","caller":"a.go:1","msg":"out of luck\\nstack"}',
    'ts=1795220418 level=panic name=any.logger caller=a.go:1 msg="out of luck"',
  ])('recognises a panic by its level, whatever the logger: %s', (line) => {
    expect(last(line)).toEqual([['panic', 'out of luck']]);
  });

  it('also recognises a full disk and an expired certificate as the cause', () => {
    const text = 'Failed to setup local msp with config: signing identity expired 4486h ago';
    expect(last(`${at} [orderer.common.server] loadLocalMSP -> PANI 6e2 ${text}`)).toEqual([
      ['panic', text],
      ['certificate_expired', text],
    ]);
    expect(last(`${at} 0001 PANI [x] f -> write x: no space left on device`).map(([event]) => event)).toEqual([
      'panic',
      'disk_full',
    ]);
  });

  it.each([
    `${at} 0001 INFO [x] f -> y`,
    '{"level":"info","ts":1795224288.082,"name":"x","caller":"a.go:1","msg":"y"}',
    'ts=1795224288.082 level=info name=x caller=a.go:1 msg=y',
  ])("gives Go's crash message the time of the last entry, also after a restart of the collector: %s", (line) => {
    const before = fabricLog.create({ fallbackName: 'node' });
    before.line(line);
    const after = fabricLog.create({ fallbackName: 'node' }, JSON.parse(JSON.stringify(before.snapshot())));
    for (const decoder of [before, after]) {
      expect(decoder.line('fatal error: out of memory').records).toMatchObject([
        { '@timestamp': '2026-11-21T01:24:48.082000Z', 'log.level': 'panic', ftl: { event: 'panic' } },
      ]);
    }
  });

  it('creates no record for a panic if no earlier entry has a valid time', () => {
    expect(ftlOf(['panic: bad', '{"level":"info","ts":"soon","name":"x","msg":"y"}', 'panic: bad'])).toEqual([]);
  });

  it('does not end a panic event because of an earlier start that is logged late', () => {
    const start = '2026-11-21 00:24:48.082 UTC 0001 INFO [orderer.common.server] Main -> Starting orderer:';
    const lines = [start, ' Version: v2.5.9', `${at} 0002 INFO [x] f -> y`, 'panic: bad'];
    expect(ftlOf(lines).flatMap(({ event, stage }) => (event === undefined ? [] : [stage]))).toEqual(['began']);
  });

  it("records a panic once, also from Go's crash message, and does not end the event at a restart", () => {
    const lines = [
      `${at} 0001 INFO [x] f -> y`,
      'panic: runtime error: index out of range',
      '',
      'goroutine 1 [running]:',
    ];
    expect(ftlOf(lines)).toEqual([
      {
        point: 'node.event',
        event: 'panic',
        stage: 'began',
        sender: { name: 'node' },
        error: 'panic: runtime error: index out of range',
      },
    ]);
    const twice = [`${at} 0001 PANI [x] f -> bad`, 'panic: bad', '', 'goroutine 1 [running]:'];
    const again = `2026-11-21 01:25:30.000 UTC 0001 INFO [nodeCmd] serve -> Starting peer:\n Version: v2.5.9`.split(
      '\n',
    );
    expect(ftlOf([...twice, ...again]).map(({ point, stage }) => [point, stage])).toEqual([
      ['node.event', 'began'],
      ['node.start', undefined],
    ]);
  });
});
