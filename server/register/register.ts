import type { Decided, JournalEntry } from '#store/journal.ts';
import type { Projection } from '../journal/journal.ts';

/** The kinds of items that can be registered as expected. */
export const REGISTER_KINDS = ['organization', 'identity', 'chaincode', 'function'] as const;
export type RegisterKind = (typeof REGISTER_KINDS)[number];

export interface RegisterItem {
  readonly kind: RegisterKind;
  /** MSP ID, identity ID, name of a chaincode, or `chaincode.function`. */
  readonly name: string;
}

export interface Registered extends RegisterItem, Decided {
  readonly note: string | null;
}

export interface Removed extends RegisterItem, Decided {
  readonly reason: string;
  /** Whether the item was expected until the removal, so that only its later activity is a finding. */
  readonly wasExpected: boolean;
}

/** An addition or removal of several items at once. */
export interface RegisterChange extends Decided {
  readonly change: 'added' | 'removed';
  readonly items: readonly RegisterItem[];
  /** The note of an addition, or the reason of a removal. */
  readonly note: string | null;
}

export interface Register {
  /** By `registerKey`, in the order of their registration. */
  readonly registered: Map<string, Registered>;
  /** Items that were removed and not registered again. */
  readonly removed: Map<string, Removed>;
  /** Oldest first. */
  readonly changes: RegisterChange[];
}

export const registerKey = ({ kind, name }: RegisterItem): string => `${kind} ${name}`;

export const ADDED = 'register.added';
export const REMOVED = 'register.removed';
/** The journal's subject of all changes of the register. */
export const REGISTER_SUBJECT = 'register';

/** Content of `ADDED`, whose items may have notes of their own, and of `REMOVED`. */
export interface ChangeContent extends Record<string, unknown> {
  readonly items: readonly (RegisterItem & { readonly note?: string })[];
  readonly note?: string;
  readonly wasExpected?: boolean;
}

/** The register is derived from the journal, so it also shows who changed it, when and why. */
export const REGISTER: Projection<Register> = {
  isPerViewer: true,
  begin: () => ({ registered: new Map(), removed: new Map(), changes: [] }),
  apply({ registered, removed, changes }, entry: JournalEntry) {
    if (entry.kind !== ADDED && entry.kind !== REMOVED) {
      return;
    }
    const { items, note = null, wasExpected = false } = entry.content as ChangeContent;
    const { at, by, verified } = entry;
    changes.push({ at, by, verified, change: entry.kind === ADDED ? 'added' : 'removed', items, note });
    for (const { kind, name, note: own } of items) {
      const key = registerKey({ kind, name });
      if (entry.kind === ADDED) {
        removed.delete(key);
        registered.set(key, { kind, name, at, by, verified, note: own ?? note });
      } else {
        registered.delete(key);
        removed.set(key, { kind, name, at, by, verified, reason: note ?? '', wasExpected });
      }
    }
  },
};
