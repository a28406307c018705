import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { BUNDLED_COMMANDS, type BundleName } from '#bin/commandBundle.js';
import { TraceList } from '#server/traces/schemas.ts';
import { IS_LONG } from '#test/kit/setup/testRuns.ts';
import { type Finished, runFtl } from '../kit/processes/ftlProcess.ts';
import { type Npm, npmWith } from '../kit/processes/npm.ts';
import { checkReferences, loadBundle } from '../kit/processes/packageParts.ts';
import { type PackageRegistry, startPackageRegistry } from '../kit/processes/packageRegistry.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';

const CHECKOUT = fileURLToPath(new URL('../..', import.meta.url));
/** The files that a fresh clone does not have. */
const NOT_CLONED = new Set(
  ['node_modules', 'dist', '.git', '.cache', 'ftl-data', 'coverage'].map((name) => join(CHECKOUT, name)),
);

/** The default network, with ports that no other process can take between two starts. */
const LAYOUT = `organizations:
  - { name: Orderer, domain: example.com, orderers: [{ name: orderer, port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Org1, peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] }
`;
const CHAINCODES = { assets: '{ name: assets, port: 0 }', fabcoin: '{ name: fabcoin, sample: fabcoin, port: 0 }' };

let folder: string;
let registry: PackageRegistry;
let npm: Npm;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-install-'));
  registry = await startPackageRegistry();
  npm = npmWith(registry.url, join(folder, 'cache'));
});
afterAll(async () => {
  await registry?.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Does what a new user does: starts FTL, opens the page, and stops it. A process that is left behind fails the test file. */
async function showTraces(command: string, sample: keyof typeof CHAINCODES): Promise<Finished> {
  const cwd = join(folder, 'data');
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'layout.yaml'), `${LAYOUT}chaincodes: [${CHAINCODES[sample]}]`);
  expect(await runFtl(['network', 'create', '--layout', 'layout.yaml'], { cwd, command })).toMatchObject({ status: 0 });
  const ftl = spawnServing(['start'], { cwd, command });
  try {
    const url = await ftl.url;
    const page = await (await fetch(url, { headers: { Accept: 'text/html' } })).text();
    const script = /src="(?<path>\/assets\/[^"]+\.js)"/.exec(page)?.groups?.['path'] ?? 'none';
    expect((await fetch(new URL(script, url))).headers.get('content-type')).toContain('javascript');
    const traces = async () => TraceList.parse(await (await fetch(`${url}/api/v1/traces`)).json()).items;
    await expect
      .poll(async () => (await traces()).some(({ code, chaincode }) => code === 'VALID' && chaincode === sample))
      .toBe(true);
  } finally {
    await ftl.end('SIGINT');
  }
  const ended = await ftl.end();
  rmSync(cwd, { recursive: true });
  return ended;
}

/** npm spends much of its time unpacking, which can be slow on a busy machine. */
const PATIENCE = { timeout: 1_500_000 };

test(
  'shows traces and provides type declarations after a global install of the `npm pack` archive',
  PATIENCE,
  async () => {
    const archive = (await npm(CHECKOUT, 'pack', '--pack-destination', folder)).trim().split('\n').at(-1) ?? '';
    const everywhere = join(folder, 'everywhere');
    await npm(folder, 'install', '--global', '--prefix', everywhere, join(folder, archive));
    const [command, root] = [join(everywhere, 'bin/ftl'), join(everywhere, 'lib/node_modules/fabric-ftl')];
    expect(await showTraces(command, 'assets')).toMatchObject({ status: 0, signal: null });
    expect(await showTraces(command, 'fabcoin')).toMatchObject({ status: 0, signal: null });
    // From this folder, the package and its dependencies resolve as they do from a user's project.
    expect(checkExamples(newProject(join(root, 'project')))).toBe('');
    // The verifier runs in a thread, whose module the build must find too.
    const evidence = join(CHECKOUT, 'test/vectors/evidence/transaction-1.zip');
    expect(await runFtl(['evidence', 'verify', evidence], { command })).toMatchObject({ status: 0, stderr: '' });
    // Most parts are loaded only for a certain option or request.
    const { missing, count } = checkReferences(root);
    expect(missing).toEqual([]);
    expect(count).toBeGreaterThan(10_000);
    for (const name of Object.keys(BUNDLED_COMMANDS) as BundleName[]) {
      expect(await loadBundle(root, name)).toMatchObject({ status: 0, stderr: '' });
    }
  },
);

/** Checks the examples of the docs as TypeScript of a project that has FTL installed. */
function checkExamples(project: string): string {
  const pages = ['docs/nodes/plugins.md', 'docs/develop/api.md'].map((path) =>
    readFileSync(join(CHECKOUT, path), 'utf8'),
  );
  const examples = [...pages.join('\n').matchAll(/```ts\n(?<code>import [^]*?)```/g)];
  const files = examples.map(({ groups }, index) => {
    writeFileSync(join(project, `example${index}.ts`), groups?.['code'] ?? '');
    return `example${index}.ts`;
  });
  const config = { compilerOptions: { noEmit: true, strict: true, skipLibCheck: true, module: 'nodenext' }, files };
  writeFileSync(join(project, 'tsconfig.json'), JSON.stringify(config));
  const tsc = join(CHECKOUT, 'node_modules/typescript/bin/tsc');
  return spawnSync(process.execPath, [tsc, '-p', project], { encoding: 'utf8' }).stdout;
}

function newProject(path: string): string {
  mkdirSync(path);
  writeFileSync(join(path, 'package.json'), '{ "type": "module" }');
  return path;
}

/** Commits the files of a folder, and returns a new project that has installed them from the git URL. */
async function installFromGit(sources: string): Promise<string> {
  const git = (...args: readonly string[]) => execFileSync('git', args, { cwd: sources });
  git('init', '--quiet');
  git('config', 'core.compression', '0');
  git('config', 'pack.window', '0');
  git('add', '--all');
  git('-c', 'user.name=FTL', '-c', 'user.email=ftl@example.com', 'commit', '--quiet', '--message', 'Sources');
  const project = newProject(`${sources}-project`);
  await npm(project, 'install', `git+file://${sources}`);
  return project;
}

test(
  'npm builds during an install from a git URL, with a supported Node version, and installs the result',
  PATIENCE,
  async () => {
    const sources = join(folder, 'outline');
    for (const path of ['bin', 'build/linkNode.js', 'build/prepare.js', '.gitignore', '.npmrc']) {
      cpSync(join(CHECKOUT, path), join(sources, path), { recursive: true });
    }
    // Use a stub build, because the real build and its packages take minutes. The test of the container image runs the real build.
    const manifest = JSON.parse(readFileSync(join(CHECKOUT, 'package.json'), 'utf8')) as object;
    const outline = { ...manifest, dependencies: {}, peerDependencies: {}, devDependencies: { vite: '*' } };
    writeFileSync(join(sources, 'package.json'), JSON.stringify(outline));
    writeFileSync(
      join(sources, 'build/build.ts'),
      `import { mkdirSync, writeFileSync } from 'node:fs';
    const code: string = 'export const main = () => 7;';
    mkdirSync('dist/app/cli', { recursive: true });
    writeFileSync('dist/app/cli/main.js', code);`,
    );
    const command = join(await installFromGit(sources), 'node_modules/.bin/ftl');
    expect(await runFtl([], { command })).toMatchObject({ status: 7, stderr: '' });
  },
);

// oxlint-disable-next-line vitest/no-conditional-tests -- the runner counts a skip as a failure
if (IS_LONG) {
  test('shows traces and provides type declarations after an install from a git URL', PATIENCE, async () => {
    const sources = join(folder, 'sources');
    cpSync(CHECKOUT, sources, { recursive: true, filter: (path) => !NOT_CLONED.has(path) });
    // The test registry repacks the installed packages, so their checksums differ.
    const lock = join(sources, 'package-lock.json');
    writeFileSync(lock, readFileSync(lock, 'utf8').replaceAll(/\n *"integrity": "[^"]*",?/g, ''));
    const project = await installFromGit(sources);
    expect(checkExamples(project)).toBe('');
    expect(await showTraces(join(project, 'node_modules/.bin/ftl'), 'fabcoin')).toMatchObject({
      status: 0,
      signal: null,
    });
  });
}
