import { basename } from 'node:path';
import { common } from '@hyperledger/fabric-protos';
import { tryOr } from '#base/tryOr.ts';
import { channelConfigOf } from '#collector/blocks/networkFacts.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Organization } from '#fabric/channel/organizations.ts';
import { viewOf } from '#fabric/channel/viewOf.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import type { NodeKind } from '../nodes/nodeSource.ts';
import { type Address, parseAddress } from '../tls/address.ts';
import { type Channel, type ChannelConsenter, SIGNER_POLICIES } from './channel.ts';

const certificateOf = (pem: Uint8Array) => tryOr(() => Certificate.fromPem(pem), null);
const addressesOf = (texts: readonly string[]) => texts.flatMap((text) => parseAddress(text) ?? []);

/** @param isNamed false for a configuration without its block, which does not name its channel */
export function channelOfBundle(file: string, bundle: ChannelBundle, isNamed: boolean): Channel {
  const { application, orderer } = bundle;
  const organizationOf = (kind: NodeKind, { name, mspId }: Organization, endpoints: readonly Address[]) => {
    const section = bundle.config.channelGroup?.groups.get(kind === 'peer' ? 'Application' : 'Orderer');
    const policy = section?.groups.get(name)?.policies.get(SIGNER_POLICIES[kind])?.policy;
    const signers =
      policy?.type === common.Policy.PolicyType.SIGNATURE
        ? common.SignaturePolicyEnvelope.deserializeBinary(policy.value).getIdentitiesList()
        : null;
    const msp = bundle.mspManager.msp(mspId);
    return { kind, mspId, msp, isIdemix: msp === null, folder: null, endpoints, signers };
  };
  return {
    file,
    name: isNamed ? bundle.channelId : basename(file),
    title: isNamed ? `channel ${bundle.channelId}` : 'the channel',
    isProfile: false,
    consensusType: orderer?.consensusType ?? null,
    use: 'unproven',
    setsAnchorPeersLater: false,
    refusal: bundle.refusal?.message,
    config: channelConfigOf(viewOf(bundle)),
    organizations: [
      ...(application?.organizations ?? []).map((one) => organizationOf('peer', one, one.anchorPeers)),
      ...(orderer?.organizations ?? []).map((one) => organizationOf('orderer', one, addressesOf(one.endpoints))),
      ...[...(bundle.consortiums?.values() ?? [])].flat().map((one) => organizationOf('peer', one, [])),
    ],
    consenters: consentersOf(bundle),
    addresses: addressesOf(bundle.ordererAddresses),
  };
}

function consentersOf({ orderer }: ChannelBundle): ChannelConsenter[] {
  if (orderer?.consensusType === 'BFT') {
    return orderer.consenters.map(({ host, port, serverTlsCert, clientTlsCert, identity }) => ({
      host: host.toLowerCase(),
      port,
      server: certificateOf(serverTlsCert),
      client: certificateOf(clientTlsCert),
      identity: certificateOf(identity),
    }));
  }
  const listed = tryOr(() => orderer?.raftMetadata()?.getConsentersList(), []);
  return (listed ?? []).map((one) => ({
    host: one.getHost().toLowerCase(),
    port: one.getPort(),
    server: certificateOf(one.getServerTlsCert_asU8()),
    client: certificateOf(one.getClientTlsCert_asU8()),
    identity: null,
  }));
}
