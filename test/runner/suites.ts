import { BACKEND_FOLDERS } from '../../build/lint/architecture.ts';
import type { Need } from '../kit/setup/needs.ts';

export interface Suite {
  readonly name: string;
  readonly include: readonly string[];
  readonly exclude?: readonly string[];
  /** The timeout of a test or a hook. Only a hang should reach it, even on a machine that is three times as slow. */
  readonly timeoutMs: number;
  /** If this need is not met, the whole suite is skipped. */
  readonly need?: Need;
  /** The page is built first. */
  readonly servesPage?: true;
  /** All files share one server, which `globalSetup.ts` in the suite's folder starts. */
  readonly sharesServer?: true;
  /** The suite runs in parallel with the later suites, on spare CPU time. It must not need their ports or depend on speed. */
  readonly isBackground?: true;
  /** The suite's files share processes, because reloading the modules for each file takes longer than the tests. */
  readonly sharesProcesses?: true;
  /**
   * The number of files that run at once. The default is one per core of a small machine. More workers help if tests wait for timers or a
   * server.
   */
  readonly workers?: number;
}

/** End-to-end tests of the main use case, from logs to traces in the terminal and the browser. They need only what `npm ci` installs. */
const SMOKE = [
  'test/e2e/recordedNetworks.test.ts',
  'test/e2e/traceCommands.test.ts',
  'test/e2e/liveNetwork.test.ts',
  'test/browser/searchToTrace.test.ts',
];

/**
 * Unit tests that compute for long: generated cases, simulations and whole recordings. They run on spare CPU time, and may be arbitrarily
 * slow, so none may use a socket, a real timer or its own timeout.
 */
const HEAVY = [
  '{collector,diagnosis,evidence,fabric,localnet,node,trace}/**/*.{property,fuzz}.test.ts',
  'collector/blocks/hostileBlocks.test.ts',
  'collector/decoders/{fabricLog/formats,wrappers/wrappers}.test.ts',
  'node/gossip/{excludedPeers,gossip,hostileMembers}.test.ts',
  'node/ledger/mvcc/model.test.ts',
  'fabric/{msp/hostileIdentities,protos/hostileBytes}.test.ts',
  'node/orderer/consensus/{bft,raft}/*/simulation.test.ts',
  'store/{core/assembleAt,sqlite/sameAnswers,sqlite/sums/sums}.test.ts',
  'test/unit/{assembleRecorded,causesInFindings,commitFuzzed,cuts,greyFailures,incidentCuts,incidentRetention,productionFaults,states,storedIncidents}.test.ts',
  'server/preflight/preflight.test.ts',
  'trace/behaviour/observe.test.ts',
  'web/src/trace/model/graphGeometry.test.ts',
];

/** Unit tests that take long and depend on timing, so they cannot run in the background. */
const SLOW = [
  'node/orderer/consensus/bft/bft{Cluster,Compliance}.test.ts',
  'server/visibility/{contents,marker}Sweep.test.ts',
  'test/unit/chaincode/{faults,launches}.test.ts',
  'test/unit/{gossip/roles,leftOutBlocks,traceMetrics}.test.ts',
];

/** Unit tests of the Fabric library, the peer, the orderer and local networks. `npm test` spends its time on the tracer. */
const NODE = [
  '{fabric,node,localnet}/**/*.test.ts',
  'test/unit/{chaincode,channel,endorser,gateway,gossip,operations}/**/*.test.ts',
  'test/unit/{commit*,stateCheckpoints}.test.ts',
];

const inFolder = (name: string) => ({ name, include: [`test/${name}/**/*.test.ts`], timeoutMs: 300_000 });

const UNIT: Suite = {
  name: 'unit',
  include: [
    `{${BACKEND_FOLDERS.join(',')},build}/**/*.test.ts`,
    'web/src/**/*.test.ts',
    'test/{unit,runner}/**/*.test.ts',
  ],
  exclude: [...NODE, ...HEAVY, ...SLOW],
  timeoutMs: 90_000,
  sharesProcesses: true,
};

/** The suites that `npm test` runs after types, lint and format. */
export const QUICK_SUITES: readonly Suite[] = [
  UNIT,
  { name: 'smoke', include: SMOKE, timeoutMs: 360_000, servesPage: true },
];

/** The suites that `npm run test:all` runs. */
export const OTHER_SUITES: readonly Suite[] = [
  { name: 'node', include: NODE, exclude: [...HEAVY, ...SLOW], timeoutMs: 120_000, sharesProcesses: true },
  { name: 'heavy', include: HEAVY, timeoutMs: 3_600_000, sharesProcesses: true, isBackground: true },
  inFolder('tools'),
  { ...inFolder('e2e'), timeoutMs: 600_000, exclude: SMOKE, workers: 3, servesPage: true },
  { ...inFolder('browser'), exclude: SMOKE, servesPage: true },
  { ...inFolder('elasticsearch'), timeoutMs: 600_000, workers: 3, sharesServer: true, servesPage: true },
  { ...inFolder('container'), timeoutMs: 1_800_000, need: 'containers', isBackground: true },
  { ...inFolder('kafka'), timeoutMs: 400_000, workers: 3, sharesServer: true },
  inFolder('s3'),
  { ...inFolder('couchdb'), timeoutMs: 600_000, workers: 3, sharesServer: true },
  inFolder('kubernetes'),
  { name: 'slow', include: SLOW, timeoutMs: 300_000, sharesProcesses: true },
  { ...inFolder('recordings'), need: 'TEST_RECORDINGS' },
  { ...inFolder('logstash'), timeoutMs: 600_000, workers: 1, need: 'LOGSTASH_HOME' },
  { ...inFolder('interop'), timeoutMs: 180_000, workers: 1, need: 'FABRIC_BIN' },
];

export const SUITES: readonly Suite[] = [...QUICK_SUITES, ...OTHER_SUITES];
