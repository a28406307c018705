import { hash } from 'node:crypto';
import type { BaseFinding } from '#trace/severities.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { ChaincodeDefinition, ChannelConfig } from '#trace/record/recordedNetwork.ts';
import type { ChannelHistory, FromBlock, NodeSummary } from '#trace/topology/summaries.ts';
import { NETWORK_FINDINGS, type NetworkFindingCode } from './kinds.ts';

/** A notable fact about the network that does not concern just one transaction. */
export interface NetworkFinding extends BaseFinding<NetworkFindingCode> {
  /** Stays the same as long as the finding is about the same thing. */
  readonly id: string;
  /** The message, written for users who do not read logs. */
  readonly text: Text;
  /** What the finding is about, such as an identity ID or an address. */
  readonly subject: string;
  /** Set if the finding is about one channel. */
  readonly channel?: string;
  /** Set if it is about one chaincode of that channel. */
  readonly chaincode?: string;
  /** IDs of the nodes and clients concerned. */
  readonly identities: readonly string[];
  /** MSP IDs of the organisations concerned. */
  readonly organizations: readonly string[];
  readonly firstSeenAt: string | null;
  readonly lastSeenAt: string | null;
  /** Parameters of the API's search that select the transactions concerned; null if there are none. */
  readonly search: Readonly<Record<string, string>> | null;
}

/** The severity defaults to the usual severity of the code. */
export interface FindingDetails extends Partial<Omit<NetworkFinding, 'id' | 'code' | 'text'>> {
  readonly sentences: readonly (Text | null)[];
}

/** @param key distinguishes the finding from others with its code. A finding with a new key must be acknowledged again */
export const networkFinding = (
  code: NetworkFindingCode,
  key: readonly (string | number)[],
  details: FindingDetails & Pick<NetworkFinding, 'subject'>,
): NetworkFinding => ({
  id: `${code}-${hash('sha256', JSON.stringify(key.map(String)), 'hex').slice(0, 16)}`,
  code,
  severity: details.severity ?? NETWORK_FINDINGS[code].severity,
  text: paragraph(...details.sentences),
  subject: details.subject,
  ...(details.channel !== undefined && { channel: details.channel }),
  ...(details.chaincode !== undefined && { chaincode: details.chaincode }),
  identities: details.identities ?? [],
  organizations: [...new Set(details.organizations)].toSorted(),
  firstSeenAt: details.firstSeenAt ?? null,
  lastSeenAt: details.lastSeenAt ?? null,
  search: details.search ?? null,
});

export const ownerValue = (role: string, id: string) =>
  role === 'peer' || role === 'orderer' ? { node: id } : { client: id };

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

/** Whether an update removed an organisation. If no configuration lists it, a block that was not collected may have added it. */
export function hasLeft({ configs }: ChannelHistory, msp: string): boolean {
  const last = configs.findLastIndex(({ value }) => value.organizations.some((one) => one.msp === msp));
  return last >= 0 && last < configs.length - 1;
}

/** What a rule finds. The subject defaults to the channel. */
export interface ChannelFinding extends FindingDetails {
  readonly code: NetworkFindingCode;
  /** Identifies the finding, together with channel and subject. */
  readonly key: readonly (string | number)[];
}
