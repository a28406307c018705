// The network and the applications on which faults overlap. Times are seconds after the start of the load.
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { CHANNEL, type ExampleNode, exampleNode, type Fields, stored, T0 } from '../trace/exampleNetwork.ts';

const node = (kind: ExampleNode['kind'], msp: string, host: string, port: number): ExampleNode => ({
  ...exampleNode(kind, msp, `${host}.example.com`, port),
  address: `${host}.example.com:${port}`,
});

export const PEERS = [
  node('peer', 'Org1MSP', 'peer0.org1', 7051),
  node('peer', 'Org1MSP', 'peer1.org1', 7051),
  node('peer', 'Org2MSP', 'peer0.org2', 7051),
  node('peer', 'Org2MSP', 'peer1.org2', 7051),
  node('peer', 'Org3MSP', 'peer0.org3', 7051),
];
export const ORDERERS = [1, 2, 3].map((seat) => node('orderer', 'OrdererMSP', `orderer${seat}`, 7050));
export const LEADER = ORDERERS[1]!;
export const MEMBERS = ['Org1MSP', 'Org2MSP', 'Org3MSP'];
export const [BATCH_S, BATCH_SIZE] = [2, 10];

export const peersOf = (msp: string): ExampleNode[] => PEERS.filter((peer) => peer.msp === msp);
export const seatOf = (orderer: ExampleNode): number => ORDERERS.indexOf(orderer) + 1;
export const refusedBy = (one: ExampleNode, port = one.kind === 'peer' ? 7051 : 7050): string =>
  `connection error: desc = "transport: Error while dialing: dial tcp 10.77.0.${11 + [...ORDERERS, ...PEERS].indexOf(one)}:${port}: connect: connection refused"`;

export interface Chaincode {
  readonly name: string;
  readonly functions: readonly string[];
  /** Any `needed` of these organisations endorse. */
  readonly endorsers: readonly string[];
  readonly needed: number;
}

export const LOTS: Chaincode = { name: 'lots', functions: ['Add', 'Move', 'Relabel'], endorsers: MEMBERS, needed: 2 };
export const NOTICES: Chaincode = {
  name: 'notices',
  functions: ['Publish', 'Confirm'],
  endorsers: ['Org1MSP', 'Org3MSP'],
  needed: 2,
};

export const definitionOf = ({ name, endorsers, needed }: Chaincode, sequence: number) => ({
  name,
  sequence,
  version: '1.0',
  expression: `OutOf(${needed}, ${endorsers.map((msp) => `'${msp}.peer'`).join(', ')})`,
  rule: { n: needed, rules: endorsers.map((msp) => ({ principal: `${msp}.peer` })) },
});

/** A node as its own log names it, and as the log of another node does. */
export const self = ({ kind, name }: ExampleNode) => ({ kind, name });
export const called = ({ kind, address, msp }: ExampleNode) => ({ kind, address, ...(kind === 'peer' && { msp }) });

/** The records that the decoders give for the logs of Go nodes and for blocks. */
export class Records {
  readonly all: StoredRecord[] = [];
  readonly #isRunning: (one: ExampleNode, second: number) => boolean;

  constructor(isRunning: (one: ExampleNode, second: number) => boolean) {
    this.#isRunning = isRunning;
    this.#addStart();
  }

  log(second: number, writer: ExampleNode, fields: Fields): void {
    if (this.#isRunning(writer, second)) {
      this.all.push(stored(T0 + Math.round(second * 1000) * 1000, writer, { source: 'log', ...fields }));
    }
  }

  event(second: number, writer: ExampleNode, event: NodeEventKind, fields: Partial<Fields>): void {
    this.log(second, writer, { point: 'node.event', sender: self(writer), event, stage: 'began', ...fields });
  }

  ofBlock(second: number, fields: Fields): void {
    this.all.push(stored(T0 + Math.round(second * 1000) * 1000, null, { channel: CHANNEL, ...fields }));
  }

  start(second: number, one: ExampleNode): void {
    this.log(second, one, { point: 'node.start', sender: self(one), node_version: 'v3.1.5' });
    const sender = { ...self(one), msp: one.msp, address: one.address };
    this.log(second + 0.001, one, { point: 'node.identity', sender });
  }

  leader(second: number, orderer: ExampleNode, leader: ExampleNode | null): void {
    const consensus = { node: seatOf(orderer), leader: leader === null ? 0 : seatOf(leader) };
    this.log(second, orderer, { point: 'leader.consensus', channel: CHANNEL, sender: self(orderer), consensus });
  }

  subscription(second: number, peer: ExampleNode, orderer: ExampleNode): void {
    this.log(second, peer, {
      point: 'deliver.subscribe',
      channel: CHANNEL,
      sender: called(orderer),
      receiver: self(peer),
    });
  }

  #addStart(): void {
    [...ORDERERS, ...PEERS].forEach((one) => this.start(-90, one));
    ORDERERS.forEach((orderer) => this.leader(-85, orderer, LEADER));
    for (const peer of PEERS) {
      this.ofBlock(-80, { point: 'node.identity', sender: { ...peer.full, pki_id: peer.pkiId } });
      this.log(-80, peer, { point: 'leader.gossip', channel: CHANNEL, sender: self(peer), stage: 'static' });
      this.subscription(-80, peer, supplierOf(peer));
    }
    const config = {
      sequence: 0,
      organizations: [
        { msp: 'OrdererMSP', role: 'orderer' as const, orderer_endpoints: ORDERERS.map(({ address }) => address) },
        ...MEMBERS.map((msp) => ({ msp, role: 'application' as const })),
      ],
      consensus: 'etcdraft',
      consenters: ORDERERS.map(({ name, address, msp }, index) => ({ node: index + 1, name, address, msp })),
      batch_timeout_us: BATCH_S * 1e6,
      max_message_count: BATCH_SIZE,
    };
    this.ofBlock(-88, { point: 'channel.config', block: { number: 0 }, config });
    for (const [index, chaincode] of [LOTS, NOTICES].entries()) {
      const definition = definitionOf(chaincode, 1);
      this.ofBlock(-70, { point: 'chaincode.definition', block: { number: index + 1 }, definition });
    }
  }
}

/** The orderer from which a peer gets its blocks at first. */
export const supplierOf = (peer: ExampleNode): ExampleNode => ORDERERS[PEERS.indexOf(peer) % ORDERERS.length]!;
