import { z } from 'zod';
import { backoffDelay } from '#base/backoff.ts';
import { hex } from '#base/bytes.ts';
import { sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { tryParseJson } from '#base/json.ts';
import { type BlockHeader, hasHeaderHash } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { FoundNode, Inventory } from '#trace/checkpoints/inventory.ts';
import { decodeTransaction } from '../blocks/transactionRecord.ts';
import { codeOf } from '../errors.ts';
import type { OpenedLedger } from '../history/history.ts';
import type { Source } from '../source.ts';
import type { BlockSourceModules } from '../sources/blockFiles.ts';
import { BlockConnection } from './blockConnection.ts';
import { ClientKeyPair } from './clientKeyPair.ts';
import { deliveredLedger } from './deliveredLedger.ts';
import { DeliverFault } from './explain.ts';
import { foundNodes } from './foundNodes.ts';
import { NodeWatch } from './nodeWatch.ts';
import { isPaused, type Pause } from './pause.ts';
import { alternativesOf, type DeliverTarget, fingerprintOf, type Route, targetName } from './targets.ts';

export const DELIVER_KEY_PREFIX = 'deliver:';
export const deliverKey = (target: DeliverTarget, channel: string): string =>
  `${DELIVER_KEY_PREFIX}${channel}@${targetName(target)}`;

/** The channels that earlier runs have read from a target. */
export const channelsRead = (target: DeliverTarget, checkpoints: ReadonlyMap<string, string>): string[] =>
  [...checkpoints.keys()].flatMap((key) => {
    const channel = key.slice(DELIVER_KEY_PREFIX.length, key.indexOf('@'));
    return key === deliverKey(target, channel) ? [channel] : [];
  });

export interface DeliverSourceOptions {
  readonly targets: readonly DeliverTarget[];
  /** Delay before the first retry in milliseconds. It doubles with each retry, up to `maxRetryMs`. */
  readonly retryMs: number;
  readonly maxRetryMs: number;
  /** Interval between the requests for a peer's list of channels, in milliseconds. */
  readonly channelsMs: number;
  /** During a pause, no connection is opened, and the end of an open one is not a fault. */
  readonly pause?: Pause | undefined;
}

/** Errors that are normal while a node starts or stops. */
const PASSING: ReadonlySet<string> = new Set(['unreachable', 'unavailable', 'no_channel', 'no_answer']);
const PATIENCE_MS = 10_000;

export const DELIVER_DEFAULTS = { retryMs: 250, maxRetryMs: 15_000, channelsMs: 10_000 } as const;

export interface DeliverStatus {
  readonly address: string;
  readonly channel: string;
  /** Number of the last block read; null before the first one. */
  readonly block: number | null;
  /** The newest block of the node at the last connection. */
  readonly newest: number | null;
  /** The current error; null if blocks are being delivered. */
  readonly fault: DeliverFault | null;
}

/** The last block read from a channel. It is stored atomically with the records of this block. The hash is SHA-256 in every dialect. */
const Checkpoint = z.object({
  block: z.int().min(0),
  hash: z.string(),
  /** The latest time in the chain, in milliseconds. Absent in checkpoints of earlier releases. */
  at: z.number().optional(),
});
type Checkpoint = z.infer<typeof Checkpoint>;

type Nodes = readonly [DeliverTarget, ...DeliverTarget[]];

/** A channel of a target. It outlives the target, because the follower knows the position. */
interface Subscription {
  readonly follower: ChannelFollower;
  /** The nodes that have the channel; none while the target is gone. */
  watches: readonly NodeWatch[];
  stop: AbortController;
  running: Promise<void>;
}

/** Pulls the blocks of channels from peers or orderers over gRPC. */
export class DeliverSource implements Source {
  readonly carries = 'blocks';
  readonly #options: DeliverSourceOptions;
  readonly #modules: BlockSourceModules;
  readonly #subscriptions = new Map<string, Subscription>();
  #targets: readonly { readonly target: DeliverTarget; readonly watches: readonly NodeWatch[] }[] = [];
  /** By the fingerprint of their nodes. */
  #watches = new Map<string, NodeWatch>();
  #isRunning = false;

  constructor(options: DeliverSourceOptions, modules: BlockSourceModules) {
    this.#options = options;
    this.#modules = modules;
    this.setTargets(options.targets);
  }

  start(): void {
    this.#isRunning = true;
    this.#subscribe();
  }

  /** Replaces all targets. An unchanged target keeps its connections, and a changed or returning target keeps its position. */
  setTargets(targets: readonly DeliverTarget[]): void {
    const before = this.#watches;
    this.#watches = new Map();
    const modules = { logger: this.#modules.logger, onChange: () => this.#subscribe() };
    const watchOf = (node: DeliverTarget) => {
      const key = fingerprintOf(node);
      return getOrMake(this.#watches, key, () => before.get(key) ?? new NodeWatch(node, this.#options, modules));
    };
    this.#targets = targets.map((target) => ({ target, watches: alternativesOf(target).map(watchOf) }));
    for (const [key, watch] of before) {
      if (!this.#watches.has(key)) {
        watch.stop();
      }
    }
    this.#subscribe();
  }

  /** The nodes of the targets with the reasons why their blocks are missing, and the further peers that discovery names. */
  nodes(): FoundNode[] {
    return foundNodes([...this.#watches.values()], this.status());
  }

  inventories(): readonly Inventory[] | null {
    // A deliver list has only addresses. A node that discovery has not named would appear twice: by address, and by its name in traces.
    const { nodes = [], unnamed = [] } = Object.groupBy(this.nodes(), ({ msp }) =>
      msp === null ? 'unnamed' : 'nodes',
    );
    const problems = unnamed.flatMap(({ lacks }) => lacks.blocks ?? []);
    const name = this.#targets.map(({ target }) => target.address).join(', ');
    const isAsking = this.#targets.some(({ target }) => target.channels === undefined);
    return this.hasSearched ? (isAsking ? [{ source: 'deliver', name, nodes, problems }] : []) : null;
  }

  routes(): Route[] {
    const all = [...this.#watches.values()];
    const current = this.status().filter(({ fault }) => fault === null);
    const heights = new Map(current.map(({ channel, block }) => [channel, (block ?? -1) + 1]));
    return Array.from(all, (one) => ({
      ...one.target,
      heights,
      client: { ...one.target, channels: one.channels(all) },
    }));
  }

  /** Whether each node has been asked for its channels once. */
  get hasSearched(): boolean {
    return this.#watches.values().every((watch) => watch.hasAsked);
  }

  /** Whether all blocks that existed at the last connection have been read. Unreachable nodes are ignored. */
  get caughtUp(): boolean {
    return this.hasSearched && this.#followers.every((follower) => follower.caughtUp);
  }

  get hasBacklog(): boolean {
    return !this.caughtUp;
  }

  get hasLiveBlocks(): boolean {
    return this.caughtUp && this.#followers.length > 0;
  }

  get hasOldBlocks(): boolean {
    return this.status().some(({ block, newest, fault }) => fault === null && (block ?? -1) < (newest ?? -1));
  }

  status(): DeliverStatus[] {
    return this.#followers.map((follower) => follower.status);
  }

  /** Stops pulling and waits for the current block. */
  async stop(): Promise<void> {
    this.#isRunning = false;
    this.#watches.forEach((watch) => watch.stop());
    this.#subscriptions.forEach(({ stop }) => stop.abort());
    await Promise.all(this.#subscriptions.values().map(({ running }) => running));
  }

  get #followers(): ChannelFollower[] {
    return [...this.#subscriptions.values()].flatMap(({ follower, watches }) => (watches.length > 0 ? [follower] : []));
  }

  #subscribe(): void {
    if (!this.#isRunning) {
      return;
    }
    const all = [...this.#watches.values()];
    all.forEach((watch) => watch.start());
    const wanted = new Map<string, NodeWatch[]>();
    for (const { target, watches } of this.#targets) {
      for (const watch of watches) {
        for (const channel of watch.channels(all)) {
          const key = deliverKey(target, channel);
          getOrMake(wanted, key, (): NodeWatch[] => []).push(watch);
          getOrMake(this.#subscriptions, key, () => ({
            follower: new ChannelFollower(target, channel, this.#options, this.#modules),
            watches: [],
            stop: new AbortController(),
            running: Promise.resolve(),
          }));
        }
      }
    }
    this.#subscriptions.forEach((subscription, key) => readFrom(subscription, wanted.get(key) ?? []));
  }
}

function readFrom(subscription: Subscription, watches: readonly NodeWatch[]): void {
  const { follower, watches: before } = subscription;
  const [first, ...others] = watches.map(({ target }) => target);
  subscription.watches = watches;
  if (first !== undefined) {
    follower.targets = [first, ...others];
  }
  // New fallbacks leave a faultless connection open, because Go logs an error if a client breaks off a handshake.
  const isReading = before.length > 0 && follower.status.fault === null;
  if ((isReading || watches.length === before.length) && before.every((watch, at) => watch === watches[at])) {
    return;
  }
  subscription.stop.abort();
  subscription.stop = new AbortController();
  const { signal } = subscription.stop;
  if (first !== undefined) {
    subscription.running = subscription.running.then(() => follower.run(signal));
  }
}

class ChannelFollower {
  /** The configured node first, then its fallbacks. */
  targets: Nodes;
  #target: DeliverTarget;
  /** Number of connections that failed since the last block. */
  #failures = 0;
  readonly #channel: string;
  readonly #options: Pick<DeliverSourceOptions, 'retryMs' | 'maxRetryMs' | 'pause'>;
  readonly #modules: BlockSourceModules;
  readonly #key: string;
  readonly #copy: string;
  #keyPair: ClientKeyPair;
  #last: Checkpoint | null = null;
  /** The header of the last block. Each connection starts with that block. */
  #lastHeader: BlockHeader | null = null;
  #newest: number | null = null;
  #past: OpenedLedger['past'] | undefined;
  #faultSince = 0;
  /** The last error that was logged. */
  #told: string | null = null;
  #fault: DeliverFault | null = null;
  /** The node that caused the fault. The next attempt already uses its fallback. */
  #faultAddress = '';

  constructor(
    target: DeliverTarget,
    channel: string,
    options: Pick<DeliverSourceOptions, 'retryMs' | 'maxRetryMs' | 'pause'>,
    modules: BlockSourceModules,
  ) {
    this.targets = alternativesOf(target);
    this.#target = this.targets[0];
    this.#channel = channel;
    this.#options = options;
    this.#modules = modules;
    this.#key = deliverKey(target, channel);
    this.#copy = target.node?.name ?? target.address;
    this.#keyPair = new ClientKeyPair(target, modules.logger);
    this.#last = parseCheckpoint(modules.checkpoints.get(this.#key));
  }

  get status(): DeliverStatus {
    const block = this.#last?.block ?? null;
    const address = this.#fault === null ? this.#target.address : this.#faultAddress;
    return { address, channel: this.#channel, block, newest: this.#newest, fault: this.#fault };
  }

  get caughtUp(): boolean {
    return (
      isPaused(this.#options.pause) ||
      this.#failures >= this.targets.length ||
      (this.#newest !== null && (this.#last?.block ?? -1) >= this.#newest)
    );
  }

  /** Runs until the signal aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { logger, metrics } = this.#modules;
    this.#target = this.targets[0];
    this.#keyPair = new ClientKeyPair(this.#target, logger);
    this.#failures = 0;
    let retry = 0;
    while (!signal.aborted) {
      if (isPaused(this.#options.pause)) {
        await sleep(this.#options.retryMs, signal);
        continue;
      }
      const before = this.#last?.block;
      try {
        await this.#follow(signal);
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        if (isPaused(this.#options.pause)) {
          continue;
        }
        if (this.#last?.block !== before) {
          retry = 0;
        }
        const fault = error instanceof DeliverFault ? error : new DeliverFault('no_answer', textOfError(error));
        metrics.sourceErrors.inc();
        this.#faultSince = this.#fault === null ? Date.now() : this.#faultSince;
        this.#fault = fault;
        this.#faultAddress = this.#target.address;
        this.#failures++;
        // Treat any fault of a fallback as temporary at first, because a fallback may be behind for a moment.
        const isNormal = PASSING.has(fault.code) || this.#target !== this.targets[0];
        const isPassing = isNormal && Date.now() - this.#faultSince < PATIENCE_MS;
        this.#target = this.targets[this.targets.indexOf(this.#target) + 1] ?? this.targets[0];
        // Log each error only once, and temporary errors only if they persist.
        if (!isPassing && this.#told !== fault.message) {
          this.#told = fault.message;
          logger.warn(
            { code: fault.code, channel: this.#channel, reason: fault.message },
            'failed to pull blocks, retrying',
          );
        }
      }
      await sleep(backoffDelay(retry++, { firstMs: this.#options.retryMs, maxMs: this.#options.maxRetryMs }), signal);
    }
  }

  async #follow(signal: AbortSignal): Promise<void> {
    using connection = new BlockConnection(this.#target, this.#keyPair);
    this.#newest = await connection.newest(this.#channel, signal);
    const before = this.#last;
    await this.#takeNewGenesis(connection, signal);
    const resumed = this.#last;
    const isRecreated = resumed !== before;
    const { address } = this.#target;
    if (resumed !== null && this.#newest < resumed.block) {
      throw new DeliverFault(
        'other_ledger',
        `${address} only has blocks of channel ${this.#channel} up to ${this.#newest}, but block ${resumed.block} was read earlier. The node may be behind, or the address may belong to another network (then use a separate store)`,
      );
    }
    using connected = new DisposableStack();
    const closed = connected.adopt(new AbortController(), (controller) => controller.abort());
    await this.#openLedger(connection, this.#newest, isRecreated, AbortSignal.any([signal, closed.signal]));
    // Start with the last block, to verify that it is still the same ledger.
    for await (const block of connection.blocks(this.#channel, this.#last?.block ?? this.#target.from, signal)) {
      // A block that does not follow is refused, but it is evidence: this node has just delivered the block before it.
      if (block.number !== this.#last?.block) {
        this.#verify(block);
      }
      this.#check(block);
      this.#lastHeader = {
        number: block.number,
        previousHash: block.previousHash.slice(),
        dataHash: block.dataHash.slice(),
      };
      this.#fault = null;
      this.#failures = 0;
      if (this.#told !== null) {
        this.#modules.logger.info({ address, channel: this.#channel }, 'pulling blocks recovered');
        this.#told = null;
      }
      if (block.number !== this.#last?.block) {
        await this.#take(block);
      }
      signal.throwIfAborted();
    }
  }

  /** Moves the position to the newest blocks if many are unread. */
  async #openLedger(
    connection: BlockConnection,
    newest: number,
    isInOrder: boolean,
    signal: AbortSignal,
  ): Promise<void> {
    const { history, pipeline } = this.#modules;
    const ledger = deliveredLedger(connection, {
      name: this.#key,
      copy: this.#copy,
      channel: this.#channel,
      first: this.#target.from,
      newest,
    });
    const last = this.#last?.block;
    const known = last === undefined ? [] : await Array.fromAsync(ledger.blocks(last, last, signal));
    known.forEach((block) => this.#check(block));
    if (last !== undefined && known.length === 0) {
      // Without the last block, the chain cannot be verified, so skip nothing. The next request for that block reports the remedy.
      return;
    }
    const { past, passed } = await history.open(ledger, { last: isInOrder ? undefined : last, isInOrder }, signal);
    this.#past = past;
    if (passed !== undefined) {
      this.#last = this.#positionAt(passed);
      pipeline.addRecords([], [this.#key, JSON.stringify(this.#last)]);
    }
  }

  /** Starts over if no node continues the chain, and this node has a genesis block that was created after the chain's end. */
  async #takeNewGenesis(connection: BlockConnection, signal: AbortSignal): Promise<void> {
    const endedAt = this.#last?.at;
    if (endedAt === undefined || this.#failures < this.targets.length) {
      return;
    }
    const first = { channel: this.#channel, from: 0, to: 0, headersOnly: false, signal };
    // Ignore errors, because a peer that joined from a snapshot has no block 0, and other faults recur in the next request.
    const [genesis] = await Array.fromAsync(connection.range(first, PATIENCE_MS)).catch(() => []);
    if (genesis?.number === 0 && timeOf(genesis) > endedAt) {
      this.#verify(genesis);
      await this.#take(genesis);
    }
  }

  /** @throws DeliverFault `other_ledger` if the block does not follow the last one */
  #check(block: BlockView): void {
    const last = this.#last;
    if (last === null) {
      return;
    }
    const isSame = block.number === last.block && hex(block.hash) === last.hash;
    const previous = hex(block.previousHash);
    const follows =
      block.number === last.block + 1 &&
      (previous === last.hash ||
        (!block.dataHashMatches && this.#lastHeader !== null && hasHeaderHash(this.#lastHeader, previous)));
    if (isSame || follows) {
      return;
    }
    throw new DeliverFault(
      'other_ledger',
      `block ${block.number} of channel ${this.#channel} at ${this.#target.address} does not follow block ${last.block}, which was read earlier. If the address now belongs to another network, use a separate store`,
    );
  }

  #verify(block: BlockView): void {
    const { address } = this.#target;
    const source = address === this.#copy || this.#target !== this.targets[0] ? address : `${this.#copy} (${address})`;
    this.#modules.verification?.offer({
      copy: this.#copy,
      source,
      channel: this.#channel,
      block,
      taking: 'collected',
    });
  }

  #positionAt(block: BlockView): Checkpoint {
    const { number } = block;
    // Trust only the genesis block's time. Clients set the times of later blocks, so keep those between the last time and now.
    const at = number === 0 ? timeOf(block) : Math.max(this.#last?.at ?? 0, Math.min(timeOf(block), Date.now()));
    return { block: number, hash: hex(block.hash), at };
  }

  async #take(block: BlockView): Promise<void> {
    const { pipeline, blocks, deadLetters, metrics } = this.#modules;
    const read = this.#positionAt(block);
    const checkpoint = [this.#key, JSON.stringify(read)] as const;
    await pipeline.room();
    try {
      const records = await blocks.read(block, this.#channel);
      pipeline.addRecords(this.#past?.notice(block, records) ?? records, checkpoint);
    } catch (error) {
      const file = `${this.#target.address}/${this.#channel}/${block.number}`;
      deadLetters.add({ origin: { file }, code: codeOf(error) ?? 'bad_block', reason: textOfError(error), line: '' });
      pipeline.addRecords([], checkpoint);
    }
    metrics.deliveredBlocks.inc();
    this.#last = read;
  }
}

/** The time of a block's first transaction in milliseconds; 0 if it has none. */
const timeOf = (block: BlockView): number =>
  block.data.length === 0 ? 0 : Date.parse(decodeTransaction(block, 0, 'fabric').time ?? '') || 0;

/** Returns null for an invalid checkpoint. The channel is then read from the start, which adds no records. */
export function parseCheckpoint(text: string | undefined): Checkpoint | null {
  return Checkpoint.safeParse(tryParseJson(text ?? '')).data ?? null;
}
