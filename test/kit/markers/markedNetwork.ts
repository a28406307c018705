import { formatTime } from '#base/timestamps.ts';
import { stored as withId } from '#store/conformance/exampleRecords.ts';
import { parseMicros } from '#trace/assemble/clocks/time.ts';
import { NODE_EVENT_KINDS } from '#trace/record/nodeEvents.ts';
import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import {
  CHANNEL,
  type Fields,
  hex,
  O1,
  O2,
  O3,
  ORDERERS,
  P01,
  P02,
  P11,
  P12,
  PEERS,
  stored,
  T0,
} from '../trace/exampleNetwork.ts';
import { WHOLE_CONFIG } from '../server/wholeConfig.ts';
import { Scenario } from '../trace/scenario.ts';
import { GOODS, markedGoods } from './markedGoods.ts';
import { everyIncident } from './markedIncidents.ts';
import { everyFinding, OF_ORG1, OF_ORG2, Transactions } from './markedTransactions.ts';
import { MARKERS, OPEN_CHANNEL, STRANGER_MARKERS, WITH_SECRETS } from './markers.ts';

const EPISODE_US = 1200e6;

/** A configuration and certificates with every kind of finding about the network. */
function misconfigured(): StoredRecord[] {
  const all = new Transactions().next(OF_ORG2).commit();
  const block = { number: all.block };
  const expired = '2026-01-01T00:00:00.000000Z';
  const members = ['Org1MSP', 'Org2MSP'];
  all.after(0, null, {
    point: 'channel.config',
    block,
    config: {
      sequence: 2,
      organizations: members.map((msp) => ({ msp, role: 'application', anchor_peers: [] })),
      consensus: 'etcdraft',
      legacy_lifecycle: true,
      consenters: [{ node: 1, address: O1.address, tls_only_for: ['other'], not_after: expired }],
    },
  });
  const policy = { expression: "AND('Org3MSP.peer')", rule: { n: 1, rules: [{ principal: 'Org3MSP.peer' }] } };
  const collections = [{ name: 'quotes', members: ['Org1MSP'], required_peer_count: 500 }];
  all.after(0, null, {
    point: 'chaincode.definition',
    block,
    definition: { name: 'basic', sequence: 2, ...policy, collections },
  });
  for (const [n, msp] of members.entries()) {
    for (const [name, version] of [
      ['basic', `${n}`],
      ['basic-two', '1'],
    ] as const) {
      all.after(0, null, {
        point: 'chaincode.approval',
        block,
        approval: {
          msp,
          name,
          version,
          sequence: name === 'basic' ? 3 : 1,
          init_required: false,
          plugins: ['escc', 'vscc'],
          expression: policy.expression,
          collections: [],
          policy_hash: 'a',
          collections_hash: 'a',
        },
      });
    }
    all.after(n, null, {
      point: 'certificate.seen',
      block,
      certificate: {
        fingerprint: hex(`certificate ${n}`),
        msp: 'Org2MSP',
        name: MARKERS.client,
        role: 'client',
        use: 'identity',
        subject: `CN=${MARKERS.client}`,
        issuer: `CN=ca${n}`,
        serial: `0${n}`,
        not_before: '2025-01-01T00:00:00.000000Z',
        not_after: expired,
      },
    });
    for (const node of [P01, P02]) {
      all.add(30 + n, node, { point: 'node.identity', sender: { ...node.full, address: 'shared.example.com:7051' } });
    }
  }
  const refusal = 'error validating DeltaSet: policy for [Group]  /Channel/Application not satisfied: no signature';
  return all.report(40, O1, 'request_refused', refusal).records;
}

/** Gives an episode its own time, nodes and channel, so that it does not explain another episode, and adds markers and secrets to its log lines. */
function marked(records: readonly StoredRecord[], n: number, channel = `${MARKERS.channel}${n}`): StoredRecord[] {
  const isOpen = channel.startsWith(OPEN_CHANNEL);
  // Join the peers to the open channel, so that an account that sees only that channel sees them too.
  const joined = [...PEERS, ...ORDERERS].map((node) =>
    stored(T0 - 30e6, node, {
      channel: `${OPEN_CHANNEL}${n}`,
      block: { number: 0 },
      ...(node.kind === 'peer'
        ? { point: 'gossip.commit', receiver: node.full }
        : { point: 'order.block', stage: 'written', sender: node.full }),
    }),
  );
  return [...records, ...joined].map(({ record: original }) => {
    const record = JSON.parse(
      JSON.stringify(original)
        .replaceAll(CHANNEL, channel)
        .replaceAll('basic', isOpen ? 'basic' : MARKERS.chaincode)
        .replaceAll(MARKERS.error, `${MARKERS.error} ${WITH_SECRETS}`)
        .replaceAll(MARKERS.span, `${MARKERS.span} ${WITH_SECRETS}`)
        .replaceAll('.example.com', `.e${n}.example.com`)
        .replaceAll(/127\.0\.0\.1|localhost/g, `10.0.${n}.1`)
        .replaceAll(/(?<="[\da-f]{62})[\da-f]{2}(?=")/g, String(n).padStart(2, '0'))
        .replaceAll(/2026-11-21T[\d:.]+Z/g, (time) => formatTime(parseMicros(time) + n * EPISODE_US)),
    ) as TraceRecord;
    const { ftl } = record;
    if (ftl.point === 'channel.config' && n === 0) {
      ftl.encoded = WHOLE_CONFIG.encoded;
    }
    const isOfOrg2 = record['service.node.name']?.includes('.org2.') === true;
    if (ftl.point === 'node.start' && isOfOrg2) {
      ftl.settings = [`peer.networkid=${MARKERS.nodeLog}`];
    }
    if (ftl.point === 'node.event' || ftl.point === 'consensus.misbehaviour') {
      const marks = [isOfOrg2 && MARKERS.nodeLog, !isOpen && ftl.channel !== undefined && MARKERS.channelLog];
      ftl.error = [ftl.error, ...marks, WITH_SECRETS].filter(Boolean).join(' ');
    }
    return withId({ ...record, message: ftl.error ?? ftl.difference?.initial ?? ftl.point });
  });
}

/** Go's nodes log these without a channel, because all channels share a connection. */
const OF_CONNECTIONS = new Set(['peer_unreachable', 'handshake_failed', 'certificate_expired', 'request_refused']);

/** Turns Org2 into an organisation that is only on marked channels. */
function withStranger(records: readonly StoredRecord[]): StoredRecord[] {
  const { organization, peer, address } = STRANGER_MARKERS;
  return records.flatMap(({ record: original }) => {
    const record = JSON.parse(
      JSON.stringify(original)
        .replaceAll('Org2MSP', organization)
        .replaceAll('.org2.', `.${peer}.`)
        .replaceAll(/10\.0\.(\d+)\.1(?=:90[56]1)/g, `${address}$1`),
    ) as TraceRecord;
    const { channel, ...ofNode } = record.ftl;
    if (channel?.startsWith(OPEN_CHANNEL) === true && record['service.node.name']?.includes(peer) === true) {
      return [];
    }
    return withId(OF_CONNECTIONS.has(ofNode.event ?? '') ? { ...record, ftl: ofNode } : record);
  });
}

/** A peer and an orderer report each kind of event without a channel. Only the other party or the message shows whom it concerns. */
function aboutOthers(): StoredRecord[] {
  const scenario = new Scenario().blocks(0, 20);
  const about: Partial<Fields>[] = [
    { receiver: { kind: 'peer', address: P02.address } },
    { error: `failed to reach ${P12.address}` },
    { error: `${P12.name} does not answer` },
    { error: `MSP ${P02.msp} is not defined` },
  ];
  for (const [n, event] of NODE_EVENT_KINDS.entries()) {
    for (const [m, fields] of about.entries()) {
      const node = [P01, P11, O1, O2][(n + m) % about.length]!;
      scenario.add(30 + n, node, { point: 'node.event', event, stage: 'began', error: 'failed', ...fields });
    }
  }
  const chaincode = { receiver: { kind: 'chaincode', name: 'basic' }, error: 'basic is gone' } as const;
  return scenario
    .add(70, P01, { point: 'node.event', event: 'chaincode_unavailable', stage: 'began', ...chaincode })
    .add(71, O3, { point: 'node.event', event: 'request_refused', stage: 'began', receiver: OF_ORG2.creator }).records;
}

/**
 * Returns the records of a network with every kind of finding and incident, and the names of its unmarked channels.
 * @param org2 whether Org2's peers on the marked channels are also on open channels, or belong to an organisation that is on no open
 * channel
 */
export function markedNetwork(org2: 'member' | 'stranger' = 'member') {
  const isStranger = org2 === 'stranger';
  const episodes = [everyFinding(OF_ORG2), misconfigured(), ...everyIncident(), ...(isStranger ? [aboutOthers()] : [])];
  const hidden = [
    ...episodes.flatMap((records, n) => marked(records, n)),
    ...marked(markedGoods(MARKERS.value), episodes.length, MARKERS.channel + GOODS),
  ];
  const count = episodes.length + 3;
  return {
    records: [
      ...(isStranger ? withStranger(hidden) : hidden),
      ...marked(markedGoods(MARKERS.openValue), count - 2, OPEN_CHANNEL + GOODS),
      ...marked(everyFinding(OF_ORG1), count - 1, OPEN_CHANNEL),
    ],
    openChannels: ['', GOODS, ...Array.from({ length: count }, (_, n) => n)].map((end) => `${OPEN_CHANNEL}${end}`),
    /** Milliseconds. */
    endsAt: (T0 + count * EPISODE_US) / 1000,
  };
}
