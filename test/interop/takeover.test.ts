import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { peer as protos } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import { openGoLedger } from '#fabric/blockFiles/goLedger.ts';
import { CouchDbServer } from '../kit/couchdb/couchDbServer.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { chainInfo, deploy, invoke, joinOrderer, joinPeers, query, reaches } from './channel.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, type Maker, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { PrivateLoad } from './privateLoad.ts';
import { raftLeader } from './raftOrderers.ts';
import { replaceOrderer } from './replaceOrderer.ts';
import { serveChaincode } from './serviceChaincode.ts';

const CONTRACT = fileURLToPath(new URL('../chaincode/contract', import.meta.url));
const PEERS = ['peer0.org1.example.com', 'peer1.org1.example.com', 'peer0.org2.example.com'] as const;
/** The only peer of its organisation. Its state is in CouchDB. */
const ALONE = PEERS[2];
const ORDERERS = ordererHosts(3);
const OWN_COLLECTION = '_implicit_org_Org2MSP';

const QUICK = {
  CORE_PEER_GOSSIP_PULLINTERVAL: '1s',
  CORE_PEER_GOSSIP_DIGESTWAITTIME: '200ms',
  CORE_PEER_GOSSIP_RECONNECTINTERVAL: '2s',
  CORE_PEER_GOSSIP_ALIVETIMEINTERVAL: '1s',
  CORE_PEER_GOSSIP_REQUESTSTATEINFOINTERVAL: '1s',
  CORE_PEER_GOSSIP_PUBLISHSTATEINFOINTERVAL: '1s',
  CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD: '5s',
  CORE_PEER_GOSSIP_PVTDATA_RECONCILESLEEPINTERVAL: '2s',
  CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED: 'true',
  CORE_PEER_GOSSIP_PVTDATA_RECONCILEBATCHSIZE: '100',
  CORE_LEDGER_PVTDATASTORE_DEPRIORITIZEDDATARECONCILERINTERVAL: '5s',
};

const releases = await GoTools.all();

describe.each(releases.map((tools) => [tools.release, tools] as const))(
  'a Go network with private data, under load (%s)',
  (_, tools) => {
    const stack = new AsyncDisposableStack();
    let network: InteropNetwork;
    let load: PrivateLoad;

    /** Resolves when the new peer has endorsed and committed transactions of the load. */
    async function replace(host: string, maker: Maker, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
      await network.replaceNode(host, maker, signal);
      await load.commitsThrough(host, 3);
    }

    /** The first keys of the load that a peer lacks. Transactions that were just accepted get a second to arrive. */
    async function missingAt(host: string): Promise<readonly string[]> {
      const expected = load.accepted.filter(({ collection }) => collection === 'shared');
      await delay(1000);
      const pairs = JSON.parse(await query(network, host, 'vault', ['privateRange', 'shared', '', ''])) as string[][];
      const stored = new Set(pairs.flatMap(([key, value]) => (key === value ? [key] : [])));
      return expected.flatMap(({ key }) => (stored.has(key) ? [] : [key])).slice(0, 10);
    }

    const putOwn = (key: string): Promise<string> =>
      invoke(
        network,
        [ALONE],
        'vault',
        ['putPrivate', OWN_COLLECTION, key],
        ['--transient', `{"value":"${btoa(key)}"}`],
      );
    const getOwn = (key: string): Promise<string> =>
      query(network, ALONE, 'vault', ['getPrivate', OWN_COLLECTION, key]);

    beforeAll(async () => {
      const couchDb = stack.use(await CouchDbServer.start());
      const peers = (host: string) => ({ ...QUICK, ...(host === ALONE ? couchDb.environment(null) : {}) });
      network = stack.use(
        await InteropNetwork.start(tools, {
          material: 'ours',
          organizations: { Org1: 2, Org2: 1 },
          orderers: ORDERERS.length,
          nodes: Object.fromEntries([...ORDERERS, ...PEERS].map((host) => [host, 'go'])),
          peers,
        }),
      );
      await joinOrderer(network);
      await joinPeers(network, ...PEERS);
      const chaincode = await serveChaincode(network, stack, { name: 'vault', folder: CONTRACT });
      await deploy(network, { ...chaincode, hosts: [PEERS[0], ALONE], definition: definition(network) });
      await network.peerOf(PEERS[1]).run('lifecycle', 'chaincode', 'install', chaincode.packageFile);
      await putOwn('ofGo');
      load = stack.use(new PrivateLoad(network, PEERS, stack));
      await load.commitsThrough(PEERS[0], 3);
    });
    afterAll(() => stack.disposeAsync());

    it("refuses to start on a Go peer's folder while that peer runs", async () => {
      const { folder } = network.folder.node(ALONE);
      const { status, stderr } = await runFtl(['peer', 'node', 'start'], { cwd: folder });
      expect([status, stderr]).toEqual([1, expect.stringContaining('another peer is running in')]);
    });

    // The nodes are replaced in turn, so that each kind of peer works with each kind of orderer.
    describe.each([
      [PEERS[0], ORDERERS[0] as string, 'SIGTERM'],
      [PEERS[1], ORDERERS[1] as string, 'SIGKILL'],
      [ALONE, ORDERERS[2] as string, 'SIGTERM'],
    ] as const)('%s and %s, after a %s', (peer, orderer, signal) => {
      it('takes over the peer', async () => {
        await replace(peer, 'ours', signal);
        expect(network.log(peer)).toContain('takeover complete');
      });

      it('replaces the orderer', async () => {
        // Pause the load, because transactions that Go's orderer holds only in memory are lost when it stops.
        await load.withoutLoad(async () => {
          await network.stopNode(orderer, signal);
          await raftLeader(
            network,
            ORDERERS.filter((one) => one !== orderer),
          );
        });
        await replaceOrderer(network, orderer);
        await load.commitsThrough(peer, 3);
        expect(network.log(orderer)).toContain('replaced the Go orderer');
      });
    });

    it('keeps private data that no other peer has', async () => {
      expect(await getOwn('ofGo')).toBe('ofGo');
      await putOwn('ofFtl');
    });

    it("locks the Go peer out of its folder while FTL's runs", async () => {
      const { stderr } = await network.peerOf(ALONE).attempt(['node', 'pause', '-c', CHANNEL]);
      expect(stderr).toContain('another peer node command is executing');
    });

    it.each([
      [PEERS[0], 'SIGKILL'],
      [PEERS[1], 'SIGTERM'],
      [ALONE, 'SIGTERM'],
    ] as const)("lets Go's peer resume on %s after a %s", async (host, signal) => {
      await replace(host, 'go', signal);
      // Wait for the private data before the next peer returns to Go, because Go's peer gets it from FTL's peers.
      await expect.poll(() => missingAt(host), { interval: 1000 }).toEqual([]);
    });

    it('takes over again, with the private data that only Go or only FTL has received', async () => {
      await expect(getOwn('ofFtl')).rejects.toThrow('private data matching public hash version is not available');
      await putOwn('ofGoAgain');
      await replace(ALONE, 'ours');
      const keys = ['ofGo', 'ofFtl', 'ofGoAgain'];
      expect(await Promise.all(keys.map(getOwn))).toEqual(keys);
    });

    it('has committed every accepted transaction, with equal commit hashes in all ledgers', async () => {
      await load[Symbol.asyncDispose]();
      // The orderers keep the order, so this is the last transaction.
      await putOwn('last');
      const { height } = await chainInfo(network.peerOf(ALONE));
      await Promise.all(PEERS.map((host) => reaches(network.peerOf(host), height)));
      const folders = PEERS.map((host) => network.folder.node(host).data);
      const { hashes, valid } = await readLedger(folders[0] as string);
      expect(hashes).toHaveLength(height);
      expect(load.accepted.filter(({ txId }) => !valid.has(txId))).toEqual([]);
      for (const folder of [...folders, ...folders.map((one) => join(one, 'ftl'))]) {
        const other = (await readLedger(folder)).hashes;
        expect(other.length).toBeGreaterThan(10);
        expect(other).toEqual(hashes.slice(0, other.length));
      }
      // Compare only the block hashes, because orderers have no commit hashes.
      const blockHashes = hashes.map((both) => both.replace(/ .*/u, ' '));
      for (const host of ORDERERS) {
        await expect.poll(async () => (await readLedger(network.folder.node(host).data)).hashes).toEqual(blockHashes);
      }
    });

    it.each(PEERS)('has the private data of every accepted transaction on %s', async (host) => {
      await expect.poll(() => missingAt(host), { interval: 1000 }).toEqual([]);
    });
  },
);

function definition(network: InteropNetwork): readonly string[] {
  const file = network.file('collections.json');
  const collection = { policy: "OR('Org1MSP.member', 'Org2MSP.member')", requiredPeerCount: 1, maxPeerCount: 2 };
  const collections = [
    { name: 'shared', ...collection, blockToLive: 0 },
    { name: 'brief', ...collection, blockToLive: 5 },
  ];
  writeFileSync(file, JSON.stringify(collections));
  return ['--sequence', '1', '--signature-policy', "OR('Org1MSP.peer', 'Org2MSP.peer')", '--collections-config', file];
}

/** Hash and commit hash of each block, and the IDs of the valid transactions. */
async function readLedger(folder: string): Promise<{ readonly hashes: string[]; readonly valid: Set<string> }> {
  const blocks = await (await openGoLedger(folder)).open(CHANNEL);
  const hashes: string[] = [];
  const valid = new Set<string>();
  for await (const { hash, commitHash, envelopes, transactionsFilter } of blocks.iterate()) {
    hashes.push(`${hex(hash)} ${hex(commitHash ?? new Uint8Array(0))}`);
    envelopes
      .filter((_, tx) => transactionsFilter[tx] === protos.TxValidationCode.VALID)
      .forEach(({ channelHeader }) => valid.add(channelHeader.txId));
  }
  await blocks.close();
  return { hashes, valid };
}
