import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { encodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { changedBlock, ordererCopy } from '#test/kit/blocks/changedBlock.ts';
import { vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { withParts } from '#test/kit/blocks/rehashedBlocks.ts';
import { range } from '#test/kit/collector/collectorRig.ts';
import { MemoryPlatform } from '#test/kit/collector/memoryPlatform.ts';
import { writeAt } from '#test/kit/collector/profileFiles.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder, type TemporaryFolder } from '#test/kit/temporaryFolder.ts';
import { joinCopies, type ReplayLedger } from './joinCopies.ts';
import type { LedgerCopy } from './ledgerCopy.ts';
import { containerCopies } from './nodeCopies.ts';
import { openLedgers } from './openLedgers.ts';

const BLOCKS = vendoredRecording('v2.5.9').blocks.map(({ bytes }) => bytes);
const OTHER_NETWORK = vendoredRecording('v3.1.5').blocks.map(({ bytes }) => bytes);
const ALL = range(0, BLOCKS.length);
const FILE = 'ledgersData/chains/chains/mychannel/blockfile_000000';
const { signal } = new AbortController();

let folder: TemporaryFolder;
let warnings: string[];
beforeEach(() => {
  folder = temporaryFolder();
  warnings = [];
});
afterEach(() => folder.remove());

const request = (channel?: string) => ({ channel, signal, warn: (text: string) => void warnings.push(text) });
const write = (name: string, content: Uint8Array | string) => writeAt(join(folder.path, name), content);
const ledgerFile = (blocks: readonly Uint8Array[]) =>
  Buffer.concat(blocks.map((bytes) => encodeRecord(BlockView.fromBytes(bytes)).record));
const numbersOf = (ledger: ReplayLedger) => Array.fromAsync(ledger.blocks(signal), ({ number }) => number);
const open = (blocks: readonly string[], channel?: string) =>
  openLedgers(loadOptions({ flags: { blocks }, environment: {} }).options, request(channel));

async function read(blocks = [folder.path], channel?: string): Promise<Record<string, number[]>> {
  await using opened = await open(blocks, channel);
  const found: Record<string, number[]> = {};
  for (const ledger of opened.ledgers) {
    const numbers = await numbersOf(ledger);
    expect([ledger.first, ledger.newest]).toEqual([numbers[0], numbers.at(-1)]);
    found[ledger.channel] = numbers;
  }
  return found;
}

it('joins data folders, renamed and compressed ledger files, single blocks and globs, and keeps their gaps', async () => {
  write(`peer0/${FILE}`, ledgerFile(BLOCKS.slice(0, 3)));
  write(`peer0/${FILE.replace(/0$/, '1')}`, ledgerFile(BLOCKS.slice(3, 6)));
  write(`peer1/${FILE}`, ledgerFile(BLOCKS.slice(4, 8)));
  const renamed = write('copy.gz', gzipSync(ledgerFile(BLOCKS.slice(8, 11))));
  write('fetched/z.txt', Buffer.from(BLOCKS[11]!).toString('base64'));
  write('fetched/a.pb', BLOCKS[15]!);
  write('fetched/again.pb', BLOCKS[15]!);
  write('fetched/notes.txt', 'not a block');
  const paths = [...['peer1', 'peer0', 'fetched/*'].map((name) => join(folder.path, name)), renamed];
  expect(await read(paths)).toEqual({ mychannel: [...range(0, 12), 15] });
  expect(warnings).toEqual([]);
});

it('sorts the channels, selects one, and lists them if it is not there', async () => {
  const paths = ['private-expiry', 'dialects/sm3'].map((name) => vectorPath(name));
  expect(Object.keys(await read(paths))).toEqual(['mychannel', 'snap']);
  expect(await read(paths, 'mychannel')).toEqual({ mychannel: range(0, 5) });
  await expect(read(paths, 'trade')).rejects.toThrow('No blocks of channel trade. Found: mychannel, snap.');
});

it("rejects an orderer's blocks as the only source, and ignores them if a peer's blocks are available", async () => {
  const ordered = BLOCKS.map(ordererCopy);
  write('orderer/blockfile_000000', ledgerFile(ordered));
  ordered.slice(0, 8).forEach((bytes, number) => write(`fetched/${number}.block`, bytes));
  for (const name of ['orderer', 'fetched']) {
    await expect(read([join(folder.path, name)])).rejects.toMatchObject({ code: 'no_validation_codes' });
  }
  write(`peer/${FILE}`, ledgerFile(BLOCKS.slice(0, 10)));
  expect(await read()).toEqual({ mychannel: range(0, 10) });
  expect(warnings).toContainEqual(expect.stringMatching(/orderer: .* without validation codes are left out/));
  warnings = [];
  write(`peer/${FILE}`, ledgerFile(BLOCKS));
  expect(await read()).toEqual({ mychannel: ALL });
  expect(warnings).toEqual([]);
});

it.each([
  ['a wrong data hash', withParts(BLOCKS[6]!, { data: BlockView.fromBytes(BLOCKS[7]!).data }), /block 6 .* data hash/],
  ['a broken hash chain', changedBlock(BLOCKS[6]!, { data: (data) => [...data, ...data] }), /block 7 .* of block 6/],
])('names the block with %s', async (_, changed, message) => {
  write(FILE, ledgerFile(BLOCKS.with(6, changed)));
  await expect(read()).rejects.toThrow(message);
});

it('refuses two networks under one channel name, in ledgers and in single blocks', async () => {
  write(`ledgers/old/${FILE}`, ledgerFile(OTHER_NETWORK.slice(0, 5)));
  write(`ledgers/new/${FILE}`, ledgerFile(BLOCKS));
  await expect(read()).rejects.toThrow(/Block 0 of channel mychannel differs between .*new.* and .*old/);
  const singles = [write('a.block', BLOCKS[5]!), write('b.block', OTHER_NETWORK[5]!)];
  await expect(read(singles)).rejects.toThrow(/Block 5 .* differs between .*a\.block and .*b\.block/);
});

it.each([
  ['is torn', ledgerFile(BLOCKS.slice(0, 7)).subarray(0, -10), 'ends within a block'],
  ['ends in zeros', Buffer.concat([ledgerFile(BLOCKS.slice(0, 6)), Buffer.alloc(500)]), 'is damaged'],
  ['has a wrong number', ledgerFile([...BLOCKS.slice(0, 6), BLOCKS[9]!]), 'block 9 follows block 5'],
])('warns once of a ledger file that %s, and fills the gap from another peer', async (_, damaged, warning) => {
  write(`peer0/${FILE}`, damaged);
  write(`peer0/${FILE.replace(/0$/, '1')}`, ledgerFile(BLOCKS.slice(7)));
  expect(await read()).toEqual({ mychannel: ALL.filter((number) => number !== 6) });
  expect(warnings).toEqual([expect.stringContaining(warning)]);
  write(`peer1/${FILE}`, ledgerFile(BLOCKS.slice(0, 9)));
  expect(await read()).toEqual({ mychannel: ALL });
});

it('says what is wrong if there is no source, no block, or no block of Fabric', async () => {
  await expect(read([])).rejects.toMatchObject({ code: 'no_source' });
  await expect(read()).rejects.toThrow('no block files were found');
  await expect(read([join(folder.path, 'typo')])).rejects.toThrow('does not exist');
  await expect(read([write('notes.txt', 'words')])).rejects.toThrow('is not a block');
  await expect(read([write(FILE, '')])).rejects.toMatchObject({ code: 'no_blocks' });
  await expect(read([vectorPath('dialects/fabric-x')])).rejects.toThrow('Fabric-X');
});

it('stops at the block that was newest when the ledger was opened, and fails if blocks disappear', async () => {
  const path = write(FILE, ledgerFile(BLOCKS.slice(0, 8)));
  await using opened = await open([folder.path]);
  write(FILE, ledgerFile(BLOCKS));
  expect(await numbersOf(opened.ledgers[0]!)).toEqual(range(0, 8));
  rmSync(path);
  await expect(numbersOf(opened.ledgers[0]!)).rejects.toThrow('disappeared');
});

it('has no request open while the consumer runs, and continues at another node if one fails', async () => {
  let requests = 0;
  let failing = '';
  const node = (name: string): LedgerCopy => ({
    pieceBytes: 20_000,
    ledger: {
      name,
      channel: 'mychannel',
      counter: 'deliveredBlocks',
      first: 0,
      newest: BLOCKS.length - 1,
      async *blocks(from, to) {
        requests++;
        using _ = { [Symbol.dispose]: () => void requests-- };
        await (failing.includes(name) ? Promise.reject(new Error(`${name} is down`)) : Promise.resolve());
        yield* BLOCKS.slice(from, to + 1).map((bytes) => BlockView.fromBytes(bytes));
      },
    },
  });
  const ledger = await joinCopies('mychannel', [node('peer0'), node('peer1')], request());
  const seen: number[][] = [];
  for await (const { number } of ledger.blocks(signal)) {
    seen.push([number, requests]);
    failing = 'peer0';
  }
  expect(seen).toEqual(ALL.map((number) => [number, 0]));
  expect(warnings).toEqual([expect.stringContaining('peer0 is down')]);
  failing = 'peer0 peer1';
  await expect(numbersOf(ledger)).rejects.toMatchObject({ code: 'unreadable', message: 'peer1 is down' });
});

it('reads the ledgers of running peer containers up to a half-written block, and uses a stopped peer only if none is running', async () => {
  const platform = new MemoryPlatform();
  const path = `/var/hyperledger/production/${FILE}`;
  const numbers = async () =>
    numbersOf(await joinCopies('mychannel', await containerCopies(platform, request()), request()));
  await expect(numbers()).rejects.toThrow('no peer container');
  platform.kill(platform.add({ name: 'old' }, { [path]: ledgerFile(OTHER_NETWORK.slice(0, 7)) }));
  expect(await numbers()).toEqual(range(0, 7));
  platform.add({ name: 'peer0' }, { [path]: ledgerFile(BLOCKS).subarray(0, -10) });
  expect(await numbers()).toEqual(ALL.slice(0, -1));
  expect(warnings).toEqual([]);
});
