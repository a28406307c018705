import { rmSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { openStore } from '#store/openStore.ts';
import { signaturePolicyBytes } from '#test/kit/channel/signedChannel.ts';
import { runs } from '#test/kit/setup/testRuns.ts';
import { answersOf, importInto, withCode, writeBlockFiles } from '#test/kit/verification/ledgers.ts';
import { readVerification } from '#trace/checkpoints/verificationMarks.ts';
import { BOTH, org1, org2, ownChannel, transaction } from '../commitNetwork.ts';

const KEYS = ['a', 'b', 'c', 'd'];
const ENDORSERS = [[org1.node], [org2.node], [org1.node, org2.node], [org1.node, org2.node], [org1.node, org2.node]];
const POLICIES = ["OR('Org1MSP.peer')", "OR('Org2MSP.peer')"].map(signaturePolicyBytes);
const keys = (most: number) => fc.subarray(KEYS, { maxLength: most });

const call = fc.record({
  reads: keys(2),
  /** How many blocks ago it was endorsed. */
  age: fc.constantFrom(0, 0, 0, 1, 3),
  writes: keys(2),
  deletes: fc.constantFrom(false, false, true),
  policy: fc.option(fc.tuple(fc.constantFrom(...KEYS), fc.constantFrom(...POLICIES)), { freq: 2 }),
  privateKeys: keys(1),
  endorsers: fc.constantFrom(...ENDORSERS),
  repeats: fc.constantFrom(false, false, false, false, false, true),
});
const calls = fc.array(fc.array(call, { minLength: 1, maxLength: 4 }), { minLength: 4, maxLength: 10 });

/** FTL's peer commits the calls, and so gives the true codes. */
async function committed(blocks: typeof calls extends fc.Arbitrary<infer Calls> ? Calls : never): Promise<BlockView[]> {
  await using channel = await ownChannel({}, [
    { name: 'basic', policy: BOTH, collections: [{ name: 'secret', blockToLive: 2 }] },
  ]);
  const definition = {
    namespace: '_lifecycle',
    reads: [{ key: 'namespaces/fields/basic/Sequence', version: { block: 1, tx: 0 } }],
  };
  const [versions, sent]: [unknown[][], Uint8Array[]] = [[], []];
  for (const own of blocks) {
    versions.unshift(await channel.ledger.state.getVersions(KEYS.map((key) => ({ namespace: 'basic', key }))));
    const data = own.map(({ reads, age, writes, deletes, policy, privateKeys, endorsers, repeats }) => {
      const seen = versions[Math.min(age, versions.length - 1)] as ({ block: number; tx: number } | null)[];
      const set = {
        namespace: 'basic',
        reads: reads.map((key) => ({ key, version: seen[KEYS.indexOf(key)]! })),
        writes: writes.map((key) => ({ key, value: deletes ? null : 'v' })),
        policies: policy === null || deletes ? [] : [{ key: policy[0], policy: policy[1] }],
        collections: privateKeys.map((key) => ({
          name: 'secret',
          keys: [key],
          metadataOf: policy ? [key] : [],
          ...(policy && { policy: policy[1] }),
        })),
      };
      sent.push(
        repeats && sent.length > 0
          ? sent[sent.length >> 1]!
          : transaction([definition, set], { endorsers, time: new Date(Date.UTC(2026, 0)) }),
      );
      return sent.at(-1)!;
    });
    await channel.block(...data);
  }
  return Array.fromAsync(channel.ledger.blocks.iterate(0));
}

/** Imports each part by itself. */
async function verified(parts: readonly (readonly BlockView[])[]) {
  const store = await openStore('sqlite::memory:');
  try {
    for (const [at, part] of parts.entries()) {
      await importInto(store, [writeBlockFiles(`case/${at}`, part)], { verification: { path: 'case/verifier' } });
    }
    return { ...(await answersOf(store)), faults: (await readVerification(store)).flatMap(({ faults }) => faults) };
  } finally {
    await store.close();
    rmSync('case', { recursive: true });
  }
}

const partsOf = (blocks: readonly BlockView[], order: readonly number[]) =>
  [...Map.groupBy(blocks, ({ number }) => order[number]!)]
    .toSorted(([one], [other]) => one - other)
    .map(([, part]) => part);
const orders = fc.array(fc.nat(3), { minLength: 12, maxLength: 12 });

it('confirms the codes of a peer, in whichever order the blocks arrive', async () => {
  const property = fc.asyncProperty(calls, orders, async (own, order) => {
    const found = await verified(partsOf(await committed(own), order));
    expect([found.faults, found.told('unknown', 'coverage'), found.told('unknown', 'policies')]).toEqual([[], [], []]);
  });
  await fc.assert(property, { numRuns: runs(240) });
});

it('accuses no transaction because of a missing block, and confirms none', async () => {
  const property = fc.asyncProperty(calls, fc.integer({ min: 2, max: 4 }), async (own, missing) => {
    const found = await verified([(await committed(own)).filter(({ number }) => number !== missing)]);
    expect([found.faults, found.policies]).toEqual([[], 'unknown']);
  });
  await fc.assert(property, { numRuns: runs(240) });
});

it('accuses exactly the transaction whose code was changed', async () => {
  const property = fc.asyncProperty(calls, orders, fc.nat(), fc.nat(), async (own, order, n, m) => {
    const blocks = await committed(own);
    const block = blocks[2 + (n % own.length)]!;
    const index = m % block.data.length;
    const code = block.transactionsFilter[index] === Code.VALID ? Code.MVCC_READ_CONFLICT : Code.VALID;
    const changed = blocks.with(block.number, withCode(block, index, code));
    expect((await verified([changed])).faults).toMatchObject([
      { first: block.number, count: 1, fault: { kind: 'code', tx: { index } } },
    ]);
    // A run without block 0 takes the code as recorded, and may then see a contradiction with it.
    expect(
      (await verified(partsOf(changed, order))).faults.some(
        ({ first, last }) => first <= block.number && block.number <= last,
      ),
    ).toBe(true);
  });
  await fc.assert(property, { numRuns: runs(160) });
});
