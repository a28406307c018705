import { expect, test } from 'vitest';
import { BftScenario, consenter } from '#test/kit/trace/bftScenario.ts';
import { exampleNode } from '#test/kit/trace/exampleNetwork.ts';
import { secondOf } from '#test/kit/trace/scenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { render } from '../../texts/render.ts';

/** Consenter 1 leads at first, and dies after second 18. */
function killed(rotation: { readonly rotation?: number } = {}): BftScenario {
  const scenario = new BftScenario().blocks(0, 20);
  for (const node of [1, 2, 3, 4]) {
    scenario.add(-90, consenter(node), {
      point: 'leader.consensus',
      consensus: { node, leader: 1, view: 0, ...rotation },
    });
  }
  const error = 'consenter 1 has not responded for 5 s';
  const report = { point: 'node.event', event: 'consenter_unreachable', stage: 'began', error } as const;
  return scenario.add(24, consenter(2), { ...report, receiver: consenter(1).full });
}

async function titlesOf({ records }: BftScenario): Promise<string[]> {
  return (await incidentsOf(records)).incidents.map(({ title }) => render(title).en);
}

test('calls a failed BFT orderer the leader only if leaders do not rotate', async () => {
  const rotating = killed({ rotation: 3 }).blocks(26, 60, [2, 3, 4]);
  expect(await titlesOf(killed().blocks(26, 60, [2, 3, 4]))).toEqual(['Leader orderer1.example.com is unreachable']);
  expect(await titlesOf(rotating)).toEqual(['orderer1.example.com is unreachable']);
  const { incidents } = await incidentsOf(rotating.records);
  expect(incidents[0]?.lanes.flatMap(({ periods }) => periods.map(({ state }) => state))).not.toContain('leader');
});

test('does not end the incident of a BFT leader because a starting orderer takes it for the leader', async () => {
  const scenario = killed()
    .add(40, consenter(3), { point: 'leader.consensus', consensus: { node: 3, leader: 1, view: 0 } })
    .add(60, consenter(2), { point: 'node.identity' });
  expect(await titlesOf(scenario)).toEqual(['Leader orderer1.example.com is unreachable']);
});

/** Consenter 1 is replaced at second 40. No block is made between second 18 and 41. */
const replaced = (): BftScenario => replacing(new BftScenario().blocks(0, 20).blocks(41, 42).blocks(52, 80));

function replacing(scenario: BftScenario): BftScenario {
  const error = 'view change to view 1: a quorum has complained about leader 1';
  for (const node of [2, 3, 4]) {
    const consensus = { node, leader: 2, view: 1 };
    scenario
      .add(40, consenter(node), { point: 'node.event', event: 'no_leader', stage: 'began', error })
      .add(40.1, consenter(node), { point: 'leader.consensus', stage: 'view_change', consensus });
  }
  return scenario;
}

/** Consenter 1 is away for 6 seconds. */
function restarted(scenario: BftScenario, second: number): BftScenario {
  const probe = { point: 'node.event', event: 'not_answering', sender: consenter(1).full } as const;
  return scenario
    .add(second, consenter(1), { point: 'node.event', event: 'stopped', stage: 'began' })
    .add(second + 1, null, { ...probe, stage: 'began', error: 'connection refused' })
    .add(second + 6, consenter(1), { point: 'node.start' })
    .add(second + 6, null, { ...probe, stage: 'ended' });
}

async function periodsOf({ records }: BftScenario) {
  return (await incidentsOf(records)).incidents.map(({ kind, from, to }) => [kind, secondOf(from), secondOf(to)]);
}

test('does not date the stop of an orderer back to a view change that ended before it', async () => {
  expect(await periodsOf(restarted(replaced(), 44))).toEqual([['node_down', 44, 50]]);
});

test('gives a view change to the reports that led to it, and not to an outage that ended before', async () => {
  const complaint = { kind: 'request_not_ordered', waited_us: 7e6, silent_us: 1e6, number: 11 } as const;
  const scenario = restarted(replaced(), 22)
    .accuse(5, [2, 3], { kind: 'invalid_proposal' }, 'bad signature')
    .accuse(40, [2, 3], complaint);
  expect(await periodsOf(scenario)).toEqual([
    ['invalid_proposal', 5, null],
    ['node_down', 22, 28],
  ]);
});

test('names all consenters that lost an isolated orderer, also those that it did not miss itself', async () => {
  const scenario = new BftScenario().blocks(0, 20).blocks(20, 60, [2, 3, 4]);
  const report = { point: 'node.event', event: 'consenter_unreachable', stage: 'began' } as const;
  for (const node of [2, 3, 4]) {
    scenario.add(24, consenter(node), { ...report, receiver: consenter(1).full, error: 'no response' });
  }
  for (const second of [25, 59]) {
    scenario.add(second, consenter(1), { ...report, receiver: consenter(3).full, error: 'no response' });
  }
  expect(await titlesOf(scenario)).toEqual([
    'orderer1.example.com is cut off from orderer2.example.com, orderer3.example.com and orderer4.example.com',
  ]);
});

/** Consenter 1 leads, and is cut off from second 19 to 60. The others replace it at second 40, and miss it only then. */
function isolated(): BftScenario {
  const scenario = new BftScenario().blocks(0, 20).blocks(41, 60, [2, 3, 4]).blocks(61, 80);
  for (let number = 11; number <= 20; number++) {
    scenario.add(60, consenter(1), { point: 'order.block', stage: 'written', block: { number } });
  }
  for (const node of [1, 2, 3, 4]) {
    scenario
      .add(-90, consenter(node), { point: 'leader.consensus', consensus: { node, leader: 1, view: 0 } })
      .add(40, consenter(node), {
        point: 'leader.complaint',
        stage: 'request',
        consensus: { node, leader: 1, view: 0 },
      });
  }
  for (const node of [2, 3, 4]) {
    missed(scenario, { by: 1, other: node, from: 25, to: 60, silence: 5 });
    missed(scenario, { by: node, other: 1, from: 44, to: 60, silence: 25 });
  }
  return scenario;
}

function missed(scenario: BftScenario, link: Record<'by' | 'other' | 'from' | 'to' | 'silence', number>): BftScenario {
  const report = { point: 'node.event', event: 'consenter_unreachable', receiver: consenter(link.other).full } as const;
  const error = `consenter ${link.other} has not responded for ${link.silence} s`;
  return scenario
    .add(link.from, consenter(link.by), { ...report, stage: 'began', error })
    .add(link.to, consenter(link.by), { ...report, stage: 'ended' });
}

test('tells a BFT leader that misses the others before they miss it as cut off, not as frozen', async () => {
  expect(await periodsOf(isolated())).toEqual([['node_cut_off', 25, 60]]);
});

test('does not blame the followers whose votes another one misses while the BFT leader is cut off', async () => {
  const scenario = isolated();
  for (const other of [2, 4]) {
    missed(scenario, { by: 3, other, from: 25, to: 40, silence: 5 });
    // Under load, a follower that waits still writes records.
    for (let second = 20; second < 40; second += 2) {
      scenario.add(second, consenter(other), {
        point: 'leader.consensus',
        consensus: { node: other, leader: 1, view: 0 },
      });
    }
  }
  expect(await periodsOf(scenario)).toEqual([['node_cut_off', 25, 60]]);
});

test('does not tell a lost quorum if the last proposal of a cut-off BFT leader reached one follower on an idle channel', async () => {
  const scenario = isolated();
  for (const other of [2, 4]) {
    missed(scenario, { by: 3, other, from: 25, to: 40, silence: 5 });
  }
  expect(await periodsOf(scenario)).toEqual([['node_cut_off', 25, 60]]);
});

test('says how long a channel ordered nothing until its cut-off BFT leader was replaced', async () => {
  const [incident] = (await incidentsOf(replacing(isolated()).records)).incidents;
  expect(render(incident!.title).en).toMatch(/^Leader orderer1.example.com was cut off/);
  expect(render(incident!.cause).en).toMatch(/The channel \S+ ordered nothing for 16 s\.$/);
});

test('does not call a chaincode unavailable while its peer waits for the state database', async () => {
  const peer = exampleNode('peer', 'Org1MSP', 'peer0.org1.example.com', 7061);
  const chaincode = {
    point: 'node.event',
    event: 'chaincode_overdue',
    receiver: { kind: 'chaincode', name: 'assets' },
  } as const;
  const database = { point: 'node.event', event: 'state_database_unreachable' } as const;
  const scenario = new BftScenario()
    .blocks(0, 60)
    .add(20, peer, {
      ...database,
      stage: 'began',
      error: 'http error calling couchdb at 127.0.0.1:5984: connection refused',
    })
    .add(25, peer, { ...chaincode, stage: 'began', error: 'transaction 27d2780c has waited for it for 5 s' });
  expect((await periodsOf(scenario)).map(([kind]) => kind)).toEqual(['state_database_unavailable']);
});
