import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ordererChannel } from '#fabric/client/participation.ts';
import { hostOf } from '#base/address.ts';
import { raftMetric } from './chaos/consensusLeader.ts';
import { lastConfigBlock } from './growth/updateOrdering.ts';
import type { OrdererLayout } from './layout.ts';
import { NetworkError } from './networkError.ts';
import { nodeHealth } from './nodeHealth.ts';
import { channelMetric } from './nodeMetric.ts';
import { type NetworkOrderer, servingOrderers } from './orderers.ts';
import { accepts, HOST } from './ports.ts';
import { logTail } from './processes.ts';
import { ASK_MS, type StartContext } from './startNodes.ts';
import { waitUntil } from './waitUntil.ts';

const TIMEOUT_MS = 60_000;
const DIAL_MS = 10_000;

/** Whether an orderer accepts a channel's transactions for Kafka; null if it does not respond, or the channel has migrated to Raft. */
export async function isOnKafka(orderer: OrdererLayout, channelId: string): Promise<boolean | null> {
  const [connected, raft] = await Promise.all([
    channelMetric(`${HOST}:${orderer.operationsPort}`, 'ftl_kafka_connected', channelId, ASK_MS),
    raftMetric(orderer, 'is_leader', channelId),
  ]);
  return connected === null || raft !== null ? null : connected === 1;
}

/**
 * Waits until an orderer of each channel on Kafka accepts transactions. The network does not start the brokers, so they may be missing.
 * @throws NetworkError `not_ready`; the signal's reason
 */
export async function awaitKafka(context: StartContext): Promise<void> {
  for (const { name, consensus } of context.layout.channels) {
    if (consensus !== 'kafka') {
      continue;
    }
    // Read the current configuration, because the channel may have other brokers by now, or have migrated.
    const { orderer: section } = ChannelBundle.fromBlock(await lastConfigBlock(name, context));
    if (section?.consensusType === 'kafka') {
      context.onProgress(`connecting channel ${name} to Kafka`);
      await requireBroker(name, section.kafkaBrokers);
      await awaitChannel(name, context);
    }
  }
}

function dial(broker: string): Promise<void> {
  const host = hostOf(broker);
  return accepts(Number(broker.slice(host.length + 1)), host, AbortSignal.timeout(DIAL_MS));
}

async function requireBroker(channelId: string, brokers: readonly string[]): Promise<void> {
  try {
    await Promise.any(brokers.map(dial));
  } catch (cause) {
    throw new NetworkError(
      'not_ready',
      `no Kafka broker of channel ${channelId} accepts connections at ${brokers.join(', ')}. Start one, then run \`ftl network up\` again`,
      { cause },
    );
  }
}

async function awaitChannel(channelId: string, { layout, folder, connections, signal }: StartContext): Promise<void> {
  const orderers = servingOrderers(layout);
  const first = (orderers[0] as NetworkOrderer).orderer;
  const hasFailed = async ({ organization, orderer }: NetworkOrderer): Promise<boolean> =>
    (await ordererChannel(connections.participation(organization, orderer), channelId, ASK_MS)).status === 'failed';
  const what = `channel ${channelId}`;
  const failures = await waitUntil(
    async () => {
      if ((await Promise.all(orderers.map(({ orderer }) => isOnKafka(orderer, channelId)))).includes(true)) {
        return null;
      }
      if ((await Promise.all(orderers.map(hasFailed))).includes(false)) {
        throw new NetworkError('not_ready', 'no orderer accepts transactions for this Kafka channel');
      }
      return (await nodeHealth(`${HOST}:${first.operationsPort}`, ASK_MS)) ?? [];
    },
    { what, timeoutMs: TIMEOUT_MS, signal, explain: () => logTail(folder.node(first.host).log) },
  );
  if (failures !== null) {
    throw new NetworkError('not_ready', `${what} has failed on all orderers: ${failures.join('; ')}`);
  }
}
