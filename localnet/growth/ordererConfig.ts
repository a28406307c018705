import { common, orderer } from '@hyperledger/fabric-protos';
import type { Config, ConfigGroup } from '#node/channel/configGroup.ts';
import { consenterMessage } from '../genesis/channelGroup.ts';
import type { ConsenterProfile } from '../genesis/channelProfile.ts';
import { addresses } from '../genesis/configParts.ts';
import { NetworkError } from '../networkError.ts';

/** Returns the changed configuration, or null if it already has the change. */
export type ConfigChange = (config: Config) => Config | null;

/** Adds a consenter to a channel, or removes it. */
export function consenterChange(consenter: ConsenterProfile, isListed: boolean): ConfigChange {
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
