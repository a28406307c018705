import { sleep } from '#base/clock.ts';
import { chainInfo } from '#fabric/client/systemChaincodes.ts';
import type { OrganizationLayout, PeerLayout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import { channelMetric } from '../nodeMetric.ts';
import { HOST } from '../ports.ts';
import { logTail } from '../processes.ts';
import { ASK_MS, type StartContext } from '../startNodes.ts';
import { waitUntil } from '../waitUntil.ts';

/** Maximum time without a new block. */
const STUCK_MS = 60_000;
const LOOK_MS = 100;
const TELL_MS = 2000;

/**
 * Waits until a new peer has this many blocks of a channel.
 * @throws NetworkError `not_ready` if the peer makes no progress; the signal's reason
 */
export async function catchUp(
  organization: OrganizationLayout,
  peer: PeerLayout,
  { channelId, height }: { readonly channelId: string; readonly height: number },
  context: StartContext,
): Promise<void> {
  const { connections, signal } = context;
  // Read the height from a metric, because the peer gives its own organisation access only after committing the blocks that add it.
  const ask = (): Promise<number | null> =>
    channelMetric(`${HOST}:${peer.operationsPort}`, 'ledger_blockchain_height', channelId, ASK_MS);
  await awaitHeight(ask, { host: peer.host, channelId, height }, context);
  const admin = connections.signer(organization, 'Admin');
  const client = connections.peer(organization, peer);
  await waitUntil(() => chainInfo(client, channelId, admin), {
    what: `${channelId} at ${peer.host}`,
    timeoutMs: STUCK_MS,
    signal,
  });
}

/**
 * Waits until a node has this many blocks, and reports its progress.
 * @param ask returns the node's height; null if it does not respond
 * @throws NetworkError `not_ready` if the node makes no progress; the signal's reason
 */
export async function awaitHeight(
  ask: () => Promise<number | null>,
  { host, channelId, height }: { readonly host: string; readonly channelId: string; readonly height: number },
  { folder, signal, onProgress }: StartContext,
): Promise<void> {
  let [known, changedAt, toldAt] = [0, Date.now(), Date.now()];
  while (known < height) {
    signal.throwIfAborted();
    const now = (await ask()) ?? known;
    if (now > known) {
      [known, changedAt] = [now, Date.now()];
    } else if (Date.now() - changedAt > STUCK_MS) {
      throw new NetworkError(
        'not_ready',
        `${host} has received only ${known} of ${height} blocks of ${channelId}; ${logTail(folder.node(host).log)}`,
      );
    }
    if (Date.now() - toldAt > TELL_MS) {
      onProgress(`${host}: ${Math.min(known, height)} of ${height} blocks of ${channelId}`);
      toldAt = Date.now();
    }
    await sleep(LOOK_MS, signal);
  }
}
