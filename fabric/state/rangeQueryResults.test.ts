import { createHash } from 'node:crypto';
import { ledger } from '@hyperledger/fabric-protos';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ReadView } from '#fabric/protos/readWriteSetView.ts';
import { RangeQueryResults } from './rangeQueryResults.ts';

const { kvrwset } = ledger.rwset;

function sha256(...parts: Uint8Array[]): Uint8Array {
  const digest = createHash('sha256');
  for (const part of parts) {
    digest.update(part);
  }
  return new Uint8Array(digest.digest());
}

function reads(count: number): ReadView[] {
  return Array.from({ length: count }, (_, index) => ({
    key: `key${String(index).padStart(6, '0')}`,
    version: index % 7 === 3 ? null : { block: index % 5, tx: index },
  }));
}

/** Hashes a group of reads, encoded with the official protobuf classes. */
function leaf(group: readonly ReadView[]): Uint8Array {
  const message = new kvrwset.QueryReads();
  for (const { key, version } of group) {
    const read = new kvrwset.KVRead();
    read.setKey(key);
    if (version !== null) {
      const written = new kvrwset.Version();
      written.setBlockNum(version.block);
      written.setTxNum(version.tx);
      read.setVersion(written);
    }
    message.addKvReads(read);
  }
  return sha256(message.serializeBinary());
}

function groups<T>(all: readonly T[], size: number): T[][] {
  return Array.from({ length: Math.ceil(all.length / size) }, (_, index) =>
    all.slice(index * size, (index + 1) * size),
  );
}

/** Builds the whole tree level by level, in groups of degree + 1. A single leftover node moves up a level unchanged. */
function wholeTree(all: readonly ReadView[], degree: number): { maxLevel: number; hashes: Uint8Array[] } {
  let level = 1;
  let hashes = groups(all, degree + 1).map(leaf);
  while (hashes.length > degree) {
    level++;
    hashes = groups(hashes, degree + 1).map((group) =>
      group.length === 1 ? (group[0] as Uint8Array) : sha256(...group),
    );
  }
  return { maxLevel: level, hashes };
}

function summed(all: readonly ReadView[], degree: number) {
  const results = new RangeQueryResults(degree);
  for (const { key, version } of all) {
    results.add(key, version);
  }
  return results.finish();
}

describe('results of a range query', () => {
  it.each([0, 1, 49, 50])('lists the results of a range query individually if there are %i', (count) => {
    expect(summed(reads(count), 50)).toEqual({ reads: reads(count), merkle: null });
  });

  it.each([51, 52, 102, 2550, 2551, 2600, 2601, 2602, 5500])(
    'summarises the results of a range query in a Merkle tree of degree 50 if there are %i',
    (count) => {
      const { reads: listed, merkle } = summed(reads(count), 50);
      expect(listed).toEqual([]);
      expect(merkle).toEqual({ maxDegree: 50, ...wholeTree(reads(count), 50) });
    },
  );

  it('builds the same Merkle tree incrementally and at once, for any count and degree', () => {
    fc.assert(
      fc.property(fc.integer({ min: 2, max: 6 }), fc.nat(400), (degree, extra) => {
        const all = reads(degree + 1 + extra);
        const { merkle } = summed(all, degree);
        expect(merkle).toEqual({ maxDegree: degree, ...wholeTree(all, degree) });
      }),
    );
  });
});
