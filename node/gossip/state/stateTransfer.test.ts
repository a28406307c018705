import { beforeEach, describe, expect, test } from 'vitest';
import { SeededRandom } from '#test/kit/gossip/seededRandom.ts';
import { orderedBlock } from '#test/kit/gossip/testBlocks.ts';
import { testIdentity } from '#test/kit/gossip/testIdentities.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { type GossipContent, type GossipMessage, type PkiId, TAG } from '#node/gossip/message/gossipMessage.ts';
import type { ReceivedGossip } from '#node/gossip/messenger.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { PayloadBuffer } from './payloadBuffer.ts';
import { StateTransfer } from './stateTransfer.ts';

const CHANNEL = 'mychannel';
const OPTIONS = {
  channelId: CHANNEL,
  enabled: true,
  checkIntervalMs: 10_000,
  responseTimeoutMs: 3000,
  batchSize: 10,
  maxRetries: 3,
  bufferSize: 20,
};

function chainOf(length: number): readonly BlockView[] {
  const blocks: BlockView[] = [];
  while (blocks.length < length) {
    blocks.push(orderedBlock(CHANNEL, blocks.at(-1) ?? null, Buffer.from('data')));
  }
  return blocks;
}

const BLOCKS = chainOf(60);

function message(content: GossipContent, nonce = 0n): GossipMessage {
  return { nonce, channel: CHANNEL, tag: TAG.CHAN_OR_ORG, content };
}

/** One peer that lacks blocks, and what others answer. */
class Rig {
  readonly clock = new VirtualClock();
  readonly buffer = new PayloadBuffer(() => {});
  readonly heights = new Map<PkiId, number>();
  /** Who was asked for which blocks. */
  readonly asked: (readonly [PkiId, number, number])[] = [];
  readonly problems: string[] = [];
  /** What this peer has answered. */
  readonly answers: GossipContent[] = [];
  answer: (peer: PkiId, first: number, last: number) => readonly BlockView[] | null = (_, first, last) =>
    BLOCKS.slice(first, last + 1);
  /** This peer's ledger. */
  readonly chain = { height: 1, block: async (number: number) => BLOCKS[number] ?? null };
  readonly transfer = new StateTransfer(OPTIONS, {
    chain: this.chain,
    buffer: this.buffer,
    clock: this.clock,
    random: new SeededRandom(1),
    peers: () =>
      Array.from(this.heights, ([pkiId, height]) => ({ recipient: { pkiId, endpoint: `${pkiId}:7051` }, height })),
    send: ({ content, nonce }, [recipient]) => {
      if (content.kind === 'stateRequest' && recipient !== undefined) {
        this.asked.push([recipient.pkiId, content.first, content.last]);
        const blocks = this.answer(recipient.pkiId, content.first, content.last);
        if (blocks !== null) {
          const payloads = blocks.map((block) => ({ number: block.number, block: block.bytes, privateData: [] }));
          this.clock.after(10, () =>
            this.receive(recipient.pkiId, message({ kind: 'stateResponse', payloads }, nonce)),
          );
        }
      }
    },
    privateDataFor: async () => [],
    readPrivateData: () => [],
    onReceived: () => null,
    onProblem: (what) => this.problems.push(what),
  });

  receive(pkiId: PkiId, received: GossipMessage): void {
    const { mspId, bytes: identity } = testIdentity('Org1', pkiId);
    const proof = { data: identity, signature: identity };
    const whole: ReceivedGossip = {
      message: received,
      sender: { pkiId, mspId, identity, address: pkiId, proof },
      respond: ({ content }) => this.answers.push(content),
      acknowledge: () => {},
    };
    this.transfer.handle(whole);
  }

  /** Takes blocks out of the buffer, as the ledger does. */
  async take(count: number): Promise<readonly number[]> {
    const numbers = [];
    for (let taken = 0; taken < count; taken++) {
      numbers.push((await this.buffer.take(AbortSignal.any([])))!.view.number);
    }
    return numbers;
  }
}

describe('a peer that lacks blocks', () => {
  let rig: Rig;
  beforeEach(() => {
    rig = new Rig();
    rig.buffer.startAt(1);
    rig.transfer.start();
  });

  test('requests missing blocks in batches until its buffer is full', async () => {
    rig.heights.set('aa', 60);
    await rig.clock.run(11_000);
    expect(rig.asked.map(([, ...range]) => range)).toEqual([
      [1, 11],
      [12, 22],
      [23, 33],
      [34, 44],
    ]);
    expect(await rig.take(10)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    await rig.clock.run(1000);
    expect(rig.asked.slice(4).map(([, ...range]) => range)).toEqual([[45, 55]]);
  });

  test('does not request blocks that it already has', async () => {
    rig.heights.set('aa', 4);
    BLOCKS.slice(1, 4).forEach((view) => rig.buffer.add({ view }));
    await rig.clock.run(30_000);
    expect(rig.asked).toEqual([]);
  });

  test('asks peers that have the next block, whatever height other peers claim', async () => {
    rig.heights.set('aa', 5).set('ff', 1_000_000).set('00', 1);
    rig.answer = (peer, first, last) => (peer === 'ff' ? null : BLOCKS.slice(first, Math.min(5, last + 1)));
    for (let round = 0; round < 5 && rig.buffer.size < 4; round++) {
      await rig.clock.run(30_000);
    }
    expect(rig.buffer.size).toBe(4);
    expect(rig.asked.map(([peer]) => peer)).not.toContain('00');
  });

  test('gives up for now after four attempts', async () => {
    rig.heights.set('aa', 5);
    rig.answer = () => null;
    await rig.clock.run(22_500);
    expect(rig.asked).toHaveLength(4);
    expect(rig.problems).toEqual(['no peer has sent the missing blocks']);
    await rig.clock.run(10_000);
    expect(rig.asked.length).toBeGreaterThan(4);
  });

  test('accepts only blocks with the numbers that it requested', async () => {
    rig.heights.set('aa', 60);
    rig.answer = () => BLOCKS.slice(20, 50);
    await rig.clock.run(15_000);
    expect(rig.buffer.size).toBe(0);
    const payloads = [{ number: 1, block: BLOCKS[30]!.bytes, privateData: [] }];
    rig.receive('aa', message({ kind: 'stateResponse', payloads }, 1n));
    expect(rig.buffer.size).toBe(0);
  });

  test("does not ask a peer again after the ledger has refused that peer's blocks", async () => {
    rig.heights.set('aa', 60);
    await rig.clock.run(11_000);
    rig.transfer.rejected(1);
    rig.buffer.clear();
    rig.asked.length = 0;
    await rig.clock.run(60_000);
    expect(rig.asked).toEqual([]);
    rig.heights.set('bb', 60);
    await rig.clock.run(11_000);
    expect(new Set(rig.asked.map(([peer]) => peer))).toEqual(new Set(['bb']));
  });
});

describe('a peer that is asked for blocks', () => {
  let rig: Rig;
  beforeEach(() => {
    rig = new Rig();
    rig.chain.height = 20;
  });

  /** Numbers of the blocks in each answer. */
  async function answers(): Promise<readonly (readonly number[])[]> {
    await rig.clock.run(10);
    return rig.answers
      .splice(0)
      .map((answer) => (answer.kind === 'stateResponse' ? answer.payloads.map(({ number }) => number) : []));
  }

  test('sends the blocks that it has, up to the batch size', async () => {
    rig.receive('aa', message({ kind: 'stateRequest', first: 17, last: 25 }));
    expect(await answers()).toEqual([[17, 18, 19]]);
    rig.receive('aa', message({ kind: 'stateRequest', first: 5, last: 16 }));
    rig.receive('aa', message({ kind: 'stateRequest', first: 5, last: 4 }));
    expect(await answers()).toEqual([]);
  });

  test('answers at most three requests per peer at a time, so that one peer cannot keep others waiting', async () => {
    const { block } = rig.chain;
    const slow = Promise.withResolvers<void>();
    rig.chain.block = async (number) => {
      await slow.promise;
      return block(number);
    };
    for (let count = 0; count < 200; count++) {
      rig.receive('aa', message({ kind: 'stateRequest', first: 1, last: 1 }));
    }
    rig.receive('bb', message({ kind: 'stateRequest', first: 2, last: 2 }));
    slow.resolve();
    expect(await answers()).toEqual([[1], [1], [1], [2]]);
    rig.receive('aa', message({ kind: 'stateRequest', first: 3, last: 3 }));
    expect(await answers()).toEqual([[3]]);
  });

  test('answers even if a block cannot be read', async () => {
    rig.chain.block = () => Promise.reject(new Error('disk'));
    rig.receive('aa', message({ kind: 'stateRequest', first: 1, last: 1 }));
    expect(await answers()).toEqual([[]]);
    expect(rig.problems).toEqual(['cannot read the blocks that a peer asks for']);
  });
});
