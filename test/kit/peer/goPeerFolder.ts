import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { hex } from '#base/bytes.ts';
import { sha256 } from '#base/sha256.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { decodeWrites } from '#node/ledger/privateData/privateDataEntries.ts';
import { collectionOf, isPrivateNamespace } from '#fabric/state/namespaces.ts';
import { LedgerFolders } from '#node/peer/ledgerFolders.ts';
import { GoFolder, type GoPart } from '#node/peer/takeover/goFolder.ts';
import type { TakeoverOptions } from '#node/peer/takeover/takeOverChannel.ts';
import { Takeover } from '#node/peer/takeover/takeover.ts';
import { unpack } from '../setup/unpack.ts';
import { vectorPath } from '../setup/vectorPath.ts';

export const CHANNEL = 'mychannel';

/**
 * The recordings in `test/vectors/go-peer/`. Chaincode `vault` wrote this private data:
 *
 * | block | collection | key | |
 * | --- | --- | --- | --- |
 * | 5 | `shared` | `kept` | |
 * | 6 | `shared` | `purged` | purged in block 15 |
 * | 7, 18 | Org1's implicit one | `own` | |
 * | 8 | `theirs` | `hidden` | only for Org2 |
 * | 9 | `later` | `opened` | Org1 joins in block 13. Missing in `early` |
 * | 10 | `brief` | `expired` | expires with block 16 |
 * | 14 | `brief` | `fading` | missing in `fromSnapshot` |
 * | 17 | `shared` | `new` | |
 *
 * `late` has endorsed the key `endorsed` without submitting it, and has a snapshot request for block 1000.
 */
export type GoRecording = 'early' | 'late' | 'fromSnapshot';

/** Returns the snapshot metadata that Go's peer wrote after a block. Its hash covers state, private data hashes, collections and IDs. */
export function goSnapshot(block: 14 | 18): object {
  return JSON.parse(readFileSync(vectorPath(`go-peer/snapshot${block}.json`), 'utf8')) as object;
}

/** A temporary `peer.fileSystemPath` with the files of a Go peer. */
export class GoPeerFolder implements Disposable {
  readonly root = mkdtempSync(join(tmpdir(), 'ftl-takeover-'));
  readonly go = new GoFolder(this.root);
  readonly log: { readonly level: string; readonly message: string; readonly [field: string]: unknown }[] = [];

  static async of(recording: GoRecording): Promise<GoPeerFolder> {
    const folder = new GoPeerFolder();
    await folder.runGo(recording);
    return folder;
  }

  get folders(): LedgerFolders {
    return new LedgerFolders(this.root);
  }

  get blockFile(): string {
    return join(this.go.path('blocks'), 'chains', CHANNEL, 'blockfile_000000');
  }

  /** Replaces Go's files with those of another recording, as if the Go peer had run meanwhile. */
  async runGo(recording: GoRecording): Promise<void> {
    this.removeGo();
    await unpack(vectorPath(`go-peer/${recording}.tar.gz`), this.root);
  }

  removeGo(): void {
    for (const part of ['ledgers', 'transientStore'] as const) {
      rmSync(this.go.path(part), { recursive: true, force: true });
    }
  }

  /** Sets a key in one of Go's databases, or deletes it. */
  async edit(part: GoPart, key: string, value: Uint8Array | string | null): Promise<void> {
    const db = this.#database(part);
    const at = Buffer.from(key, 'latin1');
    await (value === null ? db.del(at) : db.put(at, Buffer.from(value)));
    await db.close();
  }

  /** Appends the status to the channel's entry, which keeps its snapshot. */
  async pauseInGo(): Promise<void> {
    const db = this.#database('channels');
    const key = Buffer.from(`s${CHANNEL}`);
    await db.put(key, Buffer.concat([(await db.get(key)) as Buffer, Uint8Array.of(8, 1)]));
    await db.close();
  }

  #database(part: GoPart): ClassicLevel<Buffer, Buffer> {
    return new ClassicLevel(this.go.path(part), { keyEncoding: 'buffer', valueEncoding: 'buffer' });
  }

  prepare(interrupted?: Promise<void>): Promise<Takeover> {
    const at = (level: string) => (fields: object, message: string) => this.log.push({ level, message, ...fields });
    const log = { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
    return Takeover.prepare(this.root, log, interrupted);
  }

  /** Takes over the Go peer's folder, as FTL's peer does at its start. */
  async takeOver(options: Partial<TakeoverOptions> = {}, interrupted?: Promise<void>): Promise<void> {
    await using takeover = await this.prepare(interrupted);
    const { folders } = this;
    folders.make();
    await takeover.run({ folders, mspId: 'Org1MSP', ...options });
  }

  ledger(options: Pick<TakeoverOptions, 'state'> = {}): Promise<PeerLedger> {
    return PeerLedger.open({ ...options, folder: this.folders.ledgers, channelId: CHANNEL });
  }

  /** Returns a short description of the content of FTL's ledger. */
  async contents(options: Pick<TakeoverOptions, 'state'> = {}) {
    await using ledger = await this.ledger(options);
    const snapshot = join(this.root, 'checkedSnapshot');
    const { snapshot_hash, last_block_commit_hash } = await ledger.snapshot(snapshot);
    rmSync(snapshot, { recursive: true });
    const state = await Array.fromAsync(
      ledger.state.scan((name) => isPrivateNamespace(name) && name.startsWith('vault')),
      ({ namespace, key, value }) => `${collectionOf(namespace)?.collection} ${key}: ${Buffer.from(value).toString()}`,
    );
    const stored: string[] = [];
    for (let block = 0; block < ledger.height; block++) {
      for (const { collections } of await ledger.privateData.ofBlock(block, (namespace) => namespace === 'vault')) {
        const writes = collections.flatMap(({ rwset }) => decodeWrites(rwset).getWritesList());
        stored.push(...writes.map((write) => `${block} ${write.getKey()}`));
      }
    }
    const missing = (await ledger.privateData.missing(100)).flatMap(({ block, entries }) =>
      entries.map(({ collection }) => `${block} ${collection}`),
    );
    return { snapshot: { snapshot_hash, last_block_commit_hash }, state, stored, missing };
  }

  /** The hash of each file by its path, and the folders. */
  files(): Readonly<Record<string, string>> {
    const entries = readdirSync(this.root, { recursive: true, withFileTypes: true }).map((entry) => {
      const path = join(entry.parentPath, entry.name);
      return [path.slice(this.root.length + 1), entry.isFile() ? hex(sha256(readFileSync(path))) : 'folder'] as const;
    });
    return Object.fromEntries(entries);
  }

  [Symbol.dispose](): void {
    rmSync(this.root, { recursive: true, force: true });
  }
}

/** The contents of a ledger that has taken over `late`. */
export const LATE_CONTENTS = {
  snapshot: goSnapshot(18),
  state: [
    '_implicit_org_Org1MSP own: still mine',
    'brief fading: five',
    'later opened: three',
    'shared kept: one',
    'shared new: six',
  ],
  stored: ['5 kept', '7 own', '9 opened', '14 fading', '17 new', '18 own'],
  missing: [],
};
