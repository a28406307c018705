import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { cached, cacheFolder, mavenDependency } from '../processes/javaPrograms.ts';
import { findProgram } from '../processes/program.ts';

export const KAFKA_VERSION = '4.2.0';
/** The checksum of all jars, in the order of their names. It is pinned here, because not every mirror provides checksums. */
const JARS_SHA256 = '331960e4f038d5b78a6bb4e420c3e4a381c96bd3c14cb49cd43147054ca50c6d';
/** The second artifact is needed for the broker to log anything. */
const ARTIFACTS = [
  ['org.apache.kafka', 'kafka_2.13', KAFKA_VERSION],
  ['org.slf4j', 'slf4j-simple', '1.7.36'],
];

/** The folder of the broker's jars, which Maven downloads now if they are not in the cache. */
export function kafkaJars(): Promise<string> {
  const home = join(cacheFolder(), `kafka-${KAFKA_VERSION}-${JARS_SHA256.slice(0, 12)}`);
  if (!existsSync(home) && findProgram('mvn') === null) {
    throw new Error('Kafka cannot be started: no Maven (mvn in PATH) to download it with. Run .ci/install kafka');
  }
  return cached(home, async (work) => {
    const [pom, jars] = [join(work, 'pom.xml'), join(work, 'jars')];
    await writeFile(pom, pomText());
    await mavenDependency('copy-dependencies', ['--file', pom, `-DoutputDirectory=${jars}`]);
    await checkJars(jars);
    return jars;
  });
}

const coordinates = ([group, artifact, version]: readonly string[]): string =>
  `<groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version>`;

function pomText(): string {
  const dependencies = ARTIFACTS.map((one) => `<dependency>${coordinates(one)}</dependency>`).join('');
  return `<project><modelVersion>4.0.0</modelVersion>${coordinates(['ftl', 'broker', '1'])}<dependencies>${dependencies}</dependencies></project>`;
}

async function checkJars(folder: string): Promise<void> {
  const hash = createHash('sha256');
  for (const name of (await readdir(folder)).toSorted()) {
    hash.update(await readFile(join(folder, name)));
  }
  const found = hash.digest('hex');
  if (found !== JARS_SHA256) {
    throw new Error(
      `The jars of Kafka ${KAFKA_VERSION} have the wrong checksum: expected SHA-256 ${JARS_SHA256}, found ${found}. Maven delivered them, and keeps copies in its local repository.`,
    );
  }
}
