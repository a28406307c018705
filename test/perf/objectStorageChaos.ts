/**
 * A peer with object storage and its state in memory under load, killed in turn with SeaweedFS. Then the other peer starts again with an
 * empty ledger. At the end both must deliver the same blocks, with every transaction that the orderer accepted.
 *
 *     node test/perf/objectStorageChaos.ts [--faults 20] [--seed 1]
 */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { hex } from '#base/bytes.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { SeededRandom } from '../kit/gossip/seededRandom.ts';
import { LiveNetwork } from '../kit/processes/liveNetwork.ts';
import { SteadyClient } from '../kit/processes/steadyClient.ts';
import { S3Server } from '../kit/s3/s3Server.ts';

const { values } = parseArgs({
  options: { faults: { type: 'string', default: '20' }, seed: { type: 'string', default: '1' } },
});
const random = new SeededRandom(Number(values.seed));
const print = (line: string): void => void process.stdout.write(`${line}\n`);

await using s3 = await S3Server.start();
await using network = await LiveNetwork.start({
  steady: true,
  peers: {
    ...s3.peerSettings({ fileSize: '32 KB', localSize: 0 }),
    'ledger.state.stateDatabase': 'memory',
    'ftl.state.checkpointInterval': '1s',
    // Do not wait for missing private data, because no other peer has the private data of the emptied peer's approvals.
    'peer.gossip.pvtData.pullRetryThreshold': '0s',
  },
});
const [peer = '', other = ''] = [network.org1, network.org2].map(({ peers }) => peers[0]?.host);
const countIn = (host: string, text: string): number =>
  readFileSync(network.folder.node(host).log, 'utf8').split(text).length - 1;

const client = new SteadyClient(network, { prefix: 'key' });
for (let fault = 0; fault < Number(values.faults); fault++) {
  await client.more(20 + Math.floor(40 * random.number()), { failing: true });
  if (fault % 2 === 0) {
    await s3.restart();
  } else {
    await network.kill(peer);
    await network.up();
  }
}
await client.stop();
await network.kill(other);
rmSync(join(network.folder.node(other).data, 'ledgersData'), { recursive: true });
await network.up();

const hashesOf = (blocks: readonly BlockView[]): string =>
  blocks.map(({ hash, commitHash }) => hex(hash) + hex(commitHash ?? hash)).join();
let [blocks, isEqual]: [readonly BlockView[], boolean] = [[], false];
for (let look = 0; look < 30 && !isEqual; look++) {
  await delay(2000);
  blocks = await network.blocks();
  isEqual = hashesOf(blocks) === hashesOf(await network.blocks(network.peers[1]));
}
const delivered = new Set(blocks.flatMap(({ envelopes }) => envelopes.map(({ channelHeader }) => channelHeader.txId)));
const lost = client.acknowledged.filter((txId) => !delivered.has(txId)).length;
print(`${values.faults} kills, ${blocks.length} blocks, ${client.acknowledged.length} accepted, ${lost} lost`);
print(
  `${countIn(peer, 'dropped from the disk')} files dropped, ${countIn(peer, 'recovering databases')} blocks replayed`,
);
print(`the new peer used ${countIn(other, 'committed blocks from object storage')} objects`);
print(`block and commit hashes are ${isEqual ? 'equal' : 'NOT equal'}`);
process.exitCode = isEqual && lost === 0 ? 0 : 1;
