import type { ChaincodeDefinition, ChannelConfig } from '#trace/record/recordedNetwork.ts';
import type { ChannelHistory, FromBlock, NodeSummary } from '#trace/topology/summaries.ts';
import type { FindingDetails } from './networkFinding.ts';
import type { NetworkFindingCode } from './kinds.ts';

/** The input of the rules that examine one channel's configuration. */
export interface ChannelEvidence {
  readonly channel: string;
  readonly history: ChannelHistory;
  /** The nodes of all channels. */
  readonly nodes: readonly NodeSummary[];
  /** Milliseconds. */
  readonly now: number;
}

/** The newest collected definition of each chaincode. */
export const newestDefinitions = ({ definitions }: ChannelHistory): FromBlock<ChaincodeDefinition>[] => [
  ...new Map(definitions.map((one) => [one.value.name, one])).values(),
];

export const membersOf = ({ organizations }: ChannelConfig): ChannelConfig['organizations'] =>
  organizations.filter(({ role }) => role === 'application');

/** What a rule finds. The subject defaults to the channel. */
export interface ChannelFinding extends FindingDetails {
  readonly code: NetworkFindingCode;
  /** Identifies the finding, together with channel and subject. */
  readonly key: readonly (string | number)[];
}
