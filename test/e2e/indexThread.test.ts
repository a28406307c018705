import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { MAX_BRIEF_STEP } from '#store/ledgerIndex/briefSteps.ts';
import { BATCH_CHAINCODE, BATCH_CHANNEL, batchBlocks } from '#test/kit/blocks/batchBlocks.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

it('indexes a large block in a thread of the real server, which ends with it', async () => {
  using folder = temporaryFolder();
  const [blocks, store] = [join(folder.path, 'blocks'), `sqlite:${join(folder.path, 'ftl.db')}`];
  const value = JSON.stringify({ owner: 'ann', note: 'x'.repeat(MAX_BRIEF_STEP.bytes) });
  mkdirSync(blocks);
  [...batchBlocks([{ writes: [{ key: 'lot-1', value }] }])].forEach((block, number) =>
    writeFileSync(join(blocks, `${number}.block`), block),
  );
  expect((await runFtl(['import', '--contents', '*', '--store', store, blocks])).status).toBe(0);
  const ftl = spawnServing(['serve', '--store', store, '--log-level', 'info']);
  try {
    // A rule on changes opens the index in the main thread, whereas a worker for long reads would build it itself.
    const query = new URLSearchParams({ channel: BATCH_CHANNEL, changes: BATCH_CHAINCODE, search: 'owner:ann' });
    const preview = await fetch(`${await ftl.url}/api/v1/rules/preview?${query.toString()}`);
    expect(await preview.json()).toMatchObject({ matches: 1 });
  } finally {
    expect((await ftl.end()).status).toBe(0);
  }
  expect(ftl.logged()).toContain('starting a worker thread for the ledger index');
  expect(ftl.logged()).toContain('stopped the worker thread for the ledger index');
});
