import type { LogSink } from '#base/logSink.ts';
import { LedgerFolders } from '../ledgerFolders.ts';
import { hasPendingPlan } from '../maintenance/plan.ts';
import { GoFolder } from './goFolder.ts';
import { GoLedgers } from './goLedgers.ts';
import { lockGoFolder } from './goLock.ts';
import { type ChannelPlan, planTakeover } from './planTakeover.ts';
import { type TakeoverOptions, takeOverChannel } from './takeOverChannel.ts';
import { TakeoverError } from './takeoverError.ts';
import type { TakeoverModules } from './takeoverProgress.ts';
import { isTakeoverPending, readTakeoverRecord, writeTakeoverRecord } from './takeoverRecord.ts';

interface Pending {
  readonly go: GoLedgers;
  readonly fingerprint: string;
  /** Null if an interrupted `peer node` command has yet to change FTL's ledgers. They are checked after that. */
  readonly plans: readonly ChannelPlan[] | null;
}

/**
 * A peer in the folder of a stopped Go peer. Import this file lazily.
 *
 * Go's ledgers are never written, because its private data store accepts only the next block: it could not commit after blocks that
 * FTL appended. FTL copies them into ledgers of its own (`peerFolder.ts`), and Go's peer can resume where it stopped. Whenever Go's peer has
 * run, the next start copies what it has added.
 */
export class Takeover implements AsyncDisposable {
  readonly #resources: AsyncDisposableStack;
  readonly #modules: TakeoverModules;
  readonly #pending: Pending | null;

  private constructor(resources: AsyncDisposableStack, pending: Pending | null, modules: TakeoverModules) {
    this.#resources = resources;
    this.#pending = pending;
    this.#modules = modules;
  }

  /**
   * Locks Go's peer out until this is disposed of, and checks that its ledgers can be taken over. A refusal leaves the folder as it was.
   * @param interrupted resolves when the peer shall stop
   * @throws TakeoverError
   */
  static async prepare(fileSystemPath: string, log: LogSink, interrupted?: Promise<void>): Promise<Takeover> {
    const stopping = new AbortController();
    void interrupted?.then(() => stopping.abort());
    const modules = { log, signal: stopping.signal };
    const folder = new GoFolder(fileSystemPath);
    await using resources = new AsyncDisposableStack();
    resources.use(await lockGoFolder(folder));
    let pending: Pending | null = null;
    if (await isTakeoverPending(fileSystemPath)) {
      log.info({ folder: fileSystemPath }, 'taking over the ledgers of a Go peer');
      const fingerprint = await folder.fingerprint();
      const go = resources.use(await GoLedgers.open(folder));
      const folders = new LedgerFolders(fileSystemPath);
      pending = { go, fingerprint, plans: hasPendingPlan(folders) ? null : await planTakeover(go, folders, modules) };
    }
    if (pending === null) {
      remindOfPrivateData(folder, log);
    }
    return new Takeover(resources.move(), pending, modules);
  }

  /** Copies what FTL's ledgers lack. Call it after an interrupted command is complete, and before they are opened. @throws TakeoverError, errors of the stores */
  async run(options: TakeoverOptions): Promise<void> {
    if (this.#pending === null) {
      return;
    }
    const { fingerprint } = this.#pending;
    await using go = this.#pending.go;
    const { root } = go.folder;
    const { folders } = options;
    const { log } = this.#modules;
    const plans = this.#pending.plans ?? (await planTakeover(go, folders, this.#modules));
    await folders.removePartial();
    for (const plan of plans) {
      await takeOverChannel(plan, go, options, this.#modules);
      const { channelId: channel, from, height, status } = plan;
      await folders.setPaused(channel, status === 'paused');
      log.info({ channel, blocks: Math.max(0, height - from), status }, 'took over a channel of the Go peer');
    }
    const channels = plans.map(({ channelId }) => channelId);
    const before = (await readTakeoverRecord(root))?.channels ?? [];
    for (const channel of await folders.channels()) {
      // Pause a channel that Go has left instead of removing it, because FTL's ledger may have the only copy of some private data.
      if (before.includes(channel) && !channels.includes(channel)) {
        await folders.setPaused(channel, true);
        log.warn({ channel }, 'paused a channel that the Go peer has left. Use ftl peer node unjoin or resume');
      }
    }
    if ((await go.folder.fingerprint()) !== fingerprint) {
      throw new TakeoverError('running', `the Go peer's files in ${root} changed during the takeover. Stop it first`);
    }
    // Remove the scratch folder now, because it has private data and no later start would remove it once the takeover is recorded.
    await go[Symbol.asyncDispose]();
    await writeTakeoverRecord(root, { fingerprint, channels });
    log.info({ folder: folders.root }, "takeover complete. The Go peer's files are unchanged");
    remindOfPrivateData(go.folder, log);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#resources.disposeAsync();
  }
}

/** Call it only once FTL has a complete copy of Go's ledgers. */
function remindOfPrivateData(folder: GoFolder, log: LogSink): void {
  log.warn(
    { folders: [folder.path('ledgers'), folder.path('transientStore')] },
    "the stopped Go peer's files keep private data that expires or is purged. If you will not go back to Go, stop this peer, and delete these folders and Go's databases in CouchDB",
  );
}
