import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { brokenLinks } from './brokenLinks.ts';
import { datedChangelog, versionsIn } from './changelog.ts';
import { VERSIONED_FILES, withVersion } from './imageVersion.ts';
import { publishedManifest } from './publishedManifest.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

test("the package's README links only to files in the package", () => {
  const readme = readFileSync(new URL('README.md', import.meta.url), 'utf8');
  // Ignore links into `dist`, which exists only once the package is packed. The release script checks those links too.
  expect(brokenLinks(readme, ROOT).filter((target) => !target.startsWith('dist/'))).toEqual([]);
  const { files } = JSON.parse(readFileSync(`${ROOT}/package.json`, 'utf8')) as { readonly files: readonly string[] };
  expect(files).toEqual(expect.arrayContaining(['docs', 'dist']));
  expect(brokenLinks('[a](docs/develop/api.md#x) [b](none.md) [c](https://example.com/d)', ROOT)).toEqual(['none.md']);
});

test('a release gives the unreleased changes a heading with its version and date', () => {
  const text = '# Changelog\n\n## Unreleased\n\n- New.\n\n## 0.1.0 (2026-01-02)\n';
  const dated = datedChangelog(text, '0.2.0', '2026-03-04');
  expect(dated).toBe('# Changelog\n\n## 0.2.0 (2026-03-04)\n\n- New.\n\n## 0.1.0 (2026-01-02)\n');
  expect(datedChangelog('## 0.1.0 (unreleased)\n', '0.1.0', '2026-03-04')).toBe('## 0.1.0 (2026-03-04)\n');
  expect(() => datedChangelog(dated, '0.3.0', '2026-03-05')).toThrow('no section of unreleased changes');
});

test('a release refuses a version that was released before', () => {
  const text = '## 0.2.0 (unreleased)\n\n## 0.1.0 (2026-01-02)\n';
  expect(() => datedChangelog(text, '0.1.0', '2026-03-04')).toThrow('0.1.0 is already released');
});

test("each section of the changelog has its own version, and the first has the package's", () => {
  const { version } = JSON.parse(readFileSync(`${ROOT}/package.json`, 'utf8')) as { readonly version: string };
  const changelog = readFileSync(`${ROOT}/CHANGELOG.md`, 'utf8');
  const versions = versionsIn(changelog);
  // Stored incidents are reused while the version is the same, so changed code needs a new number.
  expect(versions[0]).toBe(version);
  expect(new Set(versions).size).toBe(changelog.match(/^## /gm)?.length);
});

test("only the release's manifest is publishable, and it names a repository only if a URL is given", () => {
  const manifest = JSON.parse(readFileSync(`${ROOT}/package.json`, 'utf8')) as Record<string, unknown>;
  expect(manifest).toMatchObject({ private: true });
  const published = publishedManifest(manifest, '');
  expect(published).toMatchObject({ name: 'fabric-ftl', bin: { ftl: 'bin/ftl.js' }, engines: manifest['engines'] });
  expect(published).not.toHaveProperty('private');
  expect(published).not.toHaveProperty('repository');
  expect(publishedManifest(manifest, 'git+https://example.com/ftl.git')).toMatchObject({
    repository: { type: 'git', url: 'git+https://example.com/ftl.git' },
  });
});

test('every file that names the image gets the new version', () => {
  const root = new URL('../../', import.meta.url);
  const { version } = JSON.parse(readFileSync(new URL('package.json', root), 'utf8')) as { version: string };
  for (const path of VERSIONED_FILES) {
    const text = readFileSync(new URL(path, root), 'utf8');
    expect({ path, isCurrent: withVersion(text, version) === text }).toEqual({ path, isCurrent: true });
    expect(withVersion(text, '7.8.9')).toContain('7.8.9');
    expect(withVersion(text, '7.8.9')).not.toContain(`fabric-ftl:${version}`);
  }
});
