import { chainInfo } from '#fabric/client/systemChaincodes.ts';
import type { ChannelLayout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import { runningProcess } from '../processes.ts';
import { ASK_MS, type StartContext } from '../startNodes.ts';
import type { ChannelMember } from './admitOrganization.ts';

/** A peer that responds, and the height of its channel. */
export interface RunningMember extends ChannelMember {
  readonly height: number;
}

/**
 * Finds a peer of the channel that responds.
 * @throws NetworkError `not_ready` if there is none
 */
export async function runningMember(
  channel: ChannelLayout,
  { folder, connections }: Pick<StartContext, 'folder' | 'connections'>,
): Promise<RunningMember> {
  for (const name of channel.organizations) {
    const organization = connections.organization(name);
    const admin = connections.signer(organization, 'Admin');
    for (const peer of organization.peers) {
      if ((await runningProcess(folder.node(peer.host).pid)) === null) {
        continue;
      }
      const client = connections.peer(organization, peer);
      try {
        const { height } = await chainInfo(client, channel.name, admin, { timeoutMs: ASK_MS });
        return { client, admin, height };
      } catch {
        // The peer may be paused. Try the next peer, which has the same blocks.
      }
    }
  }
  throw new NetworkError(
    'not_ready',
    `no peer of channel ${channel.name} responds. Start the network with \`ftl network up\``,
  );
}
