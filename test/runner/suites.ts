import type { Need } from '../kit/setup/needs.ts';

export interface Suite {
  readonly name: string;
  readonly include: readonly string[];
  readonly exclude?: readonly string[];
  /** Of a test or a hook. */
  readonly timeoutMs: number;
  /** Without it, the whole suite is skipped. */
  readonly need?: Need;
  /** The page is built first. */
  readonly servesPage?: true;
  /** All files share one server, which `globalSetup.ts` in the suite's folder starts. */
  readonly sharesServer?: true;
  /** It runs beside the suites that follow it, on the CPU time that they leave. It must not need their ports, nor any speed. */
  readonly isBackground?: true;
  /** Files at once; by default one for each core of a small machine. More pay where tests wait for timers or a server. */
  readonly workers?: number;
}

/** The main job from end to end, with nothing but what `npm ci` installs: logs in, traces out, in the terminal and in the browser. */
const SMOKE = [
  'test/e2e/recordedNetworks.test.ts',
  'test/e2e/traceCommands.test.ts',
  'test/e2e/liveNetwork.test.ts',
  'test/browser/searchToTrace.test.ts',
];

const inFolder = (name: string) => ({ name, include: [`test/${name}/**/*.test.ts`], timeoutMs: 120_000 });

export const UNIT: Suite = {
  name: 'unit',
  include: [
    '{app,base,store,trace,node,evidence,fabcoin,localnet,opentelemetry,collector,server,config,cli,build}/**/*.test.ts',
    'web/src/**/*.test.ts',
    'test/{unit,runner}/**/*.test.ts',
  ],
  timeoutMs: 30_000,
};

/** What `npm test` runs after types, lint and format. */
export const QUICK_SUITES: readonly Suite[] = [
  UNIT,
  { name: 'smoke', include: SMOKE, timeoutMs: 120_000, servesPage: true },
];

/** What `npm run test:all` runs. */
export const OTHER_SUITES: readonly Suite[] = [
  inFolder('tools'),
  { ...inFolder('e2e'), exclude: SMOKE, workers: 3, servesPage: true },
  { ...inFolder('browser'), exclude: SMOKE, servesPage: true },
  { ...inFolder('elasticsearch'), timeoutMs: 300_000, workers: 3, sharesServer: true },
  { ...inFolder('container'), timeoutMs: 600_000, need: 'containers', isBackground: true },
  { ...inFolder('kafka'), timeoutMs: 180_000, workers: 3, sharesServer: true },
  inFolder('s3'),
  { ...inFolder('couchdb'), workers: 3, sharesServer: true },
  { ...inFolder('recordings'), need: 'shared' },
  { ...inFolder('logstash'), timeoutMs: 600_000, workers: 1, need: 'LOGSTASH_HOME' },
  { ...inFolder('interop'), timeoutMs: 180_000, workers: 1, need: 'FABRIC_BIN' },
];

export const SUITES: readonly Suite[] = [...QUICK_SUITES, ...OTHER_SUITES];
