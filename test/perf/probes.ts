// Measures what probing costs the nodes of a Go network. With `--healthy`, it counts the notifications about a healthy network.
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { GoTools } from '../interop/goTools.ts';
import { isWarning, NODES, startAsClient, watchLogs } from '../interop/probedNetwork.ts';
import { AlertWebhook } from '../kit/monitoring/alertWebhook.ts';
import { Clients } from './faults/clients.ts';
import { FaultNetwork } from './faults/network.ts';
import { PEERS } from './faults/topology.ts';
import { processUse, totalOf } from './processUse.ts';

const USAGE = 'FABRIC_BIN=FOLDER node test/perf/probes.ts [--seconds N] [--rate N] [--healthy MINUTES]';
const PROBING = ['--probe', 'all'];
const WARM_UP_SECONDS = 15;
/** Whether FTL probes in each phase. This order cancels a steady drift. */
const PHASES = [false, true, true, false];

const { values } = parseArgs({
  options: {
    // Go collects garbage at least every two minutes, so shorter phases differ by chance.
    seconds: { type: 'string', default: '120' },
    rate: { type: 'string', default: '2' },
    healthy: { type: 'string' },
  },
});
const [go] = await GoTools.all();
if (go === undefined || !Object.values(values).every((text) => /^\d+$/.test(text))) {
  console.error(USAGE);
  process.exit(2);
}

await using stack = new AsyncDisposableStack();
const network = await FaultNetwork.start({ go, proxiedPeers: [], couchDbPeer: null, production: null }, stack);
const clients = stack.use(new Clients(network.context.connections));
await (values.healthy === undefined ? compareCpu(Number(values.seconds)) : watchHealthy(Number(values.healthy)));
await clients.stop();
const valid = clients.calls.filter(({ client }) => client.saw === 'VALID');
console.log(`${valid.length} of ${clients.calls.length} transactions were valid`);

/** Submits transactions at an even pace, so that all phases do the same work. */
async function load(seconds: number, rate = Number(values.rate)): Promise<void> {
  const calls = Array.from({ length: seconds * rate }, async (_, index) => {
    await delay((1000 * index) / rate);
    void clients.call(PEERS[index % PEERS.length]!, 'CreateAsset', `item${clients.calls.length}`);
  });
  await Promise.all([...calls, delay(1000 * seconds)]);
}

function cpuMs(): Promise<number[]> {
  return Promise.all(NODES.map(async (host) => totalOf(processUse((await network.processes.pid(host))!))));
}

/** FTL reads the blocks in all phases, so that only probing makes the difference. */
async function compareCpu(seconds: number): Promise<void> {
  const phases: number[][] = [];
  for (const isProbing of PHASES) {
    await using phase = new AsyncDisposableStack();
    await startAsClient(network, isProbing ? PROBING : [], phase);
    await load(WARM_UP_SECONDS);
    const before = await cpuMs();
    await load(seconds);
    phases.push((await cpuMs()).map((ms, node) => (ms - before[node]!) / seconds));
  }
  console.log('Milliseconds of CPU per second. The two values in a cell show the noise.');
  console.table(
    NODES.map((host, node) => {
      const use = (isProbing: boolean) => phases.filter((_, at) => PHASES[at] === isProbing).map((all) => all[node]!);
      const added = mean(use(true)) - mean(use(false));
      return {
        node: host,
        without: use(false)
          .map((ms) => ms.toFixed(2))
          .join(' '),
        probed: use(true)
          .map((ms) => ms.toFixed(2))
          .join(' '),
        'added, % of its CPU': ((100 * added) / mean(use(false))).toFixed(1),
        'added, % of a core': (added / 10).toFixed(3),
      };
    }),
  );
}

function mean(numbers: readonly number[]): number {
  return numbers.reduce((sum, one) => sum + one, 0) / numbers.length;
}

/** The network is idle, except in every fifth minute. */
async function watchHealthy(minutes: number): Promise<void> {
  const [webhook, heartbeats] = [stack.use(await AlertWebhook.start()), stack.use(await AlertWebhook.start())];
  // The heartbeats prove that FTL could have notified somebody.
  const alerts = ['--alert-push', webhook.url, '--alert-heartbeat', heartbeats.url];
  const ftl = await startAsClient(network, [...PROBING, ...alerts], stack);
  const logged = watchLogs(network);
  console.log(`FTL is at ${ftl.url}`);
  for (let minute = 1; minute <= minutes; minute++) {
    await (minute % 5 === 3 ? load(60) : delay(60_000));
    const { state, open, ended } = await ftl.status();
    const counts = `${open.length + ended.length} incidents, ${webhook.told.length} notifications`;
    console.log(`minute ${minute}: ${state}, ${counts}, ${heartbeats.told.length} heartbeats`);
  }
  const warnings = logged().filter(isWarning);
  console.log(`${warnings.length} warnings in the nodes' logs`, warnings.slice(0, 10));
  console.log(`${webhook.told.length} notifications in ${minutes} minutes`, webhook.told);
}
