import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { JAVA_TOOL_OPTIONS } from '../kit/processes/javaChaincode.ts';
import { cached, cacheFolder } from '../kit/processes/javaPrograms.ts';
import { requireProgram } from '../kit/setup/needs.ts';

const run = promisify(execFile);

/** Maven Central has all that the sample needs, so Gradle asks neither its plugin portal nor JitPack. */
const ONLY_CENTRAL = `beforeSettings { it.pluginManagement.repositories { mavenCentral() } }
allprojects { afterEvaluate { repositories.removeIf { it.name != 'MavenRepo' } } }
`;

/** Creates a `GRADLE_USER_HOME` that builds a project offline. Gradle fills the cache now if it is missing. */
export async function makeGradleHome(home: string, project: string): Promise<void> {
  const gradle = requireProgram('gradle');
  const key = hash('sha256', readFileSync(join(project, 'build.gradle'))).slice(0, 12);
  const filled = await cached(join(cacheFolder(), `gradle-${key}`), async (work) => {
    const [copy, made] = [join(work, 'project'), join(work, 'home')];
    cpSync(project, copy, { recursive: true });
    mkdirSync(join(made, 'init.d'), { recursive: true });
    writeFileSync(join(made, 'init.d/central.gradle'), ONLY_CENTRAL);
    const env = { ...process.env, JAVA_TOOL_OPTIONS, GRADLE_USER_HOME: made };
    await run(gradle, ['--no-daemon', 'shadowJar'], { cwd: copy, env });
    return made;
  });
  cpSync(filled, home, { recursive: true });
  writeFileSync(join(home, 'init.d/offline.gradle'), 'startParameter.offline = true\n');
  if (process.getuid?.() === 0) {
    await run('chown', ['-R', '65534:65534', home]);
  }
}
