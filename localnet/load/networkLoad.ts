import { committedDefinition } from '#fabric/client/systemChaincodes.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { GatewayClient } from '#fabric/client/gateway.ts';
import { centralBanks } from '../centralBanks.ts';
import type { NetworkConnections } from '../connections.ts';
import { channelNamed, endorsingPeers, type OrganizationLayout, type PeerLayout } from '../layout.ts';
import { SAMPLE_COLLECTION } from '../deployChaincode.ts';
import { NetworkError } from '../networkError.ts';
import { anyPeerOf, namedBy } from '../samples.ts';
import { findUser, isRevoked } from '../users/networkUser.ts';
import { LoadGenerator, type LoadModules, type LoadOptions } from './loadGenerator.ts';
import { DirectRoute, GatewayRoute } from './transactionRoute.ts';

/** How long a peer has to answer before another one is tried. */
const CONNECT_MS = 1000;

/**
 * Creates a load for a channel of a local network. It submits as `user`, or as the layout's users of all organisations. Without a gateway,
 * it gets endorsements from one peer of each organisation, and waits for commits on the first organisation's peer.
 * @throws NetworkError `not_found`, `not_ready`, or the signal's reason
 */
export async function networkLoad(
  options: LoadOptions & { readonly user?: string },
  connections: NetworkConnections,
  signal: AbortSignal,
): Promise<LoadGenerator> {
  const { layout, folder } = connections;
  const channel = channelNamed(layout, options.channelId);
  const chaincode = layout.chaincodes.find(({ name }) => name === options.chaincode);
  if (chaincode?.channels.includes(channel.name) !== true) {
    throw new NetworkError('not_found', `channel ${channel.name} has no chaincode ${options.chaincode}`);
  }
  const user = options.user === undefined ? null : findUser(folder, layout, options.user, null);
  if (user !== null && !channel.organizations.includes(user.organization.name)) {
    throw new NetworkError(
      'not_found',
      `${options.user} belongs to ${user.organization.name}, which is not in channel ${channel.name}`,
    );
  }
  const members = await Promise.all(
    channel.organizations.map(async (name) => {
      const organization = connections.organization(name);
      return { organization, first: await firstRunning(organization, connections) };
    }),
  );
  const [followed] = members;
  if (followed === undefined) {
    throw new NetworkError('bad_layout', `${channel.name} has no organisations`);
  }
  const commits = connections.watcher(followed.organization, followed.first, channel.name);
  await commits.ready(signal);
  const client = connections.peer(followed.organization, followed.first);
  const admin = connections.signer(followed.organization, 'Admin');
  const { definition } = await committedDefinition(client, { channelId: channel.name, name: options.chaincode }, admin);
  // Organisations that were added to the channel later are not members of the collection.
  const collection = definition.collections.byName.get(SAMPLE_COLLECTION);
  const owners = members.filter(({ organization }) => collection?.isMemberOrg(organization.mspId) !== false);
  const usersOf = (some: typeof members): readonly Signer[] =>
    user === null
      ? some.flatMap(({ organization }) =>
          Array.from({ length: organization.users }, (_, index) => `User${index + 1}`)
            .filter((name) => !isRevoked(folder, { organization, name }))
            .map((name) => connections.signer(organization, name)),
        )
      : [connections.signer(user.organization, user.name)];
  const modules: LoadModules = {
    users: usersOf(members),
    privateDataUsers: usersOf(owners.length === 0 ? members : owners),
    endorsers: members.map(({ organization, first }) => connections.peer(organization, first)),
    orderer: connections.broadcaster,
    commits,
    ...(options.gateway === true && {
      routes: new Map(
        members.map(({ organization, first }) => [
          organization.mspId,
          new GatewayRoute(new GatewayClient(connections.peer(organization, first))),
        ]),
      ),
    }),
  };
  if (chaincode.sample !== 'fabcoin') {
    return new LoadGenerator(options, modules);
  }
  const organizations = members.map(({ organization }) => organization);
  return new LoadGenerator(options, {
    routes: singleEndorserRoutes(chaincode.policy, organizations, modules),
    ...modules,
    banks: centralBanks(channel, connections),
  });
}

/**
 * Each user asks one peer, if possible of its own organisation. Empty unless any peer satisfies the policy.
 * @param organizations in the order of the endorsers
 */
function singleEndorserRoutes(
  policy: string,
  organizations: readonly OrganizationLayout[],
  modules: LoadModules,
): ReadonlyMap<string, DirectRoute> {
  const named = namedBy(policy, organizations);
  if (policy !== anyPeerOf(named.map(({ mspId }) => mspId))) {
    return new Map();
  }
  return new Map(
    organizations.map((one) => {
      const at = organizations.indexOf(named.includes(one) ? one : (named[0] as OrganizationLayout));
      return [one.mspId, new DirectRoute(modules.endorsers.slice(at, at + 1), modules)];
    }),
  );
}

/**
 * Returns the first peer that answers. If none does, it returns the first peer, whose error then explains the failure.
 * @throws NetworkError `bad_layout`
 */
export async function firstRunning(
  organization: OrganizationLayout,
  connections: NetworkConnections,
): Promise<PeerLayout> {
  const [first, ...others] = endorsingPeers(organization);
  if (first === undefined) {
    throw new NetworkError('bad_layout', `${organization.name} has no peers`);
  }
  for (const peer of [first, ...others]) {
    try {
      await connections.peer(organization, peer).ready(CONNECT_MS);
      return peer;
    } catch {
      // The peer may have been stopped on purpose.
    }
  }
  return first;
}
