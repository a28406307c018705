import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { requireProgram } from '../setup/needs.ts';
import { cached, cacheFolder, QUICK_JAVA } from './javaPrograms.ts';

/** A Maven project with the contract `notes`. */
export const JAVA_CHAINCODE = fileURLToPath(new URL('../../chaincode/java', import.meta.url));

export const JAVA_TOOL_OPTIONS = [...QUICK_JAVA, '-XX:+UseSerialGC'].join(' ');

/** Creates a `MAVEN_USER_HOME` whose only repository is a folder of the cache, which Maven fills now if it is missing. */
export async function makeMavenHome(home: string): Promise<void> {
  const pom = await readFile(join(JAVA_CHAINCODE, 'pom.xml'));
  const mirror = await cached(
    join(cacheFolder(), `java-chaincode-${hash('sha256', pom).slice(0, 12)}`),
    async (work) => {
      const [project, repository] = [join(work, 'project'), join(work, 'repository')];
      await cp(JAVA_CHAINCODE, project, { recursive: true });
      const args = ['--batch-mode', '--quiet', `-Dmaven.repo.local=${repository}`, '-Dmaven.test.skip=true', 'package'];
      await promisify(execFile)(requireProgram('mvn'), args, {
        cwd: project,
        env: { ...process.env, JAVA_TOOL_OPTIONS },
      });
      return repository;
    },
  );
  await mkdir(home, { recursive: true });
  await writeFile(
    join(home, 'settings.xml'),
    `<settings><mirrors><mirror><id>cache</id><mirrorOf>*</mirrorOf><url>${pathToFileURL(mirror).href}</url></mirror></mirrors></settings>`,
  );
}
