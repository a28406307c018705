import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, statfsSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { CHANNEL, GoPeerFolder, type GoRecording, goSnapshot } from '#test/kit/peer/goPeerFolder.ts';

interface Refusal {
  readonly what: string;
  readonly recording?: GoRecording;
  readonly cause: (folder: GoPeerFolder) => unknown;
  readonly code: string;
  readonly says: RegExp;
}

const REFUSALS: readonly Refusal[] = [
  {
    what: 'the data format of Fabric 1.4',
    cause: (folder) => folder.edit('channels', 'f', null),
    code: 'format',
    says: /Fabric 1\.x\. Run peer node upgrade-dbs/,
  },
  {
    what: 'a later format of private data',
    cause: (folder) => folder.edit('privateData', '_\0f', '4.0'),
    code: 'format',
    says: /formats 2\.0 and 4\.0 of a later Fabric release/,
  },
  {
    what: 'an unknown status of a channel',
    cause: (folder) => folder.edit('channels', `s${CHANNEL}`, Uint8Array.of(8, 9)),
    code: 'format',
    says: /mychannel has a status of a later Fabric release/,
  },
  {
    what: 'a missing private data store',
    cause: ({ go }) => rmSync(go.path('privateData'), { recursive: true }),
    code: 'damaged',
    says: /pvtdataStore is missing\. Restore it/,
  },
  {
    what: 'a database that has lost a table',
    cause: ({ go }) => rmSync(join(go.path('privateData'), '000004.ldb')),
    code: 'damaged',
    says: /failed to read .*pvtdataStore/,
  },
  {
    what: 'an unreadable transient store',
    cause: ({ go }) => rmSync(join(go.path('transientStore'), '000002.ldb')),
    code: 'damaged',
    says: /failed to read .*transientstore/,
  },
  {
    what: 'a changed block',
    cause: ({ blockFile }) => replaceIn(blockFile, Buffer.from('colour'), Buffer.from('flavor')),
    code: 'damaged',
    says: /block 4 does not match its data hash\. Restore it/,
  },
  {
    what: 'a channel without block files',
    cause: ({ blockFile }) => rmSync(blockFile),
    code: 'damaged',
    says: /it has no blocks/,
  },
  {
    what: 'a ledger that was rolled back below its private data',
    cause: ({ blockFile }) => truncateSync(blockFile, 73_958),
    code: 'incomplete',
    says: /had at least 18 blocks of channel mychannel, but has only 15.*Run the Go peer until it has caught up/,
  },
  {
    what: 'a ledger that was rolled back by one block',
    cause: ({ blockFile }) => writeFileSync(join(blockFile, '..', '__preResetHeight'), '20'),
    code: 'incomplete',
    says: /had at least 20 blocks of channel mychannel, but has only 19/,
  },
  {
    what: 'a channel from a snapshot whose state is in CouchDB',
    recording: 'fromSnapshot',
    cause: ({ go }) => rmSync(go.path('state'), { recursive: true }),
    code: 'incomplete',
    says: /from a snapshot.*peer snapshot submitrequest/,
  },
  {
    what: "FTL's ledgers on which Go was started",
    cause: ({ go }) => mkdirSync(join(go.path('ledgers'), 'privateData')),
    code: 'conflict',
    says: /To run FTL on them again, remove .*ledgerProvider/,
  },
  {
    what: "a ledger whose commit hash differs from FTL's",
    cause: async (folder) => {
      await folder.takeOver();
      await folder.edit('channels', 'x', 'Go has run');
      const hash = Buffer.from(Reflect.get(goSnapshot(18), 'last_block_commit_hash') as string, 'hex');
      replaceIn(folder.blockFile, hash, Buffer.alloc(hash.length));
    },
    code: 'conflict',
    says: /differ in the hash or the commit hash of block 18/,
  },
];

function replaceIn(file: string, old: Buffer, replacement: Buffer): void {
  const bytes = readFileSync(file);
  replacement.copy(bytes, bytes.indexOf(old));
  writeFileSync(file, bytes);
}

afterEach(() => {
  vi.unstubAllEnvs();
});

describe("the checks of a Go peer's folder", () => {
  it.each(REFUSALS)('refuses $what, and leaves all files as they were', async ({ recording, cause, code, says }) => {
    using folder = await GoPeerFolder.of(recording ?? 'late');
    await cause(folder);
    const before = folder.files();
    await expect(folder.prepare()).rejects.toMatchObject({ code, message: expect.stringMatching(says) });
    expect(folder.files()).toEqual(before);
  });

  it('refuses ledgers that are larger than the free space', async () => {
    using folder = await GoPeerFolder.of('late');
    const { blocks, bsize } = statfsSync(folder.root);
    const sparse = join(folder.go.path('ledgers'), 'large');
    writeFileSync(sparse, '');
    truncateSync(sparse, blocks * bsize + 2 ** 20);
    await expect(folder.prepare()).rejects.toThrow(/needs about \d+ MiB, but \d+ MiB are free\. Enlarge the disk/);
  });

  it("refuses to finish if Go's files change during the takeover", async () => {
    using folder = await GoPeerFolder.of('early');
    await using takeover = await folder.prepare();
    await folder.edit('channels', 'x', 'Go has run');
    await expect(takeover.run({ folders: folder.folders, mspId: 'Org1MSP' })).rejects.toThrow('changed during');
  });
});

describe("Go's lock", () => {
  it("holds Go's lock until the peer stops, and refuses a folder whose lock is already held", async () => {
    using folder = await GoPeerFolder.of('early');
    const lockAsGo = () => spawnSync('flock', ['-n', join(folder.go.path('lock'), 'LOCK'), 'true']).status;
    {
      await using _ = await folder.prepare();
      expect(lockAsGo()).toBe(1);
      await expect(folder.prepare()).rejects.toMatchObject({ code: 'running' });
    }
    expect(lockAsGo()).toBe(0);
  });

  it("stops the takeover if the flock program is missing, because Go's peer might be running", async () => {
    using folder = await GoPeerFolder.of('early');
    vi.stubEnv('PATH', folder.root);
    await expect(folder.prepare()).rejects.toThrow('without the program flock');
  });
});
