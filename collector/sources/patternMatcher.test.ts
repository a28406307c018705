import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { listFiles } from './listFiles.ts';
import { patternMatcher } from './patternMatcher.ts';

const FILES = ['logs', 'logs/old', 'other logs']
  .flatMap((folder) => ['a.log', 'a.log.1', 'a.log.2.gz', 'b.log.1', '.a.log.1'].map((name) => `${folder}/${name}`))
  .map((file) => resolve('matched', file));
const PATTERNS = ['logs', 'logs/', 'logs/a.log.1', 'logs/*.log', 'logs/a.log*', 'logs/*.log.[0-9]', '*/a.log{,.1}'];

beforeAll(() => {
  for (const file of FILES) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, '');
  }
});

it.each([...PATTERNS, '**/*.gz', 'other logs/*', 'logs/../logs/*.1'])(
  'matches the files that %s lists',
  async (end) => {
    for (const pattern of [`matched/${end}`, `./matched/${end}`, `${resolve('matched')}/${end}`]) {
      const listed = await listFiles([pattern]);
      expect(listed).not.toEqual([]);
      expect(FILES.filter(patternMatcher([pattern])).toSorted(), pattern).toEqual(listed);
    }
  },
);
