/**
 * How gossip spreads blocks, and what it keeps in memory: `node test/perf/gossip.ts [--peers 100] [--organizations 5] [--blocks 10]
 * [--megabytes 1] [--fan-out 2,3,7] [--minutes 60] [--only spread|memory] [--external]`.
 *
 * All peers run in this process, with the real gossip code and the values of Fabric's `core.yaml`. Time is simulated, with 2 to 5 ms
 * between peers and an uplink of 1 Gbit/s per peer, so the figures do not depend on this machine. Blocks spread within an organisation.
 * With `--external`, the organisations also know each other, which takes several times as long and shows the peers' other traffic.
 */
import { parseArgs } from 'node:util';
import { median, quantile } from '#base/quantile.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { GO_SETTINGS } from '../kit/gossip/goSettings.ts';
import { liveBytes } from '../kit/gossip/liveBytes.ts';
import { ScriptedMember } from '../kit/gossip/scriptedMember.ts';
import type { SimulatedPeer } from '../kit/gossip/simulatedPeer.ts';
import { CHANNEL, Simulation } from '../kit/gossip/simulation.ts';

const { values } = parseArgs({
  options: {
    peers: { type: 'string', default: '100' },
    organizations: { type: 'string', default: '5' },
    blocks: { type: 'string', default: '10' },
    megabytes: { type: 'string', default: '1' },
    'fan-out': { type: 'string', default: '2,3,7' },
    minutes: { type: 'string', default: '60' },
    only: { type: 'string' },
    external: { type: 'boolean', default: false },
  },
});
const PEERS = Number(values.peers);
const ORGANIZATIONS = Number(values.organizations);
const BLOCK_BYTES = Number(values.megabytes) * 1_000_000;
const GIGABIT_PER_MS = 125_000;
const BLOCK_EVERY_MS = 10_000;

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** Returns unique block data of the configured size. */
function data(number: number): Uint8Array {
  const bytes = new Uint8Array(BLOCK_BYTES);
  new DataView(bytes.buffer).setUint32(0, number);
  return bytes;
}

/** Peers of several organisations receive blocks one after the other. */
async function measureSpread(fanOut: number): Promise<void> {
  const network = new Simulation({
    peers: Array.from({ length: ORGANIZATIONS }, () => PEERS / ORGANIZATIONS),
    settings: {
      propagation: { ...GO_SETTINGS.propagation, peers: fanOut },
      ...(values.external ? {} : { externalEndpoint: '' }),
    },
  });
  network.links.conditions = { ...network.links.conditions, bytesPerMs: GIGABIT_PER_MS };
  const arrivals = new Map<SimulatedPeer, number>();
  let pushed = 0;
  for (const peer of network.peers) {
    peer.chain.commitMs = 0;
    peer.chain.onCommit = () => arrivals.set(peer, network.clock.now());
    peer.tracer = {
      ...NO_TRACER,
      gossipReceive: (_, __, ___, method) => {
        pushed += method === 'push' ? 1 : 0;
      },
    };
  }
  const begin = network.clock.now();
  await Promise.all(network.peers.map((peer) => peer.start()));
  const known = (values.external ? PEERS : PEERS / ORGANIZATIONS) - 1;
  await network.clock.until(() => network.peers.every(({ others }) => others.length === known), 600_000, 1000);
  const complete = network.clock.now();
  await network.clock.run(40_000);
  const leaders = network.peers.filter(({ leads }) => leads).length;

  const traffic = { blocks: 0, blockBytes: 0, others: 0, otherBytes: 0 };
  network.links.onSent = ({ length }) => {
    if (length > BLOCK_BYTES) {
      traffic.blocks++;
      traffic.blockBytes += length;
    } else {
      traffic.others++;
      traffic.otherBytes += length;
    }
  };
  const start = network.clock.now();
  const times: number[] = [];
  const count = Number(values.blocks);
  for (let number = 0; number < count; number++) {
    arrivals.clear();
    const ordered = network.clock.now();
    network.orderer.order(data(number));
    await network.clock.run(BLOCK_EVERY_MS);
    for (let organization = 1; organization <= ORGANIZATIONS; organization++) {
      const peers = network.of(`Org${organization}`);
      const delays = peers.map((peer) => (arrivals.get(peer) ?? Number.POSITIVE_INFINITY) - ordered);
      times.push(quantile(delays, 0.99)!);
    }
  }
  const receivers = (PEERS - leaders) * count;
  const seconds = (network.clock.now() - start) / 1000;
  print(`fan-out ${fanOut}, ${PEERS} peers of ${ORGANIZATIONS} organisations, blocks of ${BLOCK_BYTES / 1e6} MB:`);
  print(`  peers know each other after ${(complete - begin) / 1000} s; ${leaders} lead`);
  print(
    `  99 % of an organisation have a block after ${median(times)?.toFixed(0)} ms (median), ${Math.max(...times).toFixed(0)} ms (worst)`,
  );
  print(`  ${((100 * pushed) / receivers).toFixed(1)} % of the peers get a block by push, the others by pull`);
  print(
    `  copies of a block for each peer that needs one: ${(traffic.blocks / receivers).toFixed(2)} (bound: 1), ` +
      `${(traffic.blockBytes / count / 1e6).toFixed(0)} MB in all (bound: ${((PEERS - leaders) * BLOCK_BYTES) / 1e6} MB)`,
  );
  print(
    `  everything else: ${(traffic.others / PEERS / seconds).toFixed(0)} messages and ` +
      `${(traffic.otherBytes / PEERS / seconds / 1000).toFixed(0)} kB a second for each peer`,
  );
  network.stop();
}

/** Measures one peer with the real gossip. The other members only announce that they are alive, and their heights. */
async function measureMemory(): Promise<void> {
  const network = new Simulation({ peers: [1] });
  const [peer] = network.peers as [SimulatedPeer];
  const before = liveBytes();
  await peer.start();
  const members = Array.from(
    { length: PEERS - 1 },
    (_, number) => new ScriptedMember('Org1', `m${number}`, network.links),
  );
  await Promise.all([...members.map((member) => member.join(peer.address, CHANNEL)), network.clock.run(1000)]);
  const stub = network.orderer.blocks[0]!;
  const sizes: number[] = [];
  for (let second = 0; second < Number(values.minutes) * 60; second += 5) {
    if (second % 10 === 0) {
      const { number } = network.orderer.order(data(second));
      // Replace old blocks with a stub, because the ledger's memory does not count as gossip's.
      for (const { blocks } of [network.orderer, peer.chain]) {
        blocks.fill(stub, Math.max(0, number - 5), Math.max(0, number - 1));
      }
    }
    for (const [index, member] of members.entries()) {
      const messages = [member.alive(), member.stateInfo(CHANNEL, { ledgerHeight: network.orderer.height })];
      for (const message of messages) {
        // Copies come from several members.
        for (let copy = 0; copy < 3; copy++) {
          members[(index + copy) % members.length]?.send(peer.address, message);
        }
      }
      member.received.length = 0;
    }
    await network.clock.run(5000);
    if (second % 600 === 595) {
      sizes.push((liveBytes() - before) / 1e6);
    }
  }
  print(`a peer with ${peer.others.length} members and blocks of ${BLOCK_BYTES / 1e6} MB, every 10 simulated minutes:`);
  print(
    `  ${sizes.map((size) => size.toFixed(1)).join(', ')} MB, of which the last blocks are ${(GO_SETTINGS.blocks * BLOCK_BYTES) / 1e6} MB`,
  );
  network.stop();
}

// Measure memory first, because simulations of whole networks leave garbage that is freed only later.
if (values.only !== 'spread') {
  await measureMemory();
}
if (values.only !== 'memory') {
  for (const fanOut of values['fan-out'].split(',')) {
    await measureSpread(Number(fanOut));
  }
}
