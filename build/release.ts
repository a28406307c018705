import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brokenLinks } from './release/brokenLinks.ts';
import { datedChangelog } from './release/changelog.ts';
import { VERSIONED_FILES, withVersion } from './release/imageVersion.ts';
import { publishedManifest } from './release/publishedManifest.ts';
import { commandLine } from '#base/commandLine.ts';

/**
 * The URL of the public repository in the form of package.json (`git+https://HOST/OWNER/NAME.git`). While it is empty, the package names no
 * repository.
 */
const REPOSITORY: string = '';

/**
 * `npm run release -- VERSION`: sets the version and dates the changelog, runs the checks, and writes the package and its bill of materials
 * to `release/`. It commits, tags and publishes nothing.
 */
const root = fileURLToPath(new URL('..', import.meta.url));
const release = join(root, 'release');
const [version = ''] = process.argv.slice(2);
if (!/^\d+\.\d+\.\d+(?:-[\w.]+)?$/.test(version)) {
  stop('Name the version: npm run release -- 1.2.3');
}
if (run('git', 'status', '--porcelain') !== '') {
  stop('Commit first: a release is made of what is committed.');
}

run('npm', 'run', 'check');

const changelog = join(root, 'CHANGELOG.md');
writeFileSync(
  changelog,
  datedChangelog(readFileSync(changelog, 'utf8'), version, new Date().toISOString().slice(0, 10)),
);
for (const path of VERSIONED_FILES) {
  const file = join(root, path);
  writeFileSync(file, withVersion(readFileSync(file, 'utf8'), version));
}
run('npm', 'version', version, '--no-git-tag-version', '--allow-same-version');

rmSync(release, { recursive: true, force: true });
mkdirSync(release);
const archive = `fabric-ftl-${version}.tgz`;
run('npm', 'pack', '--pack-destination', release);
run('tar', '-xzf', join(release, archive), '-C', release);
rmSync(join(release, archive));

const folder = join(release, 'package');
const readme = readFileSync(join(root, 'build/release/README.md'), 'utf8');
writeFileSync(join(folder, 'README.md'), readme);
const manifest = join(folder, 'package.json');
const published = publishedManifest(JSON.parse(readFileSync(manifest, 'utf8')), REPOSITORY);
writeFileSync(manifest, `${JSON.stringify(published, null, 2)}\n`);
const missing = [
  'dist/app/cli/main.js',
  'dist/bundle/service/main.js',
  'dist/bundle/service/licenses.md',
  'dist/web/index.html',
  'dist/web/licenses.md',
  'dist/localnet/recording/logs',
  'LICENSE',
].filter((path) => !existsSync(join(folder, path)));
missing.push(...brokenLinks(readme, folder));
if (missing.length > 0) {
  stop(`The package lacks ${missing.join(', ')}.`);
}
run('npm', 'pack', folder, '--pack-destination', release);
rmSync(folder, { recursive: true });

const materials = `fabric-ftl-${version}.cdx.json`;
writeFileSync(join(release, materials), run('npm', 'sbom', '--omit=dev', '--sbom-format=cyclonedx'));
process.stdout.write(
  `release/ holds ${archive} and ${materials}.${REPOSITORY === '' ? ' The package names no repository: REPOSITORY in build/release.ts is empty.' : ''}\n` +
    `When \`.ci/run --all\` has passed, commit, tag v${version}, and publish with \`npm publish release/${archive}\`.\n`,
);

/** @returns the program's output */
function run(program: string, ...args: readonly string[]): string {
  return execFileSync(...commandLine(program, args), {
    cwd: root,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: 1e9,
  });
}

function stop(why: string): never {
  process.stderr.write(`${why}\n`);
  process.exit(1);
}
