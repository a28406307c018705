import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { CommitWatcher } from '#fabric/client/commitWatcher.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import type { Tree } from '../kit/channel/ownChannel.ts';
import { MATERIAL, MSP_ID } from '../kit/idemix/material.ts';
import { anonymousOrganization } from '../kit/idemix/transactions.ts';
import { chainInfo, definitionFlags, joinOrderer, joinPeers, reaches } from './channel.ts';
import { makeUpdate } from './configUpdate.ts';
import type { GoTools } from './goTools.ts';
import { CHANNEL } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { PeerCommand } from './peerCommand.ts';

/** FTL's peer comes first, then Go's. */
export const PEERS = ['peer0.org1.example.com', 'peer1.org1.example.com'] as const;
export const ORDERERS = ['orderer0.example.com', 'orderer1.example.com'] as const;

export interface IdemixNetwork {
  readonly network: InteropNetwork;
  readonly connections: NetworkConnections;
  readonly peers: readonly GrpcClient[];
  readonly orderers: readonly GrpcClient[];
  readonly watchers: readonly CommitWatcher[];
  /** The key of a peer, which endorses for the chaincode `plain`. */
  readonly endorser: Signer;
  /** Go's `peer` command with a credential of `idemixgen`. */
  anonymous(holder: 'member' | 'admin', host?: string): PeerCommand;
  /** Resolves when both peers have the update, which the first of the signers submits. */
  update(change: (config: Tree) => void, ...signers: readonly PeerCommand[]): Promise<void>;
}

/**
 * Starts a peer and an orderer of both FTL and Go, and adds an Idemix organisation with an update. The chaincodes are only defined.
 * @param policies the policy of each chaincode other than `plain`
 */
export async function startIdemixNetwork(
  tools: GoTools,
  stack: AsyncDisposableStack,
  policies: Readonly<Record<string, string>> = {},
): Promise<IdemixNetwork> {
  const nodes = { [PEERS[1]]: 'go', [ORDERERS[1]]: 'go' } as const;
  const network = stack.use(
    await InteropNetwork.start(tools, { material: 'go', nodes, organizations: { Org1: 2 }, orderers: 2 }),
  );
  await joinOrderer(network);
  await joinPeers(network, ...PEERS);
  const admin = network.peerOf(PEERS[0]);
  for (const [name, policy] of Object.entries({ plain: "OR('Org1MSP.peer')", ...policies })) {
    const flags = definitionFlags({ name, definition: ['--sequence', '1', '--signature-policy', policy] });
    for (const step of ['approveformyorg', 'commit']) {
      await admin.run(
        'lifecycle',
        'chaincode',
        step,
        ...flags,
        ...network.ordererFlags,
        '--waitForEventTimeout',
        '60s',
      );
    }
  }
  const update: IdemixNetwork['update'] = async (change, submitter = admin, ...others) => {
    const { height } = await chainInfo(admin);
    const file = await makeUpdate(network, admin, change);
    for (const signer of others) {
      await signer.run('channel', 'signconfigtx', '-f', file);
    }
    await submitter.run('channel', 'update', '-f', file, '-c', CHANNEL, ...network.ordererFlags);
    await Promise.all(PEERS.map((host) => reaches(network.peerOf(host), height + 1)));
  };
  await update((config) => {
    config.channel_group.groups.Application.groups[MSP_ID] = anonymousOrganization();
  });
  const connections = new NetworkConnections(network, { connect });
  stack.defer(() => connections.close());
  const org1 = network.organization('Org1');
  const watchers = org1.peers.map((peer) => connections.watcher(org1, peer, CHANNEL));
  await Promise.all(watchers.map((watcher) => watcher.ready(AbortSignal.timeout(120_000))));
  return {
    network,
    connections,
    peers: org1.peers.map((peer) => connections.peer(org1, peer)),
    orderers: network.ordering.orderers.map((orderer) => connections.orderer(network.ordering, orderer)),
    watchers,
    endorser: readSigner(network.folder.organization(org1).node(PEERS[0]).msp, org1.mspId),
    anonymous: (holder, host = PEERS[0]) => anonymousCommand(network, holder, host),
    update,
  };
}

function anonymousCommand(network: InteropNetwork, holder: 'member' | 'admin', host: string): PeerCommand {
  const files = {
    'msp/IssuerPublicKey': MATERIAL.issuerKey,
    'msp/RevocationPublicKey': MATERIAL.revocationKey,
    'user/SignerConfig': MATERIAL[holder].signerConfig,
  };
  for (const [name, bytes] of Object.entries(files)) {
    const file = network.file(`${holder}/${name}`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, bytes);
  }
  return new PeerCommand(network.tools, {
    FABRIC_CFG_PATH: network.folder.node(host).folder,
    CORE_PEER_LOCALMSPTYPE: 'idemix',
    CORE_PEER_LOCALMSPID: MSP_ID,
    CORE_PEER_MSPCONFIGPATH: network.file(holder),
  });
}
