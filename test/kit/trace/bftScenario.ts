import { sign } from 'node:crypto';
import type { Misbehaviour, SignedCommit } from '#trace/record/misbehaviour.ts';
import { type Holder, issue } from '../organization/authority.ts';
import { CHANNEL, type ExampleNode, exampleNode, type Fields, hex, P01, stored, T0 } from './exampleNetwork.ts';

/** Consenters 1 to 4, each of its own organisation. */
export const CONSENTERS = [1, 2, 3, 4].map((id) =>
  exampleNode('orderer', `Orderer${id}MSP`, `orderer${id}.example.com`, 7050 + id),
);
export const consenter = (id: number): ExampleNode => CONSENTERS[id - 1]!;

const KEYS = CONSENTERS.map(({ name }, index) => issue(null, { name, algorithm: index === 3 ? 'Ed25519' : 'P-256' }));
export const keyOf = (id: number): Holder => KEYS[id - 1]!;

const field = (tag: number, ...parts: readonly Buffer[]) =>
  Buffer.concat([Buffer.of(tag, Buffer.concat(parts).length), ...parts]);

export interface Vote {
  readonly signer: number;
  readonly data: string;
  readonly view?: number;
  readonly number?: number;
  readonly previousHash?: string;
  readonly key?: Holder;
  /** Further bytes of the view metadata. */
  readonly metadata?: readonly number[];
}

/** A commit signature, by default for block 10 in view 0. All numbers are below 128. */
export function commitOf({ signer, data, view = 0, number = 10, metadata = [], ...vote }: Vote): SignedCommit {
  const { previousHash = hex(`block ${number - 1}`), key: { privateKey } = keyOf(signer) } = vote;
  const hashes = [previousHash, hex(data)].map((hash) => field(0x04, Buffer.from(hash, 'hex')));
  const message = Buffer.concat([
    field(0x0a),
    field(0x12, Buffer.of(...(view === 0 ? [] : [0x08, view]), 0x10, number, ...metadata)),
    Buffer.of(0x08, signer),
    field(0x12, Buffer.alloc(24, data)),
    field(0x30, field(0x02, Buffer.of(number)), ...hashes),
  ]);
  const signature = sign(privateKey.asymmetricKeyType === 'ed25519' ? null : 'sha256', message, privateKey);
  return { message: message.toString('base64'), signature: signature.toString('base64') };
}

/** Builds the records and blocks of four BFT orderers. Times are in seconds. */
export class BftScenario {
  readonly records = CONSENTERS.map((node) =>
    stored(T0 - 100e6, node, { point: 'node.start', sender: { ...node.full, address: node.address } }),
  );
  #height = 1;

  constructor() {
    this.config(-100, 0, KEYS);
  }

  add(second: number, node: ExampleNode | null, fields: Fields): this {
    const own = { channel: CHANNEL, ...(node !== null && { sender: node.full }), ...fields };
    this.records.push(stored(T0 + Math.round(second * 1e6), node, own));
    return this;
  }

  config(second: number, number: number, keys: readonly Holder[], more: Partial<Fields> = {}): this {
    const consenters = CONSENTERS.map(({ name, msp, address }, index) => {
      const certificate = Buffer.from(keys[index]!.certificate.raw).toString('base64');
      return { node: index + 1, name, msp, address, certificate };
    });
    const config = { sequence: number, organizations: [], consensus: 'BFT', consenters };
    return this.add(second, null, { point: 'channel.config', block: { number }, config, ...more });
  }

  /** Adds one block every 2 seconds. */
  blocks(from: number, until: number, writers: readonly number[] = [1, 2, 3, 4]): this {
    for (let second = from; second < until; second += 2) {
      const number = this.#height++;
      const block = { number, hash: hex(`block ${number}`), previous_hash: hex(`block ${number - 1}`) };
      this.add(second, null, { point: 'block.header', block });
      for (const id of writers) {
        this.add(second, consenter(id), { point: 'order.block', stage: 'written', block });
      }
    }
    return this;
  }

  /** Adds a transaction that consenter 2 accepts, and that is ordered into the next block at the time `ordered`. */
  transaction(second: number, ordered: number): this {
    const id = hex(`transaction ${second}`);
    const call = { tx_id: id, sender: P01.full, receiver: consenter(2).full };
    const block = { number: this.#height, hash: hex(`block ${this.#height}`) };
    const txs = [{ id, type: 'ENDORSER_TRANSACTION', code: 'VALID' }];
    return this.add(second, consenter(2), { point: 'broadcast.request', ...call })
      .add(second + 0.01, consenter(2), { point: 'broadcast.response', ...call, status: 200 })
      .add(ordered, consenter(1), { point: 'order.block', stage: 'created', block, txs: [{ id }] })
      .add(ordered + 0.1, P01, { point: 'gossip.commit', block, txs, sender: consenter(1).full, receiver: P01.full });
  }

  /** A consenter writes blocks that it has fetched from the others. */
  pull(second: number, id: number, first: number, last: number): this {
    for (let number = first; number <= last; number++) {
      this.add(second, consenter(id), { point: 'order.block', stage: 'written', block: { number } });
    }
    return this;
  }

  /** Consenters 2 to 4 replace leader 1 with consenter 2. @param reason the reason for their complaints, if complaints are recorded */
  replace(second: number, reason?: 'request'): this {
    const error = 'view change to view 1: a quorum has complained about leader 1';
    for (const node of [2, 3, 4]) {
      if (reason !== undefined) {
        const consensus = { node, leader: 1, view: 0 };
        this.add(second, consenter(node), { point: 'leader.complaint', stage: reason, consensus });
      }
      const consensus = { node, leader: 2, view: 1 };
      this.add(second, consenter(node), { point: 'node.event', event: 'no_leader', stage: 'began', error });
      this.add(second + 0.1, consenter(node), { point: 'leader.consensus', stage: 'view_change', consensus });
    }
    return this;
  }

  /** A consenter does not hear another one in this period, and reports that after 5 seconds. */
  miss(by: number, other: number, from: number, to: number | null): this {
    const report = { point: 'node.event', event: 'consenter_unreachable', receiver: consenter(other).full } as const;
    const error = `consenter ${other} has not responded for 5 s`;
    this.add(from + 5, consenter(by), { ...report, stage: 'began', error });
    return to === null ? this : this.add(to, consenter(by), { ...report, stage: 'ended' });
  }

  /** Adds reports of misbehaviour, by default about consenter 1 and block 10. */
  accuse(second: number, reporters: readonly number[], claim: Partial<Misbehaviour>, error?: string): this {
    const misbehaviour: Misbehaviour = { kind: 'conflicting_commits', suspect: 1, view: 0, number: 10, ...claim };
    for (const id of reporters) {
      const fields = { consensus: { node: id }, misbehaviour, ...(error !== undefined && { error }) };
      this.add(second, consenter(id), { point: 'consensus.misbehaviour', ...fields });
    }
    return this;
  }
}
