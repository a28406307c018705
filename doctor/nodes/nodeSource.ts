import type { Release } from '#trace/releases/release.ts';
import type { ComposeProject, Mount, Service } from '../compose/service.ts';
import type { Variables } from './variables.ts';

export type NodeKind = 'peer' | 'orderer';

export const CONFIG_NAMES = { peer: 'core', orderer: 'orderer' } as const;
export const MSP_ID_VARIABLES = { peer: 'CORE_PEER_LOCALMSPID', orderer: 'ORDERER_GENERAL_LOCALMSPID' } as const;

/** In the order in which Go looks for them. */
export const CONFIG_FILES = {
  peer: ['core.json', 'core.toml', 'core.yaml', 'core.yml'],
  orderer: ['orderer.yaml', 'orderer.yml'],
} as const;

/** Where a node's path is on this machine. `absent` means that the container has no such path, and `sample` that it is the image's sample MSP. */
export type Location = { readonly path: string; readonly mount?: Mount } | 'absent' | 'sample' | 'unknown';

/**
 * How sure it is that a node runs with these files. Only a `proven` node can have an error, and only it is compared with other files.
 * - `proven`: the files are a node's whole configuration.
 * - `possible`: a node may be started with them, but need not be.
 * - `fragment`: they hold only some settings, so only names and values can be checked.
 */
export type Certainty = 'proven' | 'possible' | 'fragment';

/** The files that define a node. */
export interface NodeSource {
  readonly kind: NodeKind;
  /** The Compose file, env file or configuration file. */
  readonly file: string;
  readonly variables: Variables;
  /** `core.yaml` or `orderer.yaml` on this machine. Null if it is not among the files. */
  readonly configFile: string | null;
  /** Null for a node outside Compose. */
  readonly service: Service | null;
  /** Null unless the image's tag tells it. */
  readonly release: Release | null;
  /** Whether the node runs from Fabric's own image, whose files and defaults are those of its release. */
  readonly isKnownImage: boolean;
  readonly certainty: Certainty;
  /** Why the node is not proven, as a sentence for the user. */
  readonly doubt?: string;
  /** The services that start together with it. Absent outside Compose, and for a service that starts only on request. */
  readonly project?: ComposeProject;
  /** @param path as the node sees it, absolute or relative to its configuration folder */
  readonly locate: (path: string) => Location;
}

/** Variables that only a node reads. The peer command and chaincode share many others with a peer. */
export const NODE_VARIABLES = {
  peer: /^CORE_PEER_(?:LISTENADDRESS|CHAINCODELISTENADDRESS|FILESYSTEMPATH|GOSSIP_\w+)$/,
  orderer: /^ORDERER_GENERAL_/,
} as const;
