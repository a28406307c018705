import type { Position } from '#trace/keys/keyHistory.ts';
import type { KeyInChannel } from '#trace/keys/keySet.ts';
import type { PolicyRule } from '#trace/record/recordedNetwork.ts';
import { COLLECTIONS } from './definitions.ts';
import { idOfKey, isDeletion, isWrite, type KeyOperation } from './keyOperations.ts';

export interface KeyState {
  readonly name: KeyInChannel;
  readonly version: Position;
  readonly policy: { readonly rule: PolicyRule; readonly setBy: Position } | null;
}

/**
 * The keys' versions and policies after the transactions that a Go peer found valid. The peer's snapshots confirm both. The model adds which
 * transaction set a policy, which no peer stores.
 */
export class LedgerModel {
  readonly keys = new Map<string, KeyState>();
  /** How each key that does not exist ended, and whether it had a policy then. */
  readonly endings = new Map<string, string>();

  get(name: KeyInChannel): KeyState | undefined {
    return this.keys.get(idOfKey(name));
  }

  apply(operations: readonly KeyOperation[], version: Position): void {
    for (const operation of operations.filter(isWrite)) {
      const { name, write, policy } = operation;
      const before = this.get(name);
      if (isDeletion(operation)) {
        this.#end(name, write!);
      } else if (write !== undefined || before !== undefined) {
        const own = typeof policy === 'object' ? { rule: policy, setBy: version } : null;
        this.keys.set(idOfKey(name), { name, version, policy: policy === undefined ? (before?.policy ?? null) : own });
        this.endings.delete(idOfKey(name));
      }
    }
  }

  /** Private data expires after the transactions of the block, so they still find its policy. */
  expire(block: number): void {
    for (const { name, version } of this.keys.values()) {
      const blockToLive = COLLECTIONS[name.collection ?? ''] ?? 0;
      if (blockToLive > 0 && version.block + blockToLive < block) {
        this.#end(name, 'expiry');
      }
    }
  }

  #end(name: KeyInChannel, how: string): void {
    if (this.get(name)?.policy) {
      this.endings.set(idOfKey(name), how);
    }
    this.keys.delete(idOfKey(name));
  }
}
