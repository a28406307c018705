import type { GossipSettings } from '#node/settings/gossipSettings.ts';

/** The values of Fabric's `core.yaml`, except that peers elect a leader and ask each other for missing blocks. */
export const GO_SETTINGS: GossipSettings = {
  endpoint: '',
  externalEndpoint: '',
  bootstrap: [],
  leader: 'elected',
  spreadBlocks: true,
  membershipTrackerMs: 5000,
  blocks: 10,
  propagation: { latencyMs: 10, burst: 10, iterations: 1, peers: 3 },
  pull: { intervalMs: 4000, peers: 3, digestWaitMs: 1000, requestWaitMs: 1500, responseWaitMs: 2000 },
  requestStateInfoMs: 4000,
  publishStateInfoMs: 4000,
  publishIdentityMs: 10_000,
  connection: {
    dialTimeoutMs: 3000,
    timeoutMs: 2000,
    sendBuffer: 200,
    receiveBytes: { perConnection: 262_144_000, total: 1_048_576_000 },
  },
  alive: {
    intervalMs: 5000,
    expirationMs: 25_000,
    reconnectMs: 25_000,
    maxConnectionAttempts: 120,
    expirationFactor: 20,
  },
  election: { startupGraceMs: 15_000, membershipSampleMs: 1000, leaderAliveMs: 10_000, electionMs: 5000 },
  state: {
    enabled: true,
    checkIntervalMs: 10_000,
    responseTimeoutMs: 3000,
    batchSize: 10,
    blockBufferSize: 20,
    maxRetries: 3,
  },
};
