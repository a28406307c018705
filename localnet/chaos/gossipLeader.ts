import { channelNamed, type Layout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import { channelMetric } from '../nodeMetric.ts';
import { HOST } from '../ports.ts';

const ASK_MS = 2000;
const METRIC = 'gossip_leader_election_leader';

/**
 * Finds the peer that pulls the blocks of a channel for its organisation.
 * @returns the peer's host name
 * @throws NetworkError `not_found`
 */
export async function gossipLeader(
  { gossip, channels, organizations }: Pick<Layout, 'gossip' | 'channels' | 'organizations'>,
  channelId: string,
  organizationName: string,
): Promise<string> {
  const channel = channelNamed({ channels }, channelId);
  const organization = organizations.find(({ name }) => name === organizationName);
  if (organization === undefined || !channel.organizations.includes(organizationName)) {
    throw new NetworkError('not_found', `channel ${channelId} has no organisation ${organizationName}`);
  }
  const leaders: string[] = [];
  await Promise.all(
    organization.peers.map(async ({ host, operationsPort }) => {
      if ((await channelMetric(`${HOST}:${operationsPort}`, METRIC, channelId, ASK_MS)) === 1) {
        leaders.push(host);
      }
    }),
  );
  const [leader] = leaders;
  if (leader === undefined) {
    throw new NetworkError('not_found', `no peer of ${organizationName} leads channel ${channelId} at the moment`);
  }
  if (leaders.length > 1) {
    throw new NetworkError(
      'not_found',
      gossip
        ? `${leaders.toSorted().join(' and ')} both lead channel ${channelId} at the moment. Try again`
        : `without gossip, each peer of ${organizationName} pulls its own blocks. Name the peer to kill`,
    );
  }
  return leader;
}
