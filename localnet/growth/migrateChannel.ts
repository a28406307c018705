import { common, orderer } from '@hyperledger/fabric-protos';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { checkOrdering } from '../checkOrdering.ts';
import { isBft, MIN_BFT_ORDERERS } from '../bftLayout.ts';
import { bftConsenter, bftMetadata } from '../genesis/bftSection.ts';
import { capabilities } from '../genesis/configParts.ts';
import type { ChannelLayout, Layout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import { allOrderers, consenterProfile, requireNoOrdererChange } from '../orderers.ts';
import type { StartContext } from '../startNodes.ts';
import { type UpModules, type UpOptions, withStartContext } from '../upNetwork.ts';
import { requireRunning } from './addOrganization.ts';
import { type ConfigChange, valueChange, withBftConsenters } from './ordererConfig.ts';
import { updateClientFiles, withoutJoining } from './updateClientFiles.ts';
import { lastConfigBlock, updateOrdering } from './updateOrdering.ts';

const { STATE_MAINTENANCE, STATE_NORMAL } = orderer.ConsensusType.State;

/** The steps from Kafka to Raft. A step changes nothing if the channel has already passed it. */
export const MIGRATION_STEPS: readonly (readonly [string, ConfigChange])[] = [
  ['entering maintenance mode', step(['kafka', STATE_NORMAL], ['kafka', STATE_MAINTENANCE])],
  ['changing from Kafka to Raft', step(['kafka', STATE_MAINTENANCE], ['etcdraft', STATE_MAINTENANCE])],
  ['leaving maintenance mode', step(['etcdraft', STATE_MAINTENANCE], ['etcdraft', STATE_NORMAL])],
];

/**
 * Migrates a channel of a running network from Kafka to Raft, or from Raft to BFT. After an interruption, the same call completes it.
 * @param options.to default `raft`
 * @throws NetworkError `not_found`, `not_ready`, `refused`; ClientError; the signal's reason
 */
export async function migrateChannel(
  options: UpOptions & { readonly name: string; readonly to?: 'raft' | 'bft' },
  modules: UpModules,
  signal: AbortSignal,
): Promise<void> {
  const { folder, name, to = 'raft' } = options;
  const layout = folder.read();
  const channel = layout.channels.find((one) => one.name === name);
  if (channel === undefined) {
    const names = layout.channels.map((one) => one.name).join(', ');
    throw new NetworkError('not_found', `the network has no channel ${name}. Its channels are ${names}`);
  }
  const obstacle = to === 'bft' ? obstacleToBft(channel, layout) : obstacleToRaft(channel);
  if (obstacle !== null) {
    throw new NetworkError('refused', `channel ${name} ${obstacle}`);
  }
  requireNoOrdererChange(layout);
  await requireRunning(folder, layout);
  await withStartContext({ ...options, layout }, modules, signal, async (context) => {
    if (to === 'bft') {
      return migrateToBft(channel, context);
    }
    for (const [what, change] of MIGRATION_STEPS) {
      await runStep(name, what, change, context);
    }
  });
}

function obstacleToRaft(channel: ChannelLayout): string | null {
  if (isBft(channel)) {
    return 'is ordered with BFT, and Fabric has no migration from BFT';
  }
  return channel.consensus === 'kafka'
    ? null
    : 'is not on Kafka, so there is nothing to migrate. To migrate from Raft to BFT, add --to bft';
}

function obstacleToBft(channel: ChannelLayout, layout: Layout): string | null {
  const count = allOrderers(layout).length;
  if (channel.consensus === 'bft') {
    return 'is ordered with BFT, so there is nothing to migrate';
  }
  if (count < MIN_BFT_ORDERERS) {
    return `needs at least ${MIN_BFT_ORDERERS} orderers for BFT, but has ${count}. Run \`ftl network add-orderer\` first`;
  }
  if (channel.bft?.leaderRotation === true) {
    return 'cannot enable leader rotation with a configuration update. Remove bft.leaderRotation from network.yaml';
  }
  return channel.orderById ? 'orders by ID, which BFT does not support' : null;
}

async function migrateToBft({ name, bft }: ChannelLayout, context: StartContext): Promise<void> {
  const { folder, layout } = context;
  const { config, orderer: section } = ChannelBundle.fromBlock(await lastConfigBlock(name, context));
  if (section?.consensusType === 'kafka') {
    throw new NetworkError('refused', `channel ${name} is on Kafka. Run \`ftl network migrate ${name}\` first`);
  }
  const consenters = allOrderers(layout).map((one, index) => bftConsenter(consenterProfile(folder, one), index + 1));
  const enter = step(['etcdraft', STATE_NORMAL], ['etcdraft', STATE_MAINTENANCE]);
  const changeType = step(['etcdraft', STATE_MAINTENANCE], ['BFT', STATE_MAINTENANCE], bftMetadata(bft ?? {}));
  const toBft: ConfigChange = (current) => {
    const next = changeType(current);
    return next && withBftConsenters(next, consenters);
  };
  // Invalid options must not leave the channel in maintenance mode.
  const capable = enableV3(config) ?? config;
  const planned = toBft(enter(capable) ?? capable);
  if (planned !== null) {
    checkOrdering(ChannelBundle.fromConfig(name, planned));
  }
  await runStep(name, 'enabling the capability V3_0', enableV3, context);
  await runStep(name, 'entering maintenance mode', enter, context);
  await runStep(name, 'changing from Raft to BFT', toBft, context);
  const saved = folder.read();
  const channels = saved.channels.map((one) => (one.name === name ? { ...one, migratedTo: 'bft' as const } : one));
  updateClientFiles(folder, withoutJoining(saved), withoutJoining({ ...saved, channels }));
  folder.save({ ...saved, channels });
  await runStep(name, 'leaving maintenance mode', step(['BFT', STATE_MAINTENANCE], ['BFT', STATE_NORMAL]), context);
}

async function runStep(channelId: string, what: string, change: ConfigChange, context: StartContext): Promise<void> {
  context.onProgress(`${channelId}: ${what}`);
  await updateOrdering(channelId, change, context);
}

export const enableV3 = valueChange([], 'Capabilities', (bytes) =>
  common.Capabilities.deserializeBinary(bytes).getCapabilitiesMap().has('V3_0') ? null : capabilities('V3_0').value,
);

type Stage = readonly [type: string, state: typeof STATE_NORMAL | typeof STATE_MAINTENANCE];

export function step(from: Stage, to: Stage, metadata?: { serializeBinary(): Uint8Array }): ConfigChange {
  return valueChange(['Orderer'], 'ConsensusType', (bytes) => {
    const consensus = orderer.ConsensusType.deserializeBinary(bytes);
    if (consensus.getType() !== from[0] || consensus.getState() !== from[1]) {
      return null;
    }
    consensus.setType(to[0]);
    consensus.setState(to[1]);
    if (metadata !== undefined) {
      consensus.setMetadata(metadata.serializeBinary());
    }
    return consensus.serializeBinary();
  });
}
