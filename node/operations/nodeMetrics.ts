import type { Registry } from 'prom-client';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';
import { chaincodeMetrics } from '#node/chaincode/chaincodeMetrics.ts';
import { CommitMetrics } from '#node/commit/commitMetrics.ts';
import { DeliverMetrics } from '#node/deliver/deliverMetrics.ts';
import { createEndorserMetrics } from '#node/endorser/metrics.ts';
import { gossipMetrics } from '#node/gossip/gossipMetrics.ts';
import { PrivateDataMetrics } from '#node/gossip/privateData/privateDataMetrics.ts';
import { StateMetrics } from '#node/gossip/stateMetrics.ts';
import { GrpcMetrics } from '#fabric/grpc/grpcMetrics.ts';
import { archiveMetrics } from '#node/ledger/archive/archiveMetrics.ts';
import { BlockStoreMetrics } from '#node/ledger/blocks/blockStoreMetrics.ts';
import { couchMetrics } from '#node/ledger/state/couchMetrics.ts';
import { ClusterMetrics } from '#node/orderer/cluster/clusterMetrics.ts';
import { poolMetrics } from '#node/orderer/limits/streamPool.ts';
import { declareTraceMetrics, type TraceStatistics } from '#node/tracing/traceMetrics.ts';
import { CertificateMetrics } from './certificateMetrics.ts';
import { declareLostLogLines } from '#fabric/operations/lostLogLines.ts';
import { logMetrics } from './nodeLogs.ts';
import { declareProcessMetrics } from './processMetrics.ts';

/** The metrics of all components of a peer, in the peer's registry. */
export type PeerMetrics = Readonly<ReturnType<typeof peerMetrics>>;

export function peerMetrics(registry: Registry) {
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
    gossip: gossipMetrics(registry),
    state: new StateMetrics(registry),
    privateData: new PrivateDataMetrics(registry),
  };
}

/** The metrics of an orderer's components. `Orderer` itself declares the metrics of ordering. */
export function ordererNodeMetrics(registry: Registry) {
  return {
    grpc: new GrpcMetrics(registry),
    deliver: new DeliverMetrics(registry),
    cluster: new ClusterMetrics(registry),
    pools: poolMetrics(registry),
  };
}

export interface CommonMetricsOptions {
  /** The version that the node reports. */
  readonly version: string;
  /** Folder of the node's ledgers. */
  readonly folder: string;
  /** Null if tracing is off. */
  readonly tracing: () => TraceStatistics | null;
  /** Number of log lines that could not be written. */
  readonly lostLogLines?: (() => number) | undefined;
}

/** Metrics that peers and orderers share. */
export function commonMetrics(
  registry: Registry,
  { version, folder, tracing, lostLogLines = () => 0 }: CommonMetricsOptions,
) {
  labelledMetrics(registry, ['version']).gauge('fabric_version', 'The active version of Fabric.').set({ version }, 1);
  declareProcessMetrics(registry, folder);
  declareTraceMetrics(registry, tracing);
  declareLostLogLines(registry, lostLogLines);
  return { logs: logMetrics(registry), certificates: new CertificateMetrics(registry) };
}
