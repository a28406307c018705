import type { Certificate } from '#trace/topology/certificates.ts';
import { mspIdOf, unnamedClient } from '#trace/organizationOf.ts';
import type { Activity } from '#trace/statistics.ts';
import type { ChannelHistory, NodeSummary } from '#trace/topology/summaries.ts';
import type { RegisterItem } from './register.ts';

/** An item that could be registered and that appears in records or blocks. */
export interface Seen extends RegisterItem {
  /** The role of an identity, if it is known. */
  readonly role: Certificate['role'] | null;
  /** Whether a certificate proves the name. Names in logs can be shortened. */
  readonly isCertified: boolean;
  /** Null for organisations, which take part through their identities. */
  readonly transactions: number | null;
  readonly firstSeenAt: string | null;
  readonly lastSeenAt: string | null;
}

export interface SeenEvidence {
  readonly activity: Activity;
  readonly certificates: readonly Certificate[];
  readonly nodes: readonly NodeSummary[];
  readonly channels: readonly (ChannelHistory | null)[];
}

export interface AllSeen {
  readonly items: readonly Seen[];
  /** Number of participants of which only an address, an organisation or a part of the name is known. */
  readonly unidentified: number;
}

/** These chaincodes are part of Fabric. */
const SYSTEM_CHAINCODES = new Set(['_lifecycle', 'cscc', 'escc', 'lscc', 'qscc', 'vscc']);

export function allSeen({ activity, certificates, nodes, channels }: SeenEvidence): AllSeen {
  const seen = new SeenItems();
  for (const { identity, role, msp, seenAt } of certificates) {
    if (msp !== '') {
      seen.add({ kind: 'organization', name: msp }, { times: [seenAt] });
    }
    if (identity !== null) {
      seen.add({ kind: 'identity', name: identity }, { role, isCertified: true, times: [seenAt] });
    }
  }
  const unidentified = new Set<string>();
  const addParticipant = (id: string, more: Partial<Sighting> & Pick<Sighting, 'times'>) => {
    const msp = mspIdOf(id);
    if (msp !== null) {
      seen.add({ kind: 'organization', name: msp }, { times: more.times });
    }
    if (seen.has({ kind: 'identity', name: id }) || isName(id, msp)) {
      seen.add({ kind: 'identity', name: id }, more);
    } else {
      unidentified.add(id);
    }
  };
  for (const { id, kind, firstSeenAt, lastSeenAt } of nodes) {
    addParticipant(id, { role: kind === 'orderer' ? 'orderer' : 'peer', times: [firstSeenAt, lastSeenAt] });
  }
  const joined = joinedAt(nodes, certificates);
  for (const { id, count, firstAt, lastAt } of activity.participants) {
    const since = joined.get(id);
    addParticipant(id, { transactions: count, times: [firstAt, lastAt].map((at) => later(at, since)) });
  }
  for (const { chaincode, function: name, count, firstAt, lastAt } of activity.functions) {
    if (!SYSTEM_CHAINCODES.has(chaincode)) {
      const sighting = { transactions: count, times: [firstAt, lastAt] };
      seen.add({ kind: 'chaincode', name: chaincode }, sighting);
      if (name !== null) {
        seen.add({ kind: 'function', name: `${chaincode}.${name}` }, sighting);
      }
    }
  }
  for (const { at, value } of channels.flatMap((history) => history?.definitions ?? [])) {
    if (!SYSTEM_CHAINCODES.has(value.name)) {
      seen.add({ kind: 'chaincode', name: value.name }, { times: [at] });
    }
  }
  return { items: seen.all(), unidentified: unidentified.size };
}

/**
 * Returns when each node with its own records first took part, by ID. A node that joins a channel commits all earlier blocks, so it also
 * belongs to transactions from before it existed.
 */
function joinedAt(nodes: readonly NodeSummary[], certificates: readonly Certificate[]): ReadonlyMap<string, string> {
  const joined = new Map(nodes.flatMap(({ id, firstSeenAt }) => (firstSeenAt === null ? [] : [[id, firstSeenAt]])));
  for (const { identity, seenAt } of certificates) {
    const known = joined.get(identity ?? '');
    if (identity !== null && known !== undefined && seenAt < known) {
      joined.set(identity, seenAt);
    }
  }
  return joined;
}

const later = (time: string | null, since: string | undefined) =>
  time !== null && since !== undefined && time < since ? since : time;

/** Whether an ID ends with a name, not with an address or a hash, and not with the word for clients that logs do not name. */
function isName(id: string, msp: string | null): boolean {
  if (msp === null || id === unnamedClient(msp)) {
    return false;
  }
  return !/^(?:.*:\d+|\d+(?:\.\d+){3}|(?:pki-id|certificate) [0-9a-f]{16}|peer|orderer)$/s.test(
    id.slice(msp.length + 1),
  );
}

interface Sighting {
  readonly role?: Seen['role'];
  readonly isCertified?: boolean;
  readonly transactions?: number;
  readonly times: readonly (string | null)[];
}

class SeenItems {
  readonly #items = new Map<string, Seen>();

  has({ kind, name }: RegisterItem): boolean {
    return this.#items.has(`${kind} ${name}`);
  }

  add({ kind, name }: RegisterItem, { role, isCertified = false, transactions = 0, times }: Sighting): void {
    const known = this.#items.get(`${kind} ${name}`);
    const sorted = [known?.firstSeenAt, known?.lastSeenAt, ...times]
      .filter((time) => typeof time === 'string')
      .toSorted();
    this.#items.set(`${kind} ${name}`, {
      kind,
      name,
      role: known?.role ?? role ?? null,
      isCertified: isCertified || known?.isCertified === true,
      transactions: kind === 'organization' ? null : (known?.transactions ?? 0) + transactions,
      firstSeenAt: sorted[0] ?? null,
      lastSeenAt: sorted.at(-1) ?? null,
    });
  }

  all(): Seen[] {
    return [...this.#items.values()];
  }
}
