import {
  appendFileSync,
  cpSync,
  existsSync,
  promises,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { lockGoDatabase } from '#node/ledger/goDatabaseLock.ts';
import { GoOrdererCopy, type GoOrdererName, unpackGoOrderers } from '#test/kit/orderer/goOrdererVector.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { until } from '#test/kit/until.ts';
import { BftLog } from '../consensus/bft/bftLog.ts';
import { proposalDigest } from '../consensus/bft/core/digests.ts';
import { recover } from '../consensus/bft/core/recovery.ts';
import * as bft from '../consensus/bft/core/wire.ts';
import { messageOf } from '../consensus/raft/core/messages.ts';
import type { Restored } from '../consensus/raft/core/nodeTypes.ts';
import * as raft from '../consensus/raft/core/wire.ts';
import { RaftStorage } from '../consensus/raft/storage/raftStorage.ts';
import { readGoBftLog } from './goBftLog.ts';
import { readGoRaftLog } from './goRaftLog.ts';

const RAFT_WAL = 'etcdraft/wal/mychannel/0000000000000000-0000000000000000.wal';
const BFT_WAL = 'etcdraft/wal/mychannel/0000000000000001.wal';
const BLOCKS = 'chains/mychannel/blockfile_000000';

const unpacked = temporaryFolder();
beforeAll(() => unpackGoOrderers(unpacked.path));
afterAll(unpacked.remove);
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

const copyOf = (name: GoOrdererName): GoOrdererCopy => new GoOrdererCopy(unpacked.path, name);
const goRaftLog = async (go: GoOrdererCopy) => (await readGoRaftLog(go.walFolder, go.snapshotFolder)) as Restored;
/** Buffers and plain arrays with the same bytes must be equal. */
const plain = (value: unknown): unknown => JSON.parse(JSON.stringify(value, bytesAsText));
function bytesAsText(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original = this[key];
  return original instanceof Uint8Array ? Buffer.from(original).toString('base64') : value;
}

async function infoAfterStart(go: GoOrdererCopy) {
  const orderer = await go.open();
  // A Go follower keeps its join block, from which our orderer finds that it has nothing to pull.
  await until(() => orderer.registrar.chain('mychannel') !== null || orderer.registrar.info('mychannel').height === 0);
  const info = orderer.registrar.info('mychannel');
  await orderer.close();
  return info;
}

async function ownRaftLog(go: GoOrdererCopy): Promise<Restored | null> {
  const { storage, restored } = await RaftStorage.open(go);
  await storage.close();
  return restored;
}

const remove = (pattern: string) => (go: GoOrdererCopy) =>
  go.find(pattern).forEach((path) => rmSync(path, { recursive: true }));

async function recovered(go: GoOrdererCopy) {
  await infoAfterStart(go);
  const { log, saved } = await BftLog.open(go.walFolder);
  await log.close();
  return recover(saved);
}

/** Overwrites bytes of a file. */
function damage(path: string, offset: number, bytes: Uint8Array = Buffer.from('damage')): void {
  const content = readFileSync(path);
  content.set(bytes, offset);
  writeFileSync(path, content);
}

describe("the start on a Go orderer's folders", () => {
  it.each([
    ['raft-leader', 'consenter', 'active'],
    ['raft-single', 'consenter', 'active'],
    ['bft-proposed', 'consenter', 'active'],
    ['follower', 'follower', 'active'],
    ['onboarding', 'follower', 'onboarding'],
  ] as const)(
    'resumes the Go orderer %s as a %s that is %s, and again after a restart',
    async (name, relation, status) => {
      using go = copyOf(name);
      const first = await infoAfterStart(go);
      expect(first).toMatchObject({ consensusRelation: relation, status });
      expect(first.height > 1).toBe(status === 'active');
      expect(await infoAfterStart(go)).toMatchObject({ consensusRelation: relation, status });
      expect(existsSync(go.path('index/CURRENT'))).toBe(false);
      expect(go.find('etcdraft/wal/mychannel/*.wal').map((path) => statSync(path).isDirectory())).toEqual([true, true]);
    },
  );

  it("refuses to start while Go's lock is held, and starts when it is released", async () => {
    using go = copyOf('raft-single');
    const before = go.contents();
    {
      await using lock = await lockGoDatabase(go.path('index'));
      expect(lock).not.toBeNull();
      await expect(go.open()).rejects.toThrow('is in use by a Go orderer');
    }
    expect(go.contents()).toEqual(before);
    expect((await infoAfterStart(go)).status).toBe('active');
  });

  it('completes a pending removal, whatever the files of that channel hold', async () => {
    using go = copyOf('raft-leader');
    damage(go.path(RAFT_WAL), 0);
    writeFileSync(go.path('pendingops/remove/mychannel.remove'), '');
    const orderer = await go.open();
    await orderer.close();
    expect([orderer.registrar.list(), go.find('{chains,etcdraft/*}/mychannel')]).toEqual([[], []]);
  });

  it.each<[string, GoOrdererName, (go: GoOrdererCopy) => void, string]>([
    ['a damaged Raft log', 'raft-leader', (go) => damage(go.path(RAFT_WAL), 2000), 'is corrupt from byte'],
    ['a Raft log with a bad length', 'raft-leader', (go) => damage(go.path(RAFT_WAL), 16), 'corrupt from byte 16 on'],
    ['a shortened Raft log', 'raft-leader', (go) => truncateSync(go.path(RAFT_WAL), 2000), 'ends before the snapshot'],
    ['a damaged BFT log', 'bft-proposed', (go) => damage(go.path(BFT_WAL), 200), 'is corrupt from byte 16 on'],
    ['a damaged block', 'follower', (go) => damage(go.path(BLOCKS), 3000), 'block 0 does not match its data hash'],
    ['a missing Raft log', 'raft-leader', remove('etcdraft/wal/*'), 'Set Consensus.WALDir'],
    ['a missing BFT log', 'bft-proposed', remove('etcdraft/wal/*'), 'Set Consensus.WALDir'],
    ["a peer's ledger", 'follower', remove('pendingops'), 'belongs to a Go peer'],
    [
      'a gap between the files of a log',
      'bft-proposed',
      (go) => cpSync(go.path(BFT_WAL), go.path(BFT_WAL.replace('1.wal', '3.wal'))),
      'lacks the file between',
    ],
    [
      'a Raft log that ends before the ledger',
      'raft-leader',
      (go) => {
        remove('etcdraft/snapshot/*')(go);
        truncateSync(go.path(RAFT_WAL), 2000);
      },
      'but this orderer wrote block',
    ],
    [
      'the Raft log of another ledger',
      'raft-leader',
      (go) => {
        remove('etcdraft/snapshot/*')(go);
        cpSync(`${unpacked.path}/raft-single/${RAFT_WAL}`, go.path(RAFT_WAL));
      },
      'does not match the ledger',
    ],
    [
      "a log of FTL's beside Go's",
      'raft-single',
      (go) => writeFileSync(`${go.walFolder}/0000000000000001.raftlog`, ''),
      'has the logs of both',
    ],
    [
      'a damaged join block',
      'onboarding',
      (go) => truncateSync(go.path('pendingops/join/mychannel.join'), 1000),
      'Channel mychannel',
    ],
  ])('refuses %s, and changes no file', async (_, name, spoil, reason) => {
    using go = copyOf(name);
    spoil(go);
    const before = go.contents();
    await expect(go.open()).rejects.toThrow(reason);
    expect(go.contents()).toEqual(before);
  });
});

describe("the saved state of Go's Raft", () => {
  it('keeps the term, vote, snapshot and the entry that is not in a block yet, and refuses a second vote in that term', async () => {
    using go = copyOf('raft-leader');
    const expected = await goRaftLog(go);
    const { term, vote, commit } = expected.hardState;
    const last = expected.entries.at(-1)!;
    expect([term > 1, vote > 0, expected.snapshot?.voters, last.index > commit]).toEqual([true, true, [1, 2, 3], true]);
    const orderer = await go.open();
    const from = (vote % 3) + 1;
    const request = messageOf({ type: 'vote', from, to: vote, term, logTerm: term, index: last.index });
    go.receive(from, raft.encodeMessage(request));
    await until(() => go.sent.length > 0);
    await orderer.close();
    expect(raft.decodeMessage(go.sent[0]!)).toMatchObject({ type: 'voteResponse', term, reject: true });
    expect(plain(await ownRaftLog(go))).toEqual(plain(expected));
  });

  it('drops a record whose last sectors were not written', async () => {
    using go = copyOf('raft-leader');
    const { entries } = await goRaftLog(go);
    const end = readFileSync(go.path(RAFT_WAL)).findLastIndex((byte) => byte !== 0);
    damage(go.path(RAFT_WAL), end - (end % 512) - 512, new Uint8Array(1024));
    await infoAfterStart(go);
    expect(plain((await ownRaftLog(go))?.entries)).toEqual(plain(entries.slice(0, -1)));
  });

  it('starts from the previous snapshot if the latest is damaged, and rewrites a partly written block from the log', async () => {
    using go = copyOf('raft-leader');
    using intact = copyOf('raft-leader');
    const { height } = await infoAfterStart(intact);
    const { snapshot } = await goRaftLog(go);
    damage(go.find('etcdraft/snapshot/mychannel/*.snap').at(-1)!, 100);
    expect((await goRaftLog(go)).snapshot?.index).toBeLessThan(snapshot!.index);
    truncateSync(go.path(BLOCKS), statSync(go.path(BLOCKS)).size - 100);
    const orderer = await go.open();
    await until(() => orderer.registrar.info('mychannel').height === height);
    expect(orderer.registrar.failures()).toEqual([]);
    await orderer.close();
  });

  it('produces the same log after a failure at any file operation', async () => {
    using intact = copyOf('raft-leader');
    const expected = plain(await goRaftLog(intact));
    let failures = 0;
    for (let isDone = false; !isDone; failures++) {
      using go = copyOf('raft-leader');
      let changes = 0;
      for (const name of ['rename', 'rm', 'mkdir', 'writeFile'] as const) {
        const original = promises[name] as (...args: unknown[]) => Promise<never>;
        vi.spyOn(promises, name).mockImplementation((...args: unknown[]) =>
          existsSync(go.path('index/CURRENT')) && changes++ >= failures
            ? Promise.reject(new Error('killed'))
            : original(...args),
        );
      }
      syncBuiltinESMExports();
      isDone = await infoAfterStart(go).then(Boolean, (error: Error) => error.message !== 'killed');
      vi.restoreAllMocks();
      syncBuiltinESMExports();
      // Go could still start, so none of our files may be in force yet.
      const isFenced = go.find('etcdraft/wal/mychannel/ffff*-*.wal').length > 0;
      expect(isFenced || go.find('etcdraft/wal/mychannel/*.raftlog').length === 0).toBe(true);
      expect((await infoAfterStart(go)).status).toBe('active');
      expect(plain(await ownRaftLog(go))).toEqual(expected);
    }
    expect(failures).toBeGreaterThan(10);
  });

  it('keeps its own later vote if a Go program has created a new block index', async () => {
    using go = copyOf('raft-leader');
    const { term, vote } = (await goRaftLog(go)).hardState;
    const orderer = await go.open();
    const from = (vote % 3) + 1;
    const later = { term: term + 1, logTerm: term, index: 1000 };
    go.receive(from, raft.encodeMessage(messageOf({ type: 'vote', from, to: vote, ...later })));
    await until(() => go.sent.length > 0);
    await orderer.close();
    rmSync(go.path('index'), { recursive: true });
    cpSync(`${unpacked.path}/raft-leader/index`, go.path('index'), { recursive: true });
    await infoAfterStart(go);
    expect((await ownRaftLog(go))?.hardState).toMatchObject({ term: term + 1, vote: from });
  });
});

describe("the saved votes of Go's SmartBFT", () => {
  it('keeps the view that it has entered, and its signature of a block that the ledger has lost', async () => {
    using go = copyOf('bft-new-view');
    const types = (await readGoBftLog(go.walFolder)).map(({ type }) => type);
    expect(types).toEqual(['heartBeat', 'prePrepare', 'lock', 'commit', 'viewChange', 'heartBeat']);
    truncateSync(go.path(BLOCKS), statSync(go.path(BLOCKS)).size - 100);
    const { view, target, inFlight } = await recovered(go);
    expect([view, target]).toEqual([1, 1]);
    const digest = proposalDigest(inFlight!.prePrepare.proposal);
    expect(inFlight?.commit).toMatchObject({ view: 0, seq: 2, digest, signature: { signer: 4 } });
  });

  it('does not return to a view that it has left, even if the record of the new view is incomplete', async () => {
    using go = copyOf('bft-new-view');
    truncateSync(go.path(BFT_WAL), statSync(go.path(BFT_WAL)).size - 3);
    expect(await recovered(go)).toMatchObject({ view: 0, target: 1 });
  });

  it('repeats its vote for the proposal in flight, although zeros follow the last record', async () => {
    using go = copyOf('bft-proposed');
    appendFileSync(go.path(BFT_WAL), new Uint8Array(100));
    const { inFlight } = await recovered(go);
    expect(inFlight).toMatchObject({ prePrepare: { view: 1, seq: 3 }, votedIn: 1, commit: null });
    const orderer = await go.open();
    const votes = () => go.sent.map(bft.decodeMessage).filter(({ type }) => type === 'prepare');
    await until(async () => {
      await go.clock.run(500);
      return votes().length > 0;
    });
    await orderer.close();
    expect(votes()[0]).toMatchObject({ view: 1, seq: 3, digest: inFlight?.digest });
  });
});
