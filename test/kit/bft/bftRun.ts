import type { BftMachine } from '#node/orderer/consensus/bft/core/nodeTypes.ts';
import { quorumSize, toleratedFaults } from './bftInvariants.ts';
import type { BftSimulation } from './bftSimulation.ts';

const ROUNDS_WITH_FAULTS = 600;
/** Enough for several view changes in a row, each with a longer timeout. */
const ROUNDS_TO_RECOVER = 4000;

/** Sends a request to all consenters, or to a bare quorum with the liars in it. @returns the honest processes that accepted it */
function broadcast(simulation: BftSimulation, requestId: string): BftMachine[] {
  const { dice, faults, honest, consenters, invariants } = simulation;
  const { nodes } = invariants.config;
  const liars = consenters.filter(({ id }) => faults.has(id) && nodes.includes(id));
  const needed = quorumSize(nodes.length) - new Set(liars.map(({ id }) => id)).size;
  // Twins get different requests, so they propose different blocks.
  liars.forEach((liar) => dice.chance(0.7) && simulation.submit(liar, requestId));
  return dice
    .shuffled(honest)
    .slice(0, dice.pick([needed, honest.length]))
    .flatMap((consenter) =>
      simulation.submit(consenter, requestId) && consenter.node !== null ? [consenter.node] : [],
    );
}

/**
 * Submits requests under faults, heals the network, and waits until all honest consenters have ordered the requests that they owe. A quorum
 * has f + 1 honest members. The core keeps requests in memory, so a request is owed while f + 1 of the consenters that accepted it have
 * neither crashed nor been removed.
 */
export function runToRecovery(simulation: BftSimulation): Readonly<Record<string, number>> {
  const { dice, invariants } = simulation;
  const holders = new Map<string, readonly BftMachine[]>();
  const submit = () => holders.set(`tx ${holders.size}`, broadcast(simulation, `tx ${holders.size}`));
  const load = dice.pick([0.02, 0.05, 0.1]);
  for (let round = 0; round < ROUNDS_WITH_FAULTS; round++) {
    simulation.round();
    if (dice.chance(load)) {
      submit();
    }
  }
  simulation.heal();
  simulation.round();
  submit();
  const unordered = () => [...holders.keys()].filter((id) => !invariants.ordered.has(id));
  const owed = () => {
    const running = new Set(simulation.honest.map(({ node }) => node));
    const faults = toleratedFaults(invariants.config.nodes.length);
    return unordered().filter((id) => (holders.get(id) ?? []).filter((node) => running.has(node)).length > faults);
  };
  const owedAtHealing = owed().length;
  // A liar can keep the chain growing, so the others need only reach the height at which all owed requests were ordered.
  let height = Infinity;
  for (let round = 0; round < ROUNDS_TO_RECOVER; round += 10) {
    for (let step = 0; step < 10; step++) {
      simulation.round();
    }
    if (height === Infinity && owed().length === 0) {
      height = invariants.chain.length;
    }
    if (simulation.honest.every(({ ledger }) => ledger.length >= height)) {
      return { ...simulation.counts, blocks: invariants.chain.length - 1, requests: holders.size, owedAtHealing };
    }
  }
  const states = simulation.consenters.map(
    ({ id, node }) => `${id} ${simulation.faults.get(id) ?? 'honest'}: ${JSON.stringify(node?.status())}`,
  );
  throw new Error(`no progress after healing, ${owed().length} requests are owed\n${states.join('\n')}`);
}
