import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import type { Reliance } from '#server/dashboard/schemas.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { ALWAYS } from '../kit/verification/ledgers.ts';
import { deploy, invoke, joinOrderer, joinPeers, query } from './channel.ts';
import { type Environment, GoTools } from './goTools.ts';
import type { Maker } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';

const ASSETS = fileURLToPath(new URL('../../localnet/sample', import.meta.url));
const [OURS1, GO1, GO2, OURS2] = [
  'peer0.org1.example.com',
  'peer1.org1.example.com',
  'peer0.org2.example.com',
  'peer1.org2.example.com',
] as const;
const PEERS = [OURS1, GO1, GO2, OURS2] as const;
const MAKERS: Readonly<Record<string, Maker>> = { [OURS1]: 'ours', [GO1]: 'go', [GO2]: 'go', [OURS2]: 'ours' };

const QUICK: Environment = {
  CORE_PEER_GOSSIP_PULLINTERVAL: '1s',
  CORE_PEER_GOSSIP_DIGESTWAITTIME: '200ms',
  CORE_PEER_GOSSIP_RECONNECTINTERVAL: '2s',
  CORE_PEER_GOSSIP_ALIVETIMEINTERVAL: '1s',
  CORE_PEER_GOSSIP_ALIVEEXPIRATIONTIMEOUT: '10s',
  CORE_PEER_GOSSIP_REQUESTSTATEINFOINTERVAL: '1s',
  CORE_PEER_GOSSIP_PUBLISHSTATEINFOINTERVAL: '1s',
  CORE_PEER_GOSSIP_PVTDATA_RECONCILESLEEPINTERVAL: '2s',
  CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED: 'true',
  CORE_PEER_GOSSIP_PVTDATA_RECONCILEBATCHSIZE: '10',
};
/** How many other peers an endorser must send private data to, by chaincode. */
const OTHERS = { sent: 3, kept: 0 };
/** These peers rely on reconciliation for private data that endorsers did not send them. */
const RECONCILING: ReadonlySet<string> = new Set([GO1, OURS2]);

const PATIENTLY = { timeout: 30_000, interval: 250 };

const releases = await GoTools.all();

describe.each(releases.map((tools) => [tools.release, tools] as const))(
  "private data between FTL's and Go's peers (%s)",
  (_, tools) => {
    const stack = new AsyncDisposableStack();
    let network: InteropNetwork;

    beforeAll(async () => {
      network = stack.use(
        await InteropNetwork.start(tools, {
          material: 'ours',
          organizations: { Org1: 2, Org2: 2 },
          nodes: MAKERS,
          peers: (host) => ({
            ...QUICK,
            CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD: RECONCILING.has(host) ? '0s' : '60s',
          }),
        }),
      );
      await joinOrderer(network);
      await joinPeers(network, ...PEERS);
      for (const [name, others] of Object.entries(OTHERS)) {
        const chaincode = await serveChaincode(network, stack, { name, folder: ASSETS });
        await deploy(network, { ...chaincode, hosts: [OURS1, GO2], definition: definition(network, others) });
        for (const host of [GO1, OURS2]) {
          await network.peerOf(host).run('lifecycle', 'chaincode', 'install', chaincode.packageFile);
        }
        await invoke(network, [OURS1], name, ['CreateAsset', 'car', 'ann', '10']);
      }
    });
    afterAll(() => stack.disposeAsync());

    it.each(PEERS)('%s disseminates private data to all other peers at endorsement', async (endorser) => {
      await setDetails(network, endorser, 'sent');
      await expect.poll(() => detailsAt(network, 'sent')).toEqual(PEERS.map(() => `of ${endorser}`));
    });

    it.each(PEERS)('lets the other peers pull private data from %s at commit or later', async (endorser) => {
      await setDetails(network, endorser, 'kept');
      await expect.poll(() => detailsAt(network, 'kept')).toEqual(PEERS.map(() => `of ${endorser}`));
    });

    it('passes the verification of an FTL that follows all four peers', async () => {
      const { folder } = network;
      const [{ fallbacks, ...first }] = parse(readFileSync(folder.deliver, 'utf8')).deliver;
      const deliver = [first, ...(fallbacks as object[]).map((one) => Object.assign({}, first, one))];
      writeFileSync(folder.deliver, stringify({ deliver }));
      const ftl = spawnServing(['start', '--deliver', folder.deliver, '--store', `sqlite:${network.file('ftl.db')}`], {
        cwd: folder.path,
      });
      stack.defer(async () => void (await ftl.end()));
      const get = async (path: string) => (await fetch((await ftl.url) + path)).text();
      const reliance = async () =>
        JSON.parse(await get(`/api/v1/dashboard/reliance?from=${ALWAYS.from}&to=${ALWAYS.to}`)) as Reliance;
      const height = async () => Number(/^ftl_verification_height.* (\d+)$/m.exec(await get('/metrics'))?.[1]);
      await expect.poll(reliance, PATIENTLY).toMatchObject({ verdict: { answer: 'yes' } });
      const before = await height();
      await setDetails(network, GO1, 'sent');
      await expect.poll(height, PATIENTLY).toBeGreaterThan(before);
      await expect.poll(reliance, PATIENTLY).toMatchObject({ verdict: { answer: 'yes' } });
    });
  },
);

/** @param others peers that an endorser must send private data to */
function definition(network: InteropNetwork, others: number): readonly string[] {
  const file = network.file(`collections${others}.json`);
  const policy = "OR('Org1MSP.member', 'Org2MSP.member')";
  const counts = { requiredPeerCount: others, maxPeerCount: others, blockToLive: 0, memberOnlyRead: true };
  writeFileSync(file, JSON.stringify([{ name: 'assetDetails', policy, ...counts }]));
  const endorsement = ['--signature-policy', "OR('Org1MSP.peer', 'Org2MSP.peer')"];
  return ['--sequence', '1', ...endorsement, '--collections-config', file];
}

/** Has one peer endorse private data. */
async function setDetails(network: InteropNetwork, endorser: string, chaincode: string): Promise<void> {
  const transient = ['--transient', JSON.stringify({ details: Buffer.from(`of ${endorser}`).toString('base64') })];
  await until(`${endorser} endorses`, async () => {
    await invoke(network, [endorser], chaincode, ['SetDetails', 'car'], transient);
    return true;
  });
}

/** Returns each peer's private details; null for a peer that has none. */
function detailsAt(network: InteropNetwork, chaincode: string): Promise<readonly (string | null)[]> {
  return Promise.all(PEERS.map((host) => query(network, host, chaincode, ['ReadDetails', 'car']).catch(() => null)));
}
