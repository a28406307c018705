/** The properties of a peer that decide which other peers may learn of it. */
export interface Disclosed {
  readonly mspId: string;
  /** Empty if the peer is not reachable for other organisations. */
  readonly endpoint: string;
}

/**
 * Whether a peer may learn of a member. It may learn of members of its own organisation and, if it has an external endpoint, of our members
 * that have one too. We never disclose a third organisation's members.
 */
export function mayLearnOf(member: Disclosed, learner: Disclosed, ownMspId: string): boolean {
  return (
    member.mspId === learner.mspId || (member.mspId === ownMspId && member.endpoint !== '' && learner.endpoint !== '')
  );
}
