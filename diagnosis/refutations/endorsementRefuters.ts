// The facts that rule out a reason why a peer could not serve a call.
import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { APART_MS, BACKOFF_MS, STALL_MS } from '../signals/durations.ts';
import { nodeList } from '../signals/seen.ts';
import { between, isoOf } from '../signals/time.ts';
import { DROPPED, type Refuter } from './claim.ts';

const TEXTS = defineTexts('incident.refutation', {
  lost: ['The gateway could not reach {nodes} at that time.', '当时网关无法访问 {nodes}。'],
});

/** The gateways had lost every known peer of the organisation, so its chaincodes and its anchor peers made no difference. */
export const lostOrganization: Refuter = ({ nodes: gateways, organization, from, to }, { timeline }) => {
  const losses = between(timeline.reports, from - BACKOFF_MS, from + APART_MS).filter(
    // A peer that has never responded may have a wrong address in the configuration.
    ({ kind, node, isEnd, says }) =>
      kind === 'peer_unreachable' && !isEnd && gateways.includes(node) && !says.has('never_responded'),
  );
  const known = [...timeline.evidence.network.nodes.map(({ id }) => id), ...losses.map(({ other }) => other)];
  const peers = uniqueIds(known).filter((id) => timeline.isPeer(id) && mspIdOf(id) === organization);
  const isLost = (id: string) => {
    const loss = losses.findLast(({ other }) => other === id);
    // A peer announces its chaincodes some seconds after its return.
    const until = Math.max(from, (to ?? timeline.at) - STALL_MS);
    return loss !== undefined && between(timeline.node(id).contacts, loss.at, until).length === 0;
  };
  return organization != null && peers.length > 0 && peers.every(isLost)
    ? { outcome: 'dropped', instead: TEXTS.lost({ nodes: nodeList(peers) }) }
    : null;
};

/** The channel had a definition with the name that the calls gave. */
export const definedChaincode: Refuter = ({ channel, chaincode, from }, { timeline }) => {
  const definitions = channel === null || chaincode == null ? [] : timeline.evidence.network.definitions(channel);
  return definitions.some(({ at, value }) => value.name === chaincode && at < isoOf(from - STALL_MS)) ? DROPPED : null;
};

/** The running process of each peer had committed a block of the channel. A peer can leave a channel only while it is stopped. */
export const committedChannel: Refuter = ({ nodes, channel, from, to }, { timeline }) => {
  const hasJoined = (id: string) => {
    const start = timeline.lastStart(id, to ?? timeline.at);
    return start > -Infinity && (timeline.workAfter(id, channel, start)?.at ?? Infinity) < from;
  };
  return nodes.length > 0 && nodes.every(hasJoined) ? DROPPED : null;
};
