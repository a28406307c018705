import { BACKEND_FOLDERS } from '../../build/lint/architecture.ts';
import type { Need } from '../kit/setup/needs.ts';
import { HEAVY, SLOW } from './costlyFiles.ts';
import { OLDEST_NODE } from './oldestNode.ts';

export interface Suite {
  readonly name: string;
  readonly include: readonly string[];
  readonly exclude?: readonly string[];
  /** The timeout of a test or a hook. Only a hang should reach it, even on a machine that is three times as slow. */
  readonly timeoutMs: number;
  /** If this need is not met, the whole suite is skipped. */
  readonly need?: Need;
  /** The Node that runs the suite. The default is the runner's. */
  readonly program?: string;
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
const SMOKE = ['test/e2e/liveNetwork.test.ts', 'test/browser/searchToTrace.test.ts'];

const inFolder = (name: string) => ({ name, include: [`test/${name}/**/*.test.ts`], timeoutMs: 300_000 });

const UNIT: Suite = {
  name: 'unit',
  include: [
    `{${BACKEND_FOLDERS.join(',')},build}/**/*.test.ts`,
    'web/src/**/*.test.ts',
    'test/{unit,runner}/**/*.test.ts',
  ],
  exclude: [...HEAVY, ...SLOW],
  timeoutMs: 120_000,
  sharesProcesses: true,
};

const SMOKE_SUITE: Suite = { name: 'smoke', include: SMOKE, timeoutMs: 360_000, servesPage: true };

/** The suites that `npm test` runs. */
export const QUICK_SUITES: readonly Suite[] = [UNIT, SMOKE_SUITE];

/** The suites that `npm run test:all` runs after types, lint and format. */
export const OTHER_SUITES: readonly Suite[] = [
  { name: 'heavy', include: HEAVY, timeoutMs: 3_600_000, sharesProcesses: true, isBackground: true },
  // This suite comes early, because its longest file leaves a core to the background.
  { name: 'slow', include: SLOW, timeoutMs: 600_000, sharesProcesses: true },
  { ...SMOKE_SUITE, name: 'oldest-node', program: OLDEST_NODE },
  inFolder('tools'),
  { ...inFolder('e2e'), timeoutMs: 600_000, exclude: SMOKE, workers: 3, servesPage: true },
  { ...inFolder('browser'), exclude: SMOKE, sharesServer: true, servesPage: true },
  { ...inFolder('elasticsearch'), timeoutMs: 600_000, workers: 3, sharesServer: true, servesPage: true },
  { ...inFolder('container'), timeoutMs: 1_800_000, need: 'containers', isBackground: true },
  { ...inFolder('compose'), timeoutMs: 1_200_000, workers: 1, need: 'dockerEngine' },
  { ...inFolder('kafka'), timeoutMs: 400_000, workers: 3, sharesServer: true },
  inFolder('s3'),
  { ...inFolder('couchdb'), timeoutMs: 600_000, workers: 3, sharesServer: true },
  inFolder('kubernetes'),
  { ...inFolder('recordings'), need: 'TEST_RECORDINGS' },
  { ...inFolder('logstash'), timeoutMs: 600_000, workers: 1, need: 'LOGSTASH_HOME' },
  { ...inFolder('interop'), timeoutMs: 180_000, workers: 1, need: 'FABRIC_BIN' },
];

export const SUITES: readonly Suite[] = [...QUICK_SUITES, ...OTHER_SUITES];
