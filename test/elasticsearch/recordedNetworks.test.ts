import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, inject, test } from 'vitest';
import { importAll } from '#collector/importAll.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { IS_LONG } from '#test/kit/setup/testRuns.ts';
import { apiAnswers } from './apiAnswers.ts';
import { storePlace } from './freshStore.ts';

/** How many records were new, and how many known. */
async function importInto(store: TraceStore, folder: string): Promise<readonly [number, number]> {
  const { errors, added, known } = await importAll(
    { paths: [join(folder, 'logs'), join(folder, 'blocks')] },
    { store, logger: pino({ level: 'silent' }), registry: new Registry() },
  );
  expect(errors).toEqual([]);
  return [added, known];
}

// collectors.test.ts compares another recording: the large one in the long form, otherwise that of v2.5.9.
test.each(IS_LONG ? ['fabric-v2.5.9', 'field-two-channels'] : ['field-two-channels'])(
  '%s: gives identical API responses from Elasticsearch and SQLite',
  async (recording) => {
    const folder = join(import.meta.dirname, '../vectors', recording);
    const work = mkdtempSync(join(tmpdir(), 'ftl-both-'));
    const place = storePlace(inject('elasticsearchUrl'));
    const sqlite = await openStore(`sqlite:${join(work, 'ftl.db')}`);
    try {
      const elasticsearch = await place.open();
      expect(await importInto(elasticsearch, folder)).toEqual(await importInto(sqlite, folder));
      expect(await importInto(elasticsearch, folder)).toEqual(await importInto(sqlite, folder));
      const expected = await apiAnswers(sqlite);
      const found = await apiAnswers(elasticsearch);
      expect(expected.size).toBeGreaterThan(100);
      expect([...found.keys()]).toEqual([...expected.keys()]);
      for (const [path, text] of expected) {
        expect({ path, text: found.get(path) }).toEqual({ path, text });
      }
    } finally {
      await sqlite.close();
      await place.destroy();
      rmSync(work, { recursive: true, force: true });
    }
  },
);
