import { submit } from '#fabric/client/submit.ts';
import { approveRequest, committedDefinition } from '#fabric/client/systemChaincodes.ts';
import { install, type PackagedChaincode } from '../deployChaincode.ts';
import type { ChaincodeLayout, OrganizationLayout, PeerLayout } from '../layout.ts';
import type { StartContext } from '../startNodes.ts';

const TIMEOUT_MS = 60_000;

/**
 * Installs a chaincode on these peers of an organisation. Approves the committed definitions for the organisation unless it has already
 * approved them.
 * @param channelIds the organisation's channels
 * @throws ClientError
 */
export async function endorseWith(
  organization: OrganizationLayout,
  peers: readonly [PeerLayout, ...PeerLayout[]],
  channelIds: readonly string[],
  [chaincode, packaged]: readonly [ChaincodeLayout, PackagedChaincode],
  { connections, signal }: StartContext,
): Promise<void> {
  for (const peer of peers) {
    await install(organization, peer, packaged, connections);
  }
  const admin = connections.signer(organization, 'Admin');
  const [first] = peers;
  const client = connections.peer(organization, first);
  for (const channelId of channelIds.filter((one) => chaincode.channels.includes(one))) {
    const { approvals, ...request } = await committedDefinition(client, { channelId, name: chaincode.name }, admin);
    if (!approvals.has(organization.mspId)) {
      const commits = connections.watcher(organization, first, channelId);
      const limited = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]);
      // Wait for the watcher first: other transactions may follow at once, so the approval's block may not stay the newest.
      await commits.ready(limited);
      await submit(
        approveRequest(request, packaged.packageId),
        { signer: admin, endorsers: [client], orderer: connections.broadcaster, commits },
        limited,
      );
    }
  }
}
