import { execFile } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { findProgram, TOOLS_FOLDER } from './program.ts';

export const OLDEST_JAVA = 21;
/** JVM options for a short-lived program. The optimising compiler would cost more than it saves, and the counters in /tmp are unused. */
export const QUICK_JAVA: readonly string[] = ['-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'];
const DEPENDENCY_PLUGIN = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1';
const DOWNLOAD_MS = 600_000;

/** Downloads from Maven Central with a goal of Maven's dependency plugin. */
export async function mavenDependency(goal: string, args: readonly string[]): Promise<void> {
  const command = ['--batch-mode', '--quiet', `${DEPENDENCY_PLUGIN}:${goal}`, ...args];
  await promisify(execFile)('mvn', command, { timeout: DOWNLOAD_MS });
}

/**
 * Returns a folder of the cache, which is made now if it is missing. Several processes may do so at once: each works in a folder of its
 * own, and the result is put in place in one step.
 * @param make returns the finished folder, which is within `work`
 */
export async function cached(home: string, make: (work: string) => Promise<string>): Promise<string> {
  if (existsSync(home)) {
    return home;
  }
  await mkdir(dirname(home), { recursive: true });
  const work = await mkdtemp(join(dirname(home), 'making-'));
  try {
    await rename(await make(work), home).catch((error: NodeJS.ErrnoException) => {
      // Another process may have filled the cache first.
      if (!existsSync(home)) {
        throw error;
      }
    });
    return home;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Returns FTL_CACHE or the user's cache folder. Root gets the system's, because Elasticsearch must run as another user. */
export function cacheFolder(): string {
  const asked = process.env['FTL_CACHE'] ?? '';
  if (asked !== '') {
    return asked;
  }
  if (process.getuid?.() === 0) {
    return '/var/cache/fabric-ftl';
  }
  const user = process.env['XDG_CACHE_HOME'] ?? '';
  return join(user === '' ? join(homedir(), '.cache') : user, 'fabric-ftl');
}

export function findJdk(): string | null {
  const java = findProgram('java');
  const homes = [
    process.env['ES_JAVA_HOME'] ?? '',
    process.env['JAVA_HOME'] ?? '',
    java === null ? '' : dirname(dirname(realpathSync(java))),
    ...(existsSync('/usr/lib/jvm') ? readdirSync('/usr/lib/jvm').toSorted() : []).map((name) =>
      join('/usr/lib/jvm', name),
    ),
    join(TOOLS_FOLDER, 'lib', 'jvm'),
  ];
  return (
    homes.find((home) => home !== '' && existsSync(join(home, 'bin', 'jar')) && javaVersion(home) >= OLDEST_JAVA) ??
    null
  );
}

/** Reads a JDK's major version from its `release` file; 0 if there is no such file. */
function javaVersion(home: string): number {
  try {
    return Number(/^JAVA_VERSION="(\d+)/m.exec(readFileSync(join(home, 'release'), 'utf8'))?.[1] ?? 0);
  } catch {
    return 0;
  }
}
