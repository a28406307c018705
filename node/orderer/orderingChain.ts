import { catching } from '#base/tryOr.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { refusedInForce } from '#fabric/validation/ruleSets.ts';
import type { Chain } from '#node/deliver/chain.ts';
import type { BlockStoreOptions } from '#node/ledger/blocks/blockStore.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { ChainSupport } from './chainSupport.ts';
import type { ChannelLedger } from './channelLedger.ts';
import type { ConsensusType, Consenter, ConsenterStatus, StopReason } from './consensus/consenter.ts';
import { InactiveConsenter } from './consensus/inactiveConsenter.ts';
import type { PullerModules } from './follower/blockPuller.ts';
import { Follower } from './follower/follower.ts';
import { MessageProcessor } from './messageProcessor.ts';
import { OrdererError, textOfError, rejected } from '#fabric/ordering/ordererError.ts';
import { checkNewRaftChannel } from '#fabric/ordering/raftMetadata.ts';
import type { Participant, StatusReporter } from './participant.ts';
import type { PendingOperations } from './pendingOperations.ts';

export interface OrderingChainOptions {
  readonly blocks: Partial<BlockStoreOptions>;
  readonly checkExpiration: boolean;
  readonly now: () => Date;
}

export interface OrderingChainModules extends PullerModules {
  readonly tracer: Tracer;
  /** Consensus types by their name in a channel's configuration. */
  readonly consensusTypes: ReadonlyMap<string, ConsensusType>;
  readonly reporter: StatusReporter;
  readonly info: (message: string) => void;
  /**
   * The channels that this orderer knowingly follows: it joined them as a follower, or a configuration removed it. If another channel does
   * not list it as a consenter, its certificate must have changed.
   */
  readonly followed: PendingOperations;
  /** Called when the channel starts, stops or changes its configuration. */
  readonly onConfig: () => void;
  /** Called with a configuration that is about to take effect, before the orderer looks for itself in it. */
  readonly beforeConfig?: ((next: ChannelBundle) => void) | undefined;
}

const WRONG_CERTIFICATE =
  "this orderer was a consenter, but the channel's configuration does not have the public key of its TLS certificate. Restart it with the certificate that it had (General.TLS.Certificate or General.Cluster.ServerCertificate), or put the new one into the channel's consenters through another orderer";

/**
 * One channel of an orderer: its ledger, and the consenter or follower that appends to it (Fabric, `multichannel.ChainSupport`). It changes
 * between the two when a configuration adds or removes this orderer.
 */
export class OrderingChain implements Chain, Participant {
  readonly channelId: string;
  readonly firstBlock = 0;
  readonly processor: MessageProcessor;
  readonly #ledger: ChannelLedger;
  readonly #modules: OrderingChainModules;
  #consenter: Consenter = new InactiveConsenter('chain is not started', { relation: 'other', status: 'inactive' });
  #changing: Promise<void> = Promise.resolve();
  #closing: Promise<void> | null = null;

  private constructor(ledger: ChannelLedger, options: OrderingChainOptions, modules: OrderingChainModules) {
    this.channelId = ledger.channelId;
    this.#ledger = ledger;
    this.#modules = modules;
    const { checkExpiration, now } = options;
    const targets = modules.consensusTypes.values().filter(({ isMigrationTarget = true }) => isMigrationTarget);
    this.processor = new MessageProcessor(
      { checkExpiration, permittedTypes: new Set(targets.map(({ name }) => name)), now },
      {
        signer: modules.signer,
        bundle: () => ledger.bundle,
        checkConsensus: (current, next) => this.#checkConsensus(current, next),
        checkMigration: (current, next) => this.#checkMigration(current, next),
      },
    );
    ledger.listen({
      before: async (next) => {
        modules.beforeConfig?.(next);
        // This is saved before the block, so that no crash can make a removal look like a wrong certificate.
        if (!(this.#consenter instanceof Follower) && !this.#isMember(next)) {
          await modules.followed.save(this.channelId, new Uint8Array(0));
        }
      },
      after: (block) => {
        modules.onConfig();
        modules.tracer.configUpdate(this.channelId, block, ledger.bundle.sequence);
      },
    });
  }

  /** A consenter that cannot be opened becomes the channel's `failure`. */
  static async open(
    ledger: ChannelLedger,
    options: OrderingChainOptions,
    modules: OrderingChainModules,
  ): Promise<OrderingChain> {
    const chain = new OrderingChain(ledger, options, modules);
    chain.#consenter = await chain.#openConsenter().catch(failedConsenter);
    return chain;
  }

  /** Like `open`, for a new channel. @throws the error of a consenter that cannot be opened */
  static async create(
    ledger: ChannelLedger,
    options: OrderingChainOptions,
    modules: OrderingChainModules,
  ): Promise<OrderingChain> {
    const chain = new OrderingChain(ledger, options, modules);
    chain.#consenter = await chain.#openConsenter();
    return chain;
  }

  get height(): number {
    return this.#ledger.height;
  }

  get bundle(): ChannelBundle {
    return this.#ledger.bundle;
  }

  get consenter(): Consenter {
    return this.#consenter;
  }

  get hasConsenter(): boolean {
    return !(this.#consenter instanceof InactiveConsenter);
  }

  get failure(): string | null {
    return this.#consenter.failure;
  }

  get unavailable(): string | null {
    return this.#consenter.unavailable;
  }

  get status(): ConsenterStatus {
    const { status, failure } = this.#consenter;
    return failure === null ? status : { relation: status.relation, status: 'failed' };
  }

  block(number: number): Promise<BlockView | null> {
    return this.#ledger.block(number);
  }

  waitForBlock(number: number, signal: AbortSignal): Promise<void> {
    return this.#ledger.waitForBlock(number, signal);
  }

  start(): void {
    this.#consenter.start();
    this.#modules.onConfig();
  }

  /** Stops gracefully. Calling it again is not an error. */
  close(reason?: StopReason): Promise<void> {
    this.#closing ??= this.#close(reason);
    return this.#closing;
  }

  async #close(reason?: StopReason): Promise<void> {
    await this.#changing;
    try {
      await this.#consenter.handOver(reason);
      await this.#consenter.halt();
    } finally {
      this.#modules.onConfig();
      await this.#ledger.close();
    }
  }

  #checkConsensus(current: ChannelBundle, next: ChannelBundle): void {
    const [from = '', to = ''] = [current.orderer?.consensusType, next.orderer?.consensusType];
    if (to === from) {
      this.#consenter.validateTransition(next);
    } else if (this.#modules.consensusTypes.get(from)?.isFinal === true) {
      const reason = `attempted to change consensus type from ${from} to ${to}, transition not supported`;
      throw rejected(reason);
    }
  }

  /** Lets the next consensus type validate a migration, because the running consenter cannot judge the metadata of another type. */
  #checkMigration(current: ChannelBundle, next: ChannelBundle): void {
    const type = consensusOf(next, this.#modules.consensusTypes);
    type.validateMigration?.(current, next);
    checkNewRaftChannel(next);
    type.isMember(next);
  }

  /** False also for a configuration that this orderer cannot order under. */
  #isMember(bundle: ChannelBundle): boolean {
    return catching(OrdererError, () => consensusOf(bundle, this.#modules.consensusTypes).isMember(bundle), false);
  }

  /** Opens a consenter or a follower, depending on this orderer's role in the configuration in force. */
  async #openConsenter(): Promise<Consenter> {
    const { channelId, bundle } = this;
    const { followed, consensusTypes } = this.#modules;
    let type: ConsensusType;
    try {
      type = consensusOf(bundle, consensusTypes);
    } catch (error) {
      const reason = `channel ${channelId} is not serviced by me: ${textOfError(error)}`;
      this.#modules.warn(reason, null);
      return new InactiveConsenter(reason, { relation: 'config-tracker', status: 'inactive' });
    }
    let opened: Consenter | null = null;
    const leave = (): void => {
      this.#changing = this.#changing.then(() => this.#replace(opened));
    };
    const modules = { ...this.#modules, statusChanged: () => this.#report() };
    const follows = (await followed.list()).includes(channelId);
    if (bundle.refusal !== null) {
      this.#modules.warn(`channel ${channelId}: ${refusedInForce(bundle.refusal)}`, null);
    }
    if (type.isMember(bundle)) {
      if (follows) {
        await followed.remove(channelId);
      }
      opened = await type.open(
        new ChainSupport(this.#ledger, { ...modules, processor: this.processor, evicted: leave }),
      );
    } else {
      const isMember = (next: ChannelBundle): boolean => this.#isMember(next);
      const unexpected = follows ? null : (type.wrongCertificate ?? WRONG_CERTIFICATE);
      opened = new Follower(this.#ledger, { ...modules, isMember, added: leave }, unexpected);
    }
    return opened;
  }

  /** Halts a consenter or follower that has done its part, unless it is replaced already, and starts the next one. */
  async #replace(leaving: Consenter | null): Promise<void> {
    const previous = this.#consenter;
    if (this.#closing !== null || previous !== leaving) {
      return;
    }
    // Put a placeholder in its place meanwhile, because a halted consenter would count as a failure.
    const { relation } = previous.status;
    const reason = `this orderer is changing its role in channel ${this.channelId}`;
    this.#consenter = new InactiveConsenter(reason, { relation, status: 'active' });
    try {
      await previous.halt();
      this.#consenter = await this.#openConsenter();
      this.#consenter.start();
    } catch (error) {
      this.#consenter = failedConsenter(error);
    }
    this.#report();
  }

  #report(): void {
    if (this.#closing === null && this.#consenter.status.relation !== 'other') {
      this.#modules.reporter.report(this);
    }
  }
}

/** @throws OrdererError `unsupported_consensus` */
export function consensusOf(
  { orderer }: ChannelBundle,
  consensusTypes: ReadonlyMap<string, ConsensusType>,
): ConsensusType {
  const name = orderer?.consensusType ?? '';
  const type = consensusTypes.get(name);
  if (type === undefined) {
    throw new OrdererError('unsupported_consensus', `failed to find a consenter for consensus type: ${name}`);
  }
  return type;
}

function failedConsenter(error: unknown): Consenter {
  const reason = `cannot start the consenter: ${textOfError(error)}. The channel stays stopped until the orderer is restarted`;
  return new InactiveConsenter(reason, { relation: 'consenter', status: 'failed' });
}
