import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { hasGoIndex } from '#node/ledger/blocks/goIndex.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import { PendingOperations } from '../pendingOperations.ts';
import { channelsIn } from '../registrar.ts';
import { type CheckedChannel, checkChannel, type ReplacementModules, type ReplacementOptions } from './checkChannel.ts';
import { filesIn } from './goFiles.ts';
import { lockGoFolder } from './goFolder.ts';

/**
 * Turns the folders of a stopped Go orderer into ours, in place. The block files and pending operations have the same format, the index is
 * rebuilt from them, and the logs are converted. Go's index is deleted last, so a start that finds it repeats whatever is not done.
 *
 * @throws OrdererError `unavailable` while Go's orderer runs, `corrupt` if a channel cannot be taken over. Nothing is written then
 */
export async function replaceGoOrderer(options: ReplacementOptions, modules: ReplacementModules): Promise<void> {
  const { folder } = options;
  await using held = new AsyncDisposableStack();
  held.use(await lockGoFolder(folder));
  if (!hasGoIndex(folder)) {
    return;
  }
  modules.info(`${folder} has the index of a Go orderer or tool: checking its channels`);
  const channels = await checkChannels(options, modules);
  for (const { handOver, writeLog } of channels) {
    await handOver.prepare(writeLog ?? (() => Promise.resolve()));
  }
  const followed = new PendingOperations(folder, 'follow');
  for (const { channelId, handOver, isFollower } of channels) {
    await handOver.commit();
    await handOver.retireGoLog();
    if (isFollower) {
      await followed.save(channelId, new Uint8Array(0));
    }
  }
  await deleteGoIndex(join(folder, 'index'));
  const names = channels.map(({ channelId }) => channelId).join(', ') || 'none';
  modules.info(
    `replaced the Go orderer or its index, and Go's orderer can no longer vote here. Indexing new blocks of the channels: ${names}`,
  );
}

/** Reports all channels that cannot be taken over, so that the operator needs only one more attempt. */
async function checkChannels(options: ReplacementOptions, modules: ReplacementModules): Promise<CheckedChannel[]> {
  const pendingOps = join(options.folder, 'pendingops');
  if (!existsSync(pendingOps)) {
    throw new OrdererError(
      'corrupt',
      `${options.folder} has no folder 'pendingops', so it belongs to a Go peer or to an orderer before Fabric 2.3. Check FileLedger.Location`,
    );
  }
  const pending = async (kind: string): Promise<readonly string[]> =>
    (await filesIn(join(pendingOps, kind), new RegExp(`\\.${kind}$`, 'u'))).map((name) =>
      name.slice(0, -kind.length - 1),
    );
  const [joining, leaving] = [await pending('join'), await pending('remove')];
  const channelIds = new Set([...(await channelsIn(options.folder)), ...joining]).difference(new Set(leaving));
  const channels: CheckedChannel[] = [];
  const refusals: string[] = [];
  for (const channelId of channelIds) {
    try {
      const joinBlock = joining.includes(channelId)
        ? await readFile(join(pendingOps, 'join', `${channelId}.join`))
        : null;
      channels.push(await checkChannel({ channelId, joinBlock }, options, modules));
    } catch (error) {
      refusals.push(`Channel ${channelId}: ${textOfError(error)}.`);
    }
  }
  if (refusals.length > 0) {
    throw new OrdererError(
      'corrupt',
      `cannot replace the Go orderer, whose files are unchanged. ${refusals.join(' ')} If you cannot correct this, remove the orderer from the channel's consenters and the channel from the Go orderer, and join it again after the replacement`,
    );
  }
  return channels;
}

/** Deletes Go's index except for `LOCK`, because Go refuses an index folder that is not empty and has no database. */
async function deleteGoIndex(index: string): Promise<void> {
  for (const name of await filesIn(index, /^(?!LOCK$|CURRENT$)/u)) {
    await rm(join(index, name));
  }
  await syncFolder(index);
  await rm(join(index, 'CURRENT'));
  await syncFolder(index);
}
