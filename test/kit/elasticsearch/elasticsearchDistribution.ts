import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { chmod, readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { cached, cacheFolder, findJdk, mavenDependency, OLDEST_JAVA } from '../processes/javaPrograms.ts';
import { findProgram } from '../processes/program.ts';

/** The genuine minimal distribution, as Maven Central has it. */
export const ELASTICSEARCH_VERSION = '9.5.3';
/** The checksum of that version's archive. It is pinned here, because not every mirror provides one. */
const ARCHIVE_SHA256 = 'bec49f3b8d00e75c8d1cec85c35298635ec9fbd3ae80ef5aeb6bc05abdb3db2d';
const ARTIFACT = `org.elasticsearch.distribution.integ-test-zip:elasticsearch:${ELASTICSEARCH_VERSION}:zip`;
const LIMIT_MS = 600_000;

const run = promisify(execFile);

/** Where the suite gets its cluster: a URL, or a JDK to start a node with. Otherwise, the reason why it has none. */
export type ElasticsearchPlace =
  | { readonly url: string }
  | { readonly javaHome: string }
  | { readonly notThere: string };

/** Finds a cluster without starting one: ELASTICSEARCH_URL, or else a JDK and either the cached distribution or Maven to download it. */
export function elasticsearchPlace(): ElasticsearchPlace {
  const url = process.env['ELASTICSEARCH_URL'] ?? '';
  if (url !== '') {
    return { url };
  }
  return startablePlace();
}

/** Like `elasticsearchPlace`, for tests that need their own node even if ELASTICSEARCH_URL is set. */
export function startablePlace(): { readonly javaHome: string } | { readonly notThere: string } {
  const javaHome = findJdk();
  if (javaHome === null) {
    return {
      notThere: `no JDK ${OLDEST_JAVA} or newer (JAVA_HOME, PATH, /usr/lib/jvm), and ELASTICSEARCH_URL is not set`,
    };
  }
  if (!existsSync(homeIn(cacheFolder())) && !existsSync(zipIn(cacheFolder())) && findProgram('mvn') === null) {
    return { notThere: 'no Maven (mvn in PATH) to get the distribution with, and ELASTICSEARCH_URL is not set' };
  }
  return { javaHome };
}

/** Returns the folder of the unpacked distribution, downloading and unpacking it if necessary. */
export function elasticsearchHome(javaHome: string): Promise<string> {
  const cache = cacheFolder();
  return cached(homeIn(cache), async (work) => {
    if (!existsSync(zipIn(cache))) {
      await mavenDependency('copy', [`-Dartifact=${ARTIFACT}`, `-DoutputDirectory=${work}`]);
      await checkArchive(zipIn(work), 'Maven delivered it, and keeps a copy in its local repository');
      await rename(zipIn(work), zipIn(cache));
    } else {
      await checkArchive(zipIn(cache), 'Remove the file to download it again');
    }
    await run(join(javaHome, 'bin', 'jar'), ['--extract', '--file', zipIn(cache)], { cwd: work, timeout: LIMIT_MS });
    const unpacked = join(work, `elasticsearch-${ELASTICSEARCH_VERSION}`);
    // `jar` does not restore permissions, and the server may run as a different user than the one who unpacks it.
    for (const name of await readdir(join(unpacked, 'bin'))) {
      await chmod(join(unpacked, 'bin', name), 0o755);
    }
    return unpacked;
  });
}

async function checkArchive(path: string, advice: string): Promise<void> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path), hash);
  const found = hash.digest('hex');
  if (found === ARCHIVE_SHA256) {
    return;
  }
  throw new Error(`${path} has the wrong checksum: expected SHA-256 ${ARCHIVE_SHA256}, found ${found}. ${advice}.`);
}

const zipIn = (folder: string) => join(folder, `elasticsearch-${ELASTICSEARCH_VERSION}.zip`);
/** The folder's name includes the archive's checksum, so that another archive's files are never mistaken for it. */
const homeIn = (folder: string) =>
  join(folder, `elasticsearch-${ELASTICSEARCH_VERSION}-${ARCHIVE_SHA256.slice(0, 12)}`);
