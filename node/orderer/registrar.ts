import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import type { Chains } from '#node/deliver/chain.ts';
import type { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { CHANNEL_ID } from '#fabric/blockFiles/channelId.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { lastConfigOf } from './blockWriter.ts';
import { ChannelLedger } from './channelLedger.ts';
import { BFT } from '#fabric/ordering/bftConfig.ts';
import type { ChannelStatus, ConsensusRelation, ConsenterStatus } from './consensus/consenter.ts';
import { type Join, Onboarding } from './follower/onboarding.ts';
import { checkJoinBlock, checkNewJoinBlock } from './joinCheck.ts';
import { LedgerFolder } from './ledgerFolder.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import { OrderingChain, type OrderingChainModules, type OrderingChainOptions } from './orderingChain.ts';
import { type Participant, type ReporterModules, StatusReporter, unopenedChannel } from './participant.ts';
import { PendingOperations } from './pendingOperations.ts';

export interface RegistrarOptions extends OrderingChainOptions {
  /** Fabric's `FileLedger.Location`: `chains/CHANNEL`, `ftlIndex/CHANNEL` and `pendingops` lie below it. */
  readonly folder: string;
  /** `Consensus.WALDir`. */
  readonly walFolder: string;
}

export type RegistrarModules = Omit<OrderingChainModules, 'reporter' | 'followed'> & ReporterModules;

/** Status of a channel on an orderer. */
export interface ChannelInfo {
  readonly name: string;
  readonly consensusRelation: ConsensusRelation;
  readonly status: ChannelStatus;
  /** 0 for a channel that is being removed. */
  readonly height: number;
  /** Why the channel has failed, or why its onboarding makes no progress. Fabric has no such field. */
  readonly reason?: string;
}

/** The channels of an orderer (Fabric, `multichannel.Registrar`). Joining and removing survive a crash at any point. */
export class Registrar implements Chains {
  readonly #options: RegistrarOptions;
  readonly #modules: RegistrarModules & OrderingChainModules;
  readonly #folder: LedgerFolder;
  readonly #joins: PendingOperations;
  readonly #removals: PendingOperations;
  readonly #channels = new Map<string, Participant>();
  /** Channels that are being removed, or whose removal failed. */
  readonly #leaving = new Map<string, ConsenterStatus>();
  readonly #background = new Map<string, Promise<void>>();
  /** Runs joins and removals one at a time. */
  #changes: Promise<unknown> = Promise.resolve();
  #closed = false;

  private constructor(options: RegistrarOptions, modules: RegistrarModules, folder: LedgerFolder) {
    this.#options = options;
    this.#folder = folder;
    this.#joins = new PendingOperations(options.folder, 'join');
    this.#removals = new PendingOperations(options.folder, 'remove');
    const followed = new PendingOperations(options.folder, 'follow');
    this.#modules = { ...modules, followed, reporter: new StatusReporter(modules) };
  }

  /**
   * Finishes what a crash interrupted, then opens and starts all channels. A channel that cannot be opened gets the status `failed`.
   * @throws BlockStoreError if the folder belongs to another process or program; no channel is open then
   */
  static async open(options: RegistrarOptions, modules: RegistrarModules): Promise<Registrar> {
    const registrar = new Registrar(options, modules, await LedgerFolder.claim(options.folder, options.walFolder));
    try {
      for (const channelId of await registrar.#removals.list()) {
        await registrar.#removeNow(channelId, null);
      }
      const joining = await registrar.#joins.list();
      for (const channelId of new Set([...joining, ...(await channelsIn(options.folder))])) {
        if (!registrar.#leaving.has(channelId)) {
          await registrar.#reopen(channelId, joining.includes(channelId));
        }
      }
    } catch (error) {
      // The folder stays claimed, because another orderer may be running on it.
      await registrar.#closeChannels();
      throw error;
    }
    modules.info(
      `Registrar initializing without a system channel, number of application channels: ${registrar.#channels.size}`,
    );
    for (const channel of registrar.#channels.values()) {
      registrar.#start(channel);
    }
    return registrar;
  }

  /** Null also while a channel is onboarding, and if it could not be opened. */
  chain(channelId: string): OrderingChain | null {
    const channel = this.#channels.get(channelId);
    return channel instanceof OrderingChain ? channel : null;
  }

  /** @throws OrdererError `channel_not_found`; `unavailable` if not open, so that clients try another orderer */
  openChain(channelId: string): OrderingChain {
    const channel = this.#channels.get(channelId);
    if (channel instanceof OrderingChain) {
      return channel;
    }
    throw channel === undefined
      ? new OrdererError('channel_not_found', 'channel does not exist')
      : new OrdererError('unavailable', `channel ${channelId} is not ready on this orderer: ${channel.status.status}`);
  }

  /** Sorted. Includes channels that are being removed. */
  list(): readonly string[] {
    return [...this.#channels.keys(), ...this.#leaving.keys()].toSorted();
  }

  /** The channels with the status `failed`. An election, or other orderers that are down, do not make this one unhealthy. */
  failures(): readonly { readonly component: string; readonly reason: string }[] {
    const ordering = Array.from(this.#channels.values(), ({ channelId, failure }) =>
      failure === null ? [] : [{ component: `channel ${channelId}`, reason: failure }],
    );
    const leaving = Array.from(this.#leaving, ([channelId, { status }]) =>
      status === 'failed' ? [{ component: `channel ${channelId}`, reason: 'channel removal failure' }] : [],
    );
    return [...ordering, ...leaving].flat();
  }

  /** @throws OrdererError `channel_not_found` */
  info(channelId: string): ChannelInfo {
    const channel = this.#channels.get(channelId);
    if (channel !== undefined) {
      return infoOf(channel);
    }
    const leaving = this.#leaving.get(channelId);
    if (leaving === undefined) {
      throw new OrdererError('channel_not_found', 'channel does not exist');
    }
    return { name: channelId, consensusRelation: leaving.relation, status: leaving.status, height: 0 };
  }

  /**
   * Joins a channel with any of its configuration blocks, as a consenter or a follower. Earlier blocks are pulled in the background.
   * @throws OrdererError `channel_exists`, `pending_removal`, `removal_failed`, `bad_join_block`, `config_rejected`,
   * `unsupported_consensus`
   */
  join(channelId: string, block: BlockView): Promise<ChannelInfo> {
    return this.#oneAtATime(() => this.#join(channelId, block));
  }

  /**
   * Submits an update of a channel's configuration.
   * @param envelope of type CONFIG_UPDATE
   * @throws OrdererError
   */
  async update(channelId: string, envelope: EnvelopeView): Promise<ChannelInfo> {
    const chain = this.#active(channelId);
    const context = `failed update config of channel ${channelId}`;
    const rejected = `${context} with SERVICE_UNAVAILABLE: rejected by`;
    const config = await within(context, () => chain.processor.processConfigUpdate(envelope));
    await within(`${rejected} Consenter`, () => chain.consenter.waitReady());
    await within(`${rejected} Configure`, () => chain.consenter.configure(config.envelope, config.sequence));
    return infoOf(chain);
  }

  /**
   * Returns a block by number, `oldest`, `newest` or `config`.
   * @throws OrdererError `channel_not_found`, `block_not_found` …
   */
  async fetchBlock(channelId: string, blockId: string): Promise<BlockView> {
    // Serve a BFT channel even after this orderer's removal, as Go does, because scripts ask it for the block that removed it.
    const known = this.chain(channelId);
    const chain = known?.bundle.orderer?.consensusType === BFT ? known : this.#active(channelId);
    const newest = chain.height - 1;
    let number = Number(blockId);
    if (blockId === 'oldest') {
      number = 0;
    } else if (blockId === 'newest') {
      number = newest;
    } else if (blockId === 'config') {
      const last = await chain.block(newest);
      number = last === null ? -1 : lastConfigOf(last);
    }
    const block = Number.isSafeInteger(number) && number >= 0 ? await chain.block(number) : null;
    if (block === null) {
      throw new OrdererError('block_not_found', `no such block number [${blockId}] in index`);
    }
    return block;
  }

  /**
   * Stops a channel at once and deletes all its data in the background. `list` includes the channel until that is done.
   * @throws OrdererError `channel_not_found`, `pending_removal`
   */
  remove(channelId: string): Promise<void> {
    return this.#oneAtATime(async () => {
      const leaving = this.#leaving.get(channelId);
      if (leaving !== undefined && leaving.status !== 'failed') {
        throw new OrdererError('pending_removal', 'channel pending removal');
      }
      const chain = this.#channels.get(channelId);
      const status = chain?.status ?? leaving;
      if (status === undefined) {
        throw new OrdererError('channel_not_found', 'channel does not exist');
      }
      // From here on the removal will be completed, now or at the next start.
      await this.#removals.save(channelId, new Uint8Array(0));
      this.#leaving.set(channelId, { relation: status.relation, status: 'active' });
      this.#channels.delete(channelId);
      this.#background.set(channelId, this.#removeNow(channelId, chain ?? null));
    });
  }

  /** Stops all channels. Accepted messages are in blocks, or on disk for the next start. */
  async close(): Promise<void> {
    await this.#closeChannels();
    await this.#folder.release();
  }

  async #closeChannels(): Promise<void> {
    this.#closed = true;
    await this.#changes;
    await Promise.all(this.#background.values());
    // The channels stay listed, so that clients hear that they are stopped, and not that they do not exist.
    const closing = Array.from(this.#channels.values(), (channel) => channel.close());
    await Promise.allSettled(closing);
    for (const channelId of this.#channels.keys()) {
      this.#modules.reporter.forget(channelId);
    }
    await Promise.all(closing);
  }

  async #join(channelId: string, block: BlockView): Promise<ChannelInfo> {
    this.#refuseLeaving(channelId);
    if (this.#channels.has(channelId)) {
      throw new OrdererError('channel_exists', 'channel already exists');
    }
    const joining = checkNewJoinBlock(block, this.#modules.consensusTypes);
    await this.#joins.save(channelId, block.bytes);
    let channel: Participant;
    try {
      channel = await this.#withStore(channelId, (store) => this.#joinWith(store, joining));
    } catch (error) {
      await this.#deleteFiles(channelId);
      throw error;
    }
    this.#channels.set(channelId, channel);
    this.#start(channel);
    return infoOf(channel);
  }

  async #reopen(channelId: string, hasJoinBlock: boolean): Promise<void> {
    let channel: Participant | null;
    try {
      channel = await this.#withStore(channelId, async (store) => {
        if (hasJoinBlock) {
          const block = BlockView.fromBytes(await this.#joins.read(channelId));
          return this.#joinWith(store, checkJoinBlock(block, this.#modules.consensusTypes));
        }
        if (store.height === 0) {
          await store.close();
          return null;
        }
        return OrderingChain.open(await ChannelLedger.open(store, this.#modules.metrics), this.#options, this.#modules);
      });
    } catch (error) {
      if (error instanceof BlockStoreError && (error.code === 'in_use' || error.code === 'foreign_folder')) {
        throw error;
      }
      channel = unopenedChannel(channelId, textOfError(error));
    }
    if (channel === null) {
      this.#modules.warn(`channel ${channelId} has an empty ledger without a join-block: removed`, null);
      await this.#deleteFiles(channelId);
    } else {
      this.#channels.set(channelId, channel);
    }
  }

  /** Opens a channel's blocks, and closes them again if `use` fails. */
  async #withStore<T>(channelId: string, use: (store: BlockStore) => Promise<T>): Promise<T> {
    const store = await this.#folder.openBlocks(channelId, this.#options.blocks);
    try {
      return await use(store);
    } catch (error) {
      await store.close();
      throw error;
    }
  }

  /** Begins a join whose block is saved, or continues it with the blocks that were appended before a crash. */
  async #joinWith(store: BlockStore, joining: Join): Promise<Participant> {
    const { channelId } = store;
    const { metrics, reporter, followed } = this.#modules;
    await syncFolder(join(this.#options.folder, 'chains'));
    const existing = store.height === 0 ? null : await ChannelLedger.open(store, metrics);
    if (joining.relation === 'follower') {
      await followed.save(channelId, new Uint8Array(0));
    } else if (joining.block.number === 0) {
      const ledger = existing ?? (await ChannelLedger.create(store, joining.block, metrics));
      await this.#joins.remove(channelId);
      return OrderingChain.create(ledger, this.#options, this.#modules);
    }
    const onboarding: Onboarding = new Onboarding(store, existing, joining, {
      ...this.#modules,
      statusChanged: () => reporter.report(onboarding),
      done: (ledger) => void this.#oneAtATime(() => this.#onboarded(onboarding, ledger)),
    });
    return onboarding;
  }

  async #onboarded(onboarding: Onboarding, ledger: ChannelLedger): Promise<void> {
    const { channelId } = onboarding;
    if (this.#closed || this.#channels.get(channelId) !== onboarding) {
      return;
    }
    // A failure to delete the join block is harmless: the next start finds nothing to pull, and tries again.
    await this.#joins
      .remove(channelId)
      .catch((error: unknown) => this.#modules.warn(`failed to delete the join block of channel ${channelId}`, error));
    const chain = await OrderingChain.open(ledger, this.#options, this.#modules);
    this.#channels.set(channelId, chain);
    this.#start(chain);
  }

  #start(channel: Participant): void {
    channel.start();
    this.#modules.reporter.report(channel);
  }

  async #removeNow(channelId: string, chain: Participant | null): Promise<void> {
    const relation = this.#leaving.get(channelId)?.relation ?? 'consenter';
    try {
      await chain?.close('removal');
      this.#modules.reporter.forget(channelId);
      await this.#deleteFiles(channelId);
      this.#leaving.delete(channelId);
      this.#background.delete(channelId);
    } catch (error) {
      this.#leaving.set(channelId, { relation, status: 'failed' });
      this.#modules.metrics?.participation(channelId, { relation, status: 'failed' });
      this.#modules.warn(`channel ${channelId} could not be removed: ${textOfError(error)}`, error);
    }
  }

  async #deleteFiles(channelId: string): Promise<void> {
    for (const type of this.#modules.consensusTypes.values()) {
      await type.remove(channelId);
    }
    await this.#folder.deleteBlocks(channelId);
    await this.#modules.followed.remove(channelId);
    await this.#joins.remove(channelId);
    await this.#removals.remove(channelId);
  }

  #active(channelId: string): OrderingChain {
    this.#refuseLeaving(channelId);
    const chain = this.chain(channelId);
    if (!this.#channels.has(channelId)) {
      throw new OrdererError('channel_not_found', 'channel does not exist');
    }
    if (chain === null || chain.status.relation === 'follower') {
      throw new OrdererError('not_ready', 'channel is not ready, he is a follower');
    }
    return chain;
  }

  #refuseLeaving(channelId: string): void {
    const leaving = this.#leaving.get(channelId);
    if (leaving?.status === 'failed') {
      throw new OrdererError('removal_failed', 'channel removal failure');
    }
    if (leaving !== undefined) {
      throw new OrdererError('pending_removal', 'channel pending removal');
    }
  }

  #oneAtATime<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#changes.then(work, work);
    this.#changes = done.catch(() => {});
    return done;
  }
}

function infoOf({ channelId, status: { relation, status }, height, failure, obstacle }: Participant): ChannelInfo {
  const reason = failure ?? obstacle ?? null;
  return { name: channelId, consensusRelation: relation, status, height, ...(reason === null ? {} : { reason }) };
}

export async function channelsIn(folder: string): Promise<readonly string[]> {
  const chains = join(folder, 'chains');
  await mkdir(chains, { recursive: true });
  const entries = await readdir(chains, { withFileTypes: true });
  return entries
    .filter((entry) => entry.isDirectory() && CHANNEL_ID.test(entry.name))
    .map(({ name }) => name)
    .toSorted();
}

async function within<T>(context: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof OrdererError ? error.within(context) : error;
  }
}
