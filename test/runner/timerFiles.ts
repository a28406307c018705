import { SLOW } from './costlyFiles.ts';

/**
 * The files whose results depend on real timers, such as elections, heartbeats, leases and the delays of alerts. A node that gets no CPU
 * time looks like a frozen node to them, so they run while no other stage does.
 */
export const REAL_TIMERS: readonly string[] = [
  'test/tools/{alertInhibitions,alertPush}.test.ts',
  'test/e2e/*{Chaos,Compliance}.test.ts',
  'test/e2e/{bftCommands,networkChanges,networkCommands,ordererCommands,renewedCertificates,roles,traceOfChanges}.test.ts',
  'test/e2e/{hsm,liveFaults,liveFindings,monitoring,probeRound,prometheus,silences}.test.ts',
  'test/browser/{liveNodes,troubledNetwork,tutorials}.test.ts',
  'test/elasticsearch/{disturbedCluster,replicas,sharedSummaries,threeNodes}.test.ts',
  'test/{compose,interop,kafka,kubernetes}/**/*.test.ts',
  ...SLOW,
];
