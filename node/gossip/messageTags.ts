import { type ContentKind, type GossipContent, type GossipMessage, PULL, TAG } from './message/gossipMessage.ts';

/** The tag that each kind of message must have, which limits its recipients. Unlisted kinds are not forwarded, and need no tag. */
const TAGS: Readonly<Partial<Record<ContentKind, number>>> = {
  alive: TAG.EMPTY,
  membershipRequest: TAG.EMPTY,
  membershipResponse: TAG.EMPTY,
  block: TAG.CHAN_AND_ORG,
  leadership: TAG.CHAN_AND_ORG,
  stateInfo: TAG.CHAN_OR_ORG,
  stateInfoRequest: TAG.CHAN_OR_ORG,
  stateInfoSnapshot: TAG.CHAN_OR_ORG,
  stateRequest: TAG.CHAN_OR_ORG,
  stateResponse: TAG.CHAN_OR_ORG,
};

/** Whether a message has the tag that its kind requires. */
export function hasLegalTag({ tag, content }: GossipMessage): boolean {
  const pull = pullOf(content);
  if (pull !== null) {
    return pull === PULL.BLOCK ? tag === TAG.CHAN_AND_ORG : pull === PULL.IDENTITY && tag === TAG.EMPTY;
  }
  const expected = TAGS[content.kind];
  return expected === undefined || tag === expected;
}

/** What a pull message is about; null for any other message. */
export function pullOf(content: GossipContent): number | null {
  return 'pull' in content ? content.pull : null;
}
