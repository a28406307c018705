import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { makeFolder } from '#base/makeFolder.ts';

/**
 * Folders with the names of the last possible file of each of Go's logs. Go cannot open them, and unlike a bad file it cannot repair them,
 * so it stops before it sends anything. Both are always made, because a channel may migrate.
 */
const BFT_FENCE = 'ffffffffffffffff.wal';
/** This fence is created last, so its presence means that both exist. */
export const RAFT_FENCE = 'ffffffffffffffff-0000000000000000.wal';
const NOTE =
  "FTL's orderer runs this channel. This folder keeps Go's orderer from starting without FTL's votes, which could fork the channel. Do not remove it. Any *.wal files in it are not needed.\n";

/** Keeps Go's orderer from voting in a channel. @param folder the channel's folder in `Consensus.WALDir` */
export async function fenceOutGo(folder: string): Promise<void> {
  for (const fence of [BFT_FENCE, RAFT_FENCE]) {
    makeFolder(join(folder, fence));
    await writeFile(join(folder, fence, 'README'), NOTE);
  }
  await syncFolder(folder);
  await syncFolder(dirname(folder));
}
