import { stringify } from 'yaml';
import type { Layout, OrdererLayout, PeerLayout } from '#localnet/layout.ts';

export const CHANNEL = 'supply';
export const CHAINCODE = 'basic';
export const BATCH_TIMEOUT = '2s';
export const ORGANIZATIONS = ['Org1', 'Org2', 'Org3'];
export const MEMBERS = ORGANIZATIONS.map((name) => `${name}MSP`);
export const ORDERERS = ['orderer1', 'orderer2', 'orderer3'].map((name) => `${name}.example.com`);
export const PEERS = ['peer0.org1', 'peer1.org1', 'peer0.org2', 'peer0.org3'].map((name) => `${name}.example.com`);

/** The production network has the parts below in addition, and runs with either consensus. */
export type Consensus = 'etcdraft' | 'bft';
export const SPARSE_CHANNEL = 'audit';
export const SPARSE_CHAINCODE = 'journal';
export const CALLED_CHAINCODE = 'prices';
export const BFT_ORDERERS = [...ORDERERS, 'orderer4.example.com'];
export const COUCHDB_PEER = 'peer0.org2.example.com';
export const COUCHDB_HOST = 'couchdb.org2.example.com';
export const COLLECTION = {
  name: 'terms',
  policy: "OR('Org1MSP.member', 'Org2MSP.member')",
  requiredPeerCount: 1,
  maxPeerCount: 2,
  endorsementPolicy: { signaturePolicy: "OR('Org1MSP.peer', 'Org2MSP.peer')" },
};

export const nodesOf = ({ organizations }: Layout): (OrdererLayout | PeerLayout)[] =>
  organizations.flatMap(({ orderers, peers }) => [orderers, peers].flat());

export const peersOf = (organization: string): string[] =>
  PEERS.filter((host) => host.includes(organization.toLowerCase()));

export const organizationOf = (host: string): string =>
  ORGANIZATIONS.find((name) => peersOf(name).includes(host)) ?? 'Orderer';

/** The name of the process that serves an organisation's chaincode, and its host name in the production network. */
export const serviceOf = (organization: string, chaincode = CHAINCODE): string =>
  `${chaincode}.${organization.toLowerCase()}.example.com`;

export function productionLayoutText(consensus: Consensus): string {
  const orderers = (consensus === 'bft' ? BFT_ORDERERS : ORDERERS).map((host) => ({ name: host.split('.')[0] }));
  const bft = consensus === 'bft' ? { requestBatchMaxInterval: '1s' } : undefined;
  const batch = { timeout: BATCH_TIMEOUT, maxMessageCount: 10 };
  return stringify({
    gossip: false,
    organizations: [
      { name: 'Orderer', domain: 'example.com', orderers },
      ...ORGANIZATIONS.map((name) => ({ name, peers: peersOf(name).length })),
    ],
    channels: [CHANNEL, SPARSE_CHANNEL].map((name) => ({ name, consensus, bft, batch })),
    chaincodes: [
      { name: CHAINCODE, channels: [CHANNEL], collections: [COLLECTION] },
      { name: CALLED_CHAINCODE, channels: [CHANNEL], collections: [] },
      {
        name: SPARSE_CHAINCODE,
        channels: [SPARSE_CHANNEL],
        collections: [],
        policy: "AND('Org1MSP.peer', 'Org2MSP.peer')",
      },
    ],
  });
}

/** Any two organisations endorse, and each peer pulls its blocks from the orderers. */
export function layoutText(nextPort: () => number): string {
  const node = (host: string, thirdPort: string): object => ({
    name: host.split('.')[0],
    port: nextPort(),
    operationsPort: nextPort(),
    [thirdPort]: nextPort(),
  });
  return stringify({
    gossip: false,
    organizations: [
      { name: 'Orderer', domain: 'example.com', orderers: ORDERERS.map((host) => node(host, 'adminPort')) },
      ...ORGANIZATIONS.map((name) => ({ name, peers: peersOf(name).map((host) => node(host, 'chaincodePort')) })),
    ],
    channels: [
      {
        name: CHANNEL,
        batch: { timeout: BATCH_TIMEOUT, maxMessageCount: 10, absoluteMaxBytes: 262_144, preferredMaxBytes: 131_072 },
      },
    ],
    chaincodes: [{ name: CHAINCODE, port: nextPort(), collections: [] }],
  });
}
