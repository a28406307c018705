import type { NetworkReader } from '../reader.ts';

/** In a running network, logs often name a block a moment before the block itself is collected. */
const ARRIVAL_MS = 30_000;

/**
 * The number of blocks after the last collected one that logs show to exist.
 * @param highest the highest block of which anything is known
 */
export async function uncollectedTail(
  reader: Pick<NetworkReader, 'block'>,
  channel: string,
  lastCollected: number,
  highest: number,
): Promise<number> {
  if (highest <= lastCollected) {
    return 0;
  }
  const seenAt = (await reader.block(channel, lastCollected + 1))?.firstSeenAt;
  return seenAt && Math.abs(Date.now() - Date.parse(seenAt)) < ARRIVAL_MS ? 0 : highest - lastCollected;
}
