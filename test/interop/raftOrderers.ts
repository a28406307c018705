import { isRaftLeader, raftMetric } from '#localnet/chaos/consensusLeader.ts';
import { consenterMetadataOf, lastConfigOf } from '#node/orderer/blockWriter.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { CHANNEL } from './interopLayout.ts';
import type { InteropNetwork } from './interopNetwork.ts';
import { LoadedOrderers } from './loadedOrderers.ts';
import { until } from './until.ts';

/** Twice the number of blocks that a leader sends without an acknowledgement. A frozen follower later finds those blocks in its socket. */
const BEHIND_BLOCKS = 10;

/** Waits until exactly one of these orderers leads. */
export async function raftLeader({ ordering }: InteropNetwork, among: readonly string[]): Promise<string> {
  const orderers = ordering.orderers.filter(({ host }) => among.includes(host));
  let leaders: string[] = [];
  await until(`one of ${among.join(', ')} leads`, async () => {
    const answers = await Promise.all(orderers.map((orderer) => isRaftLeader(orderer, CHANNEL)));
    leaders = orderers.filter((_, index) => answers[index]).map(({ host }) => host);
    return leaders.length === 1;
  });
  return leaders[0] as string;
}

export class RaftOrderers extends LoadedOrderers {
  constructor(network: InteropNetwork, members: readonly string[]) {
    super(network, members, { receivers: 'one', pauseMs: 50 });
  }

  /** `consensus_etcdraft_NAME`; 0 if the orderer does not have it. */
  async metric(host: string, name: string): Promise<number> {
    return (await raftMetric(this.layout(host), name, CHANNEL)) ?? 0;
  }

  leader(among = this.members): Promise<string> {
    return raftLeader(this.network, among);
  }

  /** Makes one of three members the leader. The third member falls behind, so only `host` can win when the leader freezes. */
  async elect(host: string): Promise<void> {
    for (let leader = await this.leader(); leader !== host; leader = await this.leader()) {
      const third = this.members.find((one) => one !== host && one !== leader) as string;
      this.network.pauseNode(third);
      try {
        await this.grows(host, BEHIND_BLOCKS);
        this.network.pauseNode(leader);
        this.network.resumeNode(third);
        await this.grows(await this.leader([host, third]), 1);
      } finally {
        this.network.resumeNode(third);
        this.network.resumeNode(leader);
      }
      await this.compareLedgers();
    }
  }

  /** Go repeats the previous `raft_index` in a block that changes the consenters. The next block shows their IDs. */
  protected consensusMetadata(block: BlockView): readonly Uint8Array[] {
    return lastConfigOf(block) === block.number ? [] : [consenterMetadataOf(block)];
  }
}
