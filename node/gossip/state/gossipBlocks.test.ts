import { beforeEach, describe, expect, test } from 'vitest';
import { orderedBlock } from '#test/kit/gossip/testBlocks.ts';
import { testBundle, TestChain } from '#test/kit/gossip/testChain.ts';
import { TestOrderer, type TestOrdererSource } from '#test/kit/gossip/testOrderer.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { GossipBlocks } from './gossipBlocks.ts';

const CHANNEL = 'mychannel';

describe('the blocks of a channel', () => {
  let clock: VirtualClock;
  let orderer: TestOrderer;
  let chain: TestChain;
  let source: TestOrdererSource;
  let blocks: GossipBlocks;
  let published: number[];
  let problems: string[];
  let whyNot: (block: BlockView) => Promise<string | null>;
  let ending: AbortController;
  beforeEach(() => {
    clock = new VirtualClock();
    orderer = new TestOrderer(CHANNEL);
    chain = new TestChain(orderer.blocks[0]!, CHANNEL, testBundle({}), clock);
    source = orderer.source(chain);
    published = [];
    problems = [];
    whyNot = async () => null;
    ending = new AbortController();
    blocks = new GossipBlocks(
      { spread: true, bufferSize: 5 },
      {
        chain,
        clock,
        orderers: source,
        whyNotBlock: (block) => whyNot(block),
        publish: ({ number }) => published.push(number),
        onBufferSize: () => {},
        onRejected: () => {},
        onProblem: (what) => problems.push(what),
        onConfig: () => {},
      },
    );
    void chain.follow(blocks, ending.signal);
  });

  function order(count: number): void {
    for (let number = 0; number < count; number++) {
      orderer.order();
    }
  }

  test('pulls blocks from the orderers while this peer is the leader, and forwards them', async () => {
    order(3);
    await clock.run(1000);
    expect([chain.height, source.starts]).toEqual([1, []]);
    blocks.leads = true;
    await clock.run(1000);
    expect([chain.height, published]).toEqual([4, [1, 2, 3]]);
    blocks.leads = false;
    await clock.run(100);
    order(1);
    await clock.run(1000);
    expect(chain.height).toBe(4);
    blocks.leads = true;
    await clock.run(1000);
    expect([chain.height, source.starts]).toEqual([5, [1, 4]]);
  });

  test('accepts blocks from other peers in any order, unless they are too far ahead', async () => {
    order(8);
    const views = orderer.blocks;
    expect([3, 2, 6, 5].map((number) => blocks.offer({ view: views[number]! }))).toEqual([true, true, false, true]);
    expect(blocks.offer({ view: views[1]! })).toBe(true);
    await clock.run(1000);
    expect(chain.height).toBe(4);
  });

  test('requests blocks from the orderers again after an invalid block, even if the buffer was full', async () => {
    order(40);
    source.wrong.set(1, orderedBlock('otherchannel', orderer.blocks[0]!, Buffer.from('wrong')));
    blocks.leads = true;
    await clock.run(10_000);
    expect(source.rejected).toEqual([1]);
    expect(chain.height).toBe(41);
    expect(chain.faults).toEqual([]);
  });

  test('does not blame the orderers for a block that another peer has sent', async () => {
    order(2);
    blocks.offer({ view: orderedBlock('otherchannel', orderer.blocks[0]!, Buffer.from('wrong')) });
    await clock.run(100);
    blocks.leads = true;
    await clock.run(1000);
    expect([source.rejected, chain.height]).toEqual([[], 3]);
  });

  test('keeps forwarding blocks after a block that could not be checked', async () => {
    whyNot = async ({ number }) => {
      if (number === 1) {
        throw new Error('a fault');
      }
      return number === 2 ? 'not signed' : null;
    };
    order(3);
    blocks.leads = true;
    await clock.run(1000);
    expect([published, problems]).toEqual([[3], ['cannot pass on a block']]);
  });

  test('stops pulling blocks when the chain is stopped', async () => {
    blocks.leads = true;
    await clock.run(100);
    ending.abort();
    await clock.run(100);
    order(1);
    await clock.run(1000);
    expect(chain.height).toBe(1);
    expect(clock.pending).toBe(0);
  });
});
