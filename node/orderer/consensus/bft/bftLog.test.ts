import { appendFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { BftLog, checkGoLog } from './bftLog.ts';
import { encodeMessage } from './core/wire.ts';

const complaint = (nextView: number) => ({ type: 'viewChange', nextView, reason: '' }) as const;

it("keeps a BFT consenter's records across restarts until a later save supersedes them, and drops a partly written record", async () => {
  using folder = temporaryFolder();
  const restartAndSave = async (nextView: number, supersedes: boolean) => {
    // Each save starts a file.
    const { log, saved } = await BftLog.open(folder.path, 1);
    await log.save([encodeMessage(complaint(nextView))], supersedes);
    await log.close();
    return saved;
  };
  expect(await restartAndSave(1, true)).toEqual([]);
  expect(await restartAndSave(2, false)).toEqual([complaint(1)]);
  appendFileSync(join(folder.path, readdirSync(folder.path).toSorted().at(-1) as string), 'torn');
  expect(await restartAndSave(3, true)).toEqual([complaint(1), complaint(2)]);
  expect(await restartAndSave(4, false)).toEqual([complaint(3)]);
  expect(await restartAndSave(5, false)).toEqual([complaint(3), complaint(4)]);
});

it('refuses the log of a Go BFT orderer in a cluster, and ignores the log of a Go Raft orderer', async () => {
  using folder = temporaryFolder();
  const warn = vi.fn<(message: string) => void>();
  writeFileSync(join(folder.path, '0000000000000000-0000000000000000.wal'), '');
  await checkGoLog(folder.path, false, warn);
  writeFileSync(join(folder.path, '0000000000000001.wal'), '');
  await expect(checkGoLog(folder.path, false, warn)).rejects.toThrow(/Go BFT orderer .* set FileLedger.Location/);
  expect(warn).not.toHaveBeenCalled();
});
