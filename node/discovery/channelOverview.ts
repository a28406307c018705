import { msp } from '@hyperledger/fabric-protos';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import type { ChannelOverview, OrdererEndpoint } from './discoveryAnswers.ts';

/**
 * The MSPs and the ordering service of a channel, as clients need them (Fabric, discovery/support/config). Endpoints of organisations take
 * precedence over those of the whole channel. Null for a channel without an ordering service or without applications.
 */
export function channelOverview({
  application,
  orderer,
  config,
  ordererAddresses,
  mspManager,
}: ChannelBundle): ChannelOverview | null {
  if (application === null || orderer === null) {
    return null;
  }
  const msps = new Map<string, Uint8Array>();
  // Leave out Idemix MSPs, because clients would fail to decode them.
  const isCertified = ({ mspId }: { readonly mspId: string }) => mspManager.msp(mspId) !== null;
  const ordering = orderer.organizations.filter(isCertified);
  const sections = { Orderer: ordering, Application: application.organizations.filter(isCertified) };
  for (const [section, organizations] of Object.entries(sections)) {
    const groups = config.channelGroup?.groups.get(section)?.groups;
    for (const { name, mspId } of organizations) {
      const value = groups?.get(name)?.values.get('MSP')?.value;
      if (value !== undefined && !msps.has(mspId)) {
        msps.set(mspId, decodeMessage(msp.MSPConfig, value, 'msp.MSPConfig').getConfig_asU8());
      }
    }
  }
  const haveOwn = ordering.some(({ endpoints }) => endpoints.length > 0);
  return {
    msps,
    orderers: new Map(
      ordering.map(({ mspId, endpoints }) => [
        mspId,
        (haveOwn ? endpoints : ordererAddresses).flatMap((endpoint) => endpointOf(endpoint) ?? []),
      ]),
    ),
  };
}

/** Returns null unless the text is `host:port` or `[IPv6]:port`. */
function endpointOf(text: string): OrdererEndpoint | null {
  const [, bracketed, host, port] = /^(?:\[([^\]]*)\]|([^:[\]]*)):(\d{1,5})$/.exec(text) ?? [];
  return port === undefined ? null : { host: bracketed ?? host ?? '', port: Number(port) };
}
