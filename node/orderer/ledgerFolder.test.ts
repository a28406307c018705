import { cpSync, existsSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import { allBlocks, blockOf, broadcast, chainOf, openOrderer } from '#test/kit/orderer/openOrderer.ts';
import { OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { Orderer } from './orderer.ts';

const FENCES = ['ffffffffffffffff-0000000000000000.wal', 'ffffffffffffffff.wal'];
const network = new OrdererNetwork();
let folder: ReturnType<typeof temporaryFolder>;
let orderer: Orderer;

const path = (name: string): string => join(folder.path, name);
const fences = (): string[] =>
  readdirSync(path('pending/mychannel'))
    .filter((name) => name.endsWith('.wal'))
    .toSorted();
const hashes = async (): Promise<Buffer[]> => (await allBlocks(orderer)).map(({ hash }) => Buffer.from(hash));

async function orderBlock(): Promise<void> {
  const { height } = chainOf(orderer);
  await broadcast(orderer, [network.transaction()]);
  await blockOf(orderer, height);
}

function removeFences(): void {
  FENCES.forEach((name) => rmSync(path(`pending/mychannel/${name}`), { recursive: true }));
}

/** Turns the folder into one of a release that kept its indexes in `index`, and made no fences. */
function makeEarlierLayout(): void {
  renameSync(path('ledger/ftlIndex/mychannel'), path('ledger/index/mychannel'));
  rmSync(path('ledger/ftlIndex'), { recursive: true });
  removeFences();
}

beforeEach(async () => {
  folder = temporaryFolder();
  orderer = await openOrderer(folder.path, network);
  await orderer.registrar.join('mychannel', network.genesis({ maxMessageCount: 1 }));
  await orderBlock();
});
afterEach(async () => {
  await orderer.close();
  folder.remove();
});

describe("an orderer's ledger folder", () => {
  it("locks out Go's tools while the orderer runs, also after a second start, and locks out Go's orderer permanently", async () => {
    await expect(openOrderer(folder.path, network)).rejects.toMatchObject({ code: 'in_use' });
    expect(readdirSync(path('ledger/index'))).toEqual(['IN_USE_BY_FTL']);
    writeFileSync(path('ledger/index/LOCK'), '');
    await orderer.close();
    expect([readdirSync(path('ledger/index')), fences()]).toEqual([[], FENCES]);
  });

  it("refuses an earlier release's folder while that release runs, then opens it with all its blocks and locks out Go", async () => {
    const before = await hashes();
    await orderer.close();
    makeEarlierLayout();
    const earlier = await BlockStore.open(path('ledger'), 'mychannel');
    await expect(openOrderer(folder.path, network)).rejects.toMatchObject({ code: 'in_use' });
    await earlier.close();
    orderer = await openOrderer(folder.path, network);
    expect(await hashes()).toEqual(before);
    await orderBlock();
    await orderer.close();
    expect([readdirSync(path('ledger/index')), fences()]).toEqual([[], FENCES]);
  });

  it("continues after a block that another program has appended, and deletes that program's index", async () => {
    await orderer.close();
    cpSync(path('ledger/ftlIndex'), path('shorter'), { recursive: true });
    orderer = await openOrderer(folder.path, network);
    await orderBlock();
    const before = await hashes();
    await orderer.close();
    rmSync(path('ledger/ftlIndex'), { recursive: true });
    renameSync(path('shorter'), path('ledger/ftlIndex'));
    for (const name of ['CURRENT', 'LOCK', 'MANIFEST-000000', '000001.log']) {
      writeFileSync(path(`ledger/index/${name}`), '');
    }
    orderer = await openOrderer(folder.path, network);
    expect(await hashes()).toEqual(before);
    await orderBlock();
    expect(existsSync(path('ledger/index/CURRENT'))).toBe(false);
  });

  it("keeps the folder locked against Go if a channel's log belongs to a Go orderer with another ledger, and does not fence that log", async () => {
    await orderer.close();
    removeFences();
    writeFileSync(path('pending/mychannel/0000000000000000-0000000000000000.wal'), '');
    orderer = await openOrderer(folder.path, network);
    await orderer.close();
    expect([readdirSync(path('ledger/index')), fences().length]).toEqual([['IN_USE_BY_FTL'], 1]);
  });
});
