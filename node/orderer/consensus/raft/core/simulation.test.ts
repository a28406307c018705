import { describe, expect, it } from 'vitest';
import { RaftSimulation, ROUNDS_TO_RECOVER } from '#test/kit/raft/raftSimulation.ts';
import { simulationSeeds, totalsOfRuns } from '#test/kit/simulation/seeds.ts';

const ROUNDS = 2000;
const SEEDS = simulationSeeds(15);

/** The simulation checks Raft's safety after every step, and throws. */
function simulate(seed: number, size: number): RaftSimulation {
  const simulation = new RaftSimulation(seed, size);
  for (let round = 0; round < ROUNDS; round++) {
    simulation.round();
    for (const leader of simulation.leaders.filter(() => simulation.dice.chance(0.2))) {
      leader.propose(Buffer.from(`round ${round}`));
    }
  }
  simulation.heal();
  const last = Buffer.from('after healing');
  const proposedIn = new Set<number>();
  for (let round = 0; round < ROUNDS_TO_RECOVER; round++) {
    simulation.round();
    for (const leader of simulation.leaders) {
      if (!proposedIn.has(leader.term) && leader.propose(last) !== null) {
        proposedIn.add(leader.term);
      }
    }
    if (simulation.isSettled && simulation.history.some(({ data }) => last.equals(data))) {
      return simulation;
    }
  }
  const states = simulation.nodes.map(({ id, raft }) => `${id}: ${JSON.stringify(raft?.status)}`);
  throw new Error(`no progress after healing\n${states.join('\n')}`);
}

describe('the Raft core in a simulation with faults', () => {
  it.each([3, 5])(
    'has one leader per term and one entry per index, and makes progress once the faults end, with %i nodes',
    (size) => {
      const totals = totalsOfRuns(SEEDS, (seed) => {
        const { counts, history, invariants } = simulate(seed, size);
        const changes = history.filter(({ type }) => type === 'confChange').length - size;
        return { ...counts, changes, terms: invariants.leaders.size, entries: history.length };
      });
      // A single run may lack some kinds of fault.
      const rare = [...totals].filter(([, count]) => count < Math.floor(SEEDS.length / 10));
      expect(rare).toEqual([]);
    },
  );

  it('repeats a run exactly from its seed', () => {
    const [one, other] = [simulate(1, 3), simulate(1, 3)];
    expect([one.history, one.counts]).toEqual([other.history, other.counts]);
  });
});
