import { mspConfigOf } from '#fabric/msp/mspDefinition.ts';
import { readMspFolder, readSignCertificate, readSigner } from '#fabric/msp/mspFolder.ts';
import type { TestOrganization } from '../kit/channel/signedChannel.ts';
import type { InteropNetwork } from './interopNetwork.ts';

/** An organisation of the network, for a channel whose blocks the test composes. */
export function organizationOf(network: InteropNetwork, name: string): TestOrganization {
  const layout = network.organization(name);
  const { mspId } = layout;
  const paths = network.folder.organization(layout);
  const folder = paths.node([...layout.peers, ...layout.orderers][0]!.host).msp;
  const node = readSigner(folder, mspId);
  // Before V1_4_3, an MSP with node OUs accepts only clients and peers.
  const isOrdering = layout.orderers.length > 0;
  const withoutUnits = isOrdering ? { nodeUnits: null, admins: [readSignCertificate(folder, mspId)] } : {};
  const config = mspConfigOf({ ...readMspFolder(paths.msp, mspId), ...withoutUnits }).serializeBinary();
  return { mspId, config, node, other: node, client: isOrdering ? node : readSigner(paths.user('User1').msp, mspId) };
}
