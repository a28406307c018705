import { mspIdOf } from '#trace/organizationOf.ts';
import { type Register, type Registered, type RegisterItem, registerKey, type Removed } from './register.ts';
import type { Seen } from './seen.ts';

export interface Unregistered {
  readonly seen: Seen;
  /** The latest removal of the item; null if it was never registered. */
  readonly removed: Removed | null;
  /** Whether the item is a finding. While no item of its kind is registered, no item is unexpected. */
  readonly isUnexpected: boolean;
}

export interface RegisterComparison {
  /** `seen` is null if no record or block shows the item. */
  readonly registered: readonly { readonly item: Registered; readonly seen: Seen | null }[];
  readonly unregistered: readonly Unregistered[];
}

export function compareRegister({ registered, removed }: Register, seen: readonly Seen[]): RegisterComparison {
  const names = new ShortNames(registered, seen);
  const found = new Map<string, Seen>();
  const unregistered: Unregistered[] = [];
  const scopes = new Set([...registered.values()].map(scopeOf));
  for (const one of seen) {
    const key = names.registeredAs(one);
    if (key !== null) {
      found.set(key, merge(found.get(key), one));
      continue;
    }
    const removal = removed.get(registerKey(one)) ?? null;
    const isActive = removal?.wasExpected !== true || (one.lastSeenAt !== null && one.lastSeenAt > removal.at);
    unregistered.push({ seen: one, removed: removal, isUnexpected: isActive && scopes.has(scopeOf(one)) });
  }
  return {
    registered: Array.from(registered, ([key, item]) => ({ item, seen: found.get(key) ?? null })),
    unregistered,
  };
}

/** A function is compared only with the registered functions of the same chaincode. */
const scopeOf = ({ kind, name }: RegisterItem) => (kind === 'function' ? `function ${name.split('.', 1)[0]}` : kind);

const merge = (a: Seen | undefined, b: Seen): Seen =>
  a === undefined
    ? b
    : {
        ...a,
        transactions: a.transactions === null ? null : Math.max(a.transactions, b.transactions ?? 0),
        firstSeenAt: [a.firstSeenAt, b.firstSeenAt].filter((time) => time !== null).toSorted()[0] ?? null,
        lastSeenAt:
          [a.lastSeenAt, b.lastSeenAt]
            .filter((time) => time !== null)
            .toSorted()
            .at(-1) ?? null,
      };

/**
 * Finds the registered item that matches a seen item. Logs can shorten the names of nodes, such as `peer0` or `peer0.org1` for
 * `peer0.org1.example.com`, so a name without a certificate matches longer and shorter names of the same organisation.
 */
class ShortNames {
  readonly #registered: ReadonlyMap<string, Registered>;
  /** Registered identities by each prefix of their names. */
  readonly #byBeginning = new Map<string, string>();
  readonly #certified: ReadonlySet<string>;

  constructor(registered: ReadonlyMap<string, Registered>, seen: readonly Seen[]) {
    this.#registered = registered;
    this.#certified = new Set(seen.filter(({ isCertified }) => isCertified).map(registerKey));
    for (const [key, item] of registered) {
      for (const beginning of beginningsOf(item)) {
        this.#byBeginning.set(beginning, key);
      }
    }
  }

  registeredAs(seen: Seen): string | null {
    const key = registerKey(seen);
    if (this.#registered.has(key)) {
      return key;
    }
    if (seen.kind !== 'identity' || seen.role === 'client' || seen.role === 'admin') {
      return null;
    }
    const longer = seen.isCertified ? undefined : this.#byBeginning.get(key);
    const shorter = () => beginningsOf(seen).find((one) => this.#registered.has(one) && !this.#certified.has(one));
    return longer ?? shorter() ?? null;
  }
}

/** Keys of the names that an identity's name may have been shortened to, which are the leading labels of its host name. */
function beginningsOf({ kind, name }: RegisterItem): string[] {
  const msp = mspIdOf(name);
  if (kind !== 'identity' || msp === null) {
    return [];
  }
  const parts = name.slice(msp.length + 1).split('.');
  // A name with more than 20 labels is not a host name.
  return parts.length > 20
    ? []
    : parts.slice(1).map((_, n) => registerKey({ kind, name: `${msp}/${parts.slice(0, n + 1).join('.')}` }));
}
