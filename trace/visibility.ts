/**
 * The part of a network that a user may see. A transaction belongs to an organisation if one of its members started it, if one of its peers
 * was asked to endorse it, or if one of its orderers received it.
 */
export interface Visibility {
  /** MSP IDs; null for all organisations. */
  readonly organizations: readonly string[] | null;
  /** Names of channels; null for all channels. */
  readonly channels: readonly string[] | null;
}

/** Whether a user sees only a part of each network. */
export const isBound = (visibility: Visibility | undefined): visibility is Visibility =>
  visibility !== undefined && (visibility.organizations !== null || visibility.channels !== null);

/** The fields of a trace that can be hidden from organisations that did not start the transaction. */
export const HIDDEN_FIELDS = [
  'function',
  'creator',
  'readWriteSets',
  'endorsementDifferences',
  'conflictingWrites',
  'configUpdate',
  'errors',
  'findings',
  'events',
  'richQueries',
] as const;
export type HiddenField = (typeof HIDDEN_FIELDS)[number];

/** The hidden fields of other organisations' nodes. `monitoring` covers health, metrics, log specification and alerts. */
export const HIDDEN_OF_NODES = [
  'firstSeenAt',
  'lastSeenAt',
  'starts',
  'streamBreaks',
  'events',
  'certificates',
  'monitoring',
] as const;
