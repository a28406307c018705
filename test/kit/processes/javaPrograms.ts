import { execFile } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { inCheckout } from '../setup/vectorPath.ts';
import { findProgram, TOOLS_FOLDER } from './program.ts';

export const OLDEST_JAVA = 21;
/** JVM options for a short-lived program. The optimising compiler would cost more than it saves, and the counters in /tmp are unused. */
export const QUICK_JAVA: readonly string[] = ['-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'];
const DEPENDENCY_PLUGIN = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1';
const DOWNLOAD_MS = 600_000;

/** Downloads from Maven Central with a goal of Maven's dependency plugin. */
export async function mavenDependency(goal: string, args: readonly string[]): Promise<void> {
  // Maven would fill a repository in the user's home folder, whatever HOME says.
  const repository = `-Dmaven.repo.local=${join(cacheFolder(), 'maven')}`;
  const command = ['--batch-mode', '--quiet', repository, `${DEPENDENCY_PLUGIN}:${goal}`, ...args];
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

/** Returns FTL_CACHE or the checkout's cache folder. Root gets the system's, because Elasticsearch must run as another user. */
export function cacheFolder(): string {
  return process.env['FTL_CACHE'] || (process.getuid?.() === 0 ? '/var/cache/fabric-ftl' : inCheckout('.cache/java'));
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
