import { Gauge, type Registry } from 'prom-client';
import { chaincodeMetrics, type ChaincodeMetrics } from '#node/chaincode/chaincodeMetrics.ts';
import { CommitMetrics } from '#node/commit/commitMetrics.ts';
import { DeliverMetrics } from '#node/deliver/deliverMetrics.ts';
import { createEndorserMetrics, type EndorserMetrics } from '#node/endorser/metrics.ts';
import { GossipMetrics } from '#node/gossip/gossipMetrics.ts';
import { PrivateDataMetrics } from '#node/gossip/privateData/privateDataMetrics.ts';
import { StateMetrics } from '#node/gossip/stateMetrics.ts';
import { GrpcMetrics } from '#fabric/grpc/grpcMetrics.ts';
import { type ArchiveMetrics, archiveMetrics } from '#node/ledger/archive/archiveMetrics.ts';
import { BlockStoreMetrics } from '#node/ledger/blocks/blockStoreMetrics.ts';
import { type CouchMetrics, couchMetrics } from '#node/ledger/state/couchMetrics.ts';
import { ClusterMetrics } from '#node/orderer/cluster/clusterMetrics.ts';
import { declareTraceMetrics, type TraceStatistics } from '#node/tracing/traceMetrics.ts';
import { CertificateMetrics } from './certificateMetrics.ts';
import { declareLostLogLines } from '#fabric/operations/lostLogLines.ts';
import { LogMetrics } from './nodeLogs.ts';
import { declareProcessMetrics } from './processMetrics.ts';

/** The metrics of all components of a peer, in the peer's registry. */
export interface PeerMetrics {
  readonly grpc: GrpcMetrics;
  readonly deliver: DeliverMetrics;
  readonly endorser: EndorserMetrics;
  readonly chaincode: ChaincodeMetrics;
  readonly blocks: BlockStoreMetrics;
  readonly archive: ArchiveMetrics;
  readonly couchDb: CouchMetrics;
  readonly commit: CommitMetrics;
  readonly gossip: GossipMetrics;
  readonly state: StateMetrics;
  readonly privateData: PrivateDataMetrics;
}

export function peerMetrics(registry: Registry): PeerMetrics {
  const blocks = new BlockStoreMetrics(registry);
  return {
    grpc: new GrpcMetrics(registry),
    deliver: new DeliverMetrics(registry),
    endorser: createEndorserMetrics(registry),
    chaincode: chaincodeMetrics(registry),
    blocks,
    archive: archiveMetrics(registry),
    couchDb: couchMetrics(registry),
    commit: new CommitMetrics(registry, { blocks }),
    gossip: new GossipMetrics(registry),
    state: new StateMetrics(registry),
    privateData: new PrivateDataMetrics(registry),
  };
}

/** The metrics of an orderer's components. `Orderer` itself declares the metrics of ordering. */
export interface OrdererNodeMetrics {
  readonly grpc: GrpcMetrics;
  readonly deliver: DeliverMetrics;
  readonly cluster: ClusterMetrics;
}

export function ordererNodeMetrics(registry: Registry): OrdererNodeMetrics {
  return {
    grpc: new GrpcMetrics(registry),
    deliver: new DeliverMetrics(registry),
    cluster: new ClusterMetrics(registry),
  };
}

export interface CommonMetrics {
  readonly logs: LogMetrics;
  readonly certificates: CertificateMetrics;
}

export interface CommonMetricsOptions {
  /** The version that the node reports. */
  readonly version: string;
  /** Folder of the node's ledgers. */
  readonly folder: string;
  /** Null if tracing is off. */
  readonly tracing: () => TraceStatistics | null;
  /** Number of log lines that could not be written. */
  readonly lostLogLines?: () => number;
}

/** Metrics that peers and orderers share. */
export function commonMetrics(
  registry: Registry,
  { version, folder, tracing, lostLogLines = () => 0 }: CommonMetricsOptions,
): CommonMetrics {
  new Gauge({
    name: 'fabric_version',
    help: 'The active version of Fabric.',
    labelNames: ['version'],
    registers: [registry],
  }).set({ version }, 1);
  declareProcessMetrics(registry, folder);
  declareTraceMetrics(registry, tracing);
  declareLostLogLines(registry, lostLogLines);
  return { logs: new LogMetrics(registry), certificates: new CertificateMetrics(registry) };
}
