import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import { LEDGER_FOLDERS } from '#node/ledger/ledgerStores.ts';
import { LevelStateDatabase } from '#node/ledger/state/levelStateDatabase.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { recordedChain, VERSIONS } from '#test/unit/commitBlocks.ts';
import { until } from '#test/kit/until.ts';
import { reached, type JoinedPeer, joinedPeer } from '#test/kit/peer/joinedPeer.ts';

const genesisOf = (blocks: readonly Uint8Array[]): BlockView => BlockView.fromBytes(blocks[0] as Uint8Array);

afterEach(() => {
  vi.restoreAllMocks();
});

describe('a channel that is joined by its genesis block', () => {
  it.each(VERSIONS)('%s: commits the whole recorded chain, and resumes after a restart', async (version) => {
    const chain = recordedChain(version);
    const half = Math.floor(chain.blocks.length / 2);
    const commits: CommittedBlock[] = [];
    const tracer = { commit: (block: CommittedBlock) => commits.push(block) };
    await using peer = await joinedPeer(chain.blocks.slice(0, half), { tracer });
    expect(peer.channels.list()).toEqual([]);

    const channel = await peer.channels.join(genesisOf(chain.blocks));
    expect([channel.channelId, channel.firstBlock]).toEqual([chain.channel, 0]);
    await reached(channel, half - 1);
    expect(channel.height).toBe(half);

    const again = await peer.restart();
    expect(again.list()).toEqual([chain.channel]);
    expect(again.channel(chain.channel)?.height).toBe(half);
    peer.sources.get(chain.channel)?.add(...chain.blocks.slice(half));
    await reached(again.channel(chain.channel), chain.blocks.length - 1);

    const codes = commits.map(({ transactions }) => transactions.map(({ codeName }) => codeName));
    expect(codes).toEqual(chain.codes);
    expect(commits[0]?.sender).toBeNull();
    expect(commits.slice(1).every(({ sender }) => sender?.address === 'orderer:7050')).toBe(true);
    expect(peer.failures).toEqual([]);
  });

  it("serves the channel's blocks, transactions and state", async () => {
    const { blocks, channel: channelId } = recordedChain('v3.1.5');
    await using peer = await joinedPeer(blocks.slice(0, 20));
    const channel = await peer.channels.join(genesisOf(blocks));
    const told: number[] = [];
    const stop = channel.onCommit(({ number }) => told.push(number));
    await reached(channel, 19);
    stop();

    const block = await channel.block(15);
    expect(block?.number).toBe(15);
    expect(await channel.block(20)).toBeNull();
    expect(told.at(-1)).toBe(19);
    const txId = block?.envelopes[0]?.channelHeader.txId as string;
    expect([await channel.hasTransaction(txId), await channel.hasTransaction('none')]).toEqual([true, false]);
    await using simulator = await channel.simulator('tx');
    expect(simulator.height?.block).toBe(19);
    await expect(simulator.getPrivateData('none', 'few', 'key')).rejects.toMatchObject({ code: 'no_collections' });
    expect(peer.channels.chain(channelId)).toBe(channel);
  });

  it('refuses to join a channel twice, or with a block that is not a genesis block', async () => {
    const { blocks } = recordedChain('v2.5.9');
    await using peer = await joinedPeer([]);
    const [one, other] = await Promise.allSettled([
      peer.channels.join(genesisOf(blocks)),
      peer.channels.join(genesisOf(blocks)),
    ]);
    expect([one.status, other.status].toSorted()).toEqual(['fulfilled', 'rejected']);
    await expect(peer.channels.join(genesisOf(blocks))).rejects.toMatchObject({
      code: 'exists',
      message: 'cannot create ledger from genesis block: ledger [mychannel] already exists with state [ACTIVE]',
    });
    await expect(peer.channels.join(BlockView.fromBytes(blocks[1] as Uint8Array))).rejects.toMatchObject({
      code: 'bad_genesis',
    });
    const garbage = BlockView.fromParts({
      number: 0,
      previousHash: new Uint8Array(0),
      dataHash: new Uint8Array(0),
      data: [Buffer.from('garbage')],
      metadata: [],
    });
    await expect(peer.channels.join(garbage)).rejects.toMatchObject({ code: 'bad_genesis' });
    expect(peer.channels.list()).toEqual(['mychannel']);
  });

  it('leaves no files behind after a join that failed or crashed', async () => {
    const { blocks } = recordedChain('v2.5.9');
    const genesis = genesisOf(blocks);
    await using peer = await joinedPeer(blocks);
    const { number, previousHash, data, metadata } = genesis;
    const wrongHash = BlockView.fromParts({ number, previousHash, data, metadata, dataHash: Buffer.alloc(32) });
    await expect(peer.channels.join(wrongHash)).rejects.toMatchObject({ code: 'bad_genesis' });
    const ledgers = join(peer.folder, 'ledgersData');
    expect(await readdir(join(ledgers, 'chains', 'chains'))).toEqual([]);

    await peer.channels.join(genesis);
    await reached(peer.channels.channel('mychannel'), 3);
    // Simulate a crash while the ledger was being created.
    await mkdir(join(ledgers, 'ftlUnderConstruction'), { recursive: true });
    await writeFile(join(ledgers, 'ftlUnderConstruction', 'mychannel'), '');
    const again = await peer.restart();
    expect(again.list()).toEqual([]);
    await again.join(genesis);
    await reached(again.channel('mychannel'), 3);
  });
});

describe('a source that delivers an invalid block', () => {
  it('requests an invalid block again, and continues', async () => {
    const { blocks, channel } = recordedChain('v3.1.5');
    await using peer = await joinedPeer(blocks.slice(0, 3));
    const joined = await peer.channels.join(genesisOf(blocks));
    await reached(joined, 2);
    const source = peer.sources.get(channel);
    const right = BlockView.fromBytes(blocks[3] as Uint8Array);
    const unsigned = right.withMetadata(right.metadata.map((one, index) => (index === 0 ? new Uint8Array(0) : one)));
    source?.put(3, unsigned.bytes);
    source?.add(blocks[4] as Uint8Array);
    await until(() => (source?.rejected.length ?? 0) > 0);
    expect(source?.rejected[0]).toMatchObject({ block: 3 });
    expect(joined.height).toBe(3);

    source?.put(3, blocks[3] as Uint8Array);
    await reached(joined, 4);
    expect(joined.failure).toBeNull();
  });
});

describe('a full disk', () => {
  const full = Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' });
  /** This is LevelDB's error message for a full disk. */
  const failing = new Error('IO error: 000006.log: No space left on device');

  it.each([
    ['block files', () => vi.spyOn(BlockStore.prototype, 'append').mockRejectedValue(full), full.message],
    ['state', () => vi.spyOn(LevelStateDatabase.prototype, 'apply').mockRejectedValue(failing), failing.message],
  ])('stops a channel (%s) until disk space is free', async (_what, fill, reason) => {
    const { blocks, channel } = recordedChain('v3.1.5');
    await using peer = await joinedPeer(blocks.slice(0, 5), { retryMs: 5 });
    const joined = await peer.channels.join(genesisOf(blocks));
    await reached(joined, 4);
    const disk = fill();
    peer.sources.get(channel)?.add(...blocks.slice(5, 10));
    await until(() => joined.failure !== null);
    expect(joined.failure).toBe(reason);
    expect((await joined.block(4))?.number).toBe(4);
    disk.mockRestore();
    await until(() => peer.channels.channel(channel) !== joined);
    const again = peer.channels.channel(channel);
    peer.sources.get(channel)?.add(...blocks.slice(5, 10));
    await reached(again, 9);
    expect(again?.failure).toBeNull();
  });
});

it("reports the cause and the rebuild progress as the channel's failure when its state is lost", async () => {
  const { blocks, channel } = recordedChain('v3.1.5');
  const seen: unknown[] = [];
  const onRecovery = (): void => void seen.push(peer.channels.channel(channel)?.failure);
  await using peer: JoinedPeer = await joinedPeer(blocks.slice(0, 5), { retryMs: 5 }, { onRecovery });
  const joined = await peer.channels.join(genesisOf(blocks));
  await reached(joined, 4);
  await joined.close();
  await rm(join(peer.folder, 'ledgersData', LEDGER_FOLDERS.state), { recursive: true });
  peer.channels.reopen(channel, new Error('Input/output error'));
  expect(joined.failure).toBe('Input/output error');
  await until(() => peer.channels.channel(channel) !== joined);
  expect(seen.at(-1)).toBe(
    'Input/output error. The peer is rebuilding the state (block 4 of 4), and resumes by itself',
  );
  expect(peer.channels.channel(channel)?.failure).toBeNull();
});

describe('a channel that cannot be opened at the start because the disk is full', () => {
  it('opens the channel once disk space is free', async () => {
    const { blocks, channel } = recordedChain('v3.1.5');
    await using peer = await joinedPeer(blocks.slice(0, 5), { retryMs: 5 });
    await reached(await peer.channels.join(genesisOf(blocks)), 4);
    const disk = vi
      .spyOn(LevelStateDatabase, 'open')
      .mockRejectedValue(new Error('IO error: MANIFEST-000009: No space left on device'));
    const again = await peer.restart();
    expect(again.list()).toEqual([]);
    await until(() => peer.failures.length > 1);
    disk.mockRestore();
    await until(() => again.channel(channel) !== null);
    expect(again.channel(channel)?.height).toBe(5);
  });
});
