import type { Severity } from '#trace/findings/rule.ts';
import type { ChaincodeDefinition, ChannelConfig } from '#trace/record/recordedNetwork.ts';
import type { ChannelHistory, NodeSummary } from '#trace/topology/summaries.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { FromBlock } from '#trace/topology/summaries.ts';
import { type NetworkFinding, networkFindingId } from './networkFinding.ts';
import type { NetworkFindingCode } from './kinds.ts';

const TEXTS = defineTexts('configCheck', {
  basis: [
    'This is based on block {block}, the newest configuration that FTL has collected.',
    '依据是区块 {block}，即 FTL 收集到的最新配置。',
  ],
});

/** The input of the rules that examine one channel's configuration. */
export interface ChannelEvidence {
  readonly channel: string;
  readonly history: ChannelHistory;
  /** The nodes of all channels. */
  readonly nodes: readonly NodeSummary[];
  /** Milliseconds. */
  readonly now: number;
}

/**
 * Names the configuration block that a finding is based on, because a later block that was not collected may have changed the
 * configuration.
 */
export const basisOf = ({ block }: FromBlock<ChannelConfig>): Text => TEXTS.basis({ block });

/** The newest collected definition of each chaincode. */
export const newestDefinitions = ({ definitions }: ChannelHistory): FromBlock<ChaincodeDefinition>[] => [
  ...new Map(definitions.map((one) => [one.value.name, one])).values(),
];

export const membersOf = ({ organizations }: ChannelConfig): ChannelConfig['organizations'] =>
  organizations.filter(({ role }) => role === 'application');

interface FindingDetails {
  readonly severity: Severity;
  readonly sentences: readonly (Text | null)[];
  /** Defaults to the channel. */
  readonly subject?: string;
  /** Identifies the finding, together with channel and subject. A finding with a new key must be acknowledged again. */
  readonly key?: readonly (string | number)[];
  readonly organizations?: readonly string[];
  readonly identities?: readonly string[];
  readonly since: string;
}

/** Builds a finding that lasts until the configuration changes, and therefore has no `lastSeenAt`. */
export function configurationFinding(
  code: NetworkFindingCode,
  channel: string,
  details: FindingDetails,
): NetworkFinding {
  const { severity, sentences, subject = channel, key = [], organizations = [], identities = [], since } = details;
  return {
    id: networkFindingId(code, channel, subject, ...key.map(String)),
    code,
    severity,
    text: paragraph(...sentences),
    subject,
    identities,
    organizations: [...new Set(organizations)].toSorted(),
    firstSeenAt: since,
    lastSeenAt: null,
    search: null,
  };
}
