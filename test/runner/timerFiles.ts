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
  'app/{collecting/networkRound,store/derivationSocket,store/incidentKeeper}.test.ts',
  'collector/{collector,deliver/deliverSource,otlp/logs,pipeline/recordPipeline}.test.ts',
  'collector/beats/{beatsSource,hostileSenders,shipping}.test.ts',
  'collector/sources/{fileTail,manyFiles,rotationRaces}.test.ts',
  'fabric/grpc/hostileClients.test.ts',
  'node/gossip/membership/members.test.ts',
  'node/orderer/{ordererKill,cluster/grpcCluster,follower/follower,replacement/replaceGoOrderer}.test.ts',
  'node/orderer/consensus/bft/{bftCluster,bftCompliance}.test.ts',
  'node/orderer/consensus/kafka/{kafkaCompliance,kafkaConsenter,orderById,readProgress,recordCutter}.test.ts',
  'node/orderer/consensus/raft/{orderById,raftCluster}.test.ts',
  'server/access/{access,watchAccess}.test.ts',
  'server/{assets/slowExports,http/transport/slowClients,live/live,longReads/longReads}.test.ts',
  'server/monitoring/{logSpecRoutes,routes,scraping/scraper}.test.ts',
  'store/sqlite/database/sqliteFile.test.ts',
  'test/unit/traceMetrics.test.ts',
  'test/unit/chaincode/{faults,launches,shimProtocol}.test.ts',
  'test/unit/gossip/{elected,privateData,roles}.test.ts',
];
