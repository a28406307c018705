import { canDisseminate } from '#diagnosis/configuration/dissemination.ts';
import { type Endorser, evaluatePolicy } from '#trace/policies/evaluate.ts';
import type { DefinedPolicy } from '#trace/policies/requirement.ts';
import { choosePolicies } from '#base/policyChoice.ts';
import type { ProbeAnswer, ProbedCollection } from '#trace/record/probe.ts';
import type { ChaincodeDefinition, ChannelConfig } from '#trace/record/recordedNetwork.ts';
import type { ChannelPeer } from '../deliver/peerQueries.ts';
import { spareOrganizations } from './comparisons.ts';

type Collection = NonNullable<ChaincodeDefinition['collections']>[number];
type Peer = Endorser & { readonly msp: string; readonly hasChaincode: boolean };

/** What one peer knows of a channel. */
export interface PeerView {
  /** The organisation of the peer that was asked. */
  readonly msp: string;
  /** The peers that are alive, including itself. */
  readonly peers: readonly Pick<ChannelPeer, 'msp' | 'chaincodes'>[];
  readonly config: ChannelConfig | null;
}

const without = (peers: readonly Peer[], lost: readonly string[]) => peers.filter(({ msp }) => !lost.includes(msp));
const organizationsOf = (peers: readonly Peer[]) => [...new Set(peers.map(({ msp }) => msp))];

/**
 * Whether the peers that a peer sees can endorse writes to a chaincode's public state and to each of its collections. FTL evaluates the
 * policies itself, because a peer logs an error when discovery finds no endorsers. Keys' own policies and implicit collections are not
 * judged, because a definition does not show which of them are in use.
 */
export function endorsersAnswer(definition: ChaincodeDefinition, view: PeerView): Omit<ProbeAnswer, 'question'> {
  const { name: chaincode, collections: defined = [] } = definition;
  const peers = view.peers.map(({ msp, chaincodes }, at) => ({
    id: String(at),
    msp,
    hasChaincode: chaincodes.includes(chaincode),
  }));
  const endorsers = peers.filter(({ hasChaincode }) => hasChaincode);
  const holds = (lost: string[]) => evaluatePolicy(policyFor(definition), view.config, without(endorsers, lost));
  // A definition cannot be deleted, so a chaincode that no peer has installed may be out of use.
  if (endorsers.length === 0) {
    return { chaincode, outcome: 'unknown' };
  }
  const spare = spareOrganizations(organizationsOf(endorsers), (lost) => holds(lost) === true);
  const collections = defined
    .filter((one) => !isAbandoned(one, view.config))
    .map((one) => judgeCollection(one, policyFor(definition, one), { ...view, peers }, spare))
    .filter((one) => one.outcome !== 'ok' || one.spare! < spare);
  const hasFailed = holds([]) === false || collections.some((one) => one.outcome === 'failed');
  const outcome = hasFailed ? 'failed' : spare < 0 ? 'unknown' : 'ok';
  return { chaincode, outcome, ...(outcome === 'ok' && { spare }), ...(collections.length > 0 && { collections }) };
}

/** The policy for a key that has none of its own. Earlier releases did not record whether a collection has a policy. */
function policyFor(definition: ChaincodeDefinition, collection?: Collection): DefinedPolicy {
  const [chosen] = choosePolicies<{ collection: string | undefined }, DefinedPolicy>(
    [{ collection: collection?.name }],
    {
      ofChaincode: definition,
      ofCollection: () =>
        collection?.policies ? (collection.policies.endorsement ?? null) : { expression: 'unknown' },
      ofKey: () => null,
    },
  );
  return chosen!.policy;
}

/** A collection cannot be deleted either, so it remains when all its members have left the channel. */
const isAbandoned = ({ members }: Collection, config: ChannelConfig | null): boolean =>
  members.length > 0 && config?.organizations.every(({ msp }) => !members.includes(msp)) === true;

/** @param maxSpare where the search for spare organisations may stop */
function judgeCollection(
  { name, members: named, required_peer_count: required, policies }: Collection,
  policy: DefinedPolicy,
  { msp: own, peers, config }: Omit<PeerView, 'peers'> & { readonly peers: readonly Peer[] },
  maxSpare: number,
): ProbedCollection {
  if (policies?.members === undefined && named.length === 0) {
    return { name, outcome: 'unknown' };
  }
  const rule = policies?.members ?? { n: 1, rules: named.map((msp) => ({ principal: `${msp}.member` })) };
  const membership = new Map(peers.map((one) => [one, evaluatePolicy({ expression: '', rule }, config, [one])]));
  const isMember = (peer: Peer) => membership.get(peer) !== false;
  const satisfies = (some: readonly Peer[]) =>
    evaluatePolicy(
      policy,
      config,
      some.filter(({ hasChaincode }) => hasChaincode),
    );
  const canSend = (alive: readonly Peer[], isOneOfThem: boolean) =>
    canDisseminate(required, alive.filter(isMember).length, isOneOfThem);

  const members = peers.filter(isMember);
  const isOwn = members.some(({ msp }) => msp === own);
  const lacks = satisfies(peers) === false ? 'endorsers' : canSend(peers, isOwn) ? null : 'peers';
  if (lacks !== null) {
    // Other organisations may have peers that they do not advertise, and collections that they do not use yet.
    const isCertain = isOwn || (members.length === 0 && policies?.member_only_write === false);
    const counts = lacks === 'peers' && { required_peer_count: required, member_peers: members.length };
    return isCertain ? { name, outcome: 'failed', lacks, ...counts } : { name, outcome: 'unknown' };
  }
  // A gateway gives transient data only to members. If the policy needs others in any case, the clients must be naming their endorsers.
  const everyMember = named.map((msp) => ({ id: msp, msp, hasChaincode: true }));
  const isConfined = satisfies([...members, ...everyMember]) === true;
  // A gateway runs a call in its own organisation first, so that organisation's peers must be able to send the data too.
  const holds = (alive: readonly Peer[]) =>
    canSend(alive, isOwn && alive.some(({ msp }) => msp === own)) &&
    satisfies(alive.filter((one) => (isMember(one) ? canSend(alive, true) : !isConfined))) === true;
  const spare = spareOrganizations(
    organizationsOf(peers),
    (lost) => lost.length <= Math.max(0, maxSpare) && holds(without(peers, lost)),
  );
  const isCountKnown = required === 0 || !membership.values().some((one) => one === null);
  return spare >= 0 && isCountKnown ? { name, outcome: 'ok', spare } : { name, outcome: 'unknown' };
}
