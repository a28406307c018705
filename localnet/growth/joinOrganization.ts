import type { Layout, OrganizationLayout, PeerLayout } from '../layout.ts';
import type { Packages, StartContext } from '../startNodes.ts';
import { admitOrganization } from './admitOrganization.ts';
import { connectPeers, startPeers } from './connectPeers.ts';
import { runningMember } from './runningMember.ts';
import { updateClientFiles, withoutJoining } from './updateClientFiles.ts';

/**
 * Makes an organisation of the layout a member of all channels. Completed steps are skipped. The layout lists it in the channels only when
 * its peers can endorse.
 * @returns the new layout
 * @throws NetworkError, ClientError
 */
export async function joinOrganization(
  organization: OrganizationLayout,
  packages: Packages,
  context: StartContext,
): Promise<Layout> {
  const { folder, layout, onProgress } = context;
  // Start the peers first, so that a port that is in use causes a failure before any channel has changed.
  await startPeers(organization.peers, packages, context);
  for (const channel of layout.channels) {
    onProgress(`adding ${organization.name} to the configuration of channel ${channel.name}`);
    await admitOrganization(organization, channel.name, await runningMember(channel, context), context);
  }
  const peers = organization.peers as readonly [PeerLayout, ...PeerLayout[]];
  await connectPeers(organization, peers, layout.channels, packages, context);
  // Read the layout again, because the user may have changed the file in the meantime.
  const current = folder.read();
  const after = withMember(current, organization.name);
  for (const file of updateClientFiles(folder, withoutJoining(current), after)) {
    onProgress(`${file} was edited, so the new content is in ${file}.new`);
  }
  folder.save(after);
  return after;
}

function withMember(layout: Layout, name: string): Layout {
  return {
    ...layout,
    organizations: layout.organizations.map((one) => (one.name === name ? { ...one, joining: false } : one)),
    channels: layout.channels.map((channel) => ({ ...channel, organizations: [...channel.organizations, name] })),
  };
}
