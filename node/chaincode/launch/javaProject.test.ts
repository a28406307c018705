import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { textOfError } from '#base/errorText.ts';
import { needs } from '#test/kit/setup/needs.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { findCause } from '#diagnosis/causes/findCause.ts';
import { parsePackage } from '../packages/chaincodePackage.ts';
import { createPackage } from '../packages/createPackage.ts';
import { readTar } from '../packages/tarArchive.ts';
import { buildJavaProject } from './javaProject.ts';

type Files = Readonly<Record<string, string>>;

function write(folder: string, files: Files): string {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  }
  return folder;
}

const codeOf = async (path: string): Promise<Uint8Array> =>
  (await parsePackage(await createPackage({ label: 'notes', type: 'java', path }))).code;

/** @param tools scripts, the only programs on the `PATH` @returns the error's message */
async function build(
  project: Files,
  tools: Files,
  { signal = new AbortController().signal, variables = {} } = {},
): Promise<string | null> {
  using folder = temporaryFolder();
  const code = await codeOf(write(join(folder.path, 'project'), project));
  const environment = { PATH: write(join(folder.path, 'bin'), tools), ...variables };
  const options = { environment, user: null, signal };
  return await buildJavaProject(code, write(join(folder.path, 'build'), {}), options).then(() => null, textOfError);
}

const java = '';
const GRADLE = 'test "$3" = shadowJar && /bin/mkdir -p build/libs && : >build/libs/chaincode.jar';

it.each<readonly [string, Files, Files, RegExp]>([
  ['Java is missing', { 'notes.jar': '' }, {}, /^Java not found.*Install it/],
  ['Maven is missing', { 'pom.xml': '' }, { java }, /^Maven \(mvn\) not found.*Install it/],
  ['Gradle is missing', { 'build.gradle.kts': '' }, { java, mvn: '' }, /^Gradle \(gradle\) not found/],
  ['it has nothing to build', { 'Notes.java': '' }, { java }, /^no pom.xml, build.gradle or jar found/],
  ['Maven fails', { 'pom.xml': '' }, { java, mvn: 'echo no symbol; exit 1' }, /^Maven failed\. Correct.*\nno symbol$/],
  ['its jar has another name', { 'pom.xml': '' }, { java, mvn: '' }, /create target\/chaincode.jar.*finalName/],
])('says what to do with a Java package if %s', needs('posix'), async (_, project, tools, message) => {
  expect(await build(project, tools)).toMatch(message);
});

it('lets Maven and Gradle read sources as UTF-8', needs('posix'), async () => {
  const [mvn, gradle] = ['echo $MAVEN_OPTS; exit 1', 'echo $GRADLE_OPTS; exit 1'];
  expect(await build({ 'pom.xml': '' }, { java, mvn })).toMatch(/-Dfile\.encoding=UTF-8$/);
  expect(await build({ 'build.gradle': '' }, { java, gradle })).toMatch(/-Dfile\.encoding=UTF-8$/);
});

it('blames the time limit rather than the project if Maven does not finish', needs('posix'), async () => {
  using folder = temporaryFolder();
  const started = join(folder.path, 'started');
  const limit = new AbortController();
  const message = build(
    { 'pom.xml': '' },
    { java, mvn: `: >'${started}'; exec /bin/sleep 600` },
    { signal: limit.signal },
  );
  await expect.poll(() => existsSync(started), { timeout: 60_000 }).toBe(true);
  limit.abort();
  expect(await message).toMatch(/^Maven did not finish in time\. Raise chaincode\.installTimeout/);
});

it('names JAVA_HOME in the error if it contains no Java, even if the PATH does', needs('posix'), async () => {
  const message = await build({ 'notes.jar': '' }, { java }, { variables: { JAVA_HOME: '/absent' } });
  expect(message).toMatch(/^Java not found.*Check JAVA_HOME, which selects \/absent\/bin\/java$/);
});

it('names the missing tool in the cause of a failed installation', needs('posix'), async () => {
  const message = `could not build chaincode: ${await build({ 'pom.xml': '' }, { java })}`;
  expect(findCause(message)).toMatchObject({ id: 'build_tool_missing', values: { tool: 'Maven' } });
});

it(
  "builds with the installed Gradle, or with the project's wrapper if Gradle is not installed",
  needs('posix'),
  async () => {
    expect(await build({ 'build.gradle': '', gradlew: 'exit 1' }, { java, gradle: GRADLE })).toBeNull();
    expect(await build({ 'build.gradle': '', gradlew: GRADLE }, { java })).toBeNull();
  },
);

it('packs a Java project below src, without the output of builds', async () => {
  using folder = temporaryFolder();
  const names = [
    'pom.xml',
    'src/main/java/build/A.java',
    'src/A.class',
    'target/a.jar',
    'part/build/b.jar',
    '.gradle/c',
  ];
  const code = await codeOf(write(folder.path, Object.fromEntries(names.map((name) => [name, '']))));
  expect(await Array.fromAsync(readTar(code), ({ name }) => name)).toEqual([
    'src/pom.xml',
    'src/src/main/java/build/A.java',
  ]);
});
