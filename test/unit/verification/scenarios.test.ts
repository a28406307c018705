import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import { type CollectorOptions, startCollector } from '#collector/collector.ts';
import { timeOf } from '#collector/history/ledger.ts';
import { openFileVerifier } from '#collector/verification/fileVerifier.ts';
import type { OpenVerifier } from '#collector/verification/verifierApi.ts';
import { readVerdict } from '#diagnosis/verdict/readVerdict.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { readReliance } from '#server/dashboard/readReliance.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { type VisibleDecisions, VisibleStore } from '#store/visible/visibleStore.ts';
import { SMALL_LIMITS } from '#test/kit/collector/historyRig.ts';
import {
  ALWAYS,
  answersOf,
  importInto,
  ledgerBytes,
  ledgerOf,
  withCode,
  writeBlockFiles,
  writeLedger,
} from '#test/kit/verification/ledgers.ts';
import { dayOf, OwnLedger } from '#test/kit/verification/ownLedger.ts';
import { importedPathMarks } from '#trace/checkpoints/importedPaths.ts';
import { readVerification } from '#trace/checkpoints/verificationMarks.ts';
import { english } from '#trace/texts/render.ts';
import { CHANNEL, MAJORITY, org1, org2, stranger } from '../commitNetwork.ts';

let store: TraceStore;
let folder: string;
let count = 0;
beforeEach(async () => {
  folder = resolve(`case${count++}`);
  const own = (store = await openStore('sqlite::memory:'));
  // This runs after the collectors of the test have stopped.
  onTestFinished(() => own.close());
});

const verifier = () => ({ verification: { path: `${folder}/verifier` } });
const importLedger = (blocks: readonly BlockView[], name = 'peer0') =>
  importInto(store, [writeLedger(`${folder}/${name}`, blocks)], verifier());
const days = (first: number, last: number) => ({ from: dayOf(first).toISOString(), to: dayOf(last + 1).toISOString() });
const lastVerified = async () => (await readVerification(store))[0]?.runs[0]?.last;
const put = (key: string) => ({ writes: [{ key, value: 'v' }] });
const traceOf = async (block: BlockView, reader: Pick<TraceStore, 'trace'> = store) =>
  (await reader.trace({ channel: CHANNEL, txId: block.envelopes[0]!.channelHeader.txId }))!;
/** A key that is not the certificate's. */
const forged = (signer: typeof org1.node) =>
  Object.create(signer, {
    identity: { value: signer.identity },
    signSync: { value: (bytes: Uint8Array) => stranger.node.signSync(bytes) },
  }) as typeof signer;

async function collect(options: Partial<CollectorOptions>, openVerifier?: OpenVerifier) {
  const modules = {
    store,
    registry: new Registry(),
    logger: pino({ level: 'silent' }),
    ...(openVerifier && { openVerifier }),
  };
  const collector = await startCollector({ logs: [], pollMs: 10, ...verifier(), ...options }, modules);
  onTestFinished(() => collector.stop());
  return collector;
}

describe('a failed check', () => {
  it('names the block, its source and what differs, in the answer, on the trace and on the block', async () => {
    const { blocks } = new OwnLedger()
      .calls(2)
      .call(put('k'), { endorsers: [forged(org1.node), forged(org2.node)] })
      .calls(2);
    await importLedger(blocks);
    const answers = await answersOf(store);
    expect(answers).toMatchObject({ verdict: 'no', coverage: 'unknown', policies: 'no' });
    const said =
      /Block 4 records transaction \w{8} as valid, but it lacks approvals.*peer0.blockfile_000000.*What differs/;
    expect(answers.told('no')).toEqual([expect.stringMatching(said)]);
    expect((await traceOf(blocks[4]!)).findings).toMatchObject([
      { code: 'verification_failed', message: expect.stringMatching(said) },
    ]);
    expect((await traceOf(blocks[5]!)).findings).toEqual([]);
    expect((await store.block(CHANNEL, 4))!.faults).toMatchObject([
      { kind: 'code', tx: { expected: 'ENDORSEMENT_POLICY_FAILURE' } },
    ]);
  });

  it('makes the status red until the source delivers the block intact', async () => {
    const { blocks } = new OwnLedger().calls(4, 'value');
    const status = async () => {
      const { state, headline } = await readVerdict(store);
      return [state, english(headline)];
    };
    const whole = ledgerBytes(blocks);
    const edited = Buffer.from(whole);
    edited.write('V', whole.indexOf('value'));
    const run = async (bytes: Buffer) => {
      const collector = await collect({
        blocks: [writeLedger(`${folder}/peer0`, bytes), writeLedger(`${folder}/peer1`, whole)],
      });
      await collector.untilCaughtUp();
      await collector.stop();
    };
    await run(edited);
    expect(await status()).toEqual(['incident', 'Block 2 of own has failed verification']);
    await run(edited);
    expect((await status())[0]).toBe('incident');
    await run(whole);
    expect((await status())[0]).toBe('unknown');
    expect((await answersOf(store)).ledgers).toBe('no');
  });

  it('leaves the status alone once an altered file is far behind, but not if the rules were broken', async () => {
    const ledger = new OwnLedger().calls(2);
    const unsigned = ledger.blocks[2]!.withMetadata(ledger.blocks[2]!.metadata.with(0, ledger.blocks[3]!.metadata[0]!));
    await importInto(store, [writeBlockFiles(`${folder}/mail`, [...ledger.blocks.slice(0, 2), unsigned])], verifier());
    expect((await traceOf(unsigned)).findings.map(({ code }) => code)).toContain('block_signature_invalid');
    await importLedger(ledger.blocks);
    expect((await readVerdict(store)).state).toBe('incident');
    await importLedger(ledger.calls(100).blocks);
    expect((await readVerdict(store)).state).toBe('unknown');
    await importLedger(ledger.call(put('k'), { endorsers: [org1.node] }).calls(100).blocks);
    expect((await readVerdict(store)).state).toBe('incident');
  });

  it('stays in the period although the forger has changed the date', async () => {
    const ledger = new OwnLedger().calls(3);
    const other = new OwnLedger().call(put('k'), { time: new Date('2020-01-01') }).blocks[2]!;
    const { number, previousHash, dataHash, metadata } = ledger.blocks[4]!;
    await importLedger(
      ledger.blocks.with(4, BlockView.fromParts({ number, previousHash, dataHash, metadata, data: other.data })),
    );
    expect(await answersOf(store, days(3, 4))).toMatchObject({ verdict: 'no', coverage: 'no', policies: 'unknown' });
    expect(await answersOf(store, days(2, 2))).toMatchObject({ coverage: 'yes', policies: 'yes' });
  });

  it('is found in a last block that names no channel any more', async () => {
    const { blocks } = new OwnLedger().calls(3);
    const { number, previousHash, dataHash, metadata } = blocks[4]!;
    const data = [Uint8Array.of(255, 255, 255)];
    await importLedger(blocks.with(4, BlockView.fromParts({ number, previousHash, dataHash, metadata, data })));
    expect(await answersOf(store)).toMatchObject({ coverage: 'no', policies: 'unknown' });
  });

  it('is only a note in other periods', async () => {
    await importLedger(new OwnLedger().call(put('k'), { endorsers: [org1.node] }).calls(3).blocks);
    const later = await answersOf(store, days(3, 5));
    expect([(await answersOf(store, days(2, 2))).policies, later.policies]).toEqual(['no', 'yes']);
    expect(later.told(null, 'policies')).toContain('own: outside this period, 1 check failed, in block 2.');
    expect((await readReliance({ store }, days(3, 5))).verdict.message).toContain('failed outside this period');
  });

  it('says that a peer’s state differed if a valid transaction read an existing key as absent', async () => {
    await importLedger(
      new OwnLedger().call(put('sack2')).call({ reads: [{ key: 'sack2', version: null }], ...put('sack2') }).blocks,
    );
    expect((await answersOf(store)).told('no')).toEqual([
      expect.stringMatching(/Block 3 .*state differed.*"sack2".* was read at absent, is version 2:0/),
    ]);
  });

  it('is found after a gap too, by the definition that the transaction read', async () => {
    const created = { reads: [{ key: 'k', version: null }], ...put('k') };
    await importLedger(
      new OwnLedger()
        .calls(3)
        .call(created, { endorsers: [org1.node] })
        .blocks.toSpliced(3, 1),
    );
    expect((await answersOf(store)).told('no')).toEqual([expect.stringContaining('Block 5 records')]);
  });

  it('hides its source and its reason from a limited account', async () => {
    const { blocks } = new OwnLedger().call(put('sack2')).call({ reads: [{ key: 'sack2', version: null }] });
    await importLedger(blocks);
    for (const organizations of [null, ['Org1MSP']]) {
      const limited = new VisibleStore(store, { organizations, channels: [CHANNEL] }, {} as VisibleDecisions);
      const answers = await answersOf(limited);
      const { txId } = await traceOf(blocks[3]!, limited);
      const all = [
        answers.told('no'),
        (await traceOf(blocks[3]!, limited)).findings,
        await limited.block(CHANNEL, 3),
        await limited.records({ channel: CHANNEL, txId }),
      ];
      expect(answers.policies).toBe('no');
      expect(JSON.stringify(all)).not.toMatch(/peer0.blockfile|was read at/);
    }
  });
});

describe('copies', () => {
  const { blocks } = new OwnLedger().calls(4);

  it('agree if two folders have the same blocks, and one copy proves nothing', async () => {
    await importLedger(blocks);
    expect(await answersOf(store)).toMatchObject({
      verdict: 'unknown',
      coverage: 'yes',
      policies: 'yes',
      ledgers: 'unknown',
    });
    await importLedger(blocks, 'peer1');
    expect((await answersOf(store)).verdict).toBe('yes');
  });

  it.each([0, 1])('differ if copy %i has another code, and only that copy is accused', async (wrong) => {
    for (const copy of [0, 1]) {
      await importLedger(
        copy === wrong ? blocks.with(3, withCode(blocks[3]!, 0, Code.MVCC_READ_CONFLICT)) : blocks,
        `peer${copy}`,
      );
    }
    const answers = await answersOf(store);
    expect(answers.ledgers).toBe('no');
    expect(answers.told('no', 'policies')).toEqual([
      expect.stringMatching(new RegExp(`Block 3 .* as MVCC_READ_CONFLICT, but the rules give VALID.*peer${wrong}`)),
    ]);
  });

  it('are not called equal to an account that cannot see the difference', async () => {
    await importLedger(blocks);
    await importLedger(blocks.with(3, withCode(blocks[3]!, 0, Code.MVCC_READ_CONFLICT)), 'peer1');
    const limited = new VisibleStore(store, { organizations: ['Org3MSP'], channels: null }, {} as VisibleDecisions);
    expect((await answersOf(limited)).told('yes', 'ledgers')).toEqual([]);
  });

  it('are named, and are not compared in a period of which one lacks a block', async () => {
    await importLedger(blocks);
    await importLedger(blocks.toSpliced(3, 1), 'peer1');
    expect((await answersOf(store)).told('unknown', 'ledgers')).toEqual([expect.stringContaining('no two have all')]);
    expect((await answersOf(store, days(4, 5))).told('yes', 'ledgers')).toEqual([
      expect.stringMatching(/peer0.*peer1/),
    ]);
  });

  it('do not agree in an empty period if they have no block in common', async () => {
    await importLedger(blocks.slice(0, 3));
    await importLedger(blocks.slice(3), 'peer1');
    expect((await answersOf(store, days(20, 21))).ledgers).toBe('unknown');
  });

  it('leave the ledger whole if an edited block is intact in another', async () => {
    const bytes = ledgerBytes(blocks);
    bytes[bytes.indexOf('key3')] = 0x4b;
    await importInto(store, [writeLedger(`${folder}/edited`, bytes)], verifier());
    const alone = await answersOf(store);
    expect(alone.told('no', 'coverage')).toEqual([expect.stringContaining('Block 3 was altered or damaged')]);
    expect(alone.told('unknown', 'coverage')).toEqual([]);
    await importLedger(blocks);
    expect(await answersOf(store)).toMatchObject({ coverage: 'yes', policies: 'yes', ledgers: 'no' });
  });

  it('of two networks with their first blocks accuse nobody', async () => {
    await importLedger(blocks);
    await importLedger(new OwnLedger(undefined, [org2, org1, stranger]).calls(6).blocks, 'other');
    const answers = await answersOf(store);
    expect([answers.told('no', 'coverage'), answers.told('no', 'policies'), answers.coverage]).toEqual([
      [],
      [],
      'unknown',
    ]);
  });
});

describe('what cannot be checked', () => {
  it('names a plugin, and still checks the signer and the reads', async () => {
    const ledger = new OwnLedger([{ name: 'basic', policy: MAJORITY, plugin: 'own' }]).call(put('k'), {
      endorsers: [],
    });
    await importLedger(ledger.blocks);
    expect((await answersOf(store)).told('unknown', 'policies')).toEqual([
      expect.stringContaining('basic has a validation plugin'),
    ]);
    await importLedger(ledger.call({ reads: [{ key: 'k', version: null }] }).blocks);
    expect((await answersOf(store)).policies).toBe('no');
  });

  it('asks for blocks again that came too early and are gone', async () => {
    const { blocks } = new OwnLedger().calls(4);
    await importInto(store, [writeBlockFiles(`${folder}/late`, blocks.slice(3))], verifier());
    rmSync(`${folder}/late`, { recursive: true });
    await importInto(store, [writeBlockFiles(`${folder}/early`, blocks.slice(0, 3))], verifier());
    expect((await answersOf(store)).told('unknown', 'policies')).toEqual([
      expect.stringContaining('Import them again'),
    ]);
  });
});

async function fill(stored: readonly BlockView[], onDisk = stored) {
  const source = new BlockSource();
  await store.append(
    stored.flatMap((block) => source.recordsOf(block)),
    importedPathMarks([writeLedger(`${folder}/peer0`, onDisk)]),
  );
  await store.refresh();
  expect((await answersOf(store)).told('unknown', 'coverage')).toEqual([
    expect.stringContaining('without being verified'),
  ]);
  await (await collect({})).untilCaughtUp();
  return answersOf(store);
}

describe('a store that was filled without verification', () => {
  const { blocks } = new OwnLedger().calls(4);

  it('is verified from the imported files', async () => {
    expect(await fill(blocks)).toMatchObject({ coverage: 'yes', policies: 'yes' });
  });

  it('is not vouched for by another network in the same folder', async () => {
    expect(await fill(blocks, new OwnLedger(undefined, [org2, org1, stranger]).calls(8).blocks)).toMatchObject({
      verdict: 'unknown',
      coverage: 'unknown',
      policies: 'unknown',
    });
  });

  it('is not vouched for by files that have other codes now', async () => {
    expect((await fill(blocks.with(3, withCode(blocks[3]!, 0, Code.MVCC_READ_CONFLICT)), blocks)).policies).toBe('no');
  });
});

describe('a followed ledger', () => {
  const { blocks } = new OwnLedger().calls(40);

  it('is verified from block 0 although its newest blocks come first', async () => {
    await (await collect({ blocks: [writeLedger(`${folder}/peer0`, blocks)], history: SMALL_LIMITS })).untilCaughtUp();
    expect(await answersOf(store)).toMatchObject({ coverage: 'yes', policies: 'yes' });
  });

  it('has its newest blocks verified under their configuration while the earlier ones are left out', async () => {
    const recorded = await ledgerOf('fabric-incidents/blocks');
    const history = { ...SMALL_LIMITS, since: timeOf(recorded[122]!) };
    await (await collect({ blocks: [writeLedger(`${folder}/peer0`, recorded)], history })).untilCaughtUp();
    const [found] = await readVerification(store);
    expect([found!.runs.at(-1), found!.faults]).toMatchObject([{ last: 126, isAnchored: true }, []]);
    expect(found!.runs.at(-1)!.first).toBeGreaterThan(112);
  });

  it('is not read before --since, and the answer says what that leaves open', async () => {
    const recorded = await ledgerOf('fabric-incidents/blocks');
    const options = {
      blocks: [writeLedger(`${folder}/peer0`, recorded)],
      history: { ...SMALL_LIMITS, since: timeOf(recorded[90]!) },
    };
    const period = { ...ALWAYS, from: new Date(timeOf(recorded[110]!)).toISOString() };
    const first = await collect(options);
    await first.untilCaughtUp();
    await first.stop();
    const answers = await answersOf(store, period);
    expect([answers.coverage, answers.told('unknown', 'policies')]).toEqual([
      'yes',
      [expect.stringContaining('--since')],
    ]);
    await (await collect({ ...options, history: SMALL_LIMITS })).untilCaughtUp();
    expect((await answersOf(store, period)).policies).toBe('yes');
  });

  it('is collected while the verifier hangs, shows the backlog, and is caught up', async () => {
    const large = new OwnLedger().calls(24, 'v'.repeat(500_000)).blocks;
    let gate = Promise.withResolvers<void>();
    const slow: OpenVerifier = async (setUp, fetch) => {
      const real = await openFileVerifier(setUp, fetch);
      return {
        take: (items) => gate.promise.then(() => real.take(items)),
        expire: (before) => real.expire(before),
        close: () => real.close(),
      };
    };
    gate.resolve();
    const collector = await collect({ blocks: [writeLedger(`${folder}/peer0`, large.slice(0, 3))] }, slow);
    await collector.untilCaughtUp();
    gate = Promise.withResolvers<void>();
    onTestFinished(() => gate.resolve());
    writeLedger(`${folder}/peer0`, large);
    await expect
      .poll(async () => (await answersOf(store)).told('unknown', 'policies'), { timeout: 10_000 })
      .toEqual(['own: FTL is still verifying. 23 blocks are waiting.']);
    await expect.poll(async () => (await store.blockGaps(CHANNEL)).lastBlock).toBe(25);
    gate.resolve();
    await collector.untilCaughtUp();
    expect(await answersOf(store)).toMatchObject({ coverage: 'yes', policies: 'yes' });
  });

  it('is verified from single files that arrived during two failures of the verifier', async () => {
    const large = new OwnLedger().calls(9, 'v'.repeat(2_500_000)).blocks;
    let isBroken = false;
    let failures = 0;
    const flaky: OpenVerifier = async (setUp, fetch) => {
      const real = await openFileVerifier(setUp, fetch);
      return {
        take: (items) => (isBroken ? Promise.reject(new Error(`failure ${++failures}`)) : real.take(items)),
        expire: (before) => real.expire(before),
        close: () => real.close(),
      };
    };
    const paths = [writeBlockFiles(`${folder}/peer0`, large.slice(0, 3))];
    await collect({ blocks: paths, verification: { path: `${folder}/verifier`, blockPaths: paths } }, flaky);
    await expect.poll(lastVerified).toBe(2);
    isBroken = true;
    writeBlockFiles(`${folder}/peer0`, large.slice(3, 8));
    await expect.poll(() => failures, { timeout: 10_000 }).toBe(2);
    writeBlockFiles(`${folder}/peer0`, large.slice(8));
    isBroken = false;
    await expect.poll(lastVerified, { timeout: 20_000 }).toBe(10);
  });

  it.each([
    ['deleted', (path: string) => rmSync(path)],
    ['damaged', (path: string) => writeFileSync(path, Buffer.alloc(8192, 7))],
  ])('is verified again if the verifier’s file was %s', async (_what, spoil) => {
    const first = await collect({ blocks: [writeLedger(`${folder}/peer0`, blocks.slice(0, 10))] });
    await first.untilCaughtUp();
    await first.stop();
    spoil(`${folder}/verifier`);
    await collect({ blocks: [writeLedger(`${folder}/peer0`, blocks)] });
    await expect.poll(async () => (await answersOf(store, days(30, 50))).policies, { timeout: 10_000 }).toBe('yes');
  });
});

it('confirms no period after the end of a copy, and says where it ends', async () => {
  await importLedger(new OwnLedger().calls(3).blocks);
  const [before, within, after] = await Promise.all(
    [days(2, 3), days(3, 9), days(5, 9)].map((one) => answersOf(store, one)),
  );
  expect([before!.coverage, within!.coverage, after!.coverage]).toEqual(['yes', 'yes', 'unknown']);
  expect(before!.told(null).join()).not.toContain('last block');
  expect(within!.told(null).join()).toContain('own (2026-01-05)');
  expect(after!.told('unknown', 'coverage')).toEqual([expect.stringContaining('before this period')]);
});

it('does not date the end of a copy for an account that may not see its last transactions', async () => {
  await importLedger(new OwnLedger().calls(3).blocks);
  const limited = new VisibleStore(store, { organizations: ['Org3MSP'], channels: null }, {} as VisibleDecisions);
  const after = await answersOf(limited, days(5, 9));
  expect(after.told('unknown', 'coverage')).toEqual([expect.stringMatching(/sees no transaction.*: own\.$/)]);
});

it('confirms no period after the end of an orderer’s copy, although another channel goes on', async () => {
  await importLedger(
    new OwnLedger().calls(3).blocks.map((block) => block.withMetadata(block.metadata.with(2, new Uint8Array()))),
  );
  await importLedger(await ledgerOf('fabric-v2.5.9/blocks'), 'other');
  const later = await answersOf(store, { ...ALWAYS, from: dayOf(9).toISOString() });
  expect(later.told('unknown', 'coverage')).toEqual([expect.stringMatching(/before this period.*own \(2026-01-05\)/)]);
});

it('keeps no values, forgets the names of keys with retention, and still compares their versions', async () => {
  const ledger = new OwnLedger().call({ writes: [{ key: 'markedkey', value: 'markedvalue' }] }).calls(2);
  const kept = () =>
    ['', '-wal']
      .map((end) => `${folder}/verifier${end}`)
      .filter(existsSync)
      .map((path) => readFileSync(path, 'latin1'))
      .join('')
      .match(/marked\w+?(?=[^a-z]|$)/g);
  await importLedger(ledger.blocks);
  expect(new Set(kept())).toEqual(new Set(['markedkey']));
  await applyRetention(store, dayOf(4).toISOString());
  const collector = await collect({});
  await collector.untilCaughtUp();
  await collector.stop();
  expect(kept()).toBeNull();
  ledger
    .call({ reads: [{ key: 'markedkey', version: { block: 2, tx: 0 } }] })
    .call({ reads: [{ key: 'key3', version: null }] });
  await importInto(store, [writeBlockFiles(`${folder}/more`, ledger.blocks.slice(5))], verifier());
  expect([(await answersOf(store, days(5, 5))).policies, (await answersOf(store, days(6, 6))).policies]).toEqual([
    'yes',
    'no',
  ]);
});
