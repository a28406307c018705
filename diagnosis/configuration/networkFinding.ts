import { hash } from 'node:crypto';
import type { Severity } from '#trace/findings/rule.ts';
import type { Text } from '#trace/texts/text.ts';
import type { NetworkFindingCode } from './kinds.ts';

/** A notable fact about the network that does not concern just one transaction. */
export interface NetworkFinding {
  /** Stays the same as long as the finding is about the same thing. */
  readonly id: string;
  readonly code: NetworkFindingCode;
  readonly severity: Severity;
  /** The message, written for users who do not read logs. */
  readonly text: Text;
  /** What the finding is about, such as an identity ID or an address. */
  readonly subject: string;
  /** IDs of the nodes and clients concerned. */
  readonly identities: readonly string[];
  /** MSP IDs of the organisations concerned. */
  readonly organizations: readonly string[];
  readonly firstSeenAt: string | null;
  readonly lastSeenAt: string | null;
  /** Parameters of the API's search that select the transactions concerned; null if there are none. */
  readonly search: Readonly<Record<string, string>> | null;
}

/** @param parts what distinguishes the finding from others of its kind */
export function networkFindingId(code: NetworkFindingCode, ...parts: readonly string[]): string {
  return `${code}-${hash('sha256', JSON.stringify(parts), 'hex').slice(0, 16)}`;
}

export const dayOf = (iso: string) => iso.slice(0, 10);

export const ownerValue = (role: string, id: string) =>
  role === 'peer' || role === 'orderer' ? { node: id } : { client: id };
