import type { IncidentKind } from '../incidents/kinds.ts';
import type { KnownCause } from '#trace/findings/explanation.ts';
import type { Text } from '#trace/texts/text.ts';

/** What an error message means for the network. */
export interface Cause extends KnownCause {
  /** A headline without a full stop. */
  readonly title: Text;
  /** The Fabric releases that the cause applies to; null for all. */
  readonly releases: Text | null;
  /** The cause is a known defect of Fabric, and the node's release does not rule it out. */
  readonly isDefect: boolean;
  readonly isAmbiguous: boolean;
  readonly isRoutine: boolean;
  /** The kind of incident that the message indicates. Null if it concerns only one request, such as an error that a chaincode returned. */
  readonly incident: IncidentKind | null;
  /** The values extracted from the message, such as `address`, `chaincode`, `channel`, `msp` and `limit`. */
  readonly values: Readonly<Record<string, string>>;
}
