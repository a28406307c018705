import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ordererTlsRoots } from '#node/deliver/ordererEndpoints.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { BlockWriter, consenterMetadataOf } from './blockWriter.ts';
import type { ChannelLedger } from './channelLedger.ts';
import type { ConsenterSupport } from './consensus/consenter.ts';
import { BlockPuller, type PullerModules } from './follower/blockPuller.ts';
import {
  type ConfigCheck,
  checkUsable,
  configEnvelopeOf,
  type MessageProcessor,
  type ProcessedMessage,
} from './messageProcessor.ts';
import { asOrdererError } from '#fabric/ordering/ordererError.ts';

export interface ChainSupportModules extends PullerModules {
  readonly processor: MessageProcessor;
  readonly evicted: () => void;
  readonly statusChanged: () => void;
}

type OnBlock = (block: BlockView) => void | Promise<void>;

/** The services that a channel provides to one consenter, from when the consenter opens until it halts. */
export class ChainSupport implements ConsenterSupport {
  readonly channelId: string;
  readonly evicted: () => void;
  readonly statusChanged: () => void;
  readonly #ledger: ChannelLedger;
  readonly #processor: MessageProcessor;
  readonly #writer: BlockWriter;
  readonly #puller: BlockPuller;

  constructor(ledger: ChannelLedger, modules: ChainSupportModules) {
    this.channelId = ledger.channelId;
    this.evicted = modules.evicted;
    this.statusChanged = modules.statusChanged;
    this.#ledger = ledger;
    this.#processor = modules.processor;
    this.#writer = new BlockWriter(ledger.lastBlock, modules.signer);
    this.#puller = new BlockPuller(ledger, modules);
  }

  get height(): number {
    return this.#ledger.height;
  }

  get bundle(): ChannelBundle {
    return this.#ledger.bundle;
  }

  get lastBlock(): BlockView {
    return this.#ledger.lastBlock;
  }

  get hasGrown(): boolean {
    return this.#ledger.hasGrown;
  }

  get consenterMetadata(): Uint8Array {
    return consenterMetadataOf(this.#ledger.lastBlock);
  }

  block(number: number): Promise<BlockView | null> {
    return this.#ledger.block(number);
  }

  bundleOf(block: BlockView): ChannelBundle | null {
    return this.#ledger.bundleOf(block);
  }

  processNormal(envelope: EnvelopeView): Promise<number> {
    return this.#processor.processNormal(envelope);
  }

  processConfig(envelope: EnvelopeView, check?: ConfigCheck): Promise<ProcessedMessage> {
    return this.#processor.processConfig(envelope, check);
  }

  createBlock(envelopes: readonly EnvelopeView[]): BlockView {
    return this.#writer.create(envelopes);
  }

  async createConfigBlock(envelope: EnvelopeView): Promise<BlockView> {
    const { bundle } = this;
    try {
      const config = configEnvelopeOf(envelope);
      await bundle.validator.validate(config);
      const next = ChannelBundle.fromConfig(this.channelId, config.config as NonNullable<typeof config.config>);
      bundle.validateTransition(next);
      checkUsable(next, 'config update is not compatible');
    } catch (error) {
      throw asOrdererError(error);
    }
    return this.#writer.create([envelope]);
  }

  resetTip(): void {
    this.#writer.reset(this.lastBlock);
  }

  async writeBlock(block: BlockView, consenterMetadata: Uint8Array): Promise<boolean> {
    const next = this.bundleOf(block);
    const migrates = next !== null && next.orderer?.consensusType !== this.bundle.orderer?.consensusType;
    const signed = await this.#writer.finish(block, migrates ? new Uint8Array(0) : consenterMetadata, next !== null);
    const durable = await this.#ledger.append(signed, next);
    this.#writer.appended(signed);
    return durable;
  }

  appendSigned(block: BlockView): Promise<boolean> {
    return this.#ledger.append(block);
  }

  flush(): Promise<void> {
    return this.#ledger.flush();
  }

  pullBlocks(last: number, signal: AbortSignal, onBlock?: OnBlock): Promise<void> {
    return this.#append(this.#puller.upTo(last, signal), onBlock);
  }

  pullAvailable(signal: AbortSignal, onBlock: OnBlock, addresses: readonly string[]): Promise<void> {
    const more = addresses.map((address) => ({ address, tlsRoots: ordererTlsRoots(this.bundle) }));
    return this.#append(this.#puller.available(signal, more), onBlock);
  }

  pullAttested(signal: AbortSignal, onBlock: OnBlock): Promise<void> {
    return this.#append(this.#puller.attested(signal), onBlock);
  }

  pullLastConfig(signal: AbortSignal): Promise<BlockView | null> {
    return this.#puller.lastConfig(signal);
  }

  async #append(blocks: AsyncIterable<BlockView>, onBlock: OnBlock | undefined): Promise<void> {
    for await (const block of blocks) {
      await this.#ledger.append(block);
      this.resetTip();
      await onBlock?.(block);
    }
    await this.#ledger.flush();
  }
}
