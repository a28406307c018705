import type { PartialIdentity } from '../record/identity.ts';
import type { ChannelConfig } from '../record/recordedNetwork.ts';
import { type Fact, type Group, groupFacts, nameOf } from './nodeGroups.ts';
import { agree, type CommonName, isGeneric, SharedNames } from './sharedNames.ts';

export interface IdentifiedNodes {
  readonly groups: readonly Group[];
  readonly shared: SharedNames;
  /** Fingerprints of the certificates that the evidence does not link to a node. */
  readonly unassigned: ReadonlySet<string>;
  readonly certified: readonly PartialIdentity[];
}

/**
 * Groups facts by node. A common name joins facts, such as those of a renewed certificate, unless several nodes have it. Then only
 * certificates, addresses, consenter IDs and the names of logs count.
 */
export function identifyNodes(given: readonly Fact[], configs: readonly ChannelConfig[]): IdentifiedNodes {
  // A caller whose TLS certificate has a generic name such as `peer` does not count as another node.
  const facts = given.filter(({ reporter, kind, name = '.' }) => !(reporter && kind === undefined && isGeneric(name)));
  const ofConsenters = [...configs.flatMap(listedTwice), ...onlyReported(facts)];
  const shared = new SharedNames([...ofConsenters, ...heldBySeveral(facts, ofConsenters)]);
  const all = groupFacts(withoutNames(facts, shared));
  const unassigned = new Set(all.flatMap((group) => unassignedIn(group, all)));
  const groups = all
    .map((group) =>
      Object.assign(group, { facts: group.facts.filter(({ fingerprint = '' }) => !unassigned.has(fingerprint)) }),
    )
    .filter((group) => group.facts.length > 0);
  const certified = facts
    .filter(({ id, fingerprint }) => id !== undefined && fingerprint !== undefined)
    .map(({ id, kind, fingerprint, pkiId }) => ({ id, kind, fingerprint, pki_id: pkiId }));
  return { groups, shared, unassigned, certified };
}

function withoutNames(facts: readonly Fact[], shared: SharedNames): readonly Fact[] {
  return facts.flatMap((fact) => {
    const label = shared.of(fact)?.name;
    if (label === undefined) {
      return fact;
    }
    const name = fact.self ?? (fact.name === label ? undefined : fact.name);
    const address = fact.address ?? fact.listedAt;
    return (name ?? address ?? fact.fingerprint) === undefined ? [] : { ...fact, id: undefined, name, address, label };
  });
}

function listedTwice({ consenters = [] }: ChannelConfig): CommonName[] {
  return consenters.flatMap(({ name, msp }, at) =>
    name !== undefined && consenters.slice(0, at).some((other) => other.name === name && agree(other.msp, msp))
      ? { kind: 'orderer', msp, name }
      : [],
  );
}

/** The generic TLS names (`orderer`) that occur only in reports about unreachable consenters. The address identifies those better. */
function onlyReported(facts: readonly Fact[]): CommonName[] {
  const generic = facts.filter(({ kind, name }) => kind === 'orderer' && name !== undefined && isGeneric(name));
  return [...Map.groupBy(generic, ({ name }) => name!)]
    .filter(([, own]) => own.some(({ reporter }) => reporter !== undefined) && !own.some(locates))
    .map(([name]) => ({ kind: 'orderer', msp: undefined, name }));
}

/** The certificate names that belong to several nodes, according to a grouping that ignores those names. */
function heldBySeveral(facts: readonly Fact[], known: readonly CommonName[]): CommonName[] {
  const certified = facts.filter(({ id }) => nameOf(id) !== undefined);
  const doubtful = [...Map.groupBy(certified, ({ id }) => id).values()]
    .filter((own) => isGeneric(nameOf(own[0]!.id)!) || new Set(own.map((one) => one.fingerprint ?? one.name)).size > 1)
    .map(([fact]): CommonName => ({ kind: fact!.kind, msp: fact!.msp, name: nameOf(fact!.id)! }));
  if (doubtful.length === 0) {
    return [];
  }
  const groups = groupFacts(withoutNames(facts, new SharedNames([...known, ...doubtful])));
  return doubtful.filter(({ kind, msp, name }) => {
    const own = groups.filter((group) => group.msp === msp && group.kind === kind);
    const holders = own.filter((group) => group.facts.some(({ label }) => label === name));
    // A generic name is a role unless a node uses it itself. Otherwise the first peer to endorse would be named `peer` for a while.
    const isOwnName = ({ self, label, listedAt }: Fact) => self === name || (label === name && listedAt !== undefined);
    const isRole = isGeneric(name) && !own.some((group) => group.facts.some(isOwnName));
    const others = isRole ? own.filter(({ id }) => id === undefined) : holders;
    // The nodes file may give a certificate's holder a different name.
    return holders.some(
      (one) =>
        (isRole && one.id !== undefined) || others.some((other) => other !== one && areTwoNodes(one, other, name)),
    );
  });
}

/** Whether two groups are different nodes. One node may return with another certificate, log and address, but never runs twice at once. */
function areTwoNodes(a: Group, b: Group, name: string): boolean {
  const [one, other] = [a, b].map(({ facts }) => facts.filter(locates)) as [Fact[], Fact[]];
  if (one.length === 0 || other.length === 0) {
    return false;
  }
  const overlap = one[0]!.time < other.at(-1)!.time && other[0]!.time < one.at(-1)!.time;
  const [here, there] = [one, other].map((facts) => new Set(facts.flatMap(({ address }) => address ?? [])));
  return overlap || (isGeneric(name) && here!.size > 0 && there!.size > 0 && here!.isDisjointFrom(there!));
}

/** Whether a fact says more about a node than its certificate does. */
const locates = ({ self, address, seat }: Fact): boolean => (self ?? address ?? seat) !== undefined;

/** The certificates that match the group only by name, and that could equally belong to another node. */
function unassignedIn(group: Group, all: readonly Group[]): string[] {
  const name = nameOf(group.id);
  const own = group.facts.filter((fact) => locates(fact) || fact.name !== nameOf(fact.id));
  const tied = new Set(own.flatMap(({ fingerprint, pkiId }) => [fingerprint, pkiId]).filter(Boolean));
  const loose = group.facts.flatMap(({ fingerprint, pkiId }) =>
    fingerprint === undefined || tied.has(fingerprint) || tied.has(pkiId) ? [] : fingerprint,
  );
  if (name === undefined) {
    return group.facts.some(({ label }) => label !== undefined) ? loose : [];
  }
  if (loose.length === 0 || name.includes('.') || own.some((fact) => fact.name === name && locates(fact))) {
    return [];
  }
  const rivals = all.filter(
    (other) =>
      other.id === undefined && other.kind === group.kind && agree(other.msp, group.msp) && other.facts.some(locates),
  );
  // Only consenters sign blocks, but Raft's configuration lists only their TLS certificates.
  const isConsenter = own.length === 0 && rivals.some(({ facts }) => facts.some(({ listedAt }) => listedAt));
  const mayBeOther =
    tied.size > 0 ||
    (own.length === 0 && new Set(loose).size > 1) ||
    rivals.some(({ facts }) => facts.every(({ pkiId }) => pkiId === undefined));
  return isConsenter || (isGeneric(name) && mayBeOther) ? loose : [];
}
