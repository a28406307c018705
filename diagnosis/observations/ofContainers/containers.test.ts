import { afterEach, describe, expect, test, vi } from 'vitest';
import { textSeenBy } from '#store/visible/hideText.ts';
import { allExited, ContainerEvents } from '#test/kit/trace/containerEvents.ts';
import {
  CHANNEL,
  type ExampleNode,
  O1,
  O2,
  O3,
  ORDERERS,
  P01,
  P02,
  P11,
  PEERS,
  stored,
  T0,
} from '#test/kit/trace/exampleNetwork.ts';
import { FAULTS } from '#test/kit/trace/faults.ts';
import { recordsOf } from '#test/kit/trace/faultScenario.ts';
import { Scenario } from '#test/kit/trace/scenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { english } from '#trace/texts/render.ts';

const REFUSED = 'dial tcp: connect: connection refused';
const STOP = 'Received signal: 15 (terminated)';
const NODES = [...PEERS, ...ORDERERS];

afterEach(() => {
  vi.useRealTimers();
});

/** The incidents that a running collector finds at the given second. */
async function found(second: number, ...parts: Pick<Scenario, 'records'>[]) {
  const until = T0 / 1000 + second * 1000;
  vi.useFakeTimers({ toFake: ['Date'], now: until });
  const { incidents } = await incidentsOf(
    parts.flatMap(({ records }) => records),
    { since: 0, until },
  );
  return incidents.map(({ kind, severity, certainty, to, title, cause, clues = [] }) => ({
    kind,
    severity,
    certainty,
    isOpen: to === null,
    title: english(title),
    cause: english(cause),
    clues: clues.map(({ text }) => english(text)).join(' '),
    forOrg2: english(textSeenBy({ organizations: [P02.msp] }, cause)),
  }));
}

const having = (words: RegExp): unknown => expect.stringMatching(words);
const working = (until = 20) => new Scenario().blocks(0, until);
const without = (...nodes: ExampleNode[]) => working().blocks(20, 90, { without: nodes });
const vanished = () => without(P01).report(20, P11, 'peer_unreachable', REFUSED, P01);
const probed = (second: number, nodes: readonly ExampleNode[], stage = 'began', error = REFUSED) => ({
  records: nodes.map(({ id, kind }) =>
    stored(T0 + second * 1e6, null, {
      point: 'node.event',
      event: 'not_answering',
      stage,
      error,
      sender: { id, kind },
    }),
  ),
});

describe('a peer that continues after a freeze on an idle network', () => {
  const EXPIRED = `Closing connection to Endpoint: ${P11.name}:7051`;
  const SILENT = 'no answer within 5 s';

  test.for([
    ['probes', [probed(30, [P01], 'began', SILENT), probed(152, [P01], 'ended')]],
    ['its container', [new ContainerEvents(P01).start(0).pause(30).pause(150, 'ended')]],
  ] as const)(
    'blames only the frozen peer for the heartbeats that it missed, if %s showed the freeze',
    async ([witness, parts]) => {
      const thawed = working().report(150, P01, 'peer_unreachable', EXPIRED, P11);
      const titles = (await found(200, thawed, ...parts)).map(({ title }) => title);
      expect(titles).toEqual([
        having(new RegExp(`^${witness === 'probes' ? 'No response from .*Most likely: ' : ''}${P01.name} `)),
      ]);
    },
  );
});

describe('an out-of-memory kill', () => {
  test("names an out-of-memory kill as the cause of a peer's outage, and hides the memory limit from other organisations", async () => {
    const incidents = await found(
      90,
      vanished(),
      new ContainerEvents(P01).pressure(5, 'memory_pressure').outOfMemory(19.5),
    );
    expect(incidents).toMatchObject([
      {
        kind: 'node_down',
        severity: 'error',
        isOpen: true,
        title: having(/^peer0.org1\S* was killed for exceeding 512 MiB$/),
        cause: having(/96 %/),
      },
    ]);
    expect(incidents[0]!.forOrg2).not.toContain('512');
  });

  test.for([
    [21, 200, 590],
    [21, 51, 81],
  ])('reports out-of-memory kills at seconds %i, %i and %i as one incident', async (kills) => {
    const end = kills[2]! + 30;
    const timeOf = (node: ExampleNode, at: number) =>
      node === P01 ? (kills.find((kill) => at >= kill && at < kill + 16) ?? at - 16) + 16 : at;
    const [scenario, container] = [new Scenario().blocks(0, end, { timeOf }), new ContainerEvents(P01)];
    for (const at of kills) {
      scenario.report(at + 0.5, P11, 'peer_unreachable', REFUSED, P01).start(at + 15, P01);
      container.outOfMemory(at).start(at + 14);
    }
    expect(await found(end, scenario, container)).toMatchObject([
      { kind: 'node_crashing', isOpen: true, title: having(/exceeding 512 MiB, 3 times in (10|2) minutes$/) },
    ]);
  });

  test('reports an out-of-memory kill as an incident even if no other node noticed it', async () => {
    expect(
      await found(60, working(60).start(21.5, P01), new ContainerEvents(P01).outOfMemory(21).start(21.2)),
    ).toMatchObject([{ kind: 'node_down', isOpen: false }]);
  });

  test('keeps the incident of an out-of-memory kill open if the container has restarted but the peer has not', async () => {
    expect(await found(90, vanished(), new ContainerEvents(P01).outOfMemory(19.5).start(25))).toMatchObject([
      { isOpen: true },
    ]);
  });

  test('reports the out-of-memory kills of two orderers and the lost quorum as one incident', async () => {
    const containers = [O1, O2].map((node) => new ContainerEvents(node).outOfMemory(20));
    expect(await found(90, working(), probed(22, [O1, O2]), ...containers)).toMatchObject([
      { kind: 'quorum_lost', cause: having(/512 MiB.*512 MiB/) },
    ]);
  });

  test("names an out-of-memory kill of CouchDB as the cause of its peer's outage", async () => {
    const scenario = without(P01).report(21, P01, 'state_database_unreachable', REFUSED);
    expect(await found(90, scenario, new ContainerEvents(P01, 'couchdb').outOfMemory(20))).toMatchObject([
      { kind: 'state_database_unavailable', title: having(/^The CouchDB of peer0.org1\S* was killed/) },
    ]);
  });

  test.for([
    ['basic', 1],
    ['other', 2],
  ] as const)(
    'reports an out-of-memory kill of the chaincode %s and an outage of basic as %i incidents',
    async ([name, count]) => {
      const scenario = working(60).add(21, P01, {
        point: 'node.event',
        event: 'chaincode_unavailable',
        stage: 'began',
        channel: CHANNEL,
        receiver: { kind: 'chaincode', name: 'basic' },
        error: 'it is gone',
      });
      const incidents = await found(
        60,
        scenario,
        new ContainerEvents(P01, 'chaincode', `dev-peer0-${name}_1`).outOfMemory(20),
      );
      expect(incidents).toHaveLength(count);
      expect(incidents.filter(({ cause }) => cause.includes('512 MiB'))).toHaveLength(1);
    },
  );
});

test('does not report exit code 137 alone as an out-of-memory kill', async () => {
  expect(await found(90, vanished(), new ContainerEvents(P01).exit(19.5, 137))).toMatchObject([
    { title: having(/is down$/), cause: having(/code 137.*did not report an out-of-memory kill/) },
  ]);
});

test('keeps the title of a panic and adds the exit code', async () => {
  expect(
    await found(90, without(P01).report(20, P01, 'panic', 'bad block'), new ContainerEvents(P01).exit(20.2, 2)),
  ).toMatchObject([{ title: having(/crashed/), cause: having(/bad block.*code 2/) }]);
});

test('reports an eviction as an error with its reason, although the node shut down cleanly', async () => {
  const container = new ContainerEvents(P01).exit(20.2, 0, 'evicted', 'low on ephemeral-storage');
  expect(await found(90, without(P01).report(20, P01, 'stopped', STOP), container)).toMatchObject([
    { severity: 'error', title: having(/was evicted/), cause: having(/ephemeral-storage/) },
  ]);
});

test('reports no incident during an upgrade of the only known container, and afterwards a warning that names the images', async () => {
  const container = new ContainerEvents(O3).exit(19.5, 0);
  expect(await found(45, working().blocks(20, 45, { without: [O3] }), probed(22, [O3]), container)).toEqual([]);
  const done = working()
    .start(50, O3)
    .blocks(20, 70, { timeOf: (node, at) => (node === O3 ? Math.max(at, 52) : at) });
  expect(await found(70, done, probed(22, [O3]), container.start(49, 'fabric:3.1.5'))).toMatchObject([
    { severity: 'warning', isOpen: false, clues: having(/from fabric:3.1.4 to fabric:3.1.5/) },
  ]);
});

describe.for([0, 137])('a harmless rollout of a peer and an orderer that exit with code %i', (code) => {
  const STOPPED = { kind: 'node_down', isOpen: false, cause: having(/was told to stop/) };

  test.for([
    ['no incident', 3, []],
    ['a warning for each node', 20, ['warning', 'warning']],
    ['an error for each node', 70, ['error', 'error']],
  ] as const)('leaves %s if the nodes are away for %i seconds', async ([, seconds, severities]) => {
    const [nodes, exit, back] = [[P11, O3], 41, 41 + seconds];
    const timeOf = (node: ExampleNode, at: number) => (nodes.includes(node) && at > exit ? Math.max(at, back + 1) : at);
    const scenario = new Scenario().blocks(0, back + 30, { timeOf });
    for (const node of nodes) {
      scenario.start(back + 0.3, node);
      if (code === 0) {
        scenario.report(exit - 0.1, node, 'stopped', STOP);
      }
    }
    // Kubernetes kills a process that ignores the signal after 30 seconds.
    const asked = code === 0 ? exit - 0.2 : exit - 30;
    const containers = nodes.map((node) => new ContainerEvents(node).stopping(asked).exit(exit, code).start(back));
    expect(await found(back + 30, scenario, new ContainerEvents(P02), ...containers)).toMatchObject(
      severities.map((severity) => ({ ...STOPPED, severity })),
    );
  });
});

describe.for([0, 137])('a network whose containers all exit with code %i', (code) => {
  const stopped = () =>
    (code === 0 ? NODES : []).reduce((all, node) => all.report(20, node, 'stopped', STOP), working());

  test('reports a stop of the whole network as one warning', async () => {
    const chaincode = new ContainerEvents(P01, 'chaincode').exit(21, 2);
    expect(await found(200, stopped(), probed(23, NODES), chaincode, ...allExited(21, code))).toMatchObject([
      { kind: 'network_stopped', severity: 'warning', isOpen: true },
    ]);
  });

  test('leaves no incident once the stopped network runs again', async () => {
    const scenario = NODES.reduce((all, node) => all.start(101, node), stopped()).blocks(110, 200);
    expect(await found(200, scenario, probed(23, NODES), ...allExited(21, code).map((one) => one.start(100)))).toEqual(
      [],
    );
  });
});

test('reports a critical incident if only the orderers are stopped', async () => {
  const containers = ORDERERS.map((node) => new ContainerEvents(node).exit(20, 0));
  expect(await found(90, working(), probed(22, ORDERERS), ...containers)).toMatchObject([{ severity: 'critical' }]);
});

describe('CPU throttling', () => {
  test('reports no incident for CPU throttling that causes no harm', async () => {
    expect(await found(60, working(60), new ContainerEvents(P02).pressure(5, 'cpu_throttled'))).toEqual([]);
  });

  test.for([
    ['a slow peer', P02, 'peer'],
    ['a slow state database', P02, 'couchdb'],
    ['a slow leader', O2, 'orderer'],
  ] as const)('names CPU throttling as the cause of %s', async ([fault, node, role]) => {
    expect(
      await found(
        126,
        { records: recordsOf(FAULTS[fault]!) },
        new ContainerEvents(node, role).pressure(70, 'cpu_throttled'),
      ),
    ).toMatchObject([
      { kind: 'resource_pressure', certainty: 'established', title: having(/throttled by its CPU limit 96 %/) },
    ]);
  });

  test.for([
    ['does not name the CPU throttling of another peer as the cause', P01, 70, 'unknown'],
    ['only suspects CPU throttling that began long before the delays', P02, -50, 'suspected'],
  ] as const)('%s', async ([, node, at, certainty]) => {
    expect(
      await found(
        126,
        { records: recordsOf(FAULTS['delays without a cause']!) },
        new ContainerEvents(node).pressure(at, 'cpu_throttled'),
      ),
    ).toMatchObject([{ certainty }]);
  });
});

test('warns of a nearly full disk at once, and of nearly full memory after 5 minutes', async () => {
  const container = new ContainerEvents(P01).pressure(5, 'disk_pressure').pressure(5, 'memory_pressure');
  expect(await found(60, working(), container)).toMatchObject([
    { severity: 'warning', title: having(/96 % of its 1 GiB disk/) },
  ]);
  expect(await found(400, working(), container.pressure(90, 'disk_pressure', 'ended'))).toMatchObject([
    { isOpen: true, title: having(/memory limit/) },
    { isOpen: false },
  ]);
});

const silent = (second: number, stage = 'began') => probed(second, [P01], stage, 'i/o timeout');

describe('a paused container', () => {
  const paused = { kind: 'node_frozen', isOpen: true, title: having(/^peer0.org1\S* is paused$/) };
  const resumed = { kind: 'node_frozen', isOpen: false, title: having(/was paused$/) };

  test('reports a paused container at once on an idle network', async () => {
    expect(await found(30, working(), new ContainerEvents(P01).pause(30))).toMatchObject([paused]);
  });

  test('names a paused container as the cause of the outage that probes and blocks show', async () => {
    expect(await found(90, without(P01), silent(21), new ContainerEvents(P01).pause(19.5))).toMatchObject([paused]);
  });

  test('leaves no incident for a container that was paused for 2 seconds', async () => {
    expect(await found(60, working(), new ContainerEvents(P01).pause(30).pause(32, 'ended'))).toEqual([]);
  });

  test('treats a paused container as resumed if its peer commits blocks', async () => {
    expect(await found(90, working().blocks(80, 90), new ContainerEvents(P01).pause(30))).toMatchObject([resumed]);
  });

  test('reports a paused container as down once it is killed', async () => {
    const container = new ContainerEvents(P01).pause(19.5).pause(40, 'ended').exit(40, 137);
    expect(await found(90, without(P01), silent(21), probed(41, [P01], 'lasts'), container)).toMatchObject([
      { isOpen: true, title: having(/is down$/), cause: having(/was paused/) },
    ]);
  });

  test('does not merge the pause of a container with a restart 12 seconds earlier', async () => {
    const scenario = working()
      .report(30, P01, 'stopped', STOP)
      .report(30.1, P11, 'peer_unreachable', REFUSED, P01)
      .start(31, P01);
    const container = new ContainerEvents(P01).exit(30.2, 0).start(30.8).pause(43);
    const cause: unknown = expect.not.stringMatching(/signal|exited/);
    expect(await found(78, scenario, silent(44), container)).toMatchObject([{ ...paused, cause }]);
    container.pause(80, 'ended');
    expect(await found(99, scenario, silent(44), silent(81, 'ended'), container)).toMatchObject([
      { ...resumed, cause },
    ]);
  });
});

test.for([
  ['no incident', 10, []],
  ['a warning', 16, [{ severity: 'warning', isOpen: true, title: having(/is down$/) }]],
  ['an error', 61, [{ severity: 'error', isOpen: true }]],
] as const)('reports %s after %i seconds if only one idle peer is stopped', async ([, seconds, incidents]) => {
  const parts = [
    working().report(30, P01, 'stopped', STOP),
    new ContainerEvents(P01).exit(30.2, 0),
    new ContainerEvents(P02),
  ];
  expect(await found(30 + seconds, ...parts)).toMatchObject(incidents);
  expect(await found(30 + seconds, ...parts, probed(32, [P01]))).toMatchObject(incidents);
});

const awayFrom50 =
  (...nodes: ExampleNode[]) =>
  (node: ExampleNode, at: number) =>
    nodes.includes(node) && at >= 50 ? Math.max(at, 66) : at;
const restarted = () =>
  new Scenario()
    .blocks(0, 120, { timeOf: awayFrom50(P01) })
    .report(50.5, P11, 'peer_unreachable', REFUSED, P01)
    .start(65, P01);

describe('a requested stop that ends in a kill', () => {
  const planned = {
    kind: 'node_down',
    severity: 'warning',
    isOpen: false,
    cause: having(/told to stop at 00:21:02.*SIGTERM/),
  };

  test('reports a kill as a warning after a stop request, and as an error without a request', async () => {
    const requested = new ContainerEvents(P01).stopping(20).exit(50, 137).start(64);
    expect(await found(120, restarted(), requested)).toMatchObject([planned]);
    expect(await found(120, restarted(), new ContainerEvents(P01).exit(50, 137).start(64))).toMatchObject([
      { severity: 'error', cause: having(/code 137/) },
    ]);
  });

  test('does not mistake the requested stop and kill of two nodes at once for a host failure', async () => {
    const scenario = new Scenario()
      .blocks(0, 120, { timeOf: awayFrom50(P01, O3) })
      .start(65, P01)
      .start(65, O3);
    const containers = [P01, O3].map((node) => new ContainerEvents(node).stopping(20).exit(50, 137).start(64));
    expect(await found(120, scenario, probed(51, [P01, O3]), ...containers)).toMatchObject([planned, planned]);
  });

  test('reports an out-of-memory kill during a requested stop as an error', async () => {
    expect(
      await found(120, restarted(), new ContainerEvents(P01).stopping(20).outOfMemory(50).start(64)),
    ).toMatchObject([{ severity: 'error', title: having(/exceeding 512 MiB/) }]);
  });

  describe('while the new pod fails on the lock of the ledger', () => {
    const LOCKED = 'panic: Error opening leveldb: resource temporarily unavailable';
    const failing = (scenario: Scenario, seconds: readonly number[]) => {
      const pod = new ContainerEvents(P01);
      for (const at of seconds) {
        scenario.start(at + 0.3, P01).report(at + 0.5, P01, 'panic', LOCKED);
        pod.start(at).exit(at + 1, 2);
      }
      return [scenario, pod] as const;
    };

    test('reports no crash loop while a new pod fails on the ledger lock that the old pod holds', async () => {
      const old = new ContainerEvents(P01).stopping(20);
      expect(await found(45, ...failing(working(45), [21, 23, 37]), old)).toEqual([]);
      const [scenario, pod] = failing(restarted(), [21, 23, 37]);
      expect(await found(120, scenario, pod.start(64), old.exit(50, 137))).toMatchObject([planned]);
    });

    test('reports an error if the ledger stays locked after the old pod has exited', async () => {
      const old = new ContainerEvents(P01).stopping(10).exit(19.5, 137);
      expect(await found(90, ...failing(vanished(), [12, 30, 55, 85]), old)).toMatchObject([
        { severity: 'error', isOpen: true, cause: having(/holds the lock/) },
      ]);
    });
  });
});

const blind = () => PEERS.map((node) => new ContainerEvents(node).unobserved(20));

describe('nodes whose logs the platform does not deliver', () => {
  test('reports nodes whose logs the platform does not deliver as one blind spot, although the orderers keep working', async () => {
    expect(await found(90, without(...PEERS), ...blind())).toMatchObject([
      { kind: 'blind_spot', severity: 'warning', isOpen: true, title: having(/FTL cannot see peer0/) },
    ]);
  });

  test.for([
    [40, []],
    [80, [{ kind: 'blind_spot', isOpen: false }]],
  ] as const)(
    'does not blame unobserved nodes after their logs have arrived at second %i',
    async ([end, incidents]) => {
      expect(await found(99, working(99), ...blind().map((one) => one.unobserved(end, 'ended')))).toMatchObject(
        incidents,
      );
    },
  );

  test("ends the blind spot when a later collector reads the nodes' blocks from another source", async () => {
    const [since, until] = [T0 / 1000 + 70_000, T0 / 1000 + 99_000];
    vi.useFakeTimers({ toFake: ['Date'], now: until });
    const records = [working(99), ...blind()].flatMap((one) => one.records);
    expect((await incidentsOf(records, { since, until })).incidents).toMatchObject([
      { kind: 'blind_spot', to: expect.any(String) },
    ]);
  });

  test.for([
    ['orderer', O3],
    ['peer that a direct probe misses', P01],
  ] as const)('reports, in addition to the blind spot, a frozen %s', async ([, node]) => {
    const probe = probed(21, [node], 'began', 'i/o timeout');
    expect(await found(90, without(...PEERS, node), probe, ...blind())).toMatchObject([
      { kind: 'node_frozen', title: expect.stringContaining(node.name) },
      { kind: 'blind_spot' },
    ]);
  });
});
