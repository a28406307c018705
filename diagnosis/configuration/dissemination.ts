/**
 * Whether a peer can endorse a write to a collection. It must first send the data to `requiredPeerCount` peers of the members, and does not
 * count itself (Fabric, gossip/privdata `disseminationPlanForMsg`).
 * @param memberPeers the number of the members' peers that are alive in the channel, with or without the chaincode
 * @param isMember whether the endorser is one of these peers
 */
export const canDisseminate = (requiredPeerCount: number, memberPeers: number, isMember: boolean): boolean =>
  Math.max(0, memberPeers - Number(isMember)) >= requiredPeerCount;
