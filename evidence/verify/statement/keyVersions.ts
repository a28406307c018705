import { printable } from '#collector/blocks/printable.ts';
import type { NamespaceView, VersionView } from '#fabric/protos/readWriteSetView.ts';
import type { ChangedKey } from '#ledger/assets/applyMapping.ts';
import type { LedgerPosition } from '#ledger/assets/assetReader.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import type { ContentValue, WrittenValue } from '#trace/record/contents.ts';
import { LIMITS } from '../../format.ts';

/** What an entry needs besides its texts. */
const ENTRY_BYTES = 300;

const bytesOf = (key: string, value: ContentValue | null) => ENTRY_BYTES + 2 * (key.length + (value?.text.length ?? 0));

/** A write, with what the file shows about the value that it replaced. */
export interface Replacement extends ChangedKey {
  /**
   * - `read`: the transaction read the version that `writtenIn` has, or found that the key did not exist;
   * - `absent`: it read a version that the file does not have;
   * - `blind`: it did not read the key;
   * - `overwritten`: it did not read the key, and the file has an earlier version with a holding, which need not be the last;
   * - `stale`: it read a version that another valid transaction in the file had replaced, so one of them is invalid.
   */
  readonly basis: 'read' | 'absent' | 'blind' | 'overwritten' | 'stale';
  /** For a key that was not read: its last value in the file, or null. */
  readonly presumed?: ContentValue | null;
  /** The block of the earlier value, if there is one. */
  readonly writtenIn?: number | undefined;
}

/** The last values that the valid transactions in a file wrote to the keys of a chaincode. Transactions must come in the ledger's order. */
export class KeyVersions {
  readonly #last = new Map<string, LedgerPosition & { readonly value: ContentValue | null }>();
  readonly #holds: (key: string, value: ContentValue | null) => boolean;
  #bytes = 0;
  /** False once there was no room for a value that the exporter names. */
  hasAllNeeded = true;

  /** @param holds whether a value may say that somebody holds something */
  constructor(holds: (key: string, value: ContentValue | null) => boolean) {
    this.#holds = holds;
  }

  /** Validation guarantees that the version that a valid transaction read was the last one. Nothing else proves an earlier value. */
  replacements(txId: string, writes: readonly WrittenValue[], set: NamespaceView | null): Replacement[] {
    const reads = [...(set?.reads ?? []), ...(set?.rangeQueries ?? []).flatMap((query) => query.reads)];
    const versions = new Map(reads.map(({ key, version }) => [printable(key), version]));
    return writes.map(({ key, value }) => ({ key, value, ...this.#earlier(txId, key, versions.get(key)) }));
  }

  /** @param isNeeded whether the exporter names the transaction. Other transactions get only half of the memory */
  add(position: LedgerPosition, writes: readonly WrittenValue[], isNeeded: boolean): void {
    for (const { key, value } of writes) {
      const last = this.#last.get(key);
      const bytes = this.#bytes + bytesOf(key, value) - (last === undefined ? 0 : bytesOf(key, last.value));
      if (bytes <= LIMITS.versionBytes / (isNeeded ? 1 : 2)) {
        this.#last.set(key, { ...position, value });
        this.#bytes = bytes;
      } else if (isNeeded) {
        this.hasAllNeeded = false;
      }
    }
  }

  #earlier(txId: string, key: string, read: VersionView | null | undefined): Omit<Replacement, 'key' | 'value'> {
    const last = this.#last.get(key);
    // Several keys can have the same beginning.
    if (isCutKey(key)) {
      return { basis: 'overwritten' };
    }
    if (read === undefined && last !== undefined) {
      return { basis: this.#holds(key, last.value) ? 'overwritten' : 'blind', presumed: last.value };
    }
    if (!read) {
      // A key that is named after its transaction, as coins are, did not exist before it.
      return read === null || key.includes(txId) ? { basis: 'read', before: null } : { basis: 'blind', presumed: null };
    }
    const order = last === undefined ? -1 : last.block - read.block || last.txIndex - read.tx;
    return order === 0
      ? { basis: 'read', before: last!.value, writtenIn: last!.block }
      : { basis: order > 0 ? 'stale' : 'absent' };
  }
}
