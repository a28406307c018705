import { hash } from 'node:crypto';
import { VALIDATION_PARAMETER } from '#fabric/policy/applicationPolicy.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import type { Position } from '#trace/keys/keyHistory.ts';
import type { KeyInChannel } from '#trace/keys/keySet.ts';
import type { PolicyRule } from '#trace/record/recordedNetwork.ts';
import { ruleBytes } from './randomPolicies.ts';

/** What a transaction does with one key. */
export interface KeyOperation {
  readonly name: KeyInChannel;
  /** The version that it read. Null if the key did not exist. */
  readonly read?: Position | null;
  /** `empty` writes no bytes, which peers treat as a deletion. */
  readonly write?: 'value' | 'delete' | 'purge' | 'empty';
  readonly value?: Uint8Array;
  /** Go's chaincode library removes a policy with an `empty` entry. Metadata with `no entry` removes it too. */
  readonly policy?: PolicyRule | 'empty' | 'no entry';
}

export const idOfKey = ({ namespace, collection = '', key }: KeyInChannel): string =>
  `${namespace}/${collection}/${key}`;
export const isWrite = ({ write, policy }: KeyOperation): boolean => write !== undefined || policy !== undefined;
export const isDeletion = ({ write }: KeyOperation): boolean => write !== undefined && write !== 'value';

/** Encodes a `rwset.TxReadWriteSet`. */
export function encodeOperations(operations: readonly KeyOperation[]): Uint8Array {
  const set = new WireWriter();
  const sorted = operations.toSorted((a, b) => (idOfKey(a.name) < idOfKey(b.name) ? -1 : 1));
  for (const [namespace, all] of Map.groupBy(sorted, ({ name }) => name.namespace)) {
    const byCollection = Map.groupBy(all, ({ name }) => name.collection);
    set.message(2, (writer) => {
      writer.string(1, namespace).bytes(2, encodeKeys(byCollection.get(undefined) ?? [], false));
      for (const [collection, some] of byCollection) {
        if (collection !== undefined) {
          const privateHash = some.some(({ write }) => write) ? hash('sha256', collection, 'buffer') : Buffer.of();
          writer.message(3, (one) => one.string(1, collection).bytes(2, encodeKeys(some, true)).bytes(3, privateHash));
        }
      }
    });
  }
  return set.finish();
}

/** Encodes a `kvrwset.KVRWSet` or a `kvrwset.HashedRWSet`, which differ only in the numbers of their fields. */
function encodeKeys(operations: readonly KeyOperation[], isPrivate: boolean): Uint8Array {
  const set = new WireWriter();
  const [writes, metadataWrites] = isPrivate ? [2, 3] : [3, 4];
  for (const { name, read, write, value = Buffer.from('v'), policy } of operations) {
    const key = Buffer.from(name.key, isPrivate ? 'hex' : 'utf8');
    if (read !== undefined) {
      set.message(1, (one) => {
        one.bytes(1, key);
        return read && one.message(2, (version) => version.number(1, read.block).number(2, read.index));
      });
    }
    if (write !== undefined) {
      const isDelete = write === 'delete' || write === 'purge';
      const plain = write === 'value' ? value : Buffer.of();
      const bytes = isPrivate && !isDelete ? hash('sha256', plain, 'buffer') : plain;
      set.message(writes, (one) =>
        one
          .bytes(1, key)
          .bool(2, isDelete)
          .bytes(3, bytes)
          .bool(4, write === 'purge'),
      );
    }
    if (policy !== undefined) {
      const bytes = typeof policy === 'string' ? Buffer.of() : ruleBytes(policy);
      set.message(metadataWrites, (one) => {
        one.bytes(1, key);
        return (
          policy === 'no entry' || one.message(2, (entry) => entry.string(1, VALIDATION_PARAMETER).bytes(2, bytes))
        );
      });
    }
  }
  return set.finish();
}
