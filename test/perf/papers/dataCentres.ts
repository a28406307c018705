/**
 * Experiments 4 to 6 of the Fabric paper in the gossip simulation: `node test/perf/papers/dataCentres.ts [--seconds 10] [--peers 20,40,…]
 * [--centres 2,5]`. It prints JSON. Time is simulated, so the figures do not depend on this machine.
 *
 * The block size, the rate that the orderers offer and the time of a commit are the paper's. Only the network can lower the rate.
 */
import { parseArgs } from 'node:util';
import { DeliverLinks } from '../../kit/gossip/deliverLinks.ts';
import { GO_SETTINGS } from '../../kit/gossip/goSettings.ts';
import { Simulation } from '../../kit/gossip/simulation.ts';
import { FABRIC } from './published.ts';

const { values } = parseArgs({
  options: {
    seconds: { type: 'string', default: '10' },
    peers: { type: 'string', default: '20,40,60,80,100' },
    centres: { type: 'string', default: '2,5' },
  },
});
const ORDERERS = 3;
const ORGANIZATION = 10;
const FAN_OUT = 7;
const HOME = 'Tokyo';
const { perSecond: OFFERED, txPerBlock, txBytes } = FABRIC.spend;
const BLOCK_EVERY_MS = (txPerBlock / OFFERED) * 1000;
/** Queues fill in this time, which is not counted. */
const RAMP_MS = 3000;
const BYTES_PER_MS_OF_MBIT = 125;

interface Site {
  readonly site: string;
  readonly peers: number;
  /** The bandwidth of one connection from the orderers. */
  readonly mbit: number;
}

export interface SiteRow {
  readonly centres: number;
  /** The number of peers in the whole network. */
  readonly peers: number;
  readonly site: string;
  readonly gossip: boolean;
  readonly uplinkGbit: number;
  /** The mean of the site's peers. */
  readonly perSecond: number;
}

/** Without gossip, each peer is its own organisation. With gossip, an organisation has ten peers at one site, and elects a leader. */
async function simulate(sites: readonly Site[], gossip: boolean, uplinkGbit: number): Promise<SiteRow[]> {
  const siteOfPeer = sites.flatMap((site) => Array.from({ length: site.peers }, () => site));
  const size = gossip ? ORGANIZATION : 1;
  const network = new Simulation({
    peers: Array.from({ length: siteOfPeer.length / size }, () => size),
    settings: {
      externalEndpoint: '',
      propagation: { ...GO_SETTINGS.propagation, peers: FAN_OUT },
      leader: gossip ? 'elected' : 'static',
      spreadBlocks: gossip,
    },
  });
  const { clock, links, orderer } = network;
  await Promise.all(network.peers.map((peer) => peer.start()));
  await clock.until(
    () => network.peers.filter(({ leads }) => leads).length === siteOfPeer.length / size,
    120_000,
    1000,
  );
  const bytesPerMs = uplinkGbit * 1000 * BYTES_PER_MS_OF_MBIT;
  links.conditions = { ...links.conditions, bytesPerMs };
  const deliver = new DeliverLinks(clock, ORDERERS, bytesPerMs);
  const from = clock.now() + RAMP_MS;
  const commits = network.peers.map((peer, index) => {
    const times: number[] = [];
    peer.orderers.transfer = deliver.stream(siteOfPeer[index]!.mbit * BYTES_PER_MS_OF_MBIT);
    peer.chain.commitMs = FABRIC.latency.commit.spend[0];
    peer.chain.onCommit = () => times.push(clock.now());
    return times;
  });
  const data = new Uint8Array(txPerBlock * txBytes);
  while (clock.now() < from + Number(values.seconds) * 1000) {
    orderer.order(data);
    await clock.run(BLOCK_EVERY_MS);
  }
  network.stop();
  if (network.peers.some(({ chain }) => chain.faults.length > 0)) {
    throw new Error('gossip has delivered a block out of order');
  }
  const rates = commits.map((all) => {
    const times = all.filter((at) => at >= from);
    return times.length < 2 ? 0 : ((times.length - 1) * txPerBlock * 1000) / (times.at(-1)! - times[0]!);
  });
  const rows = sites.map((one) => {
    const sum = rates.reduce((all, rate, index) => all + (siteOfPeer[index] === one ? rate : 0), 0);
    const perSecond = sum / one.peers;
    return { centres: sites.length, peers: siteOfPeer.length, site: one.site, gossip, uplinkGbit, perSecond };
  });
  const figures = rows.map(({ site, perSecond }) => `${site} ${perSecond.toFixed(0)}`).join(', ');
  console.error(`${siteOfPeer.length} peers, ${gossip ? 'with' : 'without'} gossip, ${uplinkGbit} Gbit/s: ${figures}`);
  return rows;
}

const home = (peers: number): Site => ({ site: HOME, peers, mbit: Infinity });
const away = ({ site, mbit }: Omit<Site, 'peers'>, peers: number): Site => ({ site, mbit, peers });
const SPREAD = [
  [home(10), ...FABRIC.twoCentres.map((one) => away(one, 80))],
  [home(20), ...FABRIC.fiveCentres.map((one) => away(one, 20))],
].filter(({ length }) => values.centres.split(',').includes(String(length)));

const rows: SiteRow[] = [];
for (const uplinkGbit of FABRIC.uplinksGbit) {
  for (const peers of values.peers.split(',')) {
    rows.push(...(await simulate([home(Number(peers))], false, uplinkGbit)));
  }
  for (const sites of SPREAD) {
    rows.push(...(await simulate(sites, false, uplinkGbit)));
  }
}
// Simulate these only with the slower uplink, because they take the most time and that uplink is already enough.
for (const sites of SPREAD) {
  rows.push(...(await simulate(sites, true, FABRIC.uplinksGbit[0])));
}
console.log(JSON.stringify(rows));
