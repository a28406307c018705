import { clusterCompliance } from '#node/orderer/consensus/cluster.compliance.ts';

clusterCompliance('Raft', { size: 3, options: { evictionSuspicionMs: 200 } });
