import { hostOf, joinHostPort } from '#base/address.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { ConfigView } from '#fabric/protos/configView.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import { consenterIdentities } from '../blocks/networkFacts.ts';
import type { DeliverTarget, Route } from '../deliver/targets.ts';

/** A node of a channel, at the address that it advertises. */
export type Member = PartialIdentity & { readonly kind: 'peer' | 'orderer'; readonly address: string };

export interface ProbeTarget {
  member: Member;
  readonly route: Route;
  /** The identity and TLS settings with which FTL connects. */
  readonly client: DeliverTarget;
  /** The identity that asks, by channel. */
  readonly channels: Map<string, DeliverTarget>;
  /** PEM, from the channels' configurations. */
  readonly roots: Set<string>;
  /** The link-local IP address at which FTL may reach it. */
  readonly allowedAddress?: string | undefined;
}

/** The orderers and anchor peers of a channel. */
export function configuredMembers(config: ConfigView): Member[] {
  const consenters = consenterIdentities(config) as readonly Member[];
  const listed = config.organizations.flatMap(({ mspId: msp, ordererEndpoints }) =>
    ordererEndpoints.map((address) => ({ msp, address })),
  );
  const endpoints = listed.length > 0 ? listed : config.ordererAddresses.map((address) => ({ address }));
  const serving = endpoints.map(({ address }) => memberAt(consenters, [address], [hostOf(address)]));
  return [
    ...endpoints.map((endpoint, at): Member => Object.assign({ kind: 'orderer' as const }, serving[at], endpoint)),
    // A consenter's own address may be a port for the cluster only, so it is used only if endpoints are missing.
    ...consenters.filter((one) => endpoints.length < consenters.length && !serving.includes(one)),
    ...config.organizations.flatMap(({ mspId: msp, anchorPeers }) =>
      anchorPeers.map(({ host, port }): Member => ({ kind: 'peer', msp, address: joinHostPort(host, port) })),
    ),
  ];
}

const canonical = (address = ''): string => address.toLowerCase().replace(/^localhost:/, '127.0.0.1:');
export const routeKey = ({ address, serverName }: Route): string => `${canonical(address)} ${serverName ?? ''}`;

/** The member with one of these addresses, or else the only member with one of these names. */
function memberAt(members: readonly Member[], addresses: (string | undefined)[], names: unknown[]): Member | undefined {
  const named = members.filter(({ name = null, address }) => names.includes(name) || names.includes(hostOf(address)));
  const exact = members.find(({ address }) => addresses.map(canonical).includes(canonical(address)));
  return exact ?? (named.length === 1 ? named[0] : undefined);
}

/**
 * Joins the channels' members with the routes that the sources know, so that each node is one target.
 * @param allowedAddress applies only to those routes, so that a channel's members cannot direct FTL at other ports of that address
 */
export function probeTargets(
  routes: readonly Route[],
  channels: ReadonlyMap<string, { readonly config: ConfigView; readonly members: readonly Member[] }>,
  allowedAddress?: string,
): Map<string, ProbeTarget> {
  const targets = new Map<string, ProbeTarget>();
  const add = (member: Member, route: Route, client: DeliverTarget) =>
    getOrMake(targets, routeKey(route), () => ({
      member,
      route,
      client,
      channels: new Map(),
      roots: new Set<string>(),
      allowedAddress: routes.includes(route) ? allowedAddress : undefined,
    }));
  for (const route of routes) {
    const { client, service: kind, address, node } = route;
    if (client !== undefined) {
      const target = add({ kind, address, name: node?.name, msp: node?.msp ?? undefined }, route, client);
      client.channels?.forEach((channel) => target.channels.set(channel, client));
    }
  }
  // Of two members at one address, the named one counts. The configuration does not name anchor peers.
  const known = [...channels.values()]
    .flatMap(({ members }) => members)
    .toSorted((a, b) => Number('name' in a) - Number('name' in b));
  const byAddress = new Map(known.map((member) => [canonical(member.address), member]));
  const served = routes.map(({ service, node, address, advertised, serverName }) => {
    const fitting = [...byAddress.values()].filter(({ kind, msp }) => kind === service && (node?.msp ?? msp) === msp);
    return memberAt(fitting, [address, advertised], [node?.name, serverName]);
  });
  for (const [channel, { config, members }] of channels) {
    const client = routes.find((route) => route.client?.channels?.includes(channel))?.client;
    for (const { address, kind, msp } of members) {
      const member = byAddress.get(canonical(address))!;
      const owners = config.organizations.filter(({ mspId }) => (msp ?? mspId) === mspId);
      const route = routes[served.indexOf(member)] ?? { service: kind, address };
      if (client !== undefined && owners.length > 0 && route.address !== '') {
        const target = Object.assign(add(member, route, client), { member });
        target.channels.set(channel, target.channels.get(channel) ?? client);
        owners.flatMap((one) => one.tlsCertificates).forEach(({ x509 }) => target.roots.add(x509.toString()));
      }
    }
  }
  return targets;
}
