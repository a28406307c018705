import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { canRunContainers } from '../container/canRunContainers.ts';
import { findProgram } from '../processes/program.ts';

/** The whole recordings, on machines that have them. */
export const RECORDINGS_FOLDER = process.env['TEST_RECORDINGS'] ?? '';

const variable = (name: string, value: string) => ({
  isMet: () => (process.env[name] ?? '') !== '',
  reason: `${name} is not set (${value})`,
});

/** The address of a Docker engine that can pull the official images, such as `unix:///var/run/docker.sock`. There is no default. */
export const OFFICIAL_IMAGES_ENGINE = process.env['OFFICIAL_IMAGES_ENGINE'] ?? '';

/** The folder of FABRIC_BIN with `fabric-ca-server` and `fabric-ca-client`, which Fabric's releases do not all include. */
export function fabricCaFolder(): string | null {
  const folders = (process.env['FABRIC_BIN'] ?? '').split(delimiter).filter((folder) => folder !== '');
  return (
    folders.find((folder) => ['server', 'client'].every((one) => existsSync(join(folder, `fabric-ca-${one}`)))) ?? null
  );
}

/** The only reasons for which a test may be skipped: things that no registry provides, and time. The test runner fails any other skip. */
const NEEDS = {
  FABRIC_BIN: variable('FABRIC_BIN', "the folder with Go Fabric's programs, or several as in PATH"),
  FABRIC_SAMPLES: variable('FABRIC_SAMPLES', 'a checkout of fabric-samples'),
  CLUSTER_SCRIPT: variable('CLUSTER_SCRIPT', 'a script that runs a one-node Kubernetes: see realCluster.ts'),
  BEVEL_OPERATOR_FABRIC: variable('BEVEL_OPERATOR_FABRIC', 'a checkout of bevel-operator-fabric'),
  fabricCa: { isMet: () => fabricCaFolder() !== null, reason: 'no folder of FABRIC_BIN has the programs of Fabric CA' },
  LOGSTASH_HOME: variable('LOGSTASH_HOME', 'the folder of Logstash 9'),
  JAEGER_BIN: variable('JAEGER_BIN', 'the path of Jaeger 2'),
  OLD_BASH: variable('OLD_BASH', 'the path of bash 3.2, which is /bin/bash on macOS'),
  debian: {
    isMet: () => existsSync('/etc/os-release') && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8')),
    reason: 'only Debian has a package of Prometheus 3',
  },
  containers: { isMet: canRunContainers, reason: 'this machine cannot run containers' },
  OFFICIAL_IMAGES_ENGINE: variable('OFFICIAL_IMAGES_ENGINE', 'a Docker engine that can pull the official images'),
  dockerEngine: {
    isMet: () => OFFICIAL_IMAGES_ENGINE !== '' || (process.getuid?.() === 0 && canRunContainers()),
    reason: 'a Docker engine needs root on a machine that can run containers, and OFFICIAL_IMAGES_ENGINE is not set',
  },
  localEngine: { isMet: () => OFFICIAL_IMAGES_ENGINE === '', reason: 'the engine is not the test’s own' },
  logstashImage: {
    isMet: () => OFFICIAL_IMAGES_ENGINE !== '' || (process.env['LOGSTASH_HOME'] ?? '') !== '',
    reason: 'neither LOGSTASH_HOME nor OFFICIAL_IMAGES_ENGINE is set',
  },
  TEST_RECORDINGS: variable('TEST_RECORDINGS', 'the folder with the whole recordings'),
  TEST_RUNS: variable('TEST_RUNS', '`all`, for the tests that take many minutes'),
  installedNode: {
    isMet: () => process.execPath.includes('/node_modules/node-linux-'),
    reason: 'this is not the Node that npm installs for Linux',
  },
  linux: { isMet: () => process.platform === 'linux', reason: 'this is not Linux' },
  posix: { isMet: () => process.platform !== 'win32', reason: 'this is Windows' },
} as const;

export type Need = keyof typeof NEEDS;

declare module 'vitest' {
  interface TaskMeta {
    skipReason?: string;
  }
}

/** Returns the reason to skip a test, or null if the machine meets all these needs. @throws if TEST_REQUIRES lists the unmet need */
export function skipReason(...wanted: readonly Need[]): string | null {
  const unmet = wanted.find((need) => !NEEDS[need].isMet());
  if (unmet !== undefined && process.env['TEST_REQUIRES']?.split(',').includes(unmet)) {
    throw new Error(`TEST_REQUIRES lists ${unmet}, but ${NEEDS[unmet].reason}`);
  }
  return unmet === undefined ? null : NEEDS[unmet].reason;
}

/** Returns options for `describe` or `it` that skip the test, and report why, if the machine does not meet these needs. */
export function needs(...wanted: readonly Need[]): { skip?: true; meta?: { skipReason: string } } {
  const reason = skipReason(...wanted);
  return reason === null ? {} : { skip: true, meta: { skipReason: reason } };
}

/** Returns the path of a program that a package registry provides, trying its names in order. @throws if it is not installed */
export function requireProgram(...names: readonly [string, ...string[]]): string {
  const path = findProgram(...names);
  if (path === null) {
    throw new Error(`${names.join(' or ')} is not on PATH. Install it, or run .ci/install`);
  }
  return path;
}
