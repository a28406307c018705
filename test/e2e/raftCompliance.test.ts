import { clusterCompliance } from '#node/orderer/consensus/cluster.compliance.ts';

clusterCompliance('Raft', { size: 3, options: { evictionSuspicionMs: 200 } });
clusterCompliance('Raft by ID', { size: 3, channel: { orderById: true }, options: { evictionSuspicionMs: 200 } });
