import { common, orderer } from '@hyperledger/fabric-protos';
import type { Config, ConfigGroup } from '#fabric/channel/configGroup.ts';
import { bftConsenter, consenterMapping, quorumPolicy } from '../genesis/bftSection.ts';
import { consenterMessage } from '../genesis/channelGroup.ts';
import type { ConsenterProfile } from '../genesis/channelProfile.ts';
import { addresses, value as configValue } from '../genesis/configParts.ts';
import { NetworkError } from '../networkError.ts';

/** Returns the changed configuration, or null if it already has the change. */
export type ConfigChange = (config: Config) => Config | null;

/**
 * Adds a consenter to a channel, or removes it.
 * @param minId the lowest ID for a new BFT consenter. Reusing a removed consenter's ID would give two orderers the same name in records
 */
export function consenterChange(consenter: ConsenterProfile, isListed: boolean, minId = 1): ConfigChange {
  return (config) => {
    const mapping = config.channelGroup?.groups.get('Orderer')?.values.get('Orderers');
    if (mapping === undefined) {
      return raftConsenterChange(consenter, isListed)(config);
    }
    const all = common.Orderers.deserializeBinary(mapping.value).getConsenterMappingList();
    const others = all.filter((one) => one.getHost() !== consenter.host || one.getPort() !== consenter.port);
    if (isListed === others.length < all.length) {
      return null;
    }
    const id = Math.max(minId, ...all.map((one) => one.getId() + 1));
    return withBftConsenters(config, isListed ? [...others, bftConsenter(consenter, id)] : others);
  };
}

/** Sets the consenters of a BFT channel, and the policy that must change with them. */
export function withBftConsenters(config: Config, consenters: readonly common.Consenter[]): Config {
  const root = config.channelGroup;
  const group = root?.groups.get('Orderer');
  if (root === null || group === undefined) {
    throw new NetworkError('bad_layout', 'the channel configuration has no orderer group');
  }
  const values = new Map(group.values).set('Orderers', configValue(consenterMapping(consenters)));
  const policies = new Map(group.policies).set('BlockValidation', quorumPolicy(consenters));
  const groups = new Map(root.groups).set('Orderer', { ...group, values, policies });
  return { ...config, channelGroup: { ...root, groups } };
}

function raftConsenterChange(consenter: ConsenterProfile, isListed: boolean): ConfigChange {
  return valueChange(['Orderer'], 'ConsensusType', (bytes) => {
    const type = orderer.ConsensusType.deserializeBinary(bytes);
    const metadata = orderer.etcdraft.ConfigMetadata.deserializeBinary(type.getMetadata_asU8());
    const all = metadata.getConsentersList();
    const others = all.filter((one) => one.getHost() !== consenter.host || one.getPort() !== consenter.port);
    if (isListed === others.length < all.length) {
      return null;
    }
    metadata.setConsentersList(isListed ? [...others, consenterMessage(consenter)] : others);
    type.setMetadata(metadata.serializeBinary());
    return type.serializeBinary();
  });
}

/** Adds an address to those that peers and gateways use, or removes it. The group of an organisation is named after its MSP. */
export function endpointChange(mspId: string, address: string, isListed: boolean): ConfigChange {
  return valueChange(['Orderer', mspId], 'Endpoints', (bytes) => {
    const all = common.OrdererAddresses.deserializeBinary(bytes).getAddressesList();
    if (isListed === all.includes(address)) {
      return null;
    }
    return addresses(isListed ? [...all, address] : all.filter((one) => one !== address)).serializeBinary();
  });
}

export function valueChange(
  path: readonly string[],
  key: string,
  change: (bytes: Uint8Array) => Uint8Array | null,
): ConfigChange {
  const changed = (group: ConfigGroup | null | undefined, [name, ...rest]: readonly string[]): ConfigGroup | null => {
    if (group && name !== undefined) {
      const child = changed(group.groups.get(name), rest);
      return child === null ? null : { ...group, groups: new Map([...group.groups, [name, child]]) };
    }
    const current = group?.values.get(key);
    if (!group || current === undefined) {
      throw new NetworkError('bad_layout', `the channel configuration has no value /Channel/${path.join('/')}/${key}`);
    }
    const value = change(current.value);
    return value === null ? null : { ...group, values: new Map([...group.values, [key, { ...current, value }]]) };
  };
  return (config) => {
    const channelGroup = changed(config.channelGroup, path);
    return channelGroup === null ? null : { ...config, channelGroup };
  };
}
