import type { StoredRecord } from '#trace/record/record.ts';
import {
  CHANNEL,
  type ExampleNode,
  type Fields,
  hex,
  O2,
  ORDERERS,
  P01,
  P02,
  P11,
  P12,
  PEERS,
  networkFacts,
  stored,
  T0,
} from './exampleNetwork.ts';

export interface PlannedCall {
  readonly index: number;
  readonly second: number;
  readonly gateway: ExampleNode;
  readonly orderer: ExampleNode;
  readonly isSettle: boolean;
}

type Seconds = (peer: ExampleNode) => number;

/** The effects of a fault on one call. Numbers are additional seconds. */
export interface Effects {
  /** The delay until an endorser reads the proposal. */
  readonly reach?: Seconds;
  readonly simulate?: Seconds;
  /** The client's pause before it submits. */
  readonly pause?: number;
  readonly accept?: number;
  /** The orderer's response. The default is success. */
  readonly response?: { readonly status: number | undefined; readonly error: string };
  /** The delay of ordering. With Infinity, the transaction never reaches a block. */
  readonly order?: number;
  readonly deliver?: Seconds;
  readonly state?: Seconds;
  readonly error?: string;
  readonly code?: string;
  /** The client's organisation. Default: that of the gateway. */
  readonly starter?: string;
  /** By default, the gateway and a peer of the other organisation endorse. With an empty list, the call reaches no peer. */
  readonly endorsers?: readonly ExampleNode[];
}

export interface FaultScenario {
  /** Applies to the calls from second 60 to second 92. */
  readonly fault: (call: PlannedCall) => Effects;
  /** The effects on the calls that the fault does not affect. */
  readonly otherwise?: (call: PlannedCall) => Effects;
  /** Calls per second. The default is 1. */
  readonly rate?: (second: number) => number;
  readonly until?: number;
}

/** Limits a delay to one peer. */
export const on =
  (node: ExampleNode, seconds: number): Seconds =>
  (peer) =>
    peer === node ? seconds : 0;

const GATEWAYS = [P01, P02, P11, P12];
const WORDS = { function: 'Settle', key: 'asset', client: 'User1' };

/** Builds the records of Go nodes and blocks while clients call each gateway in turn. Each transaction gets its own block. */
export function recordsOf(
  { fault, otherwise, rate, until = 124 }: FaultScenario,
  words: Readonly<typeof WORDS> = WORDS,
): StoredRecord[] {
  const records = networkFacts();
  const add = (at: number, node: ExampleNode | null, fields: Fields) =>
    records.push(
      stored(T0 + Math.round(at * 1e6), node, { channel: CHANNEL, ...(node && { source: 'log' }), ...fields }),
    );
  const ordered: {
    readonly at: number;
    readonly second: number;
    readonly effects: Effects;
    readonly tx: Partial<Fields>;
  }[] = [];
  for (let index = 0, second = 0; second < until; index++, second += 1 / (rate?.(second) ?? 1)) {
    const [gateway, orderer] = [GATEWAYS[index % 4]!, ORDERERS[index % 3]!];
    const call = { index, second, gateway, orderer, isSettle: index % 5 < 2 };
    const effects = (second >= 60 && second < 92 ? fault : otherwise)?.(call) ?? {};
    const {
      endorsers = [gateway, GATEWAYS[(index + (index % 8 < 4 ? 1 : 3)) % 4]!],
      accept = 0,
      order = 0,
      starter = gateway.msp,
      error,
    } = effects;
    const id = { tx_id: hex(`${String(fault)} ${index}`), chaincode: 'basic' };
    let at = second;
    for (const peer of endorsers) {
      const took = 0.01 + (effects.simulate?.(peer) ?? 0);
      at += took + (effects.reach?.(peer) ?? 0);
      add(at, peer, { point: 'chaincode.invoke', ...id, sender: peer.full, duration_us: Math.round(took * 1e6) });
      if (error !== undefined) {
        add(at, peer, { point: 'endorse.response', ...id, receiver: peer.full, status: 500, stage: 'returned', error });
      }
    }
    if (error !== undefined || endorsers.length === 0) {
      continue;
    }
    at += effects.pause ?? 0;
    const submit = { point: 'gateway.submit', ...id, sender: gateway.full, receiver: orderer.full } as const;
    add(at, gateway, submit);
    add(at + 0.01 + accept, gateway, { ...submit, stage: 'response', status: 200, ...effects.response });
    const own = gateway.msp === P02.msp ? words : WORDS;
    const tx: Partial<Fields> = {
      ...id,
      function: call.isSettle ? own.function : 'Create',
      sender: { id: `${starter}/${own.client}`, kind: 'client', msp: starter, name: own.client },
      endorsers: endorsers.map(({ full }) => full),
      rw_sets: [{ namespace: 'basic', reads: [{ key: own.key, version: '1:0' }], writes: [{ key: own.key }] }],
    };
    ordered.push({ at: at + 0.2 + accept / 2 + order, second, effects, tx });
  }
  const inBlocks = ordered.filter(({ at }) => at < Infinity).toSorted((a, b) => a.at - b.at);
  for (const [index, { at, second, effects, tx }] of inBlocks.entries()) {
    const [block, code, type] = [{ number: 10 + index }, effects.code ?? 'VALID', 'ENDORSER_TRANSACTION'];
    add(second, null, { point: 'block.header', block, txs: [{ id: tx.tx_id!, type, code }] });
    add(second, null, { ...tx, point: 'block.tx', block, tx_index: 0, tx_type: type, code });
    add(at, O2, { point: 'order.block', stage: 'written', block, sender: O2.full });
    for (const peer of PEERS) {
      const state = Math.round(1e4 + 1e6 * (effects.state?.(peer) ?? 0));
      const commit = { block, receiver: peer.full, duration_us: state, durations_us: { state } };
      add(at + state / 1e6 + (effects.deliver?.(peer) ?? 0), peer, { point: 'gossip.commit', ...commit });
    }
  }
  return records;
}
