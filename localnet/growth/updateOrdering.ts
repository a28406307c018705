import { sleep } from '#base/clock.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Config } from '#fabric/channel/configGroup.ts';
import type { Broadcaster } from '#fabric/client/broadcast.ts';
import { ordererConfigBlock } from '#fabric/client/participation.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { textOfError } from '#base/errorText.ts';
import { NetworkError } from '../networkError.ts';
import { allOrderers, type NetworkOrderer } from '../orderers.ts';
import { isPaused } from '../processIdentity.ts';
import { runningProcess } from '../processes.ts';
import { ASK_MS, type StartContext } from '../startNodes.ts';
import type { ConfigChange } from './ordererConfig.ts';
import { signedUpdate } from './signedUpdate.ts';

const TIMEOUT_MS = 60_000;
/** Delay before an update is sent again, because an accepted update is dropped if another update overtakes it. */
const RESEND_MS = 10_000;
const REFUSED_MS = 1000;
const LOOK_MS = 100;

/** Returns whether a node runs and is not paused. */
export async function isAwake(host: string, { folder }: Pick<StartContext, 'folder'>): Promise<boolean> {
  const pid = await runningProcess(folder.node(host).pid);
  return pid !== null && !(await isPaused(pid));
}

/** Asks all orderers, and returns the answers of those that respond. @throws NetworkError `not_ready` if none does */
export async function askOrderers<T>(
  ask: (one: NetworkOrderer) => Promise<T>,
  context: Pick<StartContext, 'folder' | 'layout'>,
): Promise<readonly T[]> {
  let reason = 'none is running';
  const answers = await Promise.all(
    allOrderers(context.layout).map(async (one) => {
      try {
        return (await isAwake(one.orderer.host, context)) ? [await ask(one)] : [];
      } catch (error) {
        reason = textOfError(error);
        return [];
      }
    }),
  );
  if (answers.every((answer) => answer.length === 0)) {
    throw new NetworkError('not_ready', `no orderer responds: ${reason}. Start the network with \`ftl network up\``);
  }
  return answers.flat();
}

/** Returns the newest configuration block that any orderer has. @throws NetworkError `not_ready` */
export async function lastConfigBlock(channelId: string, context: StartContext): Promise<BlockView> {
  const blocks = await askOrderers(async ({ organization, orderer }) => {
    const address = context.connections.participation(organization, orderer);
    return BlockView.fromBytes(await ordererConfigBlock(address, channelId, ASK_MS));
  }, context);
  return blocks.reduce((newest, block) => (block.number > newest.number ? block : newest));
}

/**
 * Changes the ordering service of a channel, unless it has the change, and waits for the configuration block. Refusals are retried,
 * because orderers refuse a change during an election and until they have heard from a consenter that was just added.
 * @param first the orderer that is tried first
 * @throws NetworkError `not_ready`; the signal's reason
 */
export async function updateOrdering(
  channelId: string,
  change: ConfigChange,
  context: StartContext,
  first: Pick<Broadcaster, 'send'> = context.connections.broadcaster,
): Promise<Config> {
  const { layout, connections, signal, onProgress } = context;
  const creator = connections.signer((allOrderers(layout)[0] as NetworkOrderer).organization, 'Admin');
  const deadline = Date.now() + TIMEOUT_MS;
  let [target, sendAt, reason, refusals] = [first, 0, '', 0];
  for (;;) {
    signal.throwIfAborted();
    const { config, orderer } = ChannelBundle.fromBlock(await lastConfigBlock(channelId, context));
    const next = change(config);
    if (next === null) {
      return config;
    }
    if (Date.now() > deadline) {
      const need =
        orderer?.consensusType === 'kafka'
          ? "The channel's Kafka brokers must be running"
          : `${orderer?.consensusType === 'BFT' ? 'More than two thirds' : 'A majority'} of the orderers must be running before and after the change`;
      throw new NetworkError(
        'not_ready',
        `cannot update channel ${channelId}: ${reason}. ${need}. Check \`ftl network status\`, then repeat the command`,
      );
    }
    if (Date.now() >= sendAt) {
      const envelope = await signedUpdate(channelId, [config, next], creator, context);
      try {
        await target.send(envelope, AbortSignal.any([signal, AbortSignal.timeout(RESEND_MS)]));
        [sendAt, reason] = [Date.now() + RESEND_MS, 'the update was accepted, but is not in a block'];
      } catch (error) {
        const isLate = error instanceof Error && error.name === 'TimeoutError';
        const refusal = connections.broadcaster.lastRefusal;
        const unaccepted = `no orderer accepts the update${refusal === null ? '' : ` (${refusal.message})`}`;
        [sendAt, reason] = [Date.now() + REFUSED_MS, isLate ? unaccepted : textOfError(error)];
        if (++refusals === 3) {
          onProgress(`retrying: ${reason}`);
        }
      }
      target = connections.broadcaster;
    }
    await sleep(LOOK_MS, signal);
  }
}
