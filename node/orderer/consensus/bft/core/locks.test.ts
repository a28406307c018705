import { describe, expect, it } from 'vitest';
import { quorumSize, toleratedFaults } from '#test/kit/bft/bftInvariants.ts';
import { OPTIONS } from '#test/kit/bft/bftSimulation.ts';
import { GENESIS } from '#test/kit/bft/modelBlocks.ts';
import { firstProposal, prePrepareOf } from '#test/kit/bft/scriptedMessages.ts';
import { Dice } from '#test/kit/simulation/dice.ts';
import { simulationSeeds, totalsOfRuns } from '#test/kit/simulation/seeds.ts';
import { proposalDigest } from './digests.ts';
import { chooseInFlight, type Testimony } from './inFlightChoice.ts';
import type { SavedRecord } from './messages.ts';
import { NodeState } from './nodeState.ts';
import { historyOf } from './recovery.ts';

const RUNS = 1000;
const VIEWS = 12;
const PROPOSALS = ['p', 'q', 'r']
  .map((id) => firstProposal(id))
  .map((proposal) => ({ proposal, digest: proposalDigest(proposal) }));

/** An honest consenter that restarts after each view. */
function voter(size: number) {
  const nodes = Array.from({ length: size }, (_, index) => index + 1);
  const start = {
    channel: 'trade',
    id: 1,
    config: { nodes, options: OPTIONS, verificationSequence: 0 },
    last: GENESIS,
    now: 0,
  };
  let saved: readonly SavedRecord[] = [];
  let state = new NodeState({ ...start, saved });
  return (view: number) => {
    const ready = state.out.take();
    const records = ready?.save ?? [];
    saved = ready?.supersedes ? records : [...saved, ...records];
    state = new NodeState({ ...start, saved });
    state.leaveFor(view);
    return state;
  };
}

/** Simulates the votes for one block over many views. Byzantine nodes lead, send arbitrary votes, and join every quorum. */
function run(seed: number, size: number): Record<string, number> {
  const dice = new Dice(seed);
  const [quorum, faults] = [quorumSize(size), toleratedFaults(size)];
  const voters = Array.from({ length: size - faults }, () => voter(size));
  const counts = { final: 0, rivalLocks: 0 };
  let final: string | null = null;
  for (let view = 1; view <= VIEWS; view++) {
    const states = voters.map((restart) => restart(view));
    const honest = states.map(
      ({ inFlight: one }): Testimony =>
        one && { ...one.prePrepare, digest: one.digest, prepared: one.lock !== null, history: historyOf(one) },
    );
    const anyView = () => dice.pick([0, dice.below(view), view]);
    const lie = (): Testimony => {
      const history = dice.pick([null, { votedIn: anyView(), lockedIn: anyView(), dissentedIn: anyView() }]);
      return dice.pick([null, { ...dice.pick(PROPOSALS), prepared: dice.chance(0.5), history }]);
    };
    const choose = (testimonies: readonly Testimony[], lies: number) =>
      chooseInFlight([...testimonies, ...Array.from({ length: lies }, lie)], quorum, faults + 1);
    if (choose(honest, dice.below(faults + 1)).kind === 'open') {
      throw new Error(`view ${view} cannot start with the view data of all honest consenters`);
    }
    counts.rivalLocks += Number(new Set(honest.flatMap((one) => (one?.prepared ? one.digest : []))).size > 1);
    const favourite = dice.pick(PROPOSALS);
    for (const state of states) {
      const choice = choose(dice.shuffled(honest).slice(dice.below(faults + 1)), faults);
      const allowed = PROPOSALS.filter(
        ({ proposal }) =>
          choice.kind === 'free' ||
          ('proposals' in choice && choice.proposals.some((one) => one.header === proposal.header)),
      );
      if (final !== null && allowed.some(({ digest }) => digest !== final)) {
        throw new Error(`view ${view} allows another proposal than the one that a quorum has locked`);
      }
      if (allowed.length > 0 && dice.chance(0.8)) {
        const { proposal, digest } = allowed.includes(favourite) ? favourite : dice.pick(allowed);
        state.accept(prePrepareOf(proposal), digest);
      }
    }
    for (const { digest } of PROPOSALS) {
      const prepared = states.filter(({ inFlight }) => inFlight?.digest === digest && inFlight.votedIn === view);
      const locked = prepared.filter(() => prepared.length + faults >= quorum && dice.chance(0.3));
      locked.forEach((state) => state.locked(state.inFlight!, { type: 'lock', view, seq: 1, digest }));
      final ??= locked.length + faults >= quorum ? digest : null;
    }
  }
  return { ...counts, final: Number(final !== null) };
}

describe('the locks of BFT consenters over many views', () => {
  it.each([4, 7])(
    'always lets a view start, and keeps the proposal that a quorum has locked, with %i consenters',
    (size) => {
      const seeds = simulationSeeds(RUNS);
      const totals = totalsOfRuns(seeds, (seed) => run(seed, size));
      // A small number of runs may not reach these states.
      expect(seeds.length < RUNS ? [] : ['final', 'rivalLocks'].filter((name) => !totals.get(name))).toEqual([]);
    },
  );
});
