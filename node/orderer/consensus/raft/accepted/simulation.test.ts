import { describe, expect, it } from 'vitest';
import { RaftSimulation, ROUNDS_TO_RECOVER } from '#test/kit/raft/raftSimulation.ts';
import { SimulatedOrderers } from '#test/kit/raft/simulatedOrderers.ts';
import { simulationSeeds } from '#test/kit/simulation/seeds.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const ROUNDS = 1200;
const SEEDS = simulationSeeds(2);

async function simulate(seed: number, size: number) {
  using folder = temporaryFolder();
  const simulation = new RaftSimulation(seed, size);
  const orderers = new SimulatedOrderers(simulation, folder.path);
  try {
    for (let round = 0; round < ROUNDS; round++) {
      await orderers.round();
      if (simulation.dice.chance(0.15)) {
        await orderers.submit(simulation.dice.pick(simulation.nodes).id);
      }
    }
    simulation.heal();
    for (let round = 0; round < ROUNDS_TO_RECOVER && !(simulation.isSettled && orderers.pending === 0); round++) {
      await orderers.round();
    }
    // A removed orderer passes its messages on through Broadcast, which is not simulated.
    const owed = [...orderers.acceptedBy].filter(([, id]) => simulation.invariants.voters.includes(id));
    return {
      ...orderers.counts,
      owed: owed.length,
      duplicates: [...orderers.copies.values()].reduce((sum, copies) => sum + copies - 1, 0),
      missing: owed.filter(([name]) => !orderers.copies.has(name)),
      pending: orderers.pending,
    };
  } finally {
    await orderers.close();
  }
}

describe('accepted messages in a simulated Raft cluster with faults', () => {
  it.each([3, 5])('puts every accepted message into a block once the faults end, with %i nodes', async (size) => {
    const totals = { owed: 0, duplicates: 0, handedAgain: 0, recovered: 0 };
    for (const seed of SEEDS) {
      const run = await simulate(seed, size);
      expect(run, `TEST_SEED=${seed} TEST_RUNS=1`).toMatchObject({ missing: [], pending: 0 });
      for (const name of ['owed', 'duplicates', 'handedAgain', 'recovered'] as const) {
        totals[name] += run[name];
      }
    }
    // Otherwise the faults lost no messages, and the run proves nothing.
    expect(Math.min(totals.owed, totals.handedAgain, totals.recovered)).toBeGreaterThan(0);
    expect(totals.duplicates).toBeLessThan(totals.handedAgain / 10);
  });
});
