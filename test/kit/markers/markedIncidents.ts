import { NODE_EVENT_KINDS, type NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { BftScenario } from '../trace/bftScenario.ts';
import { allExited, ContainerEvents } from '../trace/containerEvents.ts';
import { CHANNEL, type ExampleNode, O1, O2, O3, ORDERERS, P01, P02, P11, P12 } from '../trace/exampleNetwork.ts';
import { FAULTS } from '../trace/faults.ts';
import { recordsOf } from '../trace/faultScenario.ts';
import { Scenario } from '../trace/scenario.ts';
import { OF_ORG2, Transactions } from './markedTransactions.ts';
import { MARKERS } from './markers.ts';

const REFUSED = 'Could not connect to Endpoint: dial tcp: connect: connection refused';
const REVOKED = `certification chain: The certificate has been revoked, certificate subject=CN=${MARKERS.client}`;

const working = () => new Scenario().blocks(0, 20);
const without = (...nodes: ExampleNode[]) => working().blocks(20, 90, { without: nodes });
const late = (node: ExampleNode) =>
  working().blocks(20, 70, { timeOf: (one, second) => (one === node ? Math.max(second, 52) : second) });
const bft = () => new BftScenario().blocks(0, 18).blocks(30, 40);
const lasting = (scenario: Scenario, node: ExampleNode, kind: NodeEventKind, error: string, other?: ExampleNode) =>
  scenario.report(22, node, kind, error, other).report(82, node, kind, error, other, 'lasts');

function withoutLeader(): Scenario {
  const scenario = working();
  for (const [n, orderer] of ORDERERS.entries()) {
    scenario.add(22, orderer, { point: 'leader.consensus', channel: CHANNEL, consensus: { node: n + 1, leader: 0 } });
    lasting(scenario, orderer, 'no_leader', 'No leader is present');
  }
  return scenario;
}

function flapping(): Scenario {
  const scenario = new Scenario().blocks(0, 70);
  for (const [round, leader] of [3, 1, 2, 3].entries()) {
    for (const [n, orderer] of ORDERERS.entries()) {
      scenario.add(21 + 12 * round, orderer, {
        point: 'leader.consensus',
        channel: CHANNEL,
        consensus: { node: n + 1, leader, term: 10 + round },
      });
    }
  }
  return scenario;
}

/** The peers of both organisations log why transactions of Org2 fail. */
function failingCalls(): Scenario {
  const all = new Transactions().next(OF_ORG2).commit();
  for (let n = 0; n < 10; n++) {
    all.next(OF_ORG2, 0.5).commit({ code: 'MVCC_READ_CONFLICT' });
  }
  const definition = {
    name: 'basic',
    sequence: 2,
    expression: "AND('Org3MSP.peer')",
    rule: { principal: 'Org3MSP.peer' },
  };
  all.after(0, null, { point: 'chaincode.definition', block: { number: all.block }, definition });
  all.next(OF_ORG2).commit({ code: 'ENDORSEMENT_POLICY_FAILURE' });
  for (const error of [
    'could not launch chaincode basic: chaincode registration failed: container exited with 1',
    'too many requests for /protos.Endorser, exceeding concurrency limit (20)',
    REVOKED,
    `GET_STATE failed: transaction ID: 1: Get "http://couchdb:5984/${CHANNEL}_basic/${MARKERS.key}": ${REFUSED}`,
  ]) {
    all.next(OF_ORG2).answer({ status: 500, error: `${MARKERS.error}: ${error}` });
  }
  const difference = { type: 'write value mismatch', key: MARKERS.key, initial: MARKERS.value, invoked: '' };
  for (let n = 0; n < 5; n++) {
    all
      .next(OF_ORG2, 8)
      .answer()
      .step(0.015, P01, { point: 'endorse.mismatch', sender: P01.full, endorsers: [P01.full, P02.full], difference });
  }
  return all;
}

/** A call counts as rejected only once its gateway gives up. */
function refusedCalls(): Scenario {
  const all = new Transactions().next(OF_ORG2).commit();
  const error = `${MARKERS.error}: The signature is invalid`;
  const refused = { msp: 'Org2MSP', name: MARKERS.client, serial: '11' };
  for (let n = 0; n < 6; n++) {
    all
      .next(OF_ORG2, 8)
      .answer({ status: 500, error, refused_certificate: refused })
      .step(0.02, P01, { point: 'gateway.endorse', stage: 'failed', error });
  }
  return all;
}

function newWarning(): Scenario {
  const scenario = new Scenario().blocks(0, 20).blocks(190, 200);
  for (let second = 140; second <= 190; second += 5) {
    scenario.report(second, P02, 'unrecognised', `WARN [gossip] ${MARKERS.nodeLog} is odd on ${CHANNEL}`);
  }
  return scenario;
}

/** One chaincode fails on two channels, so its incident has no channel. */
const onTwoChannels = () =>
  [CHANNEL, `${CHANNEL}b`].reduce(
    (scenario, channel) =>
      scenario.add(21, P01, {
        point: 'node.event',
        event: 'chaincode_unavailable',
        stage: 'began',
        channel,
        receiver: { kind: 'chaincode', name: 'basic-two' },
        error: 'it is gone',
      }),
    working(),
  );

function inContainers(): Pick<Scenario, 'records'> {
  const chaincode = new ContainerEvents(P01, 'chaincode', `dev-peer0-${CHANNEL}-basic`).outOfMemory(5);
  const parts = [
    working(),
    chaincode,
    new ContainerEvents(O1).pressure(-40, 'disk_pressure').pressure(-30, 'disk_pressure', 'ended'),
    ...allExited(21),
  ];
  return { records: parts.flatMap(({ records }) => records) };
}

/** A scenario with each kind of event twice: once with a channel field, and once with the channel only in the message. */
function everyEvent(): Scenario {
  const scenario = working();
  for (const [n, event] of NODE_EVENT_KINDS.entries()) {
    const error = event === 'endorsements_differ' ? `write value mismatch in basic, key ${MARKERS.key}` : 'failed';
    const report = {
      point: 'node.event',
      event,
      stage: 'began',
      ...(event === 'request_refused' && { receiver: OF_ORG2.creator }),
    } as const;
    for (const node of [P01, P02]) {
      scenario.add(30 + n, node, { ...report, channel: CHANNEL, error });
      scenario.add(30.5 + n, node, {
        ...report,
        error: event === 'endorsements_differ' ? error : `${error} for ledger [${CHANNEL}]`,
      });
    }
  }
  return scenario;
}

/** The records of networks that together have every kind of incident. */
export const everyIncident = (): StoredRecord[][] =>
  [
    withoutLeader(),
    withoutLeader().report(21, O2, 'stopped', 'Received signal: 15').report(21, O3, 'stopped', 'Received signal: 15'),
    without(P01).report(21, P11, 'peer_unreachable', REFUSED, P01).start(50, P01),
    late(P01).report(25, P02, 'peer_unreachable', 'context deadline exceeded', P01),
    lasting(working(), P12, 'orderer_unreachable', 'dial tcp: lookup orderer3.example.com: no such host', O3),
    without(P01).report(21, P01, 'panic', 'bad block').start(25, P01).report(26, P01, 'panic', 'bad block'),
    without(P01).start(25, P01).report(26, P01, 'start_failed', `cannot open ${CHANNEL}`),
    lasting(without(P11), P11, 'orderer_unreachable', REFUSED, O2),
    working().add(21, O3, {
      point: 'node.event',
      source: 'record',
      stage: 'began',
      event: 'channel_stopped',
      channel: CHANNEL,
      error: 'stopped',
    }),
    working().report(21, O1, 'consenter_removed', 'Applied config change to remove node 3', O3),
    without(O1).start(22, O1).report(24, O1, 'request_refused', `[channel: ${CHANNEL}] channel does not exist`),
    late(P01),
    without(P01).blocks(90, 100),
    flapping(),
    late(P12).report(50, P12, 'delivery_refused', 'Block censorship detected', O1),
    bft().accuse(20, [2, 3], { kind: 'request_not_ordered', waited_us: 10e6, silent_us: 1e6, overtaken: true }),
    bft().accuse(20, [2, 3], { kind: 'invalid_proposal' }, 'bad request'),
    bft().accuse(20, [2, 3], { kind: 'second_proposal' }),
    bft().accuse(20, [2], { commits: [{ message: 'AAAA', signature: '' }] }),
    working().report(21, O3, 'certificate_expired', 'The server TLS certificate has expired'),
    working().report(21, P02, 'handshake_failed', 'x509: certificate is valid for a.example, not b.example', O3),
    new Scenario().blocks(0, 40, { timeOf: (node, second) => (node === P01 ? second + 60 : second) }),
    without(P01).report(20.2, P01, 'disk_full', `write chains/${CHANNEL}/blockfile_000000: no space left on device`),
    new Scenario().blocks(0, 40, { hashOf: (peer, number) => `${peer === P11 && number >= 15 ? 'b' : 'a'}${number}` }),
    lasting(working(), P11, 'delivery_refused', 'received bad status FORBIDDEN from orderer', O2),
    working().report(21, P01, 'request_refused', REVOKED).report(21, O1, 'request_refused', REVOKED),
    inContainers(),
    onTwoChannels(),
    everyEvent(),
    failingCalls(),
    refusedCalls(),
    newWarning(),
    ...Object.values(FAULTS).map((fault) => ({ records: recordsOf({ until: 92, ...fault }, MARKERS) })),
  ].map(({ records }) => records);
