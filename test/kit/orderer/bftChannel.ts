import { common, orderer } from '@hyperledger/fabric-protos';
import { bftBlockValidationPolicy } from '#fabric/channel/bftPolicy.ts';
import type { Config, ConfigGroup, ConfigPolicy, ConfigValue } from '#fabric/channel/configGroup.ts';
import type { Signer } from '#fabric/crypto/sign.ts';

const DEFAULTS = {
  requestBatchMaxInterval: '20ms',
  requestForwardTimeout: '100ms',
  requestComplainTimeout: '2s',
  requestAutoRemoveTimeout: '1m',
  viewChangeResendInterval: '200ms',
  viewChangeTimeout: '3s',
  leaderHeartbeatTimeout: '1s',
  collectTimeout: '200ms',
  requestPoolSize: 1000,
  requestMaxBytes: 0,
  /** 0 turns leader rotation off. */
  decisionsPerLeader: 0,
};

export type TestBftOptions = Partial<typeof DEFAULTS>;

export interface TestBftConsenter {
  readonly id: number;
  readonly signer: Signer;
  readonly address: string;
  /** Its TLS certificate. */
  readonly pem: Uint8Array;
}

export function bftMetadata(changes: TestBftOptions): Uint8Array {
  const given = { ...DEFAULTS, ...changes };
  const { Options } = orderer.smartbft;
  const options = new Options();
  options.setRequestBatchMaxCount(100);
  options.setRequestBatchMaxBytes(10 * 1024 * 1024);
  options.setRequestBatchMaxInterval(given.requestBatchMaxInterval);
  options.setRequestForwardTimeout(given.requestForwardTimeout);
  options.setRequestComplainTimeout(given.requestComplainTimeout);
  options.setRequestAutoRemoveTimeout(given.requestAutoRemoveTimeout);
  options.setViewChangeResendInterval(given.viewChangeResendInterval);
  options.setViewChangeTimeout(given.viewChangeTimeout);
  options.setLeaderHeartbeatTimeout(given.leaderHeartbeatTimeout);
  options.setLeaderHeartbeatCount(10);
  options.setCollectTimeout(given.collectTimeout);
  options.setIncomingMessageBufferSize(200);
  options.setRequestPoolSize(given.requestPoolSize);
  options.setRequestMaxBytes(given.requestMaxBytes);
  options.setDecisionsPerLeader(given.decisionsPerLeader);
  options.setLeaderRotation(
    given.decisionsPerLeader > 0 ? Options.Rotation.ROTATION_ON : Options.Rotation.ROTATION_OFF,
  );
  return options.serializeBinary();
}

/** Returns the configuration with the channel capability V3_0. */
export function withV3(config: Config): Config {
  const root = config.channelGroup as ConfigGroup;
  const capabilities = new common.Capabilities();
  capabilities.getCapabilitiesMap().set('V3_0', new common.Capability());
  const values = new Map(root.values);
  values.delete('OrdererAddresses');
  values.set('Capabilities', { ...(values.get('Capabilities') as ConfigValue), value: capabilities.serializeBinary() });
  return { ...config, channelGroup: { ...root, values } };
}

/** Returns the configuration with these consenters, and a block validation policy that requires a quorum of them. */
export function withBftConsenters(config: Config, consenters: readonly TestBftConsenter[]): Config {
  const root = config.channelGroup as ConfigGroup;
  const section = root.groups.get('Orderer') as ConfigGroup;
  const listed = consenters.map((one) => ({
    ...one,
    mspId: one.signer.mspId,
    identity: new Uint8Array(Buffer.from(one.signer.certificate.pem)),
  }));
  const mapping = new common.Orderers();
  for (const { id, address, mspId, identity, pem } of listed) {
    const [host = '', port] = address.split(':');
    const consenter = new common.Consenter();
    consenter.setId(id);
    consenter.setHost(host);
    consenter.setPort(Number(port));
    consenter.setMspId(mspId);
    consenter.setIdentity(identity);
    consenter.setClientTlsCert(pem);
    consenter.setServerTlsCert(pem);
    mapping.addConsenterMapping(consenter);
  }
  const like = section.values.get('Orderers') ?? { ...(section.values.get('BatchSize') as ConfigValue), version: 0 };
  const values = new Map(section.values).set('Orderers', { ...like, value: mapping.serializeBinary() });
  const policies = new Map(section.policies).set('BlockValidation', {
    ...(section.policies.get('BlockValidation') as ConfigPolicy),
    policy: bftBlockValidationPolicy(listed),
  });
  const groups = new Map(root.groups).set('Orderer', { ...section, values, policies });
  return { ...config, channelGroup: { ...root, groups } };
}
