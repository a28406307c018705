// What each kind of fault does to calls and nodes, and where it is. The messages are those of recordings of Go Fabric 3.1.5.
import type { Dice } from '../simulation/dice.ts';
import { CHANNEL, type ExampleNode, hex } from '../trace/exampleNetwork.ts';
import {
  type Chaincode,
  called,
  LEADER,
  LOTS,
  MEMBERS,
  NOTICES,
  ORDERERS,
  PEERS,
  peersOf,
  type Records,
  refusedBy,
  seatOf,
  supplierOf,
} from './consortium.ts';

export interface Request {
  readonly gateway: ExampleNode;
  readonly chaincode: Chaincode;
  readonly function: string;
  readonly key: string;
}

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** All that an incident may truly name. It may also name less. */
export interface TruePlace {
  readonly nodes?: readonly ExampleNode[];
  /** By default, those of the nodes. */
  readonly organizations?: readonly string[];
  readonly chaincode?: Chaincode;
  readonly stages: readonly ('endorse' | 'order' | 'deliver' | 'commit')[];
}

/** The effects of a fault while it lasts. */
export interface Effects {
  readonly place: TruePlace;
  readonly stopped?: readonly ExampleNode[];
  /** The time without a leader. */
  readonly leaderless?: Period;
  /** Peers whose packets to and from the orderers are dropped. */
  readonly cutOff?: readonly ExampleNode[];
  /** A peer that needs this long for each block. */
  readonly slowDisk?: { readonly peer: ExampleNode; readonly seconds: number };
  /** The chaincode as it is defined during the fault, and the function whose clients still ask the former endorsers. */
  readonly policy?: { readonly chaincode: Chaincode; readonly outdated: string };
  /** Further calls, this many at a time. */
  readonly load?: { readonly pauseS: number; readonly requests: (index: number) => Request[] };
  readonly refuses?: (request: Request) => boolean;
  readonly differs?: (request: Request) => boolean;
  readonly errorOn?: (request: Request, peer: ExampleNode) => string | false;
  readonly secondsOn?: (request: Request, peer: ExampleNode) => number | false;
  /** Writes what nodes log about the fault itself. */
  readonly log?: (records: Records) => void;
}

export interface Fault extends Period, Effects {
  readonly kind: string;
}

/** @param peer a peer that no other fault concerns */
type Kind = (dice: Dice, period: Period, peer: ExampleNode) => Effects;

const ELECTION_S = 8;

function someFunction(dice: Dice) {
  const chaincode = dice.pick([LOTS, NOTICES]);
  const name = dice.pick(chaincode.functions);
  return { chaincode, name, isCalled: (request: Request) => request.function === name };
}

function logRestart(records: Records, one: ExampleNode, { from, to }: Period, isOrderly: boolean): void {
  if (isOrderly) {
    records.event(from - 0.01, one, 'stopped', { error: 'Received signal: 15 (terminated)' });
  }
  records.start(to, one);
}

function orderersDown(dice: Dice, period: Period, stopped: readonly ExampleNode[]): Effects {
  const { from, to } = period;
  const rest = ORDERERS.filter((one) => !stopped.includes(one));
  const ledAt = rest.length < 2 ? to + 5 : from + ELECTION_S;
  const isLeaderless = stopped.includes(LEADER);
  const leader = isLeaderless ? rest[0]! : LEADER;
  const isOrderly = dice.chance(0.5);
  const log = (records: Records) => {
    for (const gone of stopped) {
      logRestart(records, gone, period, isOrderly);
      records.leader(Math.max(to + 2, ledAt), gone, leader);
      const link = { channel: CHANNEL, receiver: { kind: 'orderer', seat: `${CHANNEL}/${seatOf(gone)}` } } as const;
      for (const other of isLeaderless ? rest : [LEADER]) {
        const error = `Failed to send StepRequest to ${seatOf(gone)}, because: EOF`;
        records.event(from + (isLeaderless ? 6 : 0.4), other, 'consenter_unreachable', { ...link, error });
        const sent = `Successfully sent StepRequest to ${seatOf(gone)} after failed attempt(s)`;
        records.event(to + 2, other, 'consenter_unreachable', { ...link, stage: 'ended', error: sent });
      }
      for (const peer of PEERS.filter((one) => supplierOf(one) === gone)) {
        const error =
          'Encountered an error reading from deliver stream: rpc error: code = Unavailable desc = error reading from server: EOF';
        records.event(from + 0.01, peer, 'orderer_unreachable', { channel: CHANNEL, receiver: called(gone), error });
        records.event(from + 0.2, peer, 'orderer_unreachable', { channel: CHANNEL, stage: 'ended' });
        records.subscription(from + 0.2, peer, rest[0]!);
      }
    }
    for (const other of isLeaderless ? rest : []) {
      records.leader(from + 6, other, null);
      records.event(from + 6, other, 'no_leader', {
        channel: CHANNEL,
        error: `Raft leader changed: ${seatOf(LEADER)} -> 0`,
      });
      records.leader(ledAt, other, leader);
      const error = `Raft leader changed: 0 -> ${seatOf(leader)}`;
      records.event(ledAt, other, 'no_leader', { channel: CHANNEL, stage: 'ended', error });
    }
    for (const peer of rest.length < 2 ? PEERS : []) {
      const error =
        'Got error while attempting to receive blocks: received bad status SERVICE_UNAVAILABLE from orderer';
      records.event(from + 6, peer, 'delivery_refused', { channel: CHANNEL, receiver: called(leader), error });
      records.event(ledAt + 0.5, peer, 'delivery_refused', { channel: CHANNEL, stage: 'ended' });
    }
  };
  const place = { nodes: stopped, stages: ['order', 'deliver'] } as const;
  return { place, stopped, log, ...(isLeaderless && { leaderless: { from, to: ledAt } }) };
}

/** A network has at most one of these faults at a time, because one would hide the other. */
const FAULTS_OF_ORDERING: Readonly<Record<string, Kind>> = {
  orderer_down: (dice, period) => orderersDown(dice, period, [dice.pick(ORDERERS)]),

  quorum_lost: (dice, period) => orderersDown(dice, period, [LEADER, dice.pick([ORDERERS[0]!, ORDERERS[2]!])]),

  link_cut(_, { to }, { msp }) {
    const cutOff = peersOf(msp);
    const log = (records: Records) => {
      for (const peer of cutOff) {
        const error = `Encountered an error reading from deliver stream: rpc error: code = Unavailable desc = error reading from server: read tcp 10.77.0.15:49048->10.77.0.12:7050: read: connection reset by peer`;
        records.event(to, peer, 'orderer_unreachable', { channel: CHANNEL, receiver: called(supplierOf(peer)), error });
        records.event(to + 0.1, peer, 'orderer_unreachable', { channel: CHANNEL, stage: 'ended' });
      }
    };
    return { place: { nodes: cutOff, stages: ['order', 'deliver'] }, cutOff, log };
  },
};

const OTHER_FAULTS: Readonly<Record<string, Kind>> = {
  not_deterministic(dice) {
    const { chaincode, isCalled } = someFunction(dice);
    return { place: { chaincode, stages: ['endorse'] }, differs: isCalled };
  },

  slow_disk: (dice, _, peer) => ({
    place: { nodes: [peer], stages: ['commit'] },
    slowDisk: { peer, seconds: 3 + dice.random() },
  }),

  hot_key(dice) {
    const { chaincode } = someFunction(dice);
    const request = (index: number) => ({
      gateway: PEERS[index % PEERS.length]!,
      chaincode,
      function: 'Count',
      key: 'counter',
    });
    return { place: { chaincode, stages: ['commit'] }, load: { pauseS: 0.5, requests: (index) => [request(index)] } };
  },

  duplicate_workers(dice, _, gateway) {
    const { chaincode } = someFunction(dice);
    const request = (index: number) => ({ gateway, chaincode, function: 'Dispense', key: `job${index}` });
    return {
      place: { chaincode, organizations: [gateway.msp], stages: ['commit'] },
      load: { pauseS: 1.5, requests: (index) => [request(index), request(index)] },
    };
  },

  peer_down(dice, period, peer) {
    const isOrderly = dice.chance(0.5);
    const log = (records: Records) => {
      logRestart(records, peer, period, isOrderly);
      records.subscription(period.to + 0.5, peer, supplierOf(peer));
      const receiver = { kind: peer.kind, address: peer.address };
      for (const other of PEERS.filter((one) => one !== peer)) {
        const error = `${peer.address}, PKIid:${peer.pkiId} isn't responsive: EOF`;
        records.event(period.from + 0.5, other, 'peer_unreachable', { receiver, error });
        records.event(period.to + 3, other, 'peer_unreachable', { receiver, stage: 'ended' });
      }
    };
    return { place: { nodes: [peer], stages: ['endorse', 'deliver', 'commit'] }, stopped: [peer], log };
  },

  chaincode_down(dice, _, peer) {
    const chaincode = NOTICES.endorsers.includes(peer.msp) ? dice.pick([LOTS, NOTICES]) : LOTS;
    const id = `${chaincode.name}_1.0:${hex(chaincode.name)}`;
    const error = `error in simulation: failed to execute transaction ${hex('id')}: could not launch chaincode ${id}: connection to ${id} failed: error cannot create connection for ${id}: error creating grpc connection to ${chaincode.name}.${peer.name}:9911: failed to create new connection: ${refusedBy(peer, 9911)}`;
    return {
      place: { nodes: [peer], chaincode, stages: ['endorse'] },
      errorOn: (request, one) => one === peer && request.chaincode === chaincode && error,
    };
  },

  refused_identity: (_, __, gateway) => ({
    place: { organizations: [gateway.msp], stages: ['endorse'] },
    refuses: (request) => request.gateway === gateway,
  }),

  policy_change: (dice) => ({
    place: { chaincode: LOTS, stages: ['endorse', 'commit'] },
    policy: { chaincode: { ...LOTS, needed: MEMBERS.length }, outdated: dice.pick(LOTS.functions) },
  }),

  slow_function(dice) {
    const { chaincode, isCalled } = someFunction(dice);
    const seconds = 2 + 2 * dice.random();
    return { place: { chaincode, stages: ['endorse'] }, secondsOn: (request) => isCalled(request) && seconds };
  },

  slow_chaincode_on_peer(dice, _, peer) {
    const seconds = 4 + 2 * dice.random();
    return {
      place: { nodes: [peer], chaincode: LOTS, stages: ['endorse'] },
      secondsOn: (request, one) => one === peer && request.chaincode === LOTS && seconds,
    };
  },

  failing_function(dice) {
    const { chaincode, name, isCalled } = someFunction(dice);
    return {
      place: { chaincode, stages: ['endorse'] },
      errorOn: (request) => isCalled(request) && `chaincode response 500, ${name} failed: the price list is missing`,
    };
  },
};

/** Draws two or three faults of different kinds, which begin within 25 s of each other and last 35 to 55 s. */
export function drawFaults(dice: Dice, from: number): Fault[] {
  const ofOrdering = dice.pick(Object.entries(FAULTS_OF_ORDERING));
  const others = dice.shuffled(Object.entries(OTHER_FAULTS));
  const peers = dice.shuffled(PEERS);
  return [...(dice.chance(0.4) ? [ofOrdering] : []), ...others]
    .slice(0, dice.chance(0.25) ? 3 : 2)
    .map(([kind, effects], index) => {
      const start = from + 25 * dice.random();
      const period = { from: start, to: start + 35 + 20 * dice.random() };
      return Object.assign({ kind }, period, effects(dice, period, peers[index]!));
    });
}
