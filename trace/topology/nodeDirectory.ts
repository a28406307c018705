import { countUntil } from '#base/countUntil.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { sharedLength } from '#base/sharedLength.ts';
import { compareText } from '#base/compareText.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import {
  type Identity,
  identityId,
  type PartialIdentity,
  type ParticipantKind,
  unknownName,
} from '../record/identity.ts';
import type { StoredRecord } from '../record/record.ts';
import { hostName, normaliseAddress, overrideOf } from './address.ts';
import type { AddressTime } from './summaries.ts';
import type { NetworkNode } from './network.ts';
import type { IdentifiedNodes } from './identifyNodes.ts';
import { bareName, isShortFor, type Group, mspOf } from './nodeGroups.ts';
import type { SharedNames } from './sharedNames.ts';

const KINDS_BY_NAME: readonly ParticipantKind[] = ['peer', 'orderer'];

/** Looks up nodes by name, address, PKI-ID and fingerprint. */
export class NodeDirectory {
  readonly nodes: readonly NetworkNode[];
  readonly hasSharedNames: boolean;
  readonly certified: readonly PartialIdentity[];
  readonly #shared: SharedNames;
  readonly #unassigned: ReadonlySet<string>;
  readonly #logs: ReadonlySet<string | undefined>;
  readonly #byId = new Map<string, NetworkNode>();
  readonly #byFingerprint = new Map<string, NetworkNode>();
  readonly #byPkiId = new Map<string, NetworkNode>();
  readonly #bySeat = new Map<string, NetworkNode>();
  readonly #byAddress = new Map<string, NetworkNode>();
  readonly #byName = new Map<ParticipantKind, Map<string, NetworkNode[]>>();
  readonly #longer = new BoundedMap<string, readonly NetworkNode[]>(10_000);
  /** Cached results for frozen objects, which a store shares between its records. */
  readonly #resolved = new WeakMap<PartialIdentity, Identity>();
  /** Cached results by address. Limited, because clients use many ephemeral ports. */
  readonly #addressCache = new BoundedMap<string, NetworkNode | null>(10_000);
  /** Maps an overriding address to the orderer's address in the channel; null if it serves several orderers, like a load balancer. */
  readonly #overridden = new Map<string, string | null>();

  constructor({ groups, shared, unassigned, certified }: IdentifiedNodes, records: readonly StoredRecord[]) {
    this.#logs = new Set(groups.flatMap(({ selves }) => [...selves]));
    this.#shared = shared;
    this.#unassigned = unassigned;
    this.certified = certified;
    this.hasSharedNames = shared.names.length + unassigned.size > 0;
    for (const { to, from } of records.flatMap(({ record }) => overrideOf(record.ftl.sender?.address) ?? [])) {
      this.#overridden.set(to, this.#overridden.has(to) && this.#overridden.get(to) !== from ? null : from);
    }
    const addressTimes = new Map<string, string>();
    const nodes = groups.map(nodeOf);
    for (const [at, group] of groups.entries()) {
      const node = withOwnId(nodes[at]!, nodes);
      if (this.#byId.has(node.id)) {
        continue;
      }
      this.#byId.set(node.id, node);
      for (const { fingerprint, pkiId, address, time, seat } of group.facts) {
        if (seat !== undefined) {
          this.#bySeat.set(seat, node);
        }
        if (fingerprint !== undefined) {
          this.#byFingerprint.set(fingerprint, node);
        }
        if (pkiId !== undefined) {
          this.#byPkiId.set(pkiId, node);
        }
        if (address !== undefined && (addressTimes.get(address) ?? '') <= time) {
          addressTimes.set(address, time);
          this.#byAddress.set(address, node);
        }
      }
      const names = this.#byName.get(node.kind) ?? new Map<string, NetworkNode[]>();
      this.#byName.set(node.kind, names);
      for (const name of node.names) {
        names.set(name, [...(names.get(name) ?? []), node]);
      }
    }
    this.nodes = [...this.#byId.values()].toSorted((a, b) => compareText(a.id, b.id));
  }

  known(id: string): NetworkNode | undefined {
    return this.#byId.get(id);
  }

  resolve(partial: PartialIdentity): Identity {
    let identity = this.#resolved.get(partial);
    if (identity === undefined) {
      identity =
        this.#withoutName(partial) ?? this.#behindOverride(partial) ?? this.#find(partial) ?? unknownIdentity(partial);
      if (Object.isFrozen(partial)) {
        this.#resolved.set(partial, identity);
      }
    }
    return identity;
  }

  /** Implements `Network.handles`. */
  handles(): ReadonlyMap<string, string> {
    const meanings = new Map<string, string>();
    const add = (handle: string, meaning: string) => meanings.set(handle, `${meanings.get(handle) ?? ''}\n${meaning}`);
    for (const node of this.nodes) {
      add(withoutMsp(node.id), `ID of ${essenceOf(node)}`);
      for (const name of node.names) {
        const labels = name.split('.');
        for (let count = Math.min(2, labels.length); count <= labels.length; count++) {
          add(labels.slice(0, count).join('.'), `name ${name} of ${essenceOf(node)}`);
        }
      }
    }
    for (const index of [this.#byFingerprint, this.#byPkiId, this.#bySeat, this.#byAddress]) {
      index.forEach((node, handle) => add(handle, essenceOf(node)));
    }
    [...this.#shared.names, ...this.#unassigned].forEach((handle) => add(handle, 'ambiguous'));
    for (const [to, from] of this.#overridden) {
      const behind = from === null ? [] : handlesOf({ address: from }).map((handle) => meanings.get(handle));
      add(normaliseAddress(to) ?? to, `override of ${from} ${behind.join()}`);
    }
    return meanings;
  }

  /** Resolves a participant whose name does not identify a single node; undefined for all other participants. */
  #withoutName(partial: PartialIdentity): Identity | undefined {
    const { id, name, ...rest } = partial;
    const { fingerprint, address } = rest;
    const shared = this.#shared.of(partial);
    if (shared === undefined && !this.#unassigned.has(fingerprint ?? '')) {
      return undefined;
    }
    const own = { ...rest, kind: rest.kind ?? shared?.kind ?? 'peer', msp: rest.msp ?? mspOf(id) };
    // Look up the shared name itself only if a log has it and the record gives neither a certificate nor an address.
    const isLog = this.#logs.has(name ?? shared?.name) && (fingerprint ?? address) === undefined;
    const node = this.#find(isLog ? partial : own);
    // Name an unknown node by its address only if that has a host name. A caller's address is an IP address with an ephemeral port.
    const hasHost = address !== undefined && hostName(address) !== null;
    return node ?? unknownIdentity(hasHost ? own : { ...own, name: unknownName(own.kind, fingerprint) });
  }

  /** Resolves an overriding address: to a known orderer at that address, or else to the orderer that the channel names. */
  #behindOverride(partial: PartialIdentity): Identity | undefined {
    const { address = '' } = partial;
    const { to, from } = overrideOf(address) ?? { to: address, from: this.#overridden.get(address) };
    if (from == null) {
      return undefined;
    }
    const configured = { ...partial, address: this.#overridden.get(to) === null ? to : from };
    return this.#find({ ...partial, address: to }) ?? this.#find(configured) ?? unknownIdentity(configured);
  }

  #find(partial: PartialIdentity): Identity | undefined {
    const { id, fingerprint, pki_id: pkiId, name, address, seat } = partial;
    if (id !== undefined) {
      // Also try the ID as a name, because until its certificate is known a node's ID is made of the name of its log.
      const former = { kind: partial.kind, msp: mspOf(id) };
      return (
        this.#byId.get(id) ??
        (fingerprint === undefined && former.kind && former.msp ? this.#named(withoutMsp(id), former) : undefined)
      );
    }
    if (seat !== undefined) {
      return this.#bySeat.get(seat);
    }
    if (fingerprint !== undefined) {
      const node = this.#byFingerprint.get(fingerprint);
      if (node) {
        return node;
      }
    }
    if (pkiId !== undefined) {
      const node = this.#byPkiId.get(pkiId);
      if (node) {
        return node;
      }
    }
    if (name !== undefined) {
      const node = this.#named(name, partial);
      if (node) {
        return node;
      }
    }
    if (address === undefined) {
      return undefined;
    }
    const node = this.#at(address);
    return node && fitsNode(node, partial) ? node : this.#hosted(address, partial);
  }

  #named(name: string, partial: PartialIdentity): NetworkNode | undefined {
    for (const kind of partial.kind === undefined ? KINDS_BY_NAME : [partial.kind]) {
      const nodes = this.#byName.get(kind)?.get(name) ?? this.#longerNamed(kind, name);
      if (!nodes) {
        continue;
      }
      if (nodes.length === 1) {
        return fitsNode(nodes[0]!, partial) ? nodes[0] : undefined;
      }
      const ofMsp = nodes.filter((node) => node.msp === partial.msp);
      return partial.msp !== undefined && ofMsp.length === 1 ? ofMsp[0] : undefined;
    }
    return undefined;
  }

  /** Resolves a shortened name, which may be all that is known of a stream. */
  #longerNamed(kind: ParticipantKind, name: string): readonly NetworkNode[] | undefined {
    const key = `${kind}/${name}`;
    const found = getOrMake(this.#longer, key, () =>
      this.nodes.filter((node) => node.kind === kind && node.names.some((one) => isShortFor(name, one))),
    );
    return found.length === 1 ? found : undefined;
  }

  #at(address: string): NetworkNode | null {
    return getOrMake(this.#addressCache, address, () => {
      const normal = normaliseAddress(address);
      return (normal === null ? undefined : this.#byAddress.get(normal)) ?? null;
    });
  }

  /** Resolves a node by its host name, which its TLS certificate must contain. */
  #hosted(address: string, partial: PartialIdentity): NetworkNode | undefined {
    const normal = normaliseAddress(address);
    const host = normal === null ? null : hostName(normal);
    return host === null ? undefined : this.#named(host, partial);
  }
}

const withoutMsp = (id: string): string => id.slice(id.indexOf('/') + 1);

/** Summaries show neither certificates nor addresses. They only depend on whether a node has any (`mayBeOne`). */
const essenceOf = ({ id, kind, msp, fingerprint, addresses }: NetworkNode): string =>
  `${id} ${kind} ${msp} ${fingerprint !== undefined} ${addresses.length > 0}`;

/** All names, addresses and other identifiers under which a directory may look for a participant. */
export function handlesOf(partial: PartialIdentity): string[] {
  const { id, seat, fingerprint, pki_id: pkiId, name, address } = partial;
  if (id !== undefined) {
    return [withoutMsp(id), fingerprint, pkiId].filter((one) => one !== undefined);
  }
  const addresses = address === undefined ? [] : Object.values(overrideOf(address) ?? { address });
  const places = addresses.flatMap((one) => {
    const normal = normaliseAddress(one);
    return normal === null ? [one] : [normal, hostName(normal)];
  });
  return [withoutMsp(unknownIdentity(partial).id), seat, fingerprint, pkiId, name, ...places].filter(
    (one) => one != null,
  );
}

/** Gives an unnamed node its whole address as its ID if another node has the same ID, because they may differ only in their ports. */
function withOwnId(node: NetworkNode, all: readonly NetworkNode[]): NetworkNode {
  const { id, msp, names, address } = node;
  const isTaken = names.length === 0 && address !== undefined && all.some((one) => one !== node && one.id === id);
  return isTaken ? { ...node, id: msp === null ? address : identityId(msp, address) } : node;
}

function fitsNode(node: Identity, partial: PartialIdentity): boolean {
  return (
    (partial.kind === undefined || partial.kind === node.kind) &&
    (partial.msp === undefined || node.msp === null || partial.msp === node.msp)
  );
}

function nodeOf(group: Group): NetworkNode {
  const { facts } = group;
  const latest = <T>(pick: (fact: Group['facts'][number]) => T | undefined): T | undefined =>
    facts.map(pick).findLast((value) => value !== undefined);
  const all = (pick: (fact: Group['facts'][number]) => string | undefined) =>
    [...new Set(facts.map(pick).filter((value) => value !== undefined))].toSorted(compareText);
  // Prefer the name in the channel configuration, which is from the consenter's certificate. A stream's name may be from its file.
  const named = facts.findLast((fact) => fact.seat !== undefined && fact.self === undefined)?.name;
  const given = named ?? latest((fact) => fact.self) ?? latest((fact) => fact.name);
  const name = given === undefined ? undefined : (latest((fact) => longerName(given, fact.name)) ?? given);
  const address = latest((fact) => fact.address);
  const fingerprint = latest((fact) => fact.fingerprint);
  const pkiId = latest((fact) => fact.pkiId);
  const partial = {
    ...(group.id !== undefined && { id: group.id }),
    ...(group.msp !== undefined && { msp: group.msp }),
    ...(name !== undefined && { name }),
    ...(address !== undefined && { address }),
    ...(fingerprint !== undefined && { fingerprint }),
    ...(pkiId !== undefined && { pki_id: pkiId }),
    kind: group.kind ?? 'peer',
  };
  return {
    ...unknownIdentity(partial),
    names: all((fact) => fact.name),
    addresses: all((fact) => fact.address),
    addressTimes: timesOfAddresses(facts),
    pkiId: pkiId ?? null,
    starts: facts.map(({ starts }) => starts).reduce(union),
  };
}

/** Merges two ascending lists without duplicates. They are usually almost equal, because a start is usually in several lists. */
function union(a: readonly string[], b: readonly string[]): readonly string[] {
  const rest = b.slice(sharedLength(a, b));
  if (rest.length === 0) {
    return a;
  }
  const kept = countUntil(a, (at) => at < rest[0]!);
  return a.slice(0, kept).concat(kept === a.length ? rest : [...new Set(a.slice(kept).concat(rest))].toSorted());
}

/** Facts are sorted by time. */
function timesOfAddresses(facts: Group['facts']): readonly AddressTime[] {
  const byAddress = Map.groupBy(
    facts.filter(({ address }) => address !== undefined),
    ({ address }) => address!,
  );
  return [...byAddress].map(([address, own]) => ({
    address,
    firstSeenAt: own[0]!.time,
    lastSeenAt: own.at(-1)!.time,
  }));
}

function longerName(short: string, name: string | undefined): string | undefined {
  return name !== undefined && isShortFor(short, name) ? name : undefined;
}

/** Creates an identity for an unknown participant from the given data. */
export function unknownIdentity(partial: PartialIdentity): Identity {
  const { address, fingerprint } = partial;
  const kind = partial.kind ?? 'client';
  const id = partial.id ?? fallbackId(partial, kind);
  const slash = partial.id?.indexOf('/') ?? -1;
  const msp = partial.msp ?? (slash > 0 ? partial.id!.slice(0, slash) : null);
  if (address === undefined && fingerprint === undefined) {
    return { id, kind, msp };
  }
  return {
    id,
    kind,
    msp,
    ...(address !== undefined && { address }),
    ...(fingerprint !== undefined && { fingerprint }),
  };
}

/** Uses the best available identifier. A host name usually equals the common name of the node's certificate. */
function fallbackId(partial: PartialIdentity, kind: ParticipantKind): string {
  const { msp, name, address, pki_id: pkiId, fingerprint, seat } = partial;
  const normal = address === undefined ? null : (normaliseAddress(address) ?? address);
  const handle =
    (name === undefined ? undefined : bareName(name, msp)) ??
    (normal === null ? undefined : (hostName(normal) ?? normal)) ??
    (pkiId === undefined ? undefined : `pki-id ${pkiId.slice(0, 16)}`) ??
    (fingerprint === undefined ? undefined : `certificate ${fingerprint.slice(0, 16)}`) ??
    (seat === undefined ? undefined : `consensus node ${seat.slice(seat.lastIndexOf('/') + 1)}`) ??
    kind;
  return msp === undefined ? handle : `${msp}/${handle}`;
}
