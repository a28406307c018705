import { common, orderer } from '@hyperledger/fabric-protos';
import type { ConfigPolicy } from '#fabric/channel/configGroup.ts';
import { bftBlockValidationPolicy } from '#fabric/channel/bftPolicy.ts';
import { BFT_DEFAULTS, type BftOptions, type ConsenterProfile, type GivenBftOptions } from './channelProfile.ts';
import { configPolicy } from './configParts.ts';

const { ROTATION_ON } = orderer.smartbft.Options.Rotation;

/** Returns the metadata of the consensus type `BFT`. */
export function bftMetadata(given: GivenBftOptions): orderer.smartbft.Options {
  const set = Object.entries(given).filter(([, value]) => value !== undefined);
  const chosen: BftOptions = { ...BFT_DEFAULTS, ...Object.fromEntries(set) };
  const options = new orderer.smartbft.Options();
  // Orderers take these two options from `BatchSize`, but configtxgen still writes its defaults.
  options.setRequestBatchMaxCount(100);
  options.setRequestBatchMaxBytes(10 * 1024 * 1024);
  options.setRequestBatchMaxInterval(chosen.requestBatchMaxInterval);
  options.setIncomingMessageBufferSize(chosen.incomingMessageBufferSize);
  options.setRequestPoolSize(chosen.requestPoolSize);
  options.setRequestForwardTimeout(chosen.requestForwardTimeout);
  options.setRequestComplainTimeout(chosen.requestComplainTimeout);
  options.setRequestAutoRemoveTimeout(chosen.requestAutoRemoveTimeout);
  options.setRequestMaxBytes(chosen.requestMaxBytes);
  options.setViewChangeResendInterval(chosen.viewChangeResendInterval);
  options.setViewChangeTimeout(chosen.viewChangeTimeout);
  options.setLeaderHeartbeatTimeout(chosen.leaderHeartbeatTimeout);
  options.setLeaderHeartbeatCount(chosen.leaderHeartbeatCount);
  options.setCollectTimeout(chosen.collectTimeout);
  options.setSyncOnStart(chosen.syncOnStart);
  options.setSpeedUpViewChange(chosen.speedUpViewChange);
  if (chosen.leaderRotation) {
    options.setLeaderRotation(ROTATION_ON);
    options.setDecisionsPerLeader(chosen.decisionsPerLeader);
  }
  return options;
}

export function bftConsenter(profile: ConsenterProfile, id: number): common.Consenter {
  const message = new common.Consenter();
  message.setId(id);
  message.setHost(profile.host);
  message.setPort(profile.port);
  message.setMspId(profile.mspId);
  message.setIdentity(profile.identity);
  message.setClientTlsCert(profile.clientTlsCertificate);
  message.setServerTlsCert(profile.serverTlsCertificate);
  return message;
}

/** Returns the value `Orderers`. */
export function consenterMapping(consenters: readonly common.Consenter[]): common.Orderers {
  const message = new common.Orderers();
  message.setConsenterMappingList([...consenters]);
  return message;
}

/** Returns the policy `BlockValidation`. Orderers accept only this one: a quorum of the consenters, listed in their order. */
export function quorumPolicy(consenters: readonly common.Consenter[]): ConfigPolicy {
  const identities = consenters.map((one) => ({ mspId: one.getMspId(), identity: one.getIdentity_asU8() }));
  return configPolicy(bftBlockValidationPolicy(identities));
}
