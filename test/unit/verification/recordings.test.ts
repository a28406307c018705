import { hash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { tryOr } from '#base/tryOr.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { holdsDefinitions } from '#fabric/verification/accessedKeys.ts';
import { openStore } from '#store/openStore.ts';
import { IS_LONG } from '#test/kit/setup/testRuns.ts';
import { answersOf, importInto, ledgerOf, writeLedger } from '#test/kit/verification/ledgers.ts';
import { CHANGES, recomputed, tamper, withData } from '#test/kit/verification/tamper.ts';
import { readVerification } from '#trace/checkpoints/verificationMarks.ts';

async function verified(ledger: Parameters<typeof writeLedger>[1]) {
  const store = await openStore('sqlite::memory:');
  try {
    await importInto(store, [writeLedger('ledger', ledger)]);
    const found = await readVerification(store);
    return { ...(await answersOf(store)), faults: found.flatMap(({ faults }) => faults), found };
  } finally {
    await store.close();
  }
}

const defines = ({ envelopes }: BlockView) =>
  envelopes.some((envelope) =>
    tryOr(() => envelope.transaction.action.readWriteSet.namespaces, []).some(
      ({ namespace, writes }) => holdsDefinitions(namespace) && writes.length > 0,
    ),
  );

describe('ledgers that Go peers have written', () => {
  const RECORDED = [
    ['Fabric 2.5', 'fabric-v2.5.9/blocks'],
    ['BFT', 'fabric-incidents-bft/blocks'],
    ['changed policies and a revocation', 'fabric-incidents/blocks'],
    ['private data and policies of keys', 'fabric-applications/blocks.gz'],
    ['generated policies', 'policies/blocks.gz'],
    ['expiring private data', 'private-expiry/blockfile_000000.gz'],
    ['anonymous clients', 'idemix/blockfile_000000.gz'],
    ['the legacy lifecycle', 'old-capabilities/blockfile_000000.gz'],
    ['crafted calls of the legacy lifecycle', 'old-capabilities/crafted.br'],
    ['verdicts of older releases', 'older-rules/blocks.br'],
    ['an upgrade of Fabric', 'fabric-3.1.6-upgrade/blocks.gz'],
    ['CouchDB', 'replay/couchdb.blockfile.gz'],
  ] as const;

  it.each(RECORDED)(
    'confirms a ledger with %s, and accuses no part of it that is collected alone',
    async (_what, vector) => {
      const blocks = await ledgerOf(vector);
      const whole = await verified(blocks);
      const runs = [{ first: 0, last: blocks.length - 1, doubts: [] }];
      expect(whole.found).toMatchObject([{ runs, faults: [], doubts: [] }]);
      // Crafted transactions have no time, so they belong to no period.
      expect(whole).toMatchObject({ coverage: 'yes', policies: vector.endsWith('.br') ? 'unknown' : 'yes' });
      // The configurations stay, so that the transactions after the gap are validated with a state that lacks its beginning.
      const end = Math.floor(blocks.length / 2);
      const later = await verified(
        blocks.filter(
          ({ number, lastConfig }) => number < end - 3 || number >= end || lastConfig === number || number === 0,
        ),
      );
      expect(later.faults).toEqual([]);
    },
  );

  it.each(RECORDED)(
    'accuses no part of a ledger with %s if a block with a definition is missing',
    async (_what, vector) => {
      const blocks = await ledgerOf(vector);
      for (const block of [blocks[1]!, ...blocks.filter(defines)].slice(IS_LONG ? -25 : -2)) {
        expect((await verified(blocks.filter((one) => one !== block))).faults, `block ${block.number}`).toEqual([]);
      }
    },
    300_000,
  );
});

async function withChangedGenesis(from: string, to: string) {
  const blocks = (await ledgerOf('policies/blocks.gz')).slice(0, 24);
  const envelope = Buffer.from(blocks[0]!.data[0]!);
  envelope.write(to, envelope.indexOf(from));
  return verified(recomputed(blocks.with(0, withData(blocks[0]!, [envelope]))));
}

describe('a changed block 0 with recomputed hashes', () => {
  it('is named where the signature of block 1 fails', async () => {
    const { told } = await withChangedGenesis('Endorsement', 'endorsement');
    expect(told('no')[0]).toMatch(/Block 1 is not signed.*may also lie in block 0,/);
  });

  it('is named by a later block if FTL cannot use its configuration', async () => {
    const { told } = await withChangedGenesis('HashingAlgorithm', 'hashingAlgorithm');
    expect(told('no')[0]).toMatch(/Block 16 is not signed.*may also lie in blocks 0 to 15,/);
  });
});

describe('a random change of a recorded ledger', async () => {
  const vectors = [
    'fabric-v2.5.9/blocks',
    'fabric-incidents-bft/blocks',
    'policies/blocks.gz',
    'private-expiry/blockfile_000000.gz',
    'old-capabilities/blockfile_000000.gz',
  ];
  const ledgers = await Promise.all(vectors.map(async (vector) => (await ledgerOf(vector)).slice(0, 24)));

  it('never gets a Yes, and a No names the changed block', async () => {
    const tally: Record<string, number> = {};
    const wrong: string[] = [];
    for (let run = 0; run < (IS_LONG ? 1000 : 5 * CHANGES.length * 2); run++) {
      let drawn = 0;
      const draw = (below: number) =>
        hash('sha256', `${process.env['TEST_SEED'] ?? '1'} ${run} ${drawn++}`, 'buffer').readUInt32BE() % below;
      const [change, isRecomputed] = [CHANGES[run % CHANGES.length]!, Math.floor(run / CHANGES.length) % 2 === 1];
      const { bytes, block } = tamper(ledgers[draw(ledgers.length)]!, change, isRecomputed, draw);
      const { verdict, coverage, policies, faults, told } = await verified(bytes);
      const answer = verdict === 'no' ? 'no' : coverage === 'yes' && policies === 'yes' ? 'yes' : 'unknown';
      const named = Math.min(...faults.map(({ first }) => first));
      // Block 0 has no signature, so a change of it with a new hash shows only in a later block, which must point back to it.
      const pointsBack = faults.some(
        ({ first, fault }) => first === named && (fault.kind === 'link' ? first - 1 : fault.uncheckedFrom) === 0,
      );
      if (answer === 'yes' || (answer === 'no' && named !== block && !(block === 0 && pointsBack))) {
        wrong.push(`${run}: ${change} in block ${block}: ${answer} ${told('no')[0]}`);
      }
      const why =
        answer === 'unknown'
          ? `: ${[...told('unknown', 'coverage'), ...told('unknown', 'policies')][0]?.replace(/^\S+: |\d+| \(.*\)/g, '').slice(0, 50)}`
          : '';
      const name = `${change}${isRecomputed ? ', hashes recomputed' : ''}: ${answer}${why}`;
      tally[name] = (tally[name] ?? 0) + 1;
    }
    if (IS_LONG) {
      console.log(
        Object.entries(tally)
          .map(([name, count]) => `${name}: ${count}`)
          .toSorted()
          .join('\n'),
      );
    }
    expect(wrong).toEqual([]);
  });
});
