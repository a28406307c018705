import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { CollectorRig } from '#test/kit/collector/collectorRig.ts';
import { profileOf, walletEntry, writeAt } from '#test/kit/collector/profileFiles.ts';
import { BLOCKS, CHANNEL, standInPeer as peer, user } from '#test/kit/collector/standInPeer.ts';
import { probeTarget } from '../deliver/probe.ts';
import { sourceCompliance } from '../source.compliance.ts';
import { profileTargets } from './readProfile.ts';

const writeFiles = (rig: CollectorRig, ...peers: readonly { readonly server: GrpcServer }[]) => ({
  profile: [
    writeAt(
      rig.path('profile.json'),
      profileOf(
        Object.fromEntries(peers.map(({ server }, at) => [`peer${at}`, { url: `grpc://127.0.0.1:${server.port}` }])),
      ),
    ),
  ],
  wallet: writeAt(rig.path('user.id'), walletEntry(user)),
});

const stored = ({ store }: CollectorRig) =>
  [...store.records.values()].flatMap(({ record: { ftl } }) =>
    ftl.point === 'block.header' ? [ftl.block!.number] : [],
  );

function openRig(): CollectorRig {
  const rig = new CollectorRig();
  onTestFinished(() => rig.remove());
  return rig;
}

sourceCompliance('a connection profile', async (rig) => {
  const node = await peer(1);
  rig.options = writeFiles(rig, node);
  return { offer: (from, to) => node.chain.add(...BLOCKS.slice(Math.max(1, from), to)), stored: () => stored(rig) };
});

describe('the peers of a profile', () => {
  it("waits for a profile and wallet that appear later, and keeps the block position when the peer's address changes", async () => {
    const rig = openRig();
    await rig.start({ profile: [rig.path('profile.json')], wallet: rig.path('user.id') });
    writeFiles(rig, await peer(3));
    await rig.until(() => stored(rig).length === 3);
    writeFiles(rig, await peer(6));
    await rig.until(() => stored(rig).length === 6);
    expect(await rig.metric('ftl_collector_delivered_blocks_total')).toBe(6);
  });

  it('lists a peer once if discovery knows it by another name and address', async () => {
    const rig = openRig();
    await rig.start(writeFiles(rig, await peer(1)));
    const nodes = () => rig.collector.status().inventories.flatMap((inventory) => inventory.nodes);
    await rig.until(() => nodes().length > 1);
    expect(nodes()).toMatchObject([
      { name: 'first', channels: [CHANNEL] },
      { name: 'second', channels: [] },
    ]);
  });

  it('reads from the second peer if the first is down', async () => {
    const rig = openRig();
    const gone = await peer(3);
    const options = writeFiles(rig, gone, await peer(3));
    await gone.server.stop(0);
    await rig.start(options);
    await rig.until(() => stored(rig).length === 3);
    expect(rig.collector.status().deliver).toMatchObject([{ channel: CHANNEL, fault: null }]);
  });
});

describe('a target without channels', () => {
  it('probes a target without channels on the channels that the peer lists, or reports the remedy if the peer refuses to list them', async () => {
    const rig = openRig();
    const probe = async (status: number) => probeTarget(profileTargets(writeFiles(rig, await peer(2, status)))[0]!);
    expect(await probe(200)).toEqual([{ ok: true, text: expect.stringMatching(/mychannel .* 0 to 1/) }]);
    expect(await probe(500)).toEqual([{ ok: false, text: expect.stringContaining('refuses to list its channels') }]);
  });

  it("takes a target's channels from the metrics if the peer refuses to list them", async () => {
    const rig = openRig();
    await using metrics = createServer((_, response) =>
      response.end(`ledger_blockchain_height{channel="${CHANNEL}"} 2\n`),
    );
    await once(metrics.listen(0, '127.0.0.1'), 'listening');
    const [target] = profileTargets(writeFiles(rig, await peer(2, 500)));
    await rig.start({
      deliver: [{ ...target!, operations: `http://127.0.0.1:${(metrics.address() as AddressInfo).port}` }],
    });
    await rig.until(() => stored(rig).length >= 2);
    expect(stored(rig)).toEqual([0, 1]);
  });
});
