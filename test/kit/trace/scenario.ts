import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { CHANNEL, type ExampleNode, type Fields, networkFacts, ORDERERS, PEERS, stored, T0 } from './exampleNetwork.ts';

interface BlockOptions {
  /** Nodes that never get these blocks. */
  readonly without?: readonly ExampleNode[];
  /** The second at which a node has a block that was ordered at `second`. */
  readonly timeOf?: (node: ExampleNode, second: number) => number;
  readonly hashOf?: (peer: ExampleNode, number: number) => string;
}

/** Builds the example network's records over a few minutes. Times are seconds after its start-up has ended. */
export class Scenario {
  readonly records: StoredRecord[] = networkFacts();
  #height = 10;

  add(second: number, node: ExampleNode, fields: Fields): this {
    const sender = { kind: node.kind, name: node.name };
    this.records.push(stored(T0 + Math.round(second * 1e6), node, { source: 'log', sender, ...fields }));
    return this;
  }

  /** Adds one block every 2 seconds. */
  blocks(
    from: number,
    until: number,
    { without = [], timeOf = (_, second) => second, hashOf }: BlockOptions = {},
  ): this {
    for (let second = from; second < until; second += 2) {
      const common = { channel: CHANNEL, block: { number: this.#height++ } };
      for (const node of ORDERERS.filter((one) => !without.includes(one))) {
        this.add(timeOf(node, second), node, { point: 'order.block', stage: 'written', ...common });
      }
      for (const node of PEERS.filter((one) => !without.includes(one))) {
        const receiver = { kind: node.kind, name: node.name };
        const hash = hashOf?.(node, common.block.number);
        this.add(timeOf(node, second) + 0.1, node, {
          point: 'gossip.commit',
          receiver,
          ...common,
          ...(hash !== undefined && { commit_hash: hash }),
        });
      }
    }
    return this;
  }

  report(
    second: number,
    node: ExampleNode,
    event: NodeEventKind,
    error: string,
    other?: ExampleNode,
    stage = 'began',
  ): this {
    const receiver = other && { kind: other.kind, address: other.address.replace('127.0.0.1', 'localhost') };
    return this.add(second, node, {
      point: 'node.event',
      event,
      stage,
      error,
      channel: CHANNEL,
      ...(receiver && { receiver }),
    });
  }

  /** Adds the configuration that lists the orderers as the channel's consenters. */
  withConsenters(): this {
    const consenters = ORDERERS.map(({ name, address }, index) => ({ node: index + 1, name, address }));
    const config = { sequence: 2, organizations: [], consensus: 'etcdraft', consenters };
    this.records.push(
      stored(T0 - 1, null, { point: 'channel.config', channel: CHANNEL, block: { number: 4 }, config }),
    );
    return this;
  }

  start(second: number, node: ExampleNode): this {
    return this.add(second, node, { point: 'node.start' });
  }
}

/** Converts a time to the second of the scenario. */
export const secondOf = (time: string | null): number | null =>
  time === null ? null : Math.round(Date.parse(time) / 1000 - T0 / 1e6);
