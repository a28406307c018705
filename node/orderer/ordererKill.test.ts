import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { verifyBlockSignatures, verifyChain } from '#fabric/validation/verifyBlock.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { writeChildMaterial } from '#test/kit/orderer/childNetwork.ts';
import { bundleOf } from '#test/kit/orderer/ordererNetwork.ts';
import { allBlocks, openOrderer, txIdsOf } from '#test/kit/orderer/openOrderer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

/** The number of kills of each kind. Use `FTL_TEST_KILLS=200` for a thorough run. */
const KILLS = Number(process.env['FTL_TEST_KILLS'] ?? 5);

it.each(['written', 'synced'] as const)(
  'an orderer that is killed with -9 neither loses nor duplicates an acknowledged message (%s)',
  async (pending) => {
    const folder = temporaryFolder();
    const network = writeChildMaterial(folder.path, { maxMessageCount: 7, batchTimeout: '15ms' });
    const acknowledged: string[] = [];
    try {
      for (let round = 0; round < KILLS; round++) {
        acknowledged.push(
          ...(await killedAfter(folder.path, pending, {
            acknowledged: round === 0 ? 1 : 6,
            delayMs: (round * 29) % 100,
          })),
        );
      }
      // Reopening the orderer puts the messages that are still in the log into blocks.
      await (await openOrderer(folder.path, network, { pending })).close();
      const orderer = await openOrderer(folder.path, network, { pending });
      const blocks = await allBlocks(orderer);
      await orderer.close();
      const ids = txIdsOf(blocks);
      expect(acknowledged.length).toBeGreaterThan(20);
      expect(acknowledged.filter((id) => !ids.includes(id))).toEqual([]);
      expect(new Set(ids).size).toBe(ids.length);
      const bundle = bundleOf(blocks[0] as BlockView);
      for (const [index, block] of blocks.slice(1).entries()) {
        verifyChain(block, { height: index + 1, hash: blocks[index]?.hash ?? null }, 'mychannel');
        await verifyBlockSignatures(block, bundle);
      }
    } finally {
      folder.remove();
    }
  },
  KILLS * 60_000,
);

/** Kills a child some time after it has acknowledged a given number of transactions, and returns the acknowledged IDs. */
async function killedAfter(
  folder: string,
  pending: string,
  when: { readonly acknowledged: number; readonly delayMs: number },
): Promise<string[]> {
  const script = join(import.meta.dirname, '../../test/kit/orderer/orderingChild.ts');
  const child = spawn(process.execPath, [script, folder, pending], { stdio: ['ignore', 'pipe', 'inherit'] });
  let said = '';
  let timer: NodeJS.Timeout | undefined;
  child.stdout.setEncoding('utf8');
  child.stdout.on('data', (text: string) => {
    said += text;
    if (said.split('\n').length > when.acknowledged) {
      timer ??= setTimeout(() => child.kill('SIGKILL'), when.delayMs);
    }
  });
  await once(child, 'close');
  const lines = said.slice(0, said.lastIndexOf('\n')).split('\n');
  expect(lines.filter((line) => !/^[0-9a-f]{64}$/u.test(line))).toEqual([]);
  return lines;
}
