import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { consenterChange } from '#localnet/growth/ordererConfig.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, type Maker, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { RaftOrderers } from './raftOrderers.ts';
import { until } from './until.ts';

const [FOUNDER, SECOND, THIRD] = ordererHosts(3) as readonly [string, string, string];
const RAFT = {
  TickInterval: '100ms',
  ElectionTick: 20,
  HeartbeatTick: 1,
  MaxInflightBlocks: 5,
  SnapshotIntervalSize: '16 MB',
};

const releases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

describe.each(releases)('a single consenter without an FTL Raft log (%s)', { timeout: 240_000 }, (_, tools) => {
  it("replaces a single Go consenter, adds two Go orderers, and loses nothing when FTL's orderer is removed under a Go leader", async () => {
    const nodes: Record<string, Maker> = {
      [FOUNDER]: 'go',
      [SECOND]: 'go',
      [THIRD]: 'go',
      'peer0.org1.example.com': 'go',
    };
    const settings: Record<string, string> = {};
    await using network = await InteropNetwork.start(tools, {
      material: 'ours',
      nodes,
      organizations: { Org1: 1 },
      orderers: 3,
      ordererSettings: (host) => (host === FOUNDER ? settings : {}),
      raft: { consenters: 1, options: RAFT },
    });
    await using orderers = new RaftOrderers(network, [FOUNDER]);
    await orderers.join(FOUNDER, readFileSync(network.folder.genesisBlock(CHANNEL)));
    await orderers.grows(FOUNDER, 3);
    await network.stopNode(FOUNDER);
    const acceptedByGo = orderers.accepted.get(FOUNDER)?.length;
    // With only a copy of the block files, Go's log is not converted. Consensus.WALDir stays.
    const ledger = network.file('ledger');
    cpSync(join(network.folder.node(FOUNDER).data, 'chains'), join(ledger, 'chains'), { recursive: true });
    settings['ORDERER_FILELEDGER_LOCATION'] = ledger;
    nodes[FOUNDER] = 'ours';
    await network.startNode(FOUNDER);
    await orderers.ordersForAll(3);
    expect(network.log(FOUNDER)).toContain('holds the write-ahead log of a Go orderer');

    // Each new orderer gets the snapshot from the conversion, whose block it has already pulled.
    for (const added of [SECOND, THIRD]) {
      await orderers.update(FOUNDER, consenterChange(orderers.consenter(added), true));
      await orderers.join(added, (await orderers.configBlock(FOUNDER)).bytes);
      orderers.members = [...orderers.members, added];
      await orderers.ordersForAll(3);
      await orderers.compareLedgers();
    }

    await orderers.elect(SECOND);
    await orderers.update(SECOND, consenterChange(orderers.consenter(FOUNDER), false));
    await until('the founder follows', async () => (await orderers.channel(FOUNDER)).consensusRelation === 'follower');
    orderers.members = [SECOND, THIRD];
    await orderers.ordersForAll(3);
    await orderers.stopLoad();
    const accepted = orderers.accepted.get(FOUNDER)?.slice(acceptedByGo) ?? [];
    await until('all that our orderer accepted are in blocks', async () => {
      const ordered = new Set(await orderers.ordered(SECOND));
      expect(accepted.filter((txId) => !ordered.has(txId))).toEqual([]);
      return true;
    });
    await orderers.compareLedgers();
  });
});
