import { readdir } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { textOfError } from '#base/errorText.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import { exists, lend, unpack } from './buildFolder.ts';
import { buildEnvironment, type Environment, pick } from './environment.ts';
import type { Launchable } from './launchable.ts';
import { programIn } from './program.ts';
import { missingTool, type ProgramOptions, runBuild } from './runBuild.ts';

/** A build tool, and what fabric-javaenv expects of a project that uses it. */
interface Tool {
  readonly name: string;
  readonly files: readonly string[];
  readonly command: string;
  readonly wrapper: string;
  readonly args: (environment: Environment) => Promise<readonly string[]>;
  /** The jar with all dependencies. */
  readonly jar: string;
  readonly advice: string;
}

/** The build tools, in the order in which Fabric tries them. */
const TOOLS: readonly Tool[] = [
  {
    name: 'Gradle',
    files: ['build.gradle', 'build.gradle.kts'],
    command: 'gradle',
    wrapper: 'gradlew',
    args: async () => ['--no-daemon', '--quiet', 'shadowJar'],
    jar: 'build/libs/chaincode.jar',
    advice: "Give the task shadowJar the archiveFileName 'chaincode.jar'",
  },
  {
    name: 'Maven',
    files: ['pom.xml'],
    command: 'mvn',
    wrapper: 'mvnw',
    args: mavenArguments,
    jar: 'target/chaincode.jar',
    advice: 'Use maven-shade-plugin with the finalName chaincode',
  },
];

const CONTRACT_ROUTER = 'org.hyperledger.fabric.contract.ContractRouter';
/** Without a locale, Java before 18 defaults to ASCII, so `getBytes()` would write `?` where other peers write the character. */
const UTF_8 = '-Dfile.encoding=UTF-8';

/** Whether a folder's file names show a Maven project, a Gradle project or prebuilt jars. */
export function isJavaProject(names: readonly string[]): boolean {
  return names.some((name) => name.endsWith('.jar') || TOOLS.some(({ files }) => files.includes(name)));
}

/** Builds a Gradle or Maven project, or uses prebuilt jars. @throws ChaincodeError `build_failed`, `bad_package` */
export async function buildJavaProject(code: Uint8Array, scratch: string, options: ProgramOptions): Promise<true> {
  await unpack(code, join(scratch, 'code'));
  const project = await projectIn(scratch);
  if (project === null && (await jarsIn(scratch)).length === 0) {
    throw new ChaincodeError('bad_package', 'no pom.xml, build.gradle or jar found in the chaincode package');
  }
  await lend(scratch, options.user, async () => {
    await checkJava(scratch, options);
    if (project !== null) {
      await runTool(project.tool, project.folder, scratch, options);
    }
  });
  return true;
}

export function javaProgram(folder: string, packageId: string, options: Omit<ProgramOptions, 'signal'>): Launchable {
  return programIn(folder, packageId, options, async ({ address }) => {
    const project = await projectIn(folder);
    const main =
      project === null
        ? ['-cp', (await jarsIn(folder)).join(delimiter), CONTRACT_ROUTER]
        : ['-jar', join(project.folder, project.tool.jar)];
    return {
      command: javaOf(options.environment),
      args: [UTF_8, ...main, '--peerAddress', address],
      cwd: join(folder, 'code'),
      variables: pick(options.environment, ['JAVA_TOOL_OPTIONS']),
    };
  });
}

async function checkJava(scratch: string, options: ProgramOptions): Promise<void> {
  const java = javaOf(options.environment);
  await runBuild(java, ['-version'], scratch, scratch, options).catch((cause: unknown) => {
    const missing = missingTool(cause, 'Java', options);
    if (missing === null || java === 'java') {
      throw missing ?? cause;
    }
    throw new ChaincodeError('build_failed', `${missing.message}. Check JAVA_HOME, which selects ${java}`, { cause });
  });
}

/** Prefers the installed build tool, because a wrapper script first downloads its own copy. */
async function runTool(tool: Tool, folder: string, scratch: string, options: ProgramOptions): Promise<void> {
  const args = await tool.args(await buildEnvironment(options.environment, options.user));
  const run = async (command: string, ...first: readonly string[]): Promise<ChaincodeError | null> => {
    try {
      await runBuild(command, [...first, ...args], folder, scratch, options, javaVariables);
      return null;
    } catch (cause) {
      const missing = missingTool(cause, `${tool.name} (${tool.command})`, options);
      if (missing !== null) {
        return missing;
      }
      const remedy = options.signal.aborted
        ? 'did not finish in time. Raise chaincode.installTimeout'
        : 'failed. Correct the project';
      const advice = `${tool.name} ${remedy}, or build it elsewhere and package its jars`;
      throw new ChaincodeError('build_failed', `${advice}: ${textOfError(cause)}`, { cause });
    }
  };
  let missing = await run(tool.command);
  if (missing !== null && (await exists(join(folder, tool.wrapper)))) {
    // Run the wrapper through a shell, because files in packages are not executable.
    missing = await run('/bin/sh', tool.wrapper);
  }
  if (missing !== null) {
    throw missing;
  }
  if (!(await exists(join(folder, tool.jar)))) {
    throw new ChaincodeError('build_failed', `${tool.name} did not create ${tool.jar}. ${tool.advice}`);
  }
}

/** Points the tools to the build's home. Java ignores `HOME`, and would use the settings and passwords in the user's real home folder. */
function javaVariables(inherited: Environment, home: string): Readonly<Record<string, string>> {
  return {
    MAVEN_OPTS: `-Duser.home=${home} ${UTF_8} ${inherited['MAVEN_OPTS'] ?? ''}`,
    GRADLE_OPTS: `${UTF_8} ${inherited['GRADLE_OPTS'] ?? ''}`,
    MAVEN_USER_HOME: inherited['MAVEN_USER_HOME'] ?? join(home, '.m2'),
    GRADLE_USER_HOME: inherited['GRADLE_USER_HOME'] ?? join(home, '.gradle'),
  };
}

/** Maven's arguments. They name the repository and settings in `MAVEN_USER_HOME`, because only Maven's wrapper reads that variable. */
async function mavenArguments({ MAVEN_USER_HOME: home }: Environment): Promise<readonly string[]> {
  const args = ['--batch-mode', '--quiet', '-Dstyle.color=never', '-Dmaven.test.skip=true', 'package'];
  if (home === undefined) {
    return args;
  }
  const settings = join(home, 'settings.xml');
  return [
    `-Dmaven.repo.local=${join(home, 'repository')}`,
    ...((await exists(settings)) ? ['--settings', settings] : []),
    ...args,
  ];
}

/** The Java that Maven and Gradle use. */
function javaOf({ JAVA_HOME: home = '' }: Environment): string {
  return home === '' ? 'java' : join(home, 'bin', 'java');
}

/** Finds the project at the top of the archive or in `src/`, where Fabric packs it. Returns null for prebuilt jars. */
async function projectIn(build: string): Promise<{ readonly tool: Tool; readonly folder: string } | null> {
  for (const folder of [join(build, 'code'), join(build, 'code', 'src')]) {
    const names = await readdir(folder).catch((): string[] => []);
    const tool = TOOLS.find(({ files }) => files.some((file) => names.includes(file)));
    if (tool !== undefined) {
      return { tool, folder };
    }
  }
  return null;
}

/** Lists the jars relative to the folder `code`. They are sorted, so that all peers load the same classes. */
async function jarsIn(build: string): Promise<readonly string[]> {
  return (await readdir(join(build, 'code'), { recursive: true })).filter((name) => name.endsWith('.jar')).toSorted();
}
