import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pack } from 'tar-stream';
import { expect, test } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { importedPathMarks } from '#trace/checkpoints/importedPaths.ts';
import { ImportedBlocks, type ImportingStore } from './importedBlocks.ts';

test('reads only blocks with a known hash from an imported archive, and reports a path that no longer exists', async () => {
  using folder = temporaryFolder();
  const recorded = vendoredRecording('v3.1.5')
    .blocks.slice(1, 3)
    .map(({ bytes }) => BlockView.fromBytes(bytes));
  const [known, replaced] = recorded as [BlockView, BlockView];
  const archive = pack();
  recorded.forEach(({ number, bytes }) => archive.entry({ name: `${number}.block` }, Buffer.from(bytes)));
  archive.finalize();
  writeFileSync(join(folder.path, 'blocks.tar'), await buffer(archive));
  const store = {
    checkpoints: async () => importedPathMarks(['gone', 'blocks.tar'].map((name) => join(folder.path, name))),
    block: async () => ({ hashes: [{ hash: Buffer.from(known.hash).toString('hex') }] }),
  } as unknown as ImportingStore;
  const failures: string[] = [];
  await using blocks = new ImportedBlocks(store, (error) => void failures.push(String(error)));
  expect((await blocks.block('mychannel', known.number))?.hash).toEqual(known.hash);
  expect(await blocks.block('mychannel', replaced.number)).toBeNull();
  expect(failures).toEqual([expect.stringMatching(/gone: no such file.*--blocks/)]);
});
