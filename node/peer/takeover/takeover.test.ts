import { cpSync, existsSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import { PrivateDataStore } from '#node/ledger/privateData/privateDataStore.ts';
import { TransientStore } from '#node/ledger/privateData/transientStore.ts';
import { CHANNEL, GoPeerFolder, goSnapshot, LATE_CONTENTS } from '#test/kit/peer/goPeerFolder.ts';
import { readSnapshot } from '#node/ledger/snapshots/joinFromSnapshot.ts';
import { createLedgerFromSnapshot } from '../joinSnapshot.ts';
import { GoLedgers } from './goLedgers.ts';
import { isTakeoverPending, refusePendingTakeover } from './takeoverRecord.ts';

const FROM_SNAPSHOT_CONTENTS = {
  ...LATE_CONTENTS,
  state: LATE_CONTENTS.state.filter((line) => !line.includes('fading')),
  stored: LATE_CONTENTS.stored.filter((line) => !line.includes('fading')),
  missing: ['14 brief'],
};

afterEach(() => {
  vi.restoreAllMocks();
});

describe("the takeover of a Go peer's folder", () => {
  it.each(['leveldb', 'memory'] as const)("builds Go's state in %s, without expired or purged data", async (state) => {
    using folder = await GoPeerFolder.of('late');
    await folder.takeOver({ state });
    expect(await folder.contents({ state })).toEqual(LATE_CONTENTS);
    expect(folder.log).toContainEqual(
      expect.objectContaining({ message: "committing the Go peer's blocks", channel: CHANNEL, height: 19 }),
    );
    expect(folder.log.filter(({ level }) => level !== 'info')).toEqual([
      expect.objectContaining({ level: 'warn', message: expect.stringContaining('files keep private data') }),
    ]);
  });

  it("changes none of Go's files, and adds only its own folders", async () => {
    using folder = await GoPeerFolder.of('late');
    const before = folder.files();
    await folder.takeOver();
    const after = Object.entries(folder.files()).filter(([path]) => !/^(ftl|snapshots)(\/|$)/.test(path));
    expect(Object.fromEntries(after)).toEqual(before);
  });

  it('keeps endorsed private data and snapshot requests, and adds them only once', async () => {
    using folder = await GoPeerFolder.of('late');
    await folder.takeOver();
    await folder.edit('channels', 'x', 'Go has run');
    await folder.takeOver();
    expect(await endorsedData(folder)).toEqual([expect.stringContaining('seven')]);
    expect(JSON.parse(readFileSync(folder.folders.snapshotRequests(CHANNEL), 'utf8'))).toEqual([1000]);
  });

  it('asks other peers for private data that Go lacked, and at the next takeover adds data that Go has received since', async () => {
    using folder = await GoPeerFolder.of('early');
    await folder.takeOver();
    expect(await folder.contents()).toMatchObject({ snapshot: goSnapshot(14), missing: ['9 later'] });
    await folder.runGo('late');
    await folder.takeOver();
    expect(await folder.contents()).toEqual(LATE_CONTENTS);
    expect(folder.log).toContainEqual(expect.objectContaining({ channel: CHANNEL, blocks: 4 }));
  });

  it('keeps its own blocks and private data if Go is behind', async () => {
    using folder = await GoPeerFolder.of('late');
    await folder.takeOver();
    await folder.runGo('early');
    await folder.takeOver();
    expect(await folder.contents()).toEqual(LATE_CONTENTS);
  });

  it('reports a pending takeover exactly when the Go peer was the last to run in the folder', async () => {
    using folder = await GoPeerFolder.of('early');
    await expect(refusePendingTakeover(folder.root)).rejects.toThrow('Run ftl peer node start first');
    await folder.takeOver();
    expect(await isTakeoverPending(folder.root)).toBe(false);
    await folder.runGo('late');
    expect(await isTakeoverPending(folder.root)).toBe(true);
  });

  it("keeps its ledgers after Go's files were removed", async () => {
    using folder = await GoPeerFolder.of('late');
    await folder.takeOver();
    folder.removeGo();
    expect(await folder.contents()).toEqual(LATE_CONTENTS);
  });

  it.each(['leveldb', 'memory'] as const)('takes a channel that Go joined from a snapshot into %s', async (state) => {
    using folder = await GoPeerFolder.of('fromSnapshot');
    await folder.takeOver({ state });
    expect(await folder.contents({ state })).toEqual(FROM_SNAPSHOT_CONTENTS);
    await using ledger = await folder.ledger({ state });
    expect([ledger.blocks.firstBlock, ledger.height, ledger.history?.savepoint?.block]).toEqual([15, 19, 18]);
  });

  it("expires private data that predates the ledger's snapshot but was received after it", async () => {
    using source = await GoPeerFolder.of('early');
    await source.takeOver();
    await using ledger = await source.ledger();
    const snapshot = join(source.root, 'snapshot');
    await ledger.snapshot(snapshot);

    using folder = await GoPeerFolder.of('early');
    folder.folders.make();
    const { content } = await readSnapshot(snapshot);
    await createLedgerFromSnapshot(content, folder.folders.ledgers, CHANNEL, { mspId: 'Org1MSP', state: 'leveldb' });
    await folder.takeOver();
    expect((await folder.contents()).state).toContain('brief expired: four');
    await folder.runGo('late');
    await folder.takeOver();
    expect(await folder.contents()).toEqual(LATE_CONTENTS);
  });

  it.each([
    ['is cut short', (file: string) => truncateSync(file, statSync(file).size - 100)],
    [
      'has wrong bytes',
      (file: string) =>
        writeFileSync(file, readFileSync(file).fill(7, statSync(file).size - 2500, statSync(file).size - 2400)),
    ],
  ])('leaves out a last block that %s', async (_, damage) => {
    using folder = await GoPeerFolder.of('late');
    damage(folder.blockFile);
    await folder.takeOver();
    await using ledger = await folder.ledger();
    expect(ledger.height).toBe(18);
  });

  it('warns of private data that does not match its hash, and asks other peers for it', async () => {
    using folder = await GoPeerFolder.of('late');
    const write = Buffer.from('\x12\x0d\x1a\x0b\x0a\x04kept\x1a\x03two', 'latin1');
    await folder.edit('privateData', `${CHANNEL}\0\x02\x01\x05\0vault\0shared`, write);
    await folder.takeOver();
    expect((await folder.contents()).missing).toEqual(['5 shared']);
    expect(folder.log).toContainEqual(expect.objectContaining({ level: 'warn', block: 5, reason: 'wrong_hash' }));
  });
});

const setStatus = (folder: GoPeerFolder, status: number): Promise<void> =>
  folder.edit('channels', `s${CHANNEL}`, Uint8Array.of(8, status));

describe("the status of Go's channels", () => {
  it('keeps a paused channel paused, until Go has resumed it', async () => {
    using folder = await GoPeerFolder.of('early');
    await setStatus(folder, 1);
    await folder.takeOver();
    expect([await folder.folders.channels(), await folder.folders.paused()]).toEqual([[CHANNEL], [CHANNEL]]);
    await setStatus(folder, 0);
    await folder.takeOver();
    expect(await folder.folders.paused()).toEqual([]);
  });

  it.each([
    [2, 'partly created'],
    [3, 'partly removed'],
  ])('skips a channel with status %i, which is %s', async (number, status) => {
    using folder = await GoPeerFolder.of('early');
    await setStatus(folder, number);
    await folder.takeOver();
    expect(await folder.folders.channels()).toEqual([]);
    expect(folder.log).toContainEqual(expect.objectContaining({ level: 'warn', channel: CHANNEL, status }));
  });

  it('pauses a channel that Go has left, and keeps its ledger', async () => {
    using folder = await GoPeerFolder.of('late');
    await folder.takeOver();
    await folder.edit('channels', `s${CHANNEL}`, null);
    await folder.takeOver();
    expect(await folder.folders.paused()).toEqual([CHANNEL]);
    expect(await folder.contents()).toEqual(LATE_CONTENTS);
  });
});

describe('an interrupted takeover', () => {
  it('stops between two blocks when the peer is stopped, and resumes there', async () => {
    using folder = await GoPeerFolder.of('late');
    const stop = Promise.withResolvers<void>();
    around(BlockStore.prototype, 'append', (store) => store.height === 8 && stop.resolve());
    await expect(folder.takeOver({}, stop.promise)).rejects.toMatchObject({ code: 'interrupted' });
    await folder.takeOver();
    expect(folder.log).toContainEqual(expect.objectContaining({ channel: CHANNEL, blocks: 11 }));
    expect(await folder.contents()).toEqual(LATE_CONTENTS);
  });

  it.each([
    ['late', LATE_CONTENTS, [0, 6, 15]],
    ['fromSnapshot', FROM_SNAPSHOT_CONTENTS, [15, 19]],
  ] as const)('loses nothing when a takeover of %s is killed at any step', async (recording, contents, heights) => {
    using stack = new DisposableStack();
    const folder = stack.use(await GoPeerFolder.of(recording));
    // A kill leaves the files as they are at that moment.
    const killed: GoPeerFolder[] = [];
    const kill = (): void => {
      killed.push(stack.use(new GoPeerFolder()));
      cpSync(folder.root, (killed.at(-1) as GoPeerFolder).root, { recursive: true });
    };
    around(BlockStore.prototype, 'append', ({ height }) => (heights as readonly number[]).includes(height) && kill());
    around(BlockStore, 'createFromSnapshot', kill);
    around(PrivateDataStore.prototype, 'reconcile', kill);
    around(TransientStore.prototype, 'persist', kill);
    await folder.takeOver();
    vi.restoreAllMocks();

    expect(killed.length).toBeGreaterThan(heights.length);
    for (const one of killed) {
      await one.takeOver();
      expect(await one.contents()).toEqual(contents);
      expect(await endorsedData(one)).toHaveLength(recording === 'late' ? 1 : 0);
      expect(existsSync(join(one.root, 'ftlTakeover.tmp'))).toBe(false);
    }
  });
});

/** Calls `tell` before and after each call of an asynchronous method. */
function around<T extends object>(owner: T, method: keyof T & string, tell: (target: T) => unknown): void {
  const methods = owner as Record<string, (this: T, ...args: unknown[]) => Promise<unknown>>;
  const original = methods[method];
  vi.spyOn(methods, method).mockImplementation(async function (this: T, ...args) {
    tell(this);
    const result = await original?.apply(this, args);
    tell(this);
    return result;
  });
}

/** The entries of FTL's transient store for the transactions in the Go peer's transient store. */
async function endorsedData(folder: GoPeerFolder): Promise<readonly string[]> {
  await using go = await GoLedgers.open(folder.go);
  const store = await TransientStore.open(folder.folders.root, CHANNEL);
  const found: string[] = [];
  for (const txId of new Set(await Array.fromAsync(go.transientData(CHANNEL), (entry) => entry.txId))) {
    found.push(...(await Array.fromAsync(store.ofTransaction(txId), ({ data }) => Buffer.from(data).toString())));
  }
  await store.close();
  return found;
}
