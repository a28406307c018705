import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ELASTICSEARCH_VERSION, elasticsearchHome } from '../kit/elasticsearch/elasticsearchDistribution.ts';

const ZIP = `elasticsearch-${ELASTICSEARCH_VERSION}.zip`;
/** The SHA-256 of the text `other`, as sha256sum prints it. */
const OTHER_SHA256 = 'd9298a10d1b0735837dc4bd85dac641b0f3cef27a47e5d53a54f2f3f5b2fcffa';
const WRONG = new RegExp(
  `${ZIP.replaceAll('.', String.raw`\.`)} has the wrong checksum: expected SHA-256 [0-9a-f]{64}, found ${OTHER_SHA256}`,
);

let folder: string;
let cache: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-distribution-'));
  cache = join(folder, 'cache');
  vi.stubEnv('FTL_CACHE', cache);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

it('refuses a cached archive with the wrong checksum', async () => {
  mkdirSync(cache);
  writeFileSync(join(cache, ZIP), 'other');
  await expect(elasticsearchHome('/no/jdk')).rejects.toThrow(WRONG);
});

it('refuses and deletes a downloaded archive with the wrong checksum', async () => {
  const script = [
    '#!/usr/bin/env bash',
    'for argument; do case $argument in -DoutputDirectory=*) folder=${argument#*=} ;; esac; done',
    `printf other > "$folder/${ZIP}"`,
  ].join('\n');
  writeFileSync(join(folder, 'mvn'), script, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env['PATH']}`);
  await expect(elasticsearchHome('/no/jdk')).rejects.toThrow(WRONG);
  expect(existsSync(cache) && readdirSync(cache)).toEqual([]);
});
