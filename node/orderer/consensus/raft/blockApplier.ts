import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import { Wakeup } from '../../wakeup.ts';
import type { Payloads } from '../payloads/payloads.ts';
import type { PayloadId } from '../payloads/reference.ts';
import { REPLACE_CONSENTER } from '../replaceConsenter.ts';
import { type BlockEntry, decodeBlockEntry, encodeBlockEntry, isId } from './blockEntry.ts';
import { microsecondsSince } from '../chainLog.ts';
import { RetriedWrites } from '../retriedWrites.ts';
import type { ChainContext } from './chainContext.ts';
import { type ChannelOptions, channelOptionsOf } from './channelOptions.ts';
import type { ConfChange, Entry, Snapshot } from './core/messages.ts';
import { decodeConfChange } from './core/wire.ts';
import { EntryAssembler } from './entryAssembler.ts';
import { changeMembership, consentersOf, encodeBlockMetadata, type Membership } from '#fabric/ordering/membership.ts';

export interface BlockApplierModules {
  readonly payloads: Pick<Payloads, 'resolve' | 'release'>;
  /** A block is in the ledger, and its configuration is in force. */
  readonly onBlock: (block: BlockView, isConfig: boolean) => void;
  readonly onConfChange: (change: ConfChange) => void;
  /** Called when the ledger has reached a block that was pulled instead of arriving as a Raft entry. */
  readonly onCaughtUp: () => void;
  readonly takeSnapshot: (snapshot: Snapshot) => void;
}

/** Limits the committed entries that wait in memory while the ledger catches up or cannot be written. */
const MAX_BACKLOG_BYTES = 64 * 1024 * 1024;

/**
 * Applies what Raft has committed to the ledger, one step after the other. After a restart the entries are replayed. Entries that are
 * already in the ledger are recognised by block number, so `raft_index` is written only for Go's orderers.
 */
export class BlockApplier {
  /** Index and term of the last applied entry. */
  index = 0;
  term = 0;
  /** Raft's voters at `index`. */
  voters: readonly number[] = [];
  /** The ledger's height, consenters and options. They change together. */
  height: number;
  membership: Membership;
  options: ChannelOptions;
  readonly #context: ChainContext;
  readonly #modules: BlockApplierModules;
  readonly #writes: RetriedWrites;
  readonly #assembler: EntryAssembler;
  readonly #wakeup = new Wakeup();
  /** Blocks that this node has proposed, by the data of their entry. They need no decoding. */
  readonly #proposed = new WeakMap<Uint8Array, BlockView>();
  #steps: (() => Promise<void>)[] = [];
  #backlogBytes = 0;
  #bytesSinceSnapshot = 0;
  #isCatchingUp = false;

  constructor(context: ChainContext, modules: BlockApplierModules, membership: Membership) {
    this.#context = context;
    this.#modules = modules;
    this.#writes = new RetriedWrites(context);
    const pull = (last: number, signal: AbortSignal) => this.#pullBlocks(last, signal);
    this.#assembler = new EntryAssembler(context, { payloads: modules.payloads, pull });
    this.height = context.support.height;
    this.membership = membership;
    this.options = channelOptionsOf(context.support.bundle);
  }

  get failure(): string | null {
    return this.#writes.failure;
  }

  get missingPayloads(): string | null {
    return this.#assembler.missing;
  }

  get isFull(): boolean {
    return this.#backlogBytes >= MAX_BACKLOG_BYTES;
  }

  get isCatchingUp(): boolean {
    return this.#isCatchingUp;
  }

  /** Resolves when the context's signal has aborted and nothing is being written. */
  async run(): Promise<void> {
    const { signal, changed, fail } = this.#context;
    signal.addEventListener('abort', () => this.#wakeup.wake());
    try {
      while (!signal.aborted) {
        const steps = this.#steps;
        this.#steps = [];
        for (const step of steps) {
          await step();
          changed();
        }
        await this.#wakeup.wait();
      }
    } catch (error) {
      fail(error);
    }
  }

  /**
   * @param ids of the envelopes that are ordered by ID; null for the others
   * @returns the data of the block's entry
   */
  propose(block: BlockView, ids: readonly (PayloadId | null)[]): Uint8Array {
    const data = ids.some((id) => id !== null) ? encodeBlockEntry(block, ids) : block.bytes;
    this.#proposed.set(data, block);
    return data;
  }

  apply(entry: Entry): void {
    this.#backlogBytes += entry.data.length;
    this.#enqueue(async () => {
      if (entry.type === 'confChange') {
        this.#changeVoters(decodeConfChange(entry.data));
      } else if (entry.data.length > 0) {
        await this.#applyBlock(entry);
      }
      this.#backlogBytes -= entry.data.length;
      this.index = entry.index;
      this.term = entry.term;
    });
  }

  /** A snapshot holds only its last block. The blocks before it come from other orderers. */
  restore(snapshot: Snapshot): void {
    this.#enqueue(async () => {
      const block = BlockView.fromBytes(snapshot.data);
      const isBehind = block.number >= this.height;
      if (block.number === this.height) {
        await this.#write(block, snapshot.index);
      } else if (isBehind && snapshot.voters.every((id) => id === this.#context.id)) {
        // Fail instead of pulling: the only voter took this snapshot from its own ledger, so other orderers may not have the blocks.
        throw this.#mismatch(block);
      } else {
        await this.#pull(block);
      }
      this.index = snapshot.index;
      this.term = snapshot.term;
      this.voters = snapshot.voters;
      this.#bytesSinceSnapshot = 0;
      this.#context.metrics.snapshotBlock.set(block.number);
      if (isBehind) {
        this.#modules.onCaughtUp();
      }
    });
  }

  /** Pulls the blocks up to a configuration that this orderer has missed. */
  catchUp(config: BlockView): void {
    this.#enqueue(async () => {
      await this.#pull(config);
      this.#modules.onCaughtUp();
    });
  }

  /** Pulls the blocks that another orderer currently has and this ledger lacks. */
  pullAvailable(): void {
    const { support, signal } = this.#context;
    const { height } = this;
    this.#isCatchingUp = true;
    this.#enqueue(async () => {
      await this.#writes.run('append pulled blocks', () => support.pullAvailable(signal, this.#onPulled(), []));
      this.#isCatchingUp = false;
      if (this.height > height) {
        this.#modules.onCaughtUp();
      }
    });
  }

  /** Pulls new blocks until the signal aborts, for a consenter that was removed and gets no entries any more. */
  follow(signal: AbortSignal): void {
    const { log } = this.#context;
    this.#enqueue(() =>
      this.#pullBlocks(Number.MAX_SAFE_INTEGER, signal).catch((error: unknown) => {
        if (!signal.aborted) {
          log.warn(`Failed to pull block [${this.height}]: ${textOfError(error)}`);
        }
      }),
    );
  }

  #enqueue(step: () => Promise<void>): void {
    this.#steps.push(step);
    this.#wakeup.wake();
  }

  #changeVoters(change: ConfChange): void {
    const others = this.voters.filter((id) => id !== change.nodeId);
    this.voters = change.type === 'add' ? [...others, change.nodeId].toSorted((a, b) => a - b) : others;
    this.#modules.onConfChange(change);
  }

  async #applyBlock({ data, index, term }: Entry): Promise<void> {
    const { support, log, metrics } = this.#context;
    const entry = decodeBlockEntry(data);
    const ids = entry?.parts.filter(isId) ?? [];
    const block =
      this.#proposed.get(data) ?? (entry === null ? BlockView.fromBytes(data) : await this.#assemble(entry));
    this.#proposed.delete(data);
    // The payloads count too, because a restart reads the blocks of all entries since the snapshot.
    this.#bytesSinceSnapshot += ids.reduce((sum, { size }) => sum + size, data.length);
    if (block === null || block.number < this.height) {
      await this.#checkWritten(block ?? (entry as BlockEntry));
      return;
    }
    const isDurable = await this.#write(block, index);
    if (!isConfigBlock(block)) {
      metrics.ordered(data.length, ids.length, block.data.length - ids.length);
    }
    if (isDurable) {
      this.#modules.payloads.release(this.height);
    }
    if (isDurable && this.#bytesSinceSnapshot >= this.options.snapshotIntervalBytes) {
      log.info(`Taking a snapshot at block [${block.number}] (index: ${index})`);
      this.#bytesSinceSnapshot = 0;
      // The block keeps its metadata, because a Go orderer that lacks only this block copies the consenter IDs from it.
      this.#modules.takeSnapshot({ index, term, voters: this.voters, data: support.lastBlock.bytes });
      metrics.snapshotBlock.set(block.number);
    }
  }

  /** @returns null if the ledger has a block of this number */
  async #assemble(entry: BlockEntry): Promise<BlockView | null> {
    if (entry.number > this.height) {
      throw this.#mismatch(entry);
    }
    const block = await this.#assembler.assemble(entry);
    if (block !== null && Buffer.compare(block.hash, entry.hash) !== 0) {
      throw this.#mismatch(entry);
    }
    return block;
  }

  /** @returns whether the block survives a power failure */
  async #write(block: BlockView, index: number): Promise<boolean> {
    const { support, tracer } = this.#context;
    if (block.number !== this.height || Buffer.compare(block.previousHash, support.lastBlock.hash) !== 0) {
      throw this.#mismatch(block);
    }
    const started = performance.now();
    const bundle = support.bundleOf(block);
    const membership = bundle === null ? this.membership : this.#membershipOf(bundle);
    const metadata = encodeBlockMetadata(membership, index);
    const isDurable = await this.#writes.run(`write block ${block.number}`, () => support.writeBlock(block, metadata));
    tracer.orderBlock(support.channelId, block, 'written', microsecondsSince(started));
    this.#appended(block);
    return isDurable;
  }

  async #pull(last: BlockView): Promise<void> {
    const { signal, events, log } = this.#context;
    if (last.number >= this.height) {
      log.info(`Catching up from block [${this.height}] to block [${last.number}]`);
      events.behind(last.number);
      this.#isCatchingUp = true;
      await this.#writes.run(`catch up to block ${last.number}`, () => this.#pullBlocks(last.number, signal));
      this.#isCatchingUp = false;
      events.caughtUp();
      log.info(`Caught up to block [${last.number}]`);
    }
    await this.#checkWritten(last);
  }

  #pullBlocks(last: number, signal: AbortSignal): Promise<void> {
    return this.#context.support.pullBlocks(last, signal, this.#onPulled());
  }

  #onPulled(): (block: BlockView) => void {
    const { support, tracer } = this.#context;
    let started = performance.now();
    return (block) => {
      tracer.orderBlock(support.channelId, block, 'written', microsecondsSince(started));
      started = performance.now();
      this.#appended(block);
    };
  }

  #appended(block: BlockView): void {
    const { support, metrics } = this.#context;
    const isConfig = isConfigBlock(block);
    if (isConfig) {
      this.membership = this.#membershipOf(support.bundle);
      this.options = channelOptionsOf(support.bundle);
    }
    this.height = block.number + 1;
    metrics.committedBlock.set(block.number);
    this.#modules.onBlock(block, isConfig);
  }

  #membershipOf(bundle: ChannelBundle): Membership {
    return changeMembership(this.membership, consentersOf(bundle)).next;
  }

  /** A different block under the same number is a fork, which must not grow. */
  async #checkWritten(block: Pick<BlockView, 'number' | 'hash'>): Promise<void> {
    const written = await this.#context.support.block(block.number);
    if (written === null || Buffer.compare(block.hash, written.hash) !== 0) {
      throw this.#mismatch(block);
    }
  }

  #mismatch(block: Pick<BlockView, 'number'>): OrdererError {
    return new OrdererError(
      'corrupt',
      `block ${block.number} of the Raft log does not match the ledger, whose height is ${this.height}. Restore FileLedger.Location, Consensus.WALDir and Consensus.SnapDir from the same backup. Or, if the channel has other consenters, ${REPLACE_CONSENTER}`,
    );
  }
}
