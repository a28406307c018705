import { describe, expect, it } from 'vitest';
import { runToRecovery } from '#test/kit/bft/bftRun.ts';
import { BftSimulation, OPTIONS } from '#test/kit/bft/bftSimulation.ts';
import { FLOOD_BYTES, floodMessage } from '#test/kit/bft/flood.ts';
import { FAULTS } from '#test/kit/bft/liars.ts';
import { assemble, GENESIS, NO_BYTES, requestOf, signProposal, signViewData } from '#test/kit/bft/modelBlocks.ts';
import { liveBytes } from '#test/kit/gossip/liveBytes.ts';
import { IS_LONG } from '#test/kit/setup/testRuns.ts';
import { Dice } from '#test/kit/simulation/dice.ts';
import { simulationSeeds, totalsOfRuns } from '#test/kit/simulation/seeds.ts';
import { BftNode } from './bftNode.ts';
import { MAX_VOTES_PER_SENDER } from './limits.ts';
import type { Decision, Message } from './messages.ts';
import type { Task } from './nodeTypes.ts';
import { encodeViewData, encodeViewMetadata } from './wire.ts';

/** The states that the runs must reach. Otherwise the test proves nothing about them. */
const REACHED = [
  ...FAULTS.map((fault) => `liar: ${fault}`),
  ...['idle', 'proposed', 'prepared', 'decided', 'viewChange', 'syncing'].map((phase) => `crash: ${phase}`),
  ...['heartbeatTimeout', 'requestTimeout', 'viewChangeTimeout'].map((reason) => `complained: ${reason}`),
  'view change with a proposal in flight',
  'blacklistChanged',
  'digestMismatch',
  'reconfigured',
  'lostRecords',
  'lostMessages',
  'duplicates',
  'partitions',
  'owedAtHealing',
];

describe('the BFT core in a simulation with liars and faults', () => {
  it.each([
    { size: 4, runs: 100 },
    { size: 7, runs: 60 },
  ])(
    'decides one block per block number, and orders accepted requests once the faults end, with $size nodes',
    ({ size, runs }) => {
      const seeds = simulationSeeds(runs);
      // The simulation checks safety at every step, and throws.
      const totals = totalsOfRuns(seeds, (seed) =>
        runToRecovery(new BftSimulation(seed, { size, rotation: seed % 2 === 0 })),
      );
      if (IS_LONG) {
        process.stdout.write(
          `${seeds.length} runs with ${size} nodes: ${JSON.stringify(Object.fromEntries(totals))}\n`,
        );
      }
      // A small number of runs may not include every kind of fault.
      expect(seeds.length < runs ? [] : REACHED.filter((name) => !totals.get(name))).toEqual([]);
    },
  );

  it('repeats a run exactly from its seed', () => {
    const [one, other] = [1, 1].map((seed) => {
      const simulation = new BftSimulation(seed, { size: 4, rotation: true });
      return [runToRecovery(simulation), simulation.invariants.chain];
    });
    expect(one).toEqual(other);
  });
});

function viewData(signer: number, { proposal, signatures }: Decision): Message {
  const data = { nextView: 1, lastDecision: proposal, lastDecisionSignatures: signatures, channel: '' };
  const rawViewData = encodeViewData({ ...data, inFlightProposal: null, inFlightPrepared: false, history: null });
  return { type: 'viewData', ...signViewData(signer, rawViewData) };
}

describe('a BFT node that a member floods', () => {
  const MESSAGES = 800;
  const config = { nodes: [1, 2, 3, 4], options: OPTIONS, verificationSequence: 0 };

  it('holds a bounded amount of memory and tasks, as leader or follower, in a view and in a view change', () => {
    const dice = new Dice(1);
    const victims = [
      { id: 1, flooder: 4, complainers: [] },
      { id: 3, flooder: 1, complainers: [] },
      { id: 2, flooder: 1, complainers: [3, 4] },
      { id: 3, flooder: 2, complainers: [1, 4] },
    ].map(({ id, flooder, complainers }) => {
      const node = new BftNode({ channel: 'trade', id, config, last: GENESIS, saved: [], now: 0 });
      complainers.forEach((from) => node.step(from, { type: 'viewChange', nextView: 1, reason: '' }));
      // No verification task ever ends, which simulates a flood that is faster than verification.
      return { node, flooder, tasks: [] as Task[] };
    });
    const flood = (messages: number) => {
      for (const { node, flooder, tasks } of victims) {
        for (let sent = 0; sent < messages; sent++) {
          node.step(flooder, floodMessage(flooder, node.status(), GENESIS.proposal, dice));
          node.submit(requestOf(`tx ${dice.below(1e9)}`, config), flooder);
          tasks.push(...(node.ready()?.tasks ?? []));
        }
      }
    };
    flood(MESSAGES / 2);
    const before = liveBytes();
    flood(MESSAGES);
    // The bound is less than the size of the pre-prepares that one victim receives.
    expect(liveBytes() - before).toBeLessThan((MESSAGES / 10) * 2 * FLOOD_BYTES);
    for (const { node, tasks } of victims) {
      expect(tasks.length).toBeLessThan(20);
      // The bound covers the votes, view data and a new view. Each of their proposals contains two texts of the flood's size.
      expect(node.status().heldBytes).toBeLessThan((MAX_VOTES_PER_SENDER + 8) * 2 * FLOOD_BYTES);
      expect(node.status().poolCount).toBe(OPTIONS.requestPoolSize);
    }
    expect(victims.map(({ node }) => node.status().phase)).toEqual(['idle', 'idle', 'viewChange', 'viewChange']);
  });

  it('announces its view although view data that claims a decision arrives faster than it is verified', () => {
    const node = new BftNode({ channel: 'trade', id: 2, config, last: GENESIS, saved: [], now: 0 });
    const metadata = encodeViewMetadata({
      viewId: 0,
      latestSequence: 1,
      decisionsInView: 0,
      blackList: [],
      prevCommitSignatureDigest: NO_BYTES,
    });
    const tasks: Task[] = [];
    const sent: string[] = [];
    const takeReady = () => {
      const ready = node.ready();
      tasks.push(...(ready?.tasks ?? []));
      sent.push(...(ready?.messages.map(({ message }) => message.type) ?? []));
    };
    [3, 4].forEach((from) => node.step(from, { type: 'viewChange', nextView: 1, reason: '' }));
    for (let step = 0; step < 50; step++) {
      const proposal = assemble(GENESIS.proposal, [`tx ${step}`], metadata, config);
      node.step(1, viewData(1, { proposal, signatures: [signProposal(1, proposal)] }));
      takeReady();
      if (step === 3) {
        [3, 4].forEach((from) => node.step(from, viewData(from, GENESIS)));
      }
      const task = tasks.shift();
      if (task?.kind === 'signViewData') {
        task.done(signViewData(2, task.rawViewData).signature);
      } else if (task?.kind === 'verifyViewData' || task?.kind === 'verifyCommit') {
        task.done(true);
      }
      takeReady();
    }
    expect(sent).toContain('newView');
  });
});
