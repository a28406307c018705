import { compareText } from '#base/compareText.ts';
import { memoised } from '#base/memoised.ts';
import type { PartialIdentity, ParticipantKind } from '../record/identity.ts';
import { LAST_WORDS } from '../record/lastWords.ts';
import type { StoredRecord } from '../record/record.ts';
import { normaliseAddress, overrideOf } from './address.ts';
import type { Folds } from './folds.ts';

/** Identifiers of a participant from one record. */
export interface Fact {
  readonly time: string;
  readonly recordId: string;
  readonly id: string | undefined;
  readonly kind: ParticipantKind | undefined;
  readonly msp: string | undefined;
  readonly name: string | undefined;
  /** Normalised. */
  readonly address: string | undefined;
  readonly fingerprint: string | undefined;
  readonly pkiId: string | undefined;
  /** Consenter number, `channel/number`. Orderers log it instead of a certificate. */
  readonly seat: string | undefined;
  /** The consenter's address in the configuration, normalised. */
  readonly listedAt: string | undefined;
  /** The shared name that was removed from `id` and `name`. */
  readonly label?: string;
  /** The stream's name, if the record is about the node that wrote it. */
  readonly self: string | undefined;
  /** The stream's name, if the stream reports a problem with this node and therefore belongs to a different node. */
  readonly reporter: string | undefined;
  /** The times of `node.start`. If several facts have the same content, the first has the times of all. */
  readonly starts: readonly string[];
}

/** Facts that belong to one node. */
export interface Group {
  /** Ascending by time. */
  readonly facts: Fact[];
  /** The ID from the node's certificate. A group has at most one. */
  id: string | undefined;
  kind: ParticipantKind | undefined;
  msp: string | undefined;
  readonly selves: Set<string>;
}

/** Points whose sender and receiver addresses are listen addresses, not the ephemeral port of a client. */
const LISTEN_ADDRESS_POINTS = new Set(['node.identity', 'node.start']);

/** Extracts all facts, sorted. @param records sorted by time, then by ID */
export function factsOf(records: readonly StoredRecord[], folds: Folds): readonly Fact[] {
  // Find the orderers' logs first, because the first lines of a log may not show yet that an orderer wrote them.
  const orderers = new Set(folds.firsts('orderers', records, ordererOf).map(ordererOf));
  const read = (stored: StoredRecord) => {
    const { 'service.type': type, 'service.node.name': name } = stored.record;
    const isOrderer = type === 'fabric-orderer' || (type === undefined && name !== undefined && orderers.has(name));
    return isOrderer ? writtenByOrderer(stored) : writtenByPeer(stored);
  };
  const advance = (next: readonly StoredRecord[], before?: Distinct) => distinct(next.flatMap(read), before);
  return [...folds.reduce('identifiers', records, advance, [...orderers].join()).values()].flat().toSorted(inOrder);
}

const ordererOf = ({ record }: StoredRecord) =>
  record['service.type'] === 'fabric-orderer' ? record['service.node.name'] : undefined;

/** Memoised, because after a late fact a store builds the network again from the same records. */
const writtenByOrderer = memoised((stored: StoredRecord) => factsIn(stored, 'orderer'));
const writtenByPeer = memoised((stored: StoredRecord) => factsIn(stored, 'peer'));

function factsIn({ id: recordId, record }: StoredRecord, selfKind: ParticipantKind): readonly Fact[] {
  const facts: Fact[] = [];
  const { ftl } = record;
  // The log of a chaincode's container says nothing about its peer.
  if (ftl.event === LAST_WORDS && record['service.node.name'] === undefined) {
    return facts;
  }
  const listens = LISTEN_ADDRESS_POINTS.has(ftl.point);
  const nodeName = record['service.node.name'];
  const starts = ftl.point === 'node.start' ? [record['@timestamp']] : [];
  // FTL's own reports repeat the ID that it gave the node at that time, which may differ from the ID in its certificate.
  const isOwnReport =
    (ftl.point === 'node.event' || ftl.node_version !== undefined) && nodeName === undefined && starts.length === 0;
  const add = (who: PartialIdentity | undefined, fallbackKind?: ParticipantKind, seat?: string) => {
    if (!who || who.kind === 'client' || who.kind === 'chaincode' || overrideOf(who.address) !== null) {
      return;
    }
    const msp = who.msp ?? mspOf(who.id);
    const name = who.name ?? nameOf(who.id);
    const self = nodeName !== undefined && name === nodeName ? nodeName : undefined;
    const address = listens && who.address !== undefined ? (normaliseAddress(who.address) ?? undefined) : undefined;
    const handles = [who.id, name, address, who.pki_id, who.fingerprint].filter((handle) => handle !== undefined);
    if (handles.length === 0) {
      return;
    }
    facts.push({
      time: record['@timestamp'],
      recordId,
      id: isOwnReport && name !== undefined ? undefined : who.id,
      kind: who.kind ?? (self === undefined ? fallbackKind : selfKind),
      msp,
      name,
      address,
      fingerprint: who.fingerprint,
      pkiId: who.pki_id,
      seat,
      listedAt: ftl.config && who.address !== undefined ? (normaliseAddress(who.address) ?? undefined) : undefined,
      self,
      reporter: ftl.point === 'node.event' && who === ftl.receiver ? nodeName : undefined,
      starts,
    });
  };
  add(ftl.sender, undefined, ownSeat(ftl));
  add(ftl.receiver);
  for (const { node, name, msp, address } of ftl.config?.consenters ?? []) {
    if (name !== undefined && ftl.channel !== undefined) {
      add({ kind: 'orderer', name, address, ...(msp !== undefined && { msp }) }, 'orderer', `${ftl.channel}/${node}`);
    }
  }
  for (const endorser of ftl.endorsers ?? []) {
    add(endorser, 'peer');
  }
  for (const signer of ftl.signers ?? []) {
    add(signer, 'orderer');
  }
  // A stream proves that its node exists, even if no record describes it.
  if (nodeName !== undefined) {
    add({ name: nodeName, kind: selfKind });
  }
  return facts;
}

function ownSeat({ point, channel, consensus }: StoredRecord['record']['ftl']): string | undefined {
  if (point !== 'leader.consensus' && point !== 'node.identity') {
    return undefined;
  }
  return channel === undefined || consensus?.node === undefined ? undefined : `${channel}/${consensus.node}`;
}

export const mspOf = (id: string | undefined) => (id?.includes('/') ? id.slice(0, id.indexOf('/')) : undefined);
export const nameOf = (id: string | undefined) => (id?.includes('/') ? id.slice(id.indexOf('/') + 1) : undefined);

/** `peer.id` may end with the MSP ID, which is already the prefix of the identity ID. */
export const bareName = (name: string, msp: string | undefined): string =>
  msp !== undefined && name.endsWith(`@${msp}`) ? name.slice(0, -msp.length - 1) : name;

/** The first and the last of the facts with the same content. */
type Distinct = ReadonlyMap<string, readonly Fact[]>;

function distinct(facts: readonly Fact[], before?: Distinct): Distinct {
  const all = new Map(before);
  for (const [key, same] of Map.groupBy(facts, keyOf)) {
    const known = all.get(key)?.[0] ?? same.shift()!;
    const more = [...new Set(same.flatMap(({ starts }) => starts))].filter((at) => at !== known.starts.at(-1));
    all.set(key, [more.length === 0 ? known : { ...known, starts: known.starts.concat(more) }, ...same.slice(-1)]);
  }
  return all;
}

const inOrder = (a: Fact, b: Fact): number =>
  compareText(a.time, b.time) || compareText(a.recordId, b.recordId) || compareText(keyOf(a), keyOf(b));

const keyOf = memoised((fact: Fact): string => {
  const { id, kind, msp, name, address, fingerprint, pkiId, seat, listedAt, self, reporter } = fact;
  return JSON.stringify(
    [id, kind, msp, name, address, fingerprint, pkiId, seat, listedAt, self, reporter].map((part) => part ?? null),
  );
});

/**
 * Groups facts by node: first by certificate (ID, fingerprint, PKI-ID), then by name within a kind, then by address. Weaker identifiers
 * never join groups that stronger identifiers distinguish. Facts must be sorted (`factsOf`).
 */
export function groupFacts(facts: readonly Fact[]): Group[] {
  const parent = new Map<Group, Group>();
  const find = (group: Group): Group => {
    let root = group;
    for (let next = parent.get(root); next; next = parent.get(root)) {
      root = next;
    }
    if (root !== group) {
      parent.set(group, root);
    }
    return root;
  };
  const union = (a: Group, b: Group): Group => {
    const [one, other] = [find(a), find(b)];
    if (one === other) {
      return one;
    }
    const [into, from] = one.facts.length < other.facts.length ? [other, one] : [one, other];
    parent.set(from, into);
    for (const fact of from.facts) {
      into.facts.push(fact);
    }
    into.id ??= from.id;
    into.kind ??= from.kind;
    into.msp ??= from.msp;
    for (const self of from.selves) {
      into.selves.add(self);
    }
    return into;
  };
  const groups = facts.map<Group>((fact) => ({
    facts: [fact],
    id: fact.id,
    kind: fact.kind,
    msp: fact.msp,
    selves: new Set(fact.self === undefined ? [] : [fact.self]),
  }));

  const joinBy = (handle: (fact: Fact) => string | undefined, mayJoin: (a: Group, b: Group) => boolean) => {
    const first = new Map<string, Group[]>();
    facts.forEach((fact, at) => {
      const key = handle(fact);
      if (key === undefined) {
        return;
      }
      const candidates = first.get(key) ?? [];
      const match = candidates.find((candidate) => mayJoin(find(candidate), find(groups[at]!)));
      if (match) {
        union(match, groups[at]!);
      } else {
        candidates.push(groups[at]!);
      }
      first.set(key, candidates);
    });
  };
  joinBy(
    (fact) => fact.id,
    () => true,
  );
  joinBy((fact) => fact.fingerprint, sameCertificate);
  joinBy((fact) => fact.pkiId, sameCertificate);
  joinBy(
    ({ msp, name }) => (name === undefined || msp === undefined ? undefined : `${msp}/${bareName(name, msp)}`),
    fits,
  );
  joinNames(facts, groups, find, union);
  joinBy((fact) => fact.seat, fits);
  joinShortNames(groups, find, union);
  joinAddresses(facts, groups, find, union);
  return [...new Set(groups.map(find))].map((group) => {
    group.facts.sort(inOrder);
    return group;
  });
}

type Find = (group: Group) => Group;
type Union = (a: Group, b: Group) => Group;

const sameCertificate = (a: Group, b: Group) => a.id === undefined || b.id === undefined || a.id === b.id;

/** Whether two groups have no contradicting identifiers. */
function fits(a: Group, b: Group): boolean {
  return (
    sameCertificate(a, b) &&
    (a.kind === undefined || b.kind === undefined || a.kind === b.kind) &&
    (a.msp === undefined || b.msp === undefined || a.msp === b.msp)
  );
}

/** Joins a name without an MSP ID to the group with the same name and kind, unless several organisations have such a node. */
function joinNames(facts: readonly Fact[], groups: readonly Group[], find: Find, union: Union): void {
  const byName = new Map<string, Set<Group>>();
  facts.forEach((fact, at) => {
    if (fact.name === undefined) {
      return;
    }
    const set = byName.get(fact.name) ?? new Set();
    byName.set(fact.name, set.add(groups[at]!));
  });
  for (const [, members] of [...byName].toSorted(([a], [b]) => compareText(a, b))) {
    const roots = new Set([...members].map(find));
    for (const group of roots) {
      if (group.msp !== undefined || find(group) !== group) {
        continue;
      }
      const others = [...roots].filter((other) => find(other) === other && other !== group && fits(other, group));
      const organisations = new Set(others.map((other) => other.msp).filter((msp) => msp !== undefined));
      const kinds = new Set(others.map((other) => other.kind).filter((kind) => kind !== undefined));
      if (organisations.size > 1 || (group.kind === undefined && kinds.size > 1)) {
        continue;
      }
      for (const other of others) {
        if (fits(find(other), find(group))) {
          union(find(other), find(group));
        }
      }
    }
  }
}

/** Joins a stream, usually named after its file, to the only node whose name begins with the stream's name. */
function joinShortNames(groups: readonly Group[], find: Find, union: Union): void {
  const roots = [...new Set(groups.map(find))];
  const namesOf = (group: Group) => new Set(group.facts.map(({ name }) => name).filter((name) => name !== undefined));
  const named = roots.map((group) => [group, namesOf(group)] as const);
  for (const [group, names] of named) {
    const [name] = names;
    if (names.size !== 1 || name === undefined || !group.selves.has(name) || group.id !== undefined) {
      continue;
    }
    // Allow a bare `orderer1` as a short name, because orderers are numbered across the network, while each organisation has a `peer1`.
    const isNumbered = group.kind === 'orderer' && /^[^.]*\d$/.test(name);
    const longer = named.filter(
      ([other, all]) =>
        other !== group && [...all].some((one) => (isNumbered ? one.startsWith(`${name}.`) : isShortFor(name, one))),
    );
    const [only] = longer;
    if (
      longer.length === 1 &&
      only !== undefined &&
      fits(find(only[0]), find(group)) &&
      samePeer(only[0], group) &&
      !(isNumbered && isOtherOrderer(only[0], group))
    ) {
      union(find(only[0]), find(group));
    }
  }
}

/** `peer1.org1` for `peer1.org1.example.com`. `peer1` alone is ambiguous. */
export function isShortFor(short: string, name: string): boolean {
  return short.includes('.') && name.startsWith(`${short}.`);
}

const hasSeat = ({ facts }: Group) => facts.some(({ seat }) => seat !== undefined);

/** Whether `other` is a different orderer than `stream`. Two consenter IDs must differ, because equal ones were already merged. */
const isOtherOrderer = (other: Group, stream: Group): boolean =>
  other.selves.size > 0 ||
  (hasSeat(other) && hasSeat(stream)) ||
  other.facts.some(({ reporter }) => reporter !== undefined && stream.selves.has(reporter));

function samePeer(a: Group, b: Group): boolean {
  const ids = new Set(a.facts.map(({ pkiId }) => pkiId).filter((pkiId) => pkiId !== undefined));
  const others = b.facts.map(({ pkiId }) => pkiId).filter((pkiId) => pkiId !== undefined);
  return ids.size === 0 || others.length === 0 || others.some((pkiId) => ids.has(pkiId));
}

/** Joins groups by address. An address can change to another node over time. */
function joinAddresses(facts: readonly Fact[], groups: readonly Group[], find: Find, union: Union): void {
  const claims = new Map<string, Group[]>();
  facts.forEach((fact, at) => {
    if (fact.address === undefined) {
      return;
    }
    const list = claims.get(fact.address);
    if (list) {
      list.push(groups[at]!);
    } else {
      claims.set(fact.address, [groups[at]!]);
    }
  });
  for (const [, holders] of [...claims].toSorted(([a], [b]) => compareText(a, b))) {
    let holder: Group | undefined;
    for (const claimant of holders) {
      if (holder && fits(find(holder), find(claimant)) && oneSelf(find(holder), find(claimant))) {
        union(holder, claimant);
      } else {
        holder = claimant;
      }
    }
  }
}

/** Streams with different names belong to different nodes, unless a certificate has joined them. */
function oneSelf(a: Group, b: Group): boolean {
  if (a === b || a.selves.size === 0 || b.selves.size === 0) {
    return true;
  }
  return [...a.selves].some((self) => b.selves.has(self));
}
