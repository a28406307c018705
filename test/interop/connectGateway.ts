import { readFileSync } from 'node:fs';
import { Client, credentials } from '@grpc/grpc-js';
import { connect, type Gateway, hash } from '@hyperledger/fabric-gateway';
import type { OrganizationLayout, PeerLayout } from '#localnet/layout.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { InteropNetwork } from './interopNetwork.ts';

/** Connects an application of the peer's organisation. The connection closes when the stack is disposed. */
export function connectGateway(
  { folder, layout, mutualTls }: InteropNetwork,
  host: string,
  stack: AsyncDisposableStack,
): Gateway {
  const isHost = (peer: PeerLayout): boolean => peer.host === host;
  const organization = layout.organizations.find(({ peers }) => peers.some(isHost)) as OrganizationLayout;
  const { port } = organization.peers.find(isHost) as PeerLayout;
  const paths = folder.organization(organization);
  const { key, certificate } = paths.user('User1').tls;
  const own = mutualTls ? [readFileSync(key), readFileSync(certificate)] : [];
  const tls = credentials.createSsl(readFileSync(paths.tlsCaCertificate), ...own);
  const client = new Client(`127.0.0.1:${port}`, tls, { 'grpc.ssl_target_name_override': host });
  stack.defer(() => client.close());
  const signer = readSigner(paths.user('User1').msp, organization.mspId);
  return connect({
    client,
    identity: { mspId: signer.mspId, credentials: IdentityView.fromBytes(signer.identity).idBytes },
    signer: (message) => signer.sign(message),
    hash: hash.none,
  });
}
