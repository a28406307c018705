import type { TraceReader } from '#trace/reader.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { gravestFirst } from '#trace/severities.ts';
import { pendingApprovals } from './approvals.ts';
import { type ChannelEvidence, type ChannelFinding, type NetworkFinding, networkFinding } from './networkFinding.ts';
import { collectionsLackingPeers } from './collectionLacksPeers.ts';
import { flawsOfConfig } from './configRules.ts';
import { isRefusedUpdate, refusedUpdates } from './updateRefused.ts';
import { type ProbeReader, readProbedNodes } from '#trace/checkpoints/probeStates.ts';
import { expiringCertificate } from './certificateExpires.ts';

const TEXTS = defineTexts('configCheck', {
  basis: [
    'This is based on block {block}, the newest configuration that FTL has collected.',
    '依据是区块 {block}，即 FTL 收集到的最新配置。',
  ],
});

const RULES = [checkNewestConfig, collectionsLackingPeers, pendingApprovals, refusedUpdates];

/** Each finding names the block that it is based on, because a later block that was not collected may have changed the configuration. */
function checkNewestConfig(evidence: ChannelEvidence): ChannelFinding[] {
  return evidence.history.configs.slice(-1).flatMap(({ value, block, at }) =>
    flawsOfConfig(value, evidence).map(({ sentences, firstSeenAt, ...finding }) =>
      Object.assign(finding, {
        sentences: [...sentences, TEXTS.basis({ block })],
        firstSeenAt: firstSeenAt != null && firstSeenAt > at ? firstSeenAt : at,
      }),
    ),
  );
}

/** Finds past and future failures caused by the channel's configuration and chaincode definitions. Has no side effects. */
export const checkChannel = (evidence: ChannelEvidence): NetworkFinding[] =>
  RULES.flatMap((rule) => rule(evidence)).map(({ code, key, subject = evidence.channel, ...details }) =>
    networkFinding(code, [evidence.channel, subject, ...key], { subject, channel: evidence.channel, ...details }),
  );

/**
 * Checks all channels of a store. The gravest findings come first.
 * @param now milliseconds
 */
export async function checkConfiguration(
  store: Pick<TraceReader, 'channels' | 'channelHistory' | 'nodes'> & ProbeReader,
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
  findings.push((await readProbedNodes(store)).flatMap((node) => expiringCertificate(node, now)));
  return gravestFirst(findings.flat());
}
