import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { type SingleOrderer, unpackSingleOrderer } from '#test/kit/orderer/singleOrdererVector.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { Restored } from '../core/nodeTypes.ts';
import { type LedgerState, openChannelStorage } from './channelStorage.ts';

const folder = temporaryFolder();
const options = { walFolder: join(folder.path, 'raft/wal'), snapshotFolder: join(folder.path, 'raft/snap') };
let single: SingleOrderer;
let blocks: Record<'genesis' | 'last', BlockView>;
let warnings: string[];

beforeAll(async () => {
  single = await unpackSingleOrderer(folder.path);
  const store = await BlockStore.open(join(folder.path, 'ledger'), 'mychannel');
  const read = async (number: number): Promise<BlockView> => (await store.byNumber(number)) as BlockView;
  blocks = { genesis: await read(0), last: await read(4) };
  await store.close();
});
beforeEach(() => {
  rmSync(join(folder.path, 'raft'), { recursive: true, force: true });
  warnings = [];
});
afterAll(folder.remove);

async function restore(ledger: Partial<LedgerState> = {}): Promise<Restored | null> {
  const usual = {
    lastBlock: blocks.last,
    raftIndex: 18,
    hasGrown: false,
    consenterIds: [1],
    identity: single.network.signer.identity,
  };
  const { storage, restored } = await openChannelStorage(options, { ...usual, ...ledger }, (text) =>
    warnings.push(text),
  );
  await storage.close();
  return restored;
}

const converted = (): Restored => ({
  hardState: { term: 1, vote: 0, commit: 18 },
  snapshot: { index: 18, term: 1, voters: [1], data: blocks.last.bytes },
  entries: [],
});

function writeGoLog(): void {
  mkdirSync(options.walFolder, { recursive: true });
  writeFileSync(join(options.walFolder, '0000000000000000-0000000000000000.wal'), '');
}

describe('a channel without a write-ahead log', () => {
  it('creates a snapshot at the raft_index of the last block, only once, if the channel has one consenter', async () => {
    expect(await restore()).toEqual(converted());
    expect(await restore({ raftIndex: 25 })).toEqual(converted());
    expect(warnings).toEqual([]);
  });

  it('converts the channel to the same state after a crash at any step of the conversion', async () => {
    await restore();
    const log = join(options.walFolder, '0000000000000001.raftlog');
    const whole = readFileSync(log);
    for (const size of [0, 10, 21, 30]) {
      writeFileSync(log, whole.subarray(0, size));
      expect(await restore()).toEqual(converted());
    }
    writeFileSync(log, '');
    writeFileSync(join(options.snapshotFolder, '0000000000000018.snapshot'), 'torn');
    expect([await restore(), await restore()]).toEqual([converted(), converted()]);
  });

  it.each([[[1]], [[1, 2, 3]]])(
    'starts with an empty log at the genesis block with the consenters %j',
    async (consenterIds) => {
      expect(await restore({ lastBlock: blocks.genesis, raftIndex: 0, consenterIds })).toBeNull();
    },
  );

  it('starts with an empty log in an orderer that was added to a cluster', async () => {
    expect(await restore({ consenterIds: [1, 2], identity: single.network.ordererOrg.other.identity })).toBeNull();
  });

  it('starts with an empty log in an orderer that has pulled blocks signed with its own identity, even after a restart', async () => {
    expect(await restore({ consenterIds: [1, 2], hasGrown: true })).toBeNull();
    expect(await restore({ consenterIds: [1, 2] })).toEqual({
      hardState: { term: 0, vote: 0, commit: 0 },
      snapshot: null,
      entries: [],
    });
  });

  it('refuses a missing log in an orderer that has written blocks as one of several consenters', async () => {
    await expect(restore({ consenterIds: [1, 2, 3] })).rejects.toThrow(
      /has no write-ahead log, but this orderer wrote block 4 .* remove this orderer from the consenters/u,
    );
  });

  it("refuses the channel in a cluster if the folder holds Go's log", async () => {
    writeGoLog();
    await expect(restore({ lastBlock: blocks.genesis, consenterIds: [1, 2, 3] })).rejects.toThrow(
      /write-ahead log of a Go orderer .* set FileLedger.Location .* Or remove this orderer/u,
    );
  });

  it("continues from the ledger with a warning if the folder holds the log of Go's only consenter", async () => {
    writeGoLog();
    expect(await restore()).toEqual(converted());
    expect(warnings).toEqual([expect.stringContaining('continues after block 4 of the ledger')]);
  });
});
