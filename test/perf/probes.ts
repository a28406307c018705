// Probes a healthy Go network, counts the notifications, and measures what probing costs the nodes.
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { DeliverTarget } from '#collector/deliver/targets.ts';
import { ProbeSource } from '#collector/probe/probeSource.ts';
import { HOST } from '#localnet/ports.ts';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';
import { GoTools } from '../interop/goTools.ts';
import { isWarning, NODES, startAsClient, watchLogs } from '../interop/probedNetwork.ts';
import { AlertWebhook } from '../kit/monitoring/alertWebhook.ts';
import { Clients } from './faults/clients.ts';
import { FaultNetwork } from './faults/network.ts';
import { CHANNEL, PEERS } from './faults/topology.ts';
import { processUse, totalOf } from './processUse.ts';

const USAGE = 'FABRIC_BIN=FOLDER node test/perf/probes.ts [--minutes N] [--rate N]';
const WARM_UP_SECONDS = 30;
/** Handshakes and Go's garbage collection repeat after this time. */
const PHASE_SECONDS = 120;
/** The cost of one prober is below the noise, so this many run at once. */
const PROBERS = 6;
/** The further probers in each phase. The network is idle then, because load adds noise. This order cancels a steady drift. */
const PHASES = [0, PROBERS, PROBERS, 0];

const { values } = parseArgs({
  options: { minutes: { type: 'string', default: '30' }, rate: { type: 'string', default: '2' } },
});
const [go] = await GoTools.all();
if (go === undefined || !Object.values(values).every((text) => /^\d+$/.test(text))) {
  console.error(USAGE);
  process.exit(2);
}

await using stack = new AsyncDisposableStack();
const network = await FaultNetwork.start({ go, proxiedPeers: [], couchDbPeer: null, production: null }, stack);
const clients = stack.use(new Clients(network.context.connections));
const [webhook, heartbeats] = [stack.use(await AlertWebhook.start()), stack.use(await AlertWebhook.start())];
// The heartbeats prove that FTL could have notified somebody.
const alerts = ['--alert-push', webhook.url, '--alert-heartbeat', heartbeats.url];
const ftl = await startAsClient(network, ['--probe', 'all', ...alerts], stack);
console.log(`FTL is at ${ftl.url}, the network in ${network.context.folder.path}`);
await Promise.all([watch(Number(values.minutes)), compareCpu().catch(console.error)]);
await clients.stop();
const valid = clients.calls.filter(({ client }) => client.saw === 'VALID');
console.log(`${valid.length} of ${clients.calls.length} transactions were valid`);

/** Submits transactions at an even pace, so that all phases do the same work. */
async function load(seconds: number, rate: number): Promise<void> {
  const calls = Array.from({ length: seconds * rate }, async (_, index) => {
    await delay((1000 * index) / rate);
    void clients.call(PEERS[index % PEERS.length]!, 'CreateAsset', `item${clients.calls.length}`);
  });
  await Promise.all([...calls, delay(1000 * seconds)]);
}

function cpuMs(): Promise<number[]> {
  return Promise.all(NODES.map(async (host) => totalOf(processUse((await network.processes.pid(host))!))));
}

/** A prober that asks like FTL's, and discards the answers. */
function createProber(): ProbeSource {
  const { connections, folder } = network.context;
  const organization = connections.organization('Org1');
  const client: DeliverTarget = {
    service: 'peer',
    address: `${HOST}:${organization.peers[0]!.port}`,
    tlsRoots: folder.organization(organization).tlsCaCertificate,
    mspId: organization.mspId,
    msp: connections.signer(organization, 'User1'),
    channels: [CHANNEL],
    from: 0,
  };
  const known = Promise.resolve(buildNetwork([]));
  const modules = {
    sources: [{ routes: () => [{ ...client, client }] }],
    network: () => known,
    pipeline: { addRecords() {} },
    checkpoints: new Map(),
    logger: console,
  };
  return new ProbeSource('', { scope: 'all', canaries: [] }, modules as never);
}

/** Returns each node's milliseconds of CPU per second. */
async function measure(probers: number, rate: number): Promise<number[]> {
  await using phase = new AsyncDisposableStack();
  const warmUp = load(WARM_UP_SECONDS, rate);
  for (let count = 0; count < probers; count++) {
    phase.adopt(createProber(), (prober) => prober.stop()).start();
    await delay(2500);
  }
  await warmUp;
  const before = await cpuMs();
  await load(PHASE_SECONDS, rate);
  return (await cpuMs()).map((ms, node) => (ms - before[node]!) / PHASE_SECONDS);
}

async function compareCpu(): Promise<void> {
  const loaded = await measure(0, Number(values.rate));
  const phases: number[][] = [];
  for (const probers of PHASES) {
    phases.push(await measure(probers, 0));
  }
  console.table(
    NODES.map((host, node) => {
      const use = phases.map((all) => all[node]!);
      const [base, probed] = [(use[0]! + use[3]!) / 2, (use[1]! + use[2]!) / 2];
      const added = (probed - base) / PROBERS;
      return {
        node: host,
        'ms/s under load': loaded[node]!.toFixed(2),
        'ms/s in each phase': use.map((ms) => ms.toFixed(2)).join(' '),
        'ms/s for one prober': added.toFixed(3),
        // FTL's own prober runs in all phases.
        '% of its CPU': ((100 * added) / (loaded[node]! - added)).toFixed(1),
      };
    }),
  );
}

async function watch(minutes: number): Promise<void> {
  const logged = watchLogs(network);
  for (let minute = 1; minute <= minutes; minute++) {
    await delay(60_000);
    const { state, open, ended } = await ftl.status();
    const counts = `${open.length + ended.length} incidents, ${webhook.told.length} notifications`;
    const warnings = `${logged().filter(isWarning).length} warnings in the nodes' logs`;
    console.log(`minute ${minute}: ${state}, ${counts}, ${heartbeats.told.length} heartbeats, ${warnings}`);
  }
  console.log(`${webhook.told.length} notifications in ${minutes} minutes`, webhook.told);
}
