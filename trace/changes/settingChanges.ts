import { formatDuration } from '#base/duration.ts';
import type { ChannelConfig, ConfigChange } from '../record/recordedNetwork.ts';

/** Returns the settings by path. A value is empty for an empty list, and undefined if the record lacks the setting. */
function settingsOf(config: ChannelConfig): Map<string, string | undefined> {
  const { batch_timeout_us: timeout, max_message_count: count, orderer_addresses: addresses = [] } = config;
  return new Map([
    ['/Channel/OrdererAddresses', addresses.join(', ')],
    ['/Channel/Orderer/ConsensusType', config.consensus],
    ['/Channel/Orderer/BatchTimeout', timeout === undefined ? undefined : formatDuration(timeout)],
    ['/Channel/Orderer/BatchSize', count === undefined ? undefined : `${count} transactions`],
    ...config.organizations.map(
      ({ msp, role, anchor_peers: peers = [], orderer_endpoints: endpoints = [] }): [string, string] =>
        role === 'application'
          ? [`/Channel/Application/${msp}/AnchorPeers`, peers.join(', ')]
          : [`/Channel/Orderer/${msp}/Endpoints`, endpoints.join(', ')],
    ),
  ]);
}

/** Compares the settings in two configurations, for an update whose transaction is not in the store. */
export function settingChanges(old: ChannelConfig, now: ChannelConfig): ConfigChange[] {
  const earlier = settingsOf(old);
  return [...settingsOf(now)].flatMap(([path, after]): ConfigChange[] => {
    const before = earlier.get(path);
    if (before === undefined || after === undefined || before === after) {
      return [];
    }
    const change = before === '' ? 'added' : after === '' ? 'removed' : 'changed';
    return [{ path, kind: 'value', change, ...(before && { before }), ...(after && { after }) }];
  });
}
