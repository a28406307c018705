import type { TraceReader } from '#trace/reader.ts';
import { SEVERITIES } from '#trace/trace.ts';
import { pendingApprovals } from './approvals.ts';
import type { ChannelEvidence } from './channelEvidence.ts';
import { collectionsLackingPeers } from './collectionLacksPeers.ts';
import { consenterCertificates } from './consenterCertificates.ts';
import type { NetworkFinding } from './networkFinding.ts';
import { missingAnchorPeers } from './noAnchorPeers.ts';
import { missingQuorumMargin } from './noQuorumMargin.ts';
import { unsatisfiablePolicies } from './policyUnsatisfiable.ts';
import { isRefusedUpdate, refusedUpdates } from './updateRefused.ts';

const RULES = [
  missingAnchorPeers,
  unsatisfiablePolicies,
  collectionsLackingPeers,
  consenterCertificates,
  missingQuorumMargin,
  pendingApprovals,
  refusedUpdates,
];

/** Finds past and future failures caused by the channel's configuration and chaincode definitions. Has no side effects. */
export const checkChannel = (evidence: ChannelEvidence): NetworkFinding[] => RULES.flatMap((rule) => rule(evidence));

/**
 * Checks all channels of a store. The gravest findings come first.
 * @param now milliseconds
 */
export async function checkConfiguration(
  store: Pick<TraceReader, 'channels' | 'channelHistory' | 'nodes'>,
  now: number = Date.now(),
): Promise<NetworkFinding[]> {
  const [channels, nodes] = await Promise.all([store.channels(), store.nodes()]);
  // Include channels that are known only because an orderer refused an update for them.
  const reported = nodes.flatMap(({ events }) =>
    events.filter(isRefusedUpdate).flatMap(({ channel }) => channel ?? []),
  );
  const names = new Set([...channels.map(({ channel }) => channel), ...reported]);
  const findings = await Promise.all(
    [...names].map(async (channel) => {
      const history = (await store.channelHistory(channel)) ?? { configs: [], definitions: [] };
      return checkChannel({ channel, history, nodes, now });
    }),
  );
  return findings.flat().toSorted((a, b) => SEVERITIES.indexOf(b.severity) - SEVERITIES.indexOf(a.severity));
}
