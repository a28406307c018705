import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { AFTERMATH_MS } from '#diagnosis/verdict/unrecognizedErrors.ts';
import { IncidentList, Status } from '#server/incidents/schemas.ts';
import { Statistics } from '#server/statistics/schemas.ts';
import { DockerEngine } from '../kit/container/dockerEngine.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { type ServingFtl, spawnServing } from '../kit/processes/servingFtl.ts';
import { needs } from '../kit/setup/needs.ts';
import { DockerTestNetwork } from './dockerTestNetwork.ts';
import { GoTools } from './goTools.ts';

const STEP_MS = 900_000;
const POLL = { timeout: 120_000, interval: 2000 };
/** Longer than FTL waits before it calls a silent node frozen. */
const PAUSE_MS = 45_000;
/** The `dial_timeout` that the tutorial gives its chaincode. */
const DIAL_TIMEOUT_MS = 10_000;
const cases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

const MARKS = { ok: '✔', unknown: '?', incident: '✖' } as const;
const IN_ORDER = '✔ The network is in order';
const NO_CALLS = '? chaincode no recent successful call seen';
const CERTIFICATES = expect.stringMatching(/^✔ certificates valid until \d{4}-\d\d-\d\d or longer$/) as string;

/** The lines of a working network. */
const working = (peers: number, block: number, chaincode: unknown) => [
  IN_ORDER,
  '✔ ordering leader orderer.example.com',
  `✔ peers ${peers} of ${peers}`,
  `✔ ledgers agree up to block ${block}`,
  chaincode,
  CERTIFICATES,
];

// Each step needs the ones before it.
describe.each(cases)(
  "Fabric's tutorial with ftl start --docker beside it (%s)",
  { ...needs('containers', 'FABRIC_SAMPLES'), timeout: STEP_MS },
  (_, tools) => {
    const stack = new AsyncDisposableStack();
    let engine: DockerEngine;
    let network: DockerTestNetwork;
    let ftl: ServingFtl;
    let url: string;

    const store = () => ['--store', `sqlite:${engine.path('ftl.db')}`];
    const get = async (path: string): Promise<unknown> => (await fetch(`${url}/api/v1/${path}`)).json();
    const incidents = async () => IncidentList.parse(await get('incidents')).items;
    const ofNodes = async () =>
      (await incidents()).filter(({ area, kind }) => area !== 'chaincode' && kind !== 'blind_spot');

    /** The verdict and its areas, as the overview has them. */
    async function overview(): Promise<string[]> {
      const { state, headline, areas } = Status.parse(await get('status'));
      return [`${MARKS[state]} ${headline}`, ...areas.map((one) => `${MARKS[one.state]} ${one.area} ${one.summary}`)];
    }

    /** The same lines of `ftl status`, without their hints. */
    async function terminal(): Promise<string[]> {
      const { stdout } = await runFtl(['status', ...store()], engine.ftl);
      return (stdout.match(/^ *[✔?✖] .*/gm) ?? []).map((line) => line.trim().replaceAll(/ +/g, ' ').split('. ')[0]!);
    }

    /** @param inTerminal the lines of `ftl status`, which differ where only the server has the peers' metrics */
    async function expectLines(lines: readonly unknown[], inTerminal = lines): Promise<void> {
      await expect.poll(overview, POLL).toEqual(lines);
      await expect.poll(terminal, POLL).toEqual(inTerminal);
    }

    /** The overview's figures: how many transactions were submitted, and how many of them failed. */
    async function figures(): Promise<number[]> {
      const rows = Statistics.parse(await get('statistics?by=function')).breakdown?.function ?? [];
      return (['submitted', 'failed'] as const).map((name) => rows.reduce((sum, row) => sum + row[name], 0));
    }
    async function expectSubmitted(count: number): Promise<void> {
      await expect.poll(figures, POLL).toEqual([count, 0]);
    }

    beforeAll(async () => {
      engine = stack.use(await DockerEngine.start());
      network = stack.use(await DockerTestNetwork.install(engine, tools));
      ftl = spawnServing(['start', '--docker', ...store()], engine.ftl);
      stack.defer(async () => void (await ftl.end()));
      url = `http://${await engine.forward(new URL(await ftl.url).port)}`;
    }, STEP_MS);
    afterAll(() => stack.disposeAsync());

    it('asks the user to start the network before it exists', async () => {
      await expect.poll(ftl.printed).toContain('Start the network');
      await expect.poll(terminal, POLL).toEqual(['? No logs or blocks have been read']);
      await expect.poll(async () => Status.parse(await get('status')).detail, POLL).toContain('Start the network');
    });

    it('reports the state of the network as unknown after network.sh up', async () => {
      await network.script('network.sh', 'up');
      await expectLines([
        '? The records do not show whether the network is in order',
        '? ordering no leader or block seen',
        '? peers no commits seen',
        '? ledgers no commits seen',
        NO_CALLS,
        '? certificates no certificates seen',
      ]);
      await expectSubmitted(0);
      expect(ftl.printed()).not.toContain('lacks block');
    });

    it('shows the genesis block and both anchor peers after createChannel', async () => {
      await network.script('network.sh', 'createChannel');
      await expectLines(working(2, 2, NO_CALLS));
      await expectSubmitted(3);
      expect(await incidents()).toEqual([]);
    });

    it('reports the network as in order after deployCCAAS, although the chaincode services started after the commit', async () => {
      await network.deployCCAAS();
      // A peer may have begun to connect before its service started, and a call would share the failure of that attempt.
      await sleep(DIAL_TIMEOUT_MS);
      await expectLines(working(2, 5, NO_CALLS));
      await expectSubmitted(6);
      // An ended warning is optional, because a peer logs no error if the service starts while the peer is still trying to connect.
      expect((await incidents()).filter(({ to, severity }) => to === null || severity !== 'warning')).toEqual([]);
    });

    it('counts invokes as submitted, but not queries', async () => {
      // The verdict leaves out calls shortly after an incident, and the previous step may have caused one.
      await sleep((await incidents()).length > 0 ? AFTERMATH_MS : 0);
      await network.invoke('InitLedger');
      expect(await network.query(1, 'GetAllAssets')).toContain('asset6');
      await network.invoke('TransferAsset', 'asset6', 'Christopher');
      expect(await network.query(2, 'ReadAsset', 'asset6')).toContain('Christopher');
      await expectLines(
        working(2, 7, '✔ chaincode the peers endorsed 6 of the latest 6 proposals'),
        working(2, 7, '? chaincode the result of 2 of the latest 4 calls is unknown'),
      );
      await expectSubmitted(8);
    });

    it('does not report failed invokes as successful', async () => {
      for (let n = 0; n < 6; n++) {
        await expect(network.invoke('TransferAsset', `none${n}`, 'Ann')).rejects.toThrow('status:500');
      }
      await expectLines(
        working(2, 7, '? chaincode 12 of the latest 18 proposals for basic failed'),
        working(2, 7, '? chaincode the result of 8 of the latest 10 calls is unknown'),
      );
      await expectSubmitted(8);
    });

    it('finds the peer of addOrg3, and reports no fault', async () => {
      const before = (await incidents()).map(({ id }) => id);
      await network.script('addOrg3/addOrg3.sh', 'up');
      await expectLines(working(3, 9, expect.stringMatching(/^\? chaincode /)));
      await expectSubmitted(10);
      expect(ftl.printed()).toContain('metrics of peer0.org3.example.com. Its operations service listens only on');
      expect((await incidents()).map(({ id }) => id)).toEqual(before);
    });

    it('blames no node while the engine hangs and transactions succeed', async () => {
      let count = 0;
      await engine.whilePaused(async () => {
        for (const end = performance.now() + PAUSE_MS; performance.now() < end; count++) {
          await network.invoke('TransferAsset', 'asset1', `Owner${count}`);
          await sleep(5000);
          expect(await ofNodes()).toEqual([]);
          expect((await overview()).filter((line) => line.startsWith(MARKS.incident))).toEqual([]);
        }
      });
      await expectLines(working(3, 9 + count, expect.stringMatching(/^[✔?] chaincode /)));
      await expectSubmitted(10 + count);
      expect(await ofNodes()).toEqual([]);
    });

    it('reports one stopped network after network.sh down', async () => {
      await network.script('network.sh', 'down');
      const stopped = 'The containers of the network are stopped or removed';
      await expectLines([
        `✖ ${stopped}`,
        `✖ ordering ${stopped}`,
        `✖ peers ${stopped}`,
        // No running node confirms what was true before the stop.
        expect.stringMatching(/^\? ledgers agree up to block/),
        '? chaincode no peer is running to call the chaincode',
        expect.stringMatching(/^\? certificates valid until \d{4}-\d\d-\d\d or longer$/),
      ]);
      expect((await incidents()).filter(({ to }) => to === null)).toMatchObject([{ kind: 'network_stopped' }]);
    });
  },
);
