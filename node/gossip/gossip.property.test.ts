import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Simulation } from '#test/kit/gossip/simulation.ts';

/** A random event in the network. `peer` is an index into all peers, starting with the first organisation's. */
type Step =
  | { readonly kind: 'order'; readonly blocks: number }
  | { readonly kind: 'stop' | 'start'; readonly peer: number }
  | { readonly kind: 'cut'; readonly side: readonly boolean[] }
  | { readonly kind: 'heal' }
  | { readonly kind: 'wait'; readonly seconds: number };

const SIZE = 5;
const peer = fc.nat(SIZE - 1);
const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('order'), blocks: fc.integer({ min: 1, max: 15 }) }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('stop'), peer }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('start'), peer }) },
  fc.record({ kind: fc.constant('cut'), side: fc.array(fc.boolean(), { minLength: SIZE, maxLength: SIZE }) }),
  fc.record({ kind: fc.constant('heal') }),
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('wait'), seconds: fc.integer({ min: 1, max: 40 }) }) },
);

async function take(network: Simulation, one: Step): Promise<void> {
  switch (one.kind) {
    case 'order':
      return network.order(one.blocks, 200);
    case 'stop':
      return network.peers[one.peer]?.isRunning === true ? network.peers[one.peer]?.stop() : undefined;
    case 'start':
      return network.peers[one.peer]?.isRunning === false ? network.peers[one.peer]?.start() : undefined;
    case 'cut': {
      const side = new Map(network.peers.map(({ address }, index) => [address, one.side[index]]));
      return network.links.cut((from, to) => side.get(from) !== side.get(to));
    }
    case 'heal':
      return network.links.heal();
    case 'wait':
      return network.clock.run(one.seconds * 1000);
  }
}

/** Whether each organisation has one leader among its running peers. */
function haveOneLeader(network: Simulation): boolean {
  return ['Org1', 'Org2'].every((mspId) => network.of(mspId).filter(({ leads }) => leads).length === 1);
}

describe('random failures of peers and connections', () => {
  test('every peer gets every block once and in order, and in the end each organisation has one leader', async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.array(step, { minLength: 3, maxLength: 12 }),
        fc.nat(),
        fc.constantFrom(0, 0.02, 0.1),
        async (steps, seed, loss) => {
          const network = new Simulation({ peers: [3, 2], seed });
          network.links.conditions = { latencyMs: 5, jitterMs: 20, loss, bytesPerMs: null };
          await Promise.all(network.peers.map((one) => one.start()));
          for (const one of steps) {
            await take(network, one);
          }
          network.links.heal();
          for (const one of network.peers) {
            if (!one.isRunning) {
              await one.start();
            }
          }
          network.orderer.order();
          await network.clock.until(() => network.isComplete && haveOneLeader(network), 300_000, 500);
          // The leaders must also remain stable.
          await network.clock.run(20_000);
          expect(haveOneLeader(network)).toBe(true);
          expect(network.peers.flatMap(({ chain }) => chain.faults)).toEqual([]);
          expect(network.peers.map(({ others }) => others.length)).toEqual(network.peers.map(() => SIZE - 1));
          network.stop();
          await network.clock.run(30_000);
          expect(network.clock.pending).toBe(0);
        },
      ),
      { numRuns: 6 },
    );
  });
});
