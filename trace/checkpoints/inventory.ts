import type { Text } from '../texts/text.ts';

/** A node or a service that a source has discovered. */
export interface FoundNode {
  /** The node's ID in traces. */
  readonly id: string;
  readonly name: string;
  readonly msp: string | null;
  readonly kind: 'peer' | 'orderer' | 'ca' | 'couchdb' | 'chaincode';
  readonly container?: { readonly name: string; readonly image: string; readonly isRunning: boolean };
  /** URL at which the collector reaches its operations service. */
  readonly operations?: string;
  /** The header `Host` by which a proxy at `operations` finds the node. */
  readonly operationsAuthority?: string;
  /** `POD:PORT`, if `operations` is a forwarded port. Users see this address. */
  readonly forwardedTo?: string;
  /** Set if FTL's own route to `operations` is broken, so that silence says nothing about the node. `lacks.metrics` has the reason. */
  readonly isCut?: true;
  /** The channels whose blocks are read from it. */
  readonly channels: readonly string[];
  /** Set if the node has joined no channel, so that it has no blocks to lack. `lacks.blocks` says so. */
  readonly hasNoChannel?: true;
  /** The data that FTL lacks for this node, each with the step that adds it. */
  readonly lacks: Readonly<Partial<Record<'log' | 'blocks' | 'metrics', Text>>>;
}

/** The nodes that a source has discovered. The collector saves this as a checkpoint whenever it changes. */
export interface Inventory {
  readonly source: 'docker' | 'kubernetes' | 'profile' | 'deliver' | 'logs';
  /** The name of the Docker engine, the Kubernetes namespace or the file. */
  readonly name: string;
  readonly nodes: readonly FoundNode[];
  /** Problems of the source as a whole, each with its remedy. */
  readonly problems: readonly Text[];
}
