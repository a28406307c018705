import { hex, sameBytes } from '#base/bytes.ts';
import type { NamespaceView, RangeQueryView } from '#fabric/protos/readWriteSetView.ts';
import type { ChaincodeResult } from '#node/chaincode/chaincodeSupport.ts';
import { deletes } from '#fabric/protos/deletions.ts';

export type Accesses = Pick<NamespaceView, 'reads' | 'writes' | 'rangeQueries' | 'metadataUpdates'>;

/** The result that an endorser would sign, or the reason why endorsement fails. */
export type Outcome = ((ChaincodeResult & { readonly failure: null }) | { readonly failure: string }) & {
  readonly accesses: ReadonlyMap<string, Accesses>;
};

export type Part = 'failure' | 'write' | 'policy' | 'return' | 'event' | 'event_name' | 'status' | 'read' | 'range';

/** One part of an outcome, such as a write. */
interface Item {
  readonly part: Part;
  readonly chaincode?: string;
  readonly key?: string;
  /** Null for a delete. */
  readonly bytes: Uint8Array | null;
}

/** A side is undefined if that outcome does not have the item. */
export interface Mismatch extends Omit<Item, 'bytes'> {
  readonly before: Uint8Array | null | undefined;
  readonly after: Uint8Array | null | undefined;
}

const NOTHING = new Uint8Array(0);

/** Empty if they are equal. After a failure, nothing else is compared. */
export function mismatches(before: Outcome, after: Outcome): Mismatch[] {
  if (before.failure !== null || after.failure !== null) {
    const [one, other] = [before, after].map(({ failure }) => (failure === null ? undefined : Buffer.from(failure)));
    return before.failure === after.failure ? [] : [{ part: 'failure', before: one, after: other }];
  }
  const [old, now] = [itemsOf(before), itemsOf(after)];
  const found: Mismatch[] = [];
  for (const id of new Set([...now.keys(), ...old.keys()])) {
    const [one, other] = [old.get(id)?.bytes, now.get(id)?.bytes];
    if (one && other ? !sameBytes(one, other) : one !== other) {
      const { bytes: _bytes, ...item } = (now.get(id) ?? old.get(id))!;
      found.push({ ...item, before: one, after: other });
    }
  }
  return found;
}

/** Returns all arguments and values of an outcome, because they must be masked together. */
export function bytesOf(outcome: Outcome): Uint8Array[] {
  return [...itemsOf(outcome).values()].flatMap(({ bytes }) => bytes ?? []);
}

function itemsOf(outcome: Outcome): ReadonlyMap<string, Item> {
  const items: Item[] = [];
  for (const [chaincode, { writes, metadataUpdates, reads, rangeQueries }] of outcome.accesses) {
    for (const write of writes) {
      items.push({ part: 'write', chaincode, key: write.key, bytes: deletes(write) ? null : write.value });
    }
    for (const { key, entries } of metadataUpdates) {
      const bytes = Buffer.concat(entries.map(({ value }) => value));
      items.push({ part: 'policy', chaincode, key, bytes: bytes.length === 0 ? null : bytes });
    }
    // Only the keys of reads are compared, because their versions come from the block.
    for (const { key } of reads) {
      items.push({ part: 'read', chaincode, key, bytes: NOTHING });
    }
    for (const query of rangeQueries) {
      items.push({ part: 'range', chaincode, key: `${query.startKey}…${query.endKey}`, bytes: resultsOf(query) });
    }
  }
  if (outcome.failure === null) {
    const { response, event } = outcome;
    items.push(
      { part: 'return', bytes: response.payload },
      { part: 'status', bytes: Buffer.from(`${response.status} ${response.message}`.trim()) },
    );
    if (event !== null) {
      items.push({ part: 'event_name', bytes: Buffer.from(event.eventName) }, { part: 'event', bytes: event.payload });
    }
  }
  return new Map(items.map((item) => [`${item.part} ${item.chaincode} ${item.key}`, item]));
}

function resultsOf({ exhausted, reads, merkle }: RangeQueryView): Uint8Array {
  return Buffer.from(JSON.stringify([exhausted, reads.map(({ key }) => key), merkle?.hashes.map(hex)]));
}
