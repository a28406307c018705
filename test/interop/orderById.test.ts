import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { consenterChange } from '#localnet/growth/ordererConfig.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { RaftOrderers } from './raftOrderers.ts';
import { until } from './until.ts';

const [FIRST, SECOND, OF_GO] = ordererHosts(3) as readonly [string, string, string];
const PEER = 'peer0.org1.example.com';
const RAFT = { TickInterval: '100ms', ElectionTick: 20, HeartbeatTick: 1, MaxInflightBlocks: 5 };

const releases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

describe.each(releases)('a channel that orders by ID (%s)', { timeout: 240_000 }, (_, tools) => {
  it("configtxgen writes the channel, Go's peer commits its blocks, and Go's orderer refuses it", async () => {
    await using network = await InteropNetwork.start(tools, {
      material: 'ours',
      nodes: { [OF_GO]: 'go', [PEER]: 'go' },
      organizations: { Org1: 1 },
      orderers: 3,
      raft: { consenters: 2, options: RAFT, orderById: true },
    });
    const genesis = network.folder.genesisBlock(CHANNEL);
    await using orderers = new RaftOrderers(network, [FIRST, SECOND]);
    await expect(orderers.join(OF_GO, readFileSync(genesis))).rejects.toThrow(
      'Orderer capability FTL_ORDER_BY_ID is required but not supported',
    );
    await Promise.all(orderers.members.map((host) => orderers.join(host, readFileSync(genesis))));
    await network.peerOf(PEER).run('channel', 'join', '-b', genesis);
    await orderers.ordersForAll(3);
    // A configuration block, which the peer checks again.
    await orderers.update(FIRST, consenterChange(orderers.consenter(SECOND), false));
    orderers.members = [FIRST];
    await orderers.ordersForAll(3);
    await orderers.stopLoad();
    await until("Go's peer has the orderers' last block", async () => {
      const last = (await orderers.ledger(FIRST)).at(-1);
      const { stdout } = await network.peerOf(PEER).attempt(['channel', 'getinfo', '-c', CHANNEL]);
      return last !== undefined && stdout.includes(Buffer.from(last.hash).toString('base64'));
    });
    const metrics = await (await fetch(`http://127.0.0.1:${network.orderer.operationsPort}/metrics`)).text();
    expect(metrics).toMatch(/^ftl_consensus_transactions_total\{channel="mychannel",form="id"\} [1-9]/mu);
    expect(readFileSync(network.folder.node(FIRST).records, 'utf8')).toContain('"order_by_id":true');
  });
});
