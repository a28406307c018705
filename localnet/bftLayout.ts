import { NetworkError } from './networkError.ts';
import type { ChannelInput } from './layoutSchema.ts';

/** Tolerating f faulty orderers takes 3f + 1. */
export const MIN_BFT_ORDERERS = 4;

interface Channel {
  readonly name: string;
  readonly consensus: ChannelInput['consensus'];
  readonly migratedTo?: ChannelInput['migratedTo'];
  readonly capabilities: NonNullable<ChannelInput['capabilities']>;
  readonly orderById: boolean;
  readonly raft: object | null;
  readonly bft: ChannelInput['bft'] | null;
}

export function isBft({ consensus, migratedTo }: Pick<Channel, 'consensus' | 'migratedTo'>): boolean {
  return (migratedTo ?? consensus) === 'bft';
}

/** Commands that update the configuration call this before they change anything. @throws NetworkError `refused` */
export function requireUpdatable(channels: readonly Channel[]): void {
  const rotating = channels.find((one) => isBft(one) && one.bft?.leaderRotation === true);
  if (rotating !== undefined) {
    throw new NetworkError(
      'refused',
      `channel ${rotating.name} rotates its leader, and Fabric's BFT orderers refuse configuration updates with rotation. Create a network without bft.leaderRotation`,
    );
  }
}

/** Returns why the BFT settings of a channel are invalid, or null. */
export function bftLayoutError(channel: Channel, orderers: number): string | null {
  if (channel.bft?.decisionsPerLeader !== undefined && channel.bft.leaderRotation !== true) {
    return 'bft: decisionsPerLeader needs leaderRotation: true';
  }
  if (channel.consensus !== 'bft') {
    return null;
  }
  if (orderers < MIN_BFT_ORDERERS) {
    return `consensus: bft needs at least ${MIN_BFT_ORDERERS} orderers to tolerate a faulty one, but the layout has ${orderers}. Set orderers: ${MIN_BFT_ORDERERS}`;
  }
  if (channel.capabilities.channel === 'V2_0') {
    return 'consensus: bft needs the channel capability V3_0. Remove capabilities.channel';
  }
  if (channel.orderById) {
    return 'orderById works with Raft and Kafka, not with consensus: bft';
  }
  return channel.raft === null ? null : 'raft has no effect with consensus: bft. Set the options under bft';
}
