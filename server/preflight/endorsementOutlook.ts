import { implicitOwner } from '#base/implicitCollections.ts';
import { collectionOf, plannedPolicies, satisfies, validatedPolicies } from './endorsementPolicies.ts';
import type { Call, Rules } from './evidence.ts';
import { chaincodesOf, type Footprint, type Place, placesOf, stayedWithMembers } from './footprint.ts';
import { identitiesOf, type Member } from './members.ts';

function isMember(rules: Rules, place: Place, { msp }: Member): boolean {
  const owner = implicitOwner(place.collection ?? '');
  return owner === null ? (collectionOf(rules, place)?.isMemberOrg(msp) ?? true) : owner === msp;
}

const membersAmong = (rules: Rules, peers: readonly Member[], places: readonly Place[]) =>
  peers.filter((peer) => places.every((place) => isMember(rules, place, peer)));

/** Tells which peers could endorse the calls with one footprint, before or after a change. */
export class EndorsementOutlook {
  readonly footprint: Footprint;
  /** The collections whose values the calls seem to read. Only members have the values. */
  readonly privateReads: readonly Place[];
  /** The collections to whose members a gateway confines the calls. A written value is assumed to come from transient data. */
  readonly confining: readonly Place[];
  /** The written collections that confine the calls only if the calls carry transient data, which the blocks do not show. */
  readonly mayConfine: readonly Place[];

  constructor(before: Rules, footprint: Footprint, calls: readonly Call[]) {
    const isKept = (place: Place) => place.collection !== undefined && stayedWithMembers(before.history, place, calls);
    // A gateway does not regard the collection of a key that has a policy of its own.
    const written = footprint.writes.filter(({ collection, own }) => collection && own.expression === null);
    this.footprint = footprint;
    this.privateReads = footprint.reads.filter(isKept);
    this.confining = placesOf([...this.privateReads, ...written.filter((one) => one.hasValue && isKept(one))]);
    this.mayConfine = placesOf(written.filter((one) => !(one.hasValue && isKept(one))));
  }

  /** Whether a transaction with endorsements of these peers is valid. */
  isValid(rules: Rules, peers: readonly Member[]): boolean {
    const endorsers = identitiesOf(rules.bundle, this.#running(rules, peers));
    return validatedPolicies(rules, this.footprint).every(({ policy }) => satisfies(rules, policy, endorsers));
  }

  /** Whether a gateway finds enough endorsers among these peers. */
  isPlanned(rules: Rules, peers: readonly Member[], confining = this.confining): boolean {
    const endorsers = identitiesOf(rules.bundle, membersAmong(rules, this.#running(rules, peers), confining));
    const policies = plannedPolicies(rules, this.footprint, this.privateReads);
    return policies.every(({ policy }) => satisfies(rules, policy, endorsers));
  }

  /** Whether a gateway can have one of these peers run the call first. With transient data, it asks only its own organisation. */
  canStart(rules: Rules, ownPeers: readonly Member[]): boolean {
    const hasSecrets = this.footprint.writes.some(({ collection, hasValue }) => collection && hasValue);
    const running = this.#running(rules, ownPeers);
    return running.length === 0 ? !hasSecrets : membersAmong(rules, running, this.privateReads).length > 0;
  }

  /** Whether the policy of the called chaincode applies, and not only policies of keys and collections. */
  needsChaincodePolicy(rules: Rules): boolean {
    const { footprint, privateReads } = this;
    return [...validatedPolicies(rules, footprint), ...plannedPolicies(rules, footprint, privateReads)].some(
      ({ level, key }) => level === 'chaincode' && (key?.namespace ?? footprint.chaincode) === footprint.chaincode,
    );
  }

  /** A peer runs a chaincode only if its organisation has approved the definition. */
  #running({ unapproved }: Rules, peers: readonly Member[]): Member[] {
    const lacking = new Set(chaincodesOf(this.footprint).flatMap((name) => unapproved?.get(name) ?? []));
    return peers.filter(({ msp }) => !lacking.has(msp));
  }
}
