import { describe, expect, test } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { OF_ORG1, Transactions } from '#test/kit/markers/markedTransactions.ts';
import { ContainerEvents } from '#test/kit/trace/containerEvents.ts';
import { type ExampleNode, P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario, secondOf } from '#test/kit/trace/scenario.ts';
import { settle } from '#test/truth/incidents/incidentsOf.ts';
import { english } from '#trace/texts/render.ts';
import { readVerdict } from '../../verdict/readVerdict.ts';

const ID = 'basic_1.0:e924090fdbaaac718c037d05d48f7954090d8a96186fa663ab4540388ecf2c8f';
const serviceOf = (peer: ExampleNode) => `peer0org${peer === P01 ? 1 : 2}_basic_ccaas`;
const unreachable = (peer: ExampleNode) =>
  `connection to ${ID} failed: error cannot create connection for ${ID}: error creating grpc connection to ${serviceOf(peer)}:9999: failed to create new connection: context deadline exceeded`;
const container = (peer: ExampleNode) => new ContainerEvents(peer, 'chaincode', serviceOf(peer));

/** What Go's peers log when `deployCCAAS` has committed the definition. */
function deployed(reasonOf = unreachable): Scenario {
  const scenario = new Scenario().blocks(0, 20);
  for (const peer of [P01, P02]) {
    const error = `could not launch chaincode '${ID}': ${reasonOf(peer)}`;
    scenario.add(21, peer, { point: 'node.event', event: 'chaincode_unavailable', stage: 'began', error });
  }
  return scenario;
}

const failedCall = () =>
  new Transactions().next(OF_ORG1).step(0.01, P01, {
    point: 'endorse.response',
    status: 500,
    error: `could not launch chaincode ${ID}: ${unreachable(P01)}`,
  });

async function judged(...parts: Pick<Scenario, 'records'>[]) {
  const store = await openStore('sqlite::memory:');
  try {
    await store.append(parts.flatMap(({ records }) => records));
    await settle(store);
    const { state, headline, detail, areas, ended } = await readVerdict(store);
    return {
      state,
      words: [headline, detail].flatMap((text) => (text === null ? [] : english(text))).join('. '),
      chaincode: areas.find(({ area }) => area === 'chaincode')!.state,
      ended: ended.map(({ severity, to, cause }) => ({ severity, to: secondOf(to), cause: english(cause) })),
    };
  } finally {
    await store.close();
  }
}

const judgedWithStartAt = (second: number) =>
  judged(deployed().blocks(40, 41), ...[P01, P02].map((peer) => container(peer).start(second)));

describe('a chaincode service that is started after its definition was committed', () => {
  test('leaves the verdict unknown while there is no sign of the service and no call has failed', async () => {
    expect(await judged(deployed())).toMatchObject({
      state: 'unknown',
      chaincode: 'unknown',
      words: expect.stringMatching(/The chaincode basic .*different addresses.*Call the chaincode/),
    });
  });

  test('does not state as a fact that the chaincode is unavailable, because its service may have started since', async () => {
    expect((await judged(deployed())).words).toMatch(/^Errors on .*Most likely: The chaincode basic /);
  });

  test('ends the incident when the chaincode containers of all peers have started', async () => {
    expect(await judged(deployed(), container(P01).start(25))).toMatchObject({ state: 'unknown', ended: [] });
    expect(await judged(deployed(), container(P01).start(25), container(P02).start(26))).toMatchObject({
      state: 'ok',
      words: expect.not.stringContaining('Check that the chaincode service runs'),
      ended: [{ severity: 'warning', to: 26, cause: expect.stringContaining('then started at') }],
    });
  });

  test('ends the incident if the containers started while the peers were still trying to connect, but not long before', async () => {
    expect(await judgedWithStartAt(17)).toMatchObject({
      state: 'ok',
      chaincode: 'unknown',
      ended: [{ severity: 'warning', to: 21, cause: expect.not.stringContaining('then started at') }],
    });
    expect(await judgedWithStartAt(0)).toMatchObject({ state: 'unknown', ended: [] });
  });

  test('does not count the wait for the first call as downtime', async () => {
    const later = new Transactions().next(OF_ORG1).next(OF_ORG1).commit();
    expect((await judged(deployed(), later)).ended).toMatchObject([{ to: 21 }]);
  });

  test.for([1, 40])('does not end the incident if the chaincode container fails after %i s', async (seconds) => {
    const containers = [P01, P02].map((peer) =>
      container(peer)
        .start(25)
        .exit(25 + seconds, 1),
    );
    expect(await judged(deployed(), ...containers)).toMatchObject({ state: 'unknown', ended: [] });
  });

  test('reports an incident from the first failed call until the chaincode container starts', async () => {
    expect(await judged(deployed(), failedCall())).toMatchObject({ state: 'incident', chaincode: 'incident' });
    const containers = [P01, P02].map((peer) => container(peer).start(50));
    expect((await judged(deployed(), failedCall(), ...containers)).ended).toMatchObject([
      { severity: 'error', to: 50 },
    ]);
  });
});

test('reports a chaincode as unavailable, even without a call, if the peer fails to start it', async () => {
  const crashed = deployed(() => 'chaincode registration failed: container exited with 1');
  expect(await judged(crashed)).toMatchObject({ state: 'incident', chaincode: 'incident' });
});
