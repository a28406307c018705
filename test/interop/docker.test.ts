import { randomUUID } from 'node:crypto';
import type { Contract } from '@hyperledger/fabric-gateway';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { advance, linesAfter, type LogPosition } from '#collector/containers/logPosition.ts';
import { IncidentList } from '#server/incidents/schemas.ts';
import { SAMPLE_FOLDER } from '#localnet/nodeProcesses.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { DockerEngine } from '../kit/container/dockerEngine.ts';
import { dockerPlatformCompliance } from '../kit/container/platform.compliance.ts';
import { type ServingFtl, spawnServing } from '../kit/processes/servingFtl.ts';
import { tracesAt } from '../kit/processes/tracesAt.ts';
import { needs } from '../kit/setup/needs.ts';
import { until } from '../kit/until.ts';
import { DockerTestNetwork, NODES, PEER2 } from './dockerTestNetwork.ts';
import { GoTools } from './goTools.ts';

const LONG_MS = 600_000;
const POLL = { timeout: 90_000, interval: 1000 };
const cases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

describe('Docker as a platform', needs('containers'), () => {
  let engine: DockerEngine;
  beforeAll(async () => {
    engine = await DockerEngine.start();
  });
  afterAll(() => engine?.[Symbol.asyncDispose]());
  const { start, exits, follow } = dockerPlatformCompliance(() => ({
    engine,
    folder: engine.folder,
    environment: engine.environment,
  }));

  it.each([
    ['--restart=on-failure:2', 3],
    ['--rm', 1],
  ])('reports each kill for lack of memory with %s', async (option, count) => {
    const name = `hungry${count}`;
    await start(name, 'sleep 1; exec tail /dev/zero', '--memory=16m', '--memory-swap=16m', option);
    await until(() => exits(name).length >= count);
    expect(exits(name)).toEqual(Array.from({ length: count }, () => 'out_of_memory 137'));
  });

  it('skips no lines when its reader falls several log files behind', async () => {
    // The script writes more than the engine's and the socket's buffers hold, into log files of about 3,000 lines.
    const script = `echo 0; until [ -e /tmp/go ]; do sleep 0.1; done
      for n in $(seq 0 29); do seq -f '%0200.0f' $((n * 1000 + 1)) $((n * 1000 + 1000)); sleep 0.1; done; touch /tmp/done; sleep 600`;
    const container = await start('busy', script, '--log-opt=max-size=800k', '--log-opt=max-file=20');
    const read: number[] = [];
    let position: LogPosition | null = null;
    while (read.at(-1) !== 30_000) {
      const isNew = linesAfter(position);
      for await (const lines of follow(container, position?.time ?? null)) {
        if (read.length === 0) {
          await engine.run('exec', 'busy', 'sh', '-c', 'touch /tmp/go; until [ -e /tmp/done ]; do sleep 0.1; done');
        }
        for (const line of lines.filter(isNew)) {
          position = advance(position, line);
          read.push(Number(line.text));
        }
        if (read.at(-1) === 30_000) {
          break;
        }
      }
    }
    expect(read).toHaveLength(30_001);
  });
});

describe.each(cases)(
  'ftl start --docker with the test network (%s)',
  { ...needs('containers', 'FABRIC_SAMPLES'), timeout: LONG_MS },
  (_, tools) => {
    const stack = new AsyncDisposableStack();
    /** Two servers. One reads the volumes, and the other has only the engine's API. */
    const servers: { readonly name: string; readonly ftl: ServingFtl; readonly url: string }[] = [];
    let engine: DockerEngine;
    let network: DockerTestNetwork;
    let first: Expected;

    async function expectTraced(expected: Expected): Promise<void> {
      for (const { name, url } of servers) {
        const byId = async () => Object.fromEntries((await tracesAt(url)).map((one) => [one.txId, one]));
        await expect.poll(byId, { ...POLL, message: name }).toMatchObject(expected);
      }
    }

    beforeAll(async () => {
      engine = stack.use(await DockerEngine.start());
      network = stack.use(await DockerTestNetwork.install(engine, tools));
      await network.upWithSample();
      await network.createChannel('mychannel');
      first = await transact(network.contract('mychannel'));
      for (const name of ['ftl', 'remoteFtl'] as const) {
        const ftl = spawnServing(
          ['start', '--docker', '--store', `sqlite:${engine.path(name + '-data', 'ftl.db')}`],
          engine[name],
        );
        stack.defer(async () => void (await ftl.end()));
        servers.push({ name, ftl, url: `http://${await engine.forward(new URL(await ftl.url).port)}` });
      }
    }, LONG_MS);
    afterAll(() => stack.disposeAsync());

    it('names the nodes, and traces the transactions before and after its start', async () => {
      await expectTraced({ ...first, ...(await transact(network.contract('mychannel'))) });
      for (const { ftl } of servers) {
        await expect.poll(() => NODES.filter((host) => !ftl.printed().includes(host))).toEqual([]);
      }
    });

    it('finds a second channel', async () => {
      await network.createChannel('second');
      await expectTraced(await transact(network.contract('second')));
      await expect.poll(servers[0]!.ftl.printed).toContain('Reading the blocks of second.');
    });

    it.each(['ftl', 'remoteFtl'] as const)("replays one transaction from a peer's container (%s)", async (name) => {
      const [txId = ''] = Object.keys(first);
      const args = [
        'replay',
        'basic',
        '--docker',
        '--path',
        SAMPLE_FOLDER,
        '--tx',
        txId.slice(0, 8),
        '--wait',
        '--json',
      ];
      const { status, stdout, stderr } = await runFtl(args, engine[name]);
      expect([status, stderr]).toEqual([0, expect.stringContaining('Debugger listening')]);
      expect(JSON.parse(stdout)).toMatchObject({ txId, function: 'CreateAsset', result: 'same' });
    });

    it('resumes after a restart of the engine', async () => {
      await engine.stopDaemon();
      await expect.poll(servers[0]!.ftl.printed).toContain('No container engine answers');
      await engine.startDaemon();
      await network.startChaincode();
      await engine.run('start', ...NODES);
      await network.untilWorking('mychannel');
      await expectTraced({ ...first, ...(await transact(network.contract('mychannel'))) });
    });

    it('follows the new network after down and up, and reports no fork', async () => {
      await network.down();
      await network.upWithSample();
      await network.createChannel('mychannel');
      await expectTraced(await transact(network.contract('mychannel')));
      for (const { url } of servers) {
        await expect.poll(async () => (await tracesAt(url)).filter(({ txId }) => txId in first), POLL).toEqual([]);
        await expect
          .poll(async () => (await incidentsAt(url)).filter(({ severity }) => severity === 'critical'), POLL)
          .toEqual([]);
      }
    });

    it('says that a memory limit killed a peer', async () => {
      await network.killByMemoryLimit(2);
      for (const { url } of servers) {
        await expect
          .poll(async () => (await incidentsAt(url)).map(({ title }) => title), POLL)
          .toContainEqual(expect.stringContaining(`${PEER2} was killed for exceeding 64 MiB`));
      }
    });
  },
);

const incidentsAt = async (url: string) =>
  IncidentList.parse(await (await fetch(`${url}/api/v1/incidents`)).json()).items;

/** The expected traces, by transaction ID. */
type Expected = Record<string, object>;

/** Two valid transactions and a read conflict, as the client saw them. */
async function transact(contract: Contract): Promise<Expected> {
  const [one, other] = [randomUUID(), randomUUID()];
  const endorsed = await Promise.all(
    [one, other, one].map((id) => contract.newProposal('CreateAsset', { arguments: [id, 'Ann', '5'] }).endorse()),
  );
  const statuses = await Promise.all(endorsed.map(async (transaction) => (await transaction.submit()).getStatus()));
  expect(statuses.filter(({ successful }) => successful)).toHaveLength(2);
  return Object.fromEntries(
    statuses.map(({ transactionId, successful, blockNumber }) => [
      transactionId,
      {
        code: successful ? 'VALID' : 'MVCC_READ_CONFLICT',
        state: successful ? 'valid' : 'invalid',
        chaincode: 'basic',
        function: 'CreateAsset',
        block: { number: Number(blockNumber) },
        endorsers: [expect.any(String), expect.any(String)],
        stages: { endorse: expect.any(Number), commit: expect.any(Number) },
        committed: 2,
        missing: 0,
        unobserved: 0,
      },
    ]),
  );
}
