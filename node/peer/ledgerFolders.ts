import { existsSync } from 'node:fs';
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { channelFolder } from '#fabric/blockFiles/channelId.ts';
import { checkedChannelId } from '#fabric/blockFiles/channelId.ts';
import { LEDGER_FOLDERS } from '#node/ledger/ledgerStores.ts';
import { channelsIn } from '#node/ledger/peerLedger.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { ownFolder } from '#node/settings/peerFolder.ts';

/** Lists ledgers that are being created. */
const UNDER_CONSTRUCTION = 'ftlUnderConstruction';
/** Lists channels that the peer does not open. */
const PAUSED = 'ftlPaused';

/** Where a peer keeps its channels, below `peer.fileSystemPath`, as a Go peer lays it out. */
export class LedgerFolders {
  /** `peer.fileSystemPath`, or the folder in it that FTL uses beside a Go peer. */
  readonly root: string;
  /** For `PeerLedger.open`. */
  readonly ledgers: string;
  /** Folder of finished snapshots, `ledger.snapshots.rootDir`. */
  readonly snapshots: string;

  constructor(fileSystemPath: string, snapshots: string | null = null) {
    this.root = ownFolder(fileSystemPath);
    this.ledgers = join(this.root, 'ledgersData');
    this.snapshots = snapshots ?? join(fileSystemPath, 'snapshots');
  }

  /**
   * Creates missing folders. The root can be traversed by other users, because the files of chaincode that runs as another user are below
   * it. The folders of the ledgers are closed to that user.
   * @throws file system errors
   */
  make(): void {
    makeFolder(this.root, 0o755);
    makeFolder(this.ledgers, 0o750);
    makeFolder(this.snapshots, 0o750);
  }

  /** The file with a channel's pending snapshot requests. */
  snapshotRequests(channelId: string): string {
    return join(this.ledgers, 'ftlSnapshotRequests', `${checkedChannelId(channelId)}.json`);
  }

  blockFiles(channelId: string): string {
    return channelFolder(join(this.ledgers, LEDGER_FOLDERS.blocks), channelId);
  }

  /** The channels that the peer opens. */
  async activeChannels(): Promise<readonly string[]> {
    const paused = await this.paused();
    return (await this.channels()).filter((id) => !paused.includes(id));
  }

  /** Channels with a complete ledger. */
  async channels(): Promise<readonly string[]> {
    const partial = new Set(await this.#marked(UNDER_CONSTRUCTION));
    return (await channelsIn(this.ledgers)).filter((id) => !partial.has(id)).toSorted();
  }

  /** Channels that keep their ledger, and that the peer does not open. */
  paused(): Promise<readonly string[]> {
    return this.#marked(PAUSED);
  }

  async setPaused(channelId: string, isPaused: boolean): Promise<void> {
    const folder = join(this.ledgers, PAUSED);
    await mkdir(folder, { recursive: true });
    const marker = join(folder, checkedChannelId(channelId));
    await (isPaused ? writeFile(marker, '', { flush: true }) : rm(marker, { force: true }));
    await syncFolder(folder);
  }

  /**
   * Creates a ledger atomically: after an error its files are removed at once, and after a crash by {@link removePartial}.
   * @param make fills the folders
   */
  async construct<T>(channelId: string, make: () => Promise<T>): Promise<T> {
    const folder = join(this.ledgers, UNDER_CONSTRUCTION);
    await mkdir(folder, { recursive: true });
    const marker = join(folder, checkedChannelId(channelId));
    await writeFile(marker, '', { flush: true });
    await syncFolder(folder);
    let made: T;
    try {
      made = await make();
    } catch (error) {
      await this.remove(channelId);
      throw error;
    }
    await rm(marker);
    await syncFolder(folder);
    return made;
  }

  /** Removes ledgers whose creation was interrupted. @returns their channels */
  async removePartial(): Promise<readonly string[]> {
    const partial = await this.#marked(UNDER_CONSTRUCTION);
    for (const channelId of partial) {
      await this.remove(channelId);
    }
    return partial;
  }

  async #marked(list: string): Promise<readonly string[]> {
    return (await readdir(join(this.ledgers, list)).catch(nullIfMissing)) ?? [];
  }

  /** Removes the databases that the peer can rebuild. A state in CouchDB is replaced once its local file is gone. */
  async removeDatabases(channelId: string): Promise<void> {
    const { blocks, state, checkpoint, remoteState, history } = LEDGER_FOLDERS;
    const parts = [join(blocks, 'index'), state, checkpoint, remoteState, history, 'collectionHistory'];
    await removeDurably([
      ...parts.map((name) => join(this.ledgers, name, checkedChannelId(channelId))),
      join(this.ledgers, checkpoint, `${channelId}_late`),
    ]);
  }

  /** Removes a channel's ledger. Its finished snapshots stay. The caller has to repeat it after a crash. */
  async remove(channelId: string): Promise<void> {
    await this.removeDatabases(channelId);
    await removeDurably([
      this.blockFiles(channelId),
      ...['privateData', 'joinedFrom', PAUSED].map((name) => join(this.ledgers, name, channelId)),
      join(this.root, 'transientStore', channelId),
      this.snapshotRequests(channelId),
      // This marker is removed last, because until then it marks the other files as incomplete.
      join(this.ledgers, UNDER_CONSTRUCTION, channelId),
    ]);
  }
}

async function removeDurably(paths: readonly string[]): Promise<void> {
  for (const path of paths) {
    await rm(path, { recursive: true, force: true });
    if (existsSync(dirname(path))) {
      await syncFolder(dirname(path));
    }
  }
}
