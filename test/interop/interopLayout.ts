import { stringify } from 'yaml';
import type { BftOptions } from '#localnet/genesis/channelProfile.ts';
import type { Layout } from '#localnet/layout.ts';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import type { Environment } from './goTools.ts';

/** Whether FTL's or Go Fabric's programs create or run something. */
export type Maker = 'ours' | 'go';

export interface InteropOptions {
  /** Whose tools create the identities and genesis blocks. */
  readonly material: Maker;
  /** Replaces the identities before configtxgen makes the genesis blocks. Needs `material: 'ours'`. */
  readonly identities?: (folder: NetworkFolder, layout: Layout) => Promise<void>;
  /** Whose program runs each node, by full name. The default is FTL's. */
  readonly nodes?: Readonly<Record<string, Maker>>;
  /** Nodes that are not started, because only their identities are needed. */
  readonly unused?: readonly string[];
  /** Number or roles of the peers of each organisation. */
  readonly organizations: Readonly<Record<string, number | readonly string[]>>;
  /** Default 1. */
  readonly orderers?: number;
  /** With `true`, configtxgen creates the genesis block. With options, FTL creates it, which allows leader rotation. */
  readonly bft?: boolean | Partial<BftOptions>;
  /** Only the first orderers are consenters at the start, with `EtcdRaft.Options` of `configtx.yaml`. The genesis block is configtxgen's. */
  readonly raft?: { readonly consenters: number; readonly options: object; readonly orderById?: boolean };
  /** The batch settings, as in a network layout. */
  readonly batch?: { readonly timeout: string; readonly maxMessageCount: number };
  /** Orders the channel on Kafka. */
  readonly brokers?: readonly string[];
  /** Settings of an orderer beyond its `orderer.yaml`, as variables of its environment. */
  readonly ordererSettings?: (host: string) => Environment;
  /** Whether all nodes require TLS client certificates. */
  readonly mutualTls?: boolean;
  /** Settings of a peer beyond its `core.yaml`, as variables of its environment. */
  readonly peers?: (host: string) => Environment;
  /** The organisations in the genesis block of `mychannel`. By default, all organisations with peers. */
  readonly members?: readonly string[];
}

export const CHANNEL = 'mychannel';
const DOMAIN = 'example.com';

/** Full names of that many orderers, as the network names them. */
export function ordererHosts(count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `orderer${count === 1 ? '' : index}.${DOMAIN}`);
}

/** Returns the layout file for `ftl network create`. */
export function layoutText({ organizations, members, brokers, bft, batch, orderers = 1 }: InteropOptions): string {
  const peer = { port: 0, chaincodePort: 0, operationsPort: 0 };
  return stringify(
    {
      // Tests of gossip turn it on for single peers.
      gossip: false,
      organizations: [
        {
          name: 'Orderer',
          domain: DOMAIN,
          orderers: ordererHosts(orderers).map((host) => ({
            name: host.slice(0, -DOMAIN.length - 1),
            port: 0,
            adminPort: 0,
            operationsPort: 0,
          })),
        },
        ...Object.entries(organizations).map(([name, peers]) => ({
          name,
          peers:
            typeof peers === 'number'
              ? Array.from({ length: peers }, () => peer)
              : peers.map((role) => ({ role, ...peer })),
        })),
      ],
      channels: [
        {
          name: CHANNEL,
          batch: batch ?? { timeout: '200ms', maxMessageCount: 10 },
          ...(members === undefined ? {} : { organizations: members }),
          ...(brokers === undefined ? {} : { consensus: 'kafka', brokers }),
          ...(typeof bft === 'object' ? { consensus: 'bft', bft } : {}),
        },
      ],
      chaincodes: [],
    },
    { aliasDuplicateObjects: false },
  );
}
