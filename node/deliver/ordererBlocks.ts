import type { PeerSettings } from '#node/settings/peerSettings.ts';
import { connectToNode } from '#node/peer/connectToNode.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import type { BlockSources } from './blockSource.ts';
import { BlocksProvider, type BlocksProviderOptions, type ProviderEvent } from './blocksProvider.ts';
import { endpointOverrides } from './ordererEndpoints.ts';

const EVENTS: Readonly<Record<ProviderEvent['kind'], string>> = {
  tolerant: 'block delivery watches the other orderers for censorship',
  trusting: 'block delivery trusts one orderer at a time',
  censored: 'Block censorship detected',
  subscribed: 'pulling blocks from orderer',
  failed: 'failed to pull blocks from orderer',
  refreshed: 'orderer endpoints changed',
};

/** The log message of a Go peer, word for word. */
const KEEPS_TRYING = 'peer is a static leader, ignoring peer.deliveryclient.reconnectTotalTimeThreshold';

/**
 * Pulls blocks from the ordering service, as configured in `peer.deliveryclient`.
 * @param giveUp called after too long without a block of a channel. Returns whether the source should end
 */
export function ordererBlocks(
  settings: PeerSettings,
  { signer, tracer, operations }: NodeContext,
  giveUp: (channelId: string) => boolean,
): BlockSources {
  const log = operations.logs.named('peer.blocksprovider');
  const options = providerOptions(settings);
  return (chain) =>
    new BlocksProvider(options, {
      chain,
      signer,
      tracer,
      connect: (endpoint) => connectToNode(endpoint, settings),
      giveUp: () => {
        const ends = giveUp(chain.channelId);
        if (!ends) {
          log.warn({ channel: chain.channelId }, KEEPS_TRYING);
        }
        return ends;
      },
      onEvent: (event) =>
        log[event.kind === 'censored' ? 'warn' : 'info']({ channel: chain.channelId, ...event }, EVENTS[event.kind]),
    });
}

function providerOptions({ delivery }: PeerSettings): BlocksProviderOptions {
  return { ...delivery, overrides: endpointOverrides(delivery.overrides) };
}
