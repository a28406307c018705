import { setImmediate } from 'node:timers/promises';
import { sameBytes } from '#base/bytes.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { lastConfigOf } from '../../blockWriter.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import { microsecondsSince } from '../chainLog.ts';
import { hasPublicKeyOf } from '#fabric/ordering/raftMetadata.ts';
import { RetriedWrites } from '../retriedWrites.ts';
import { BFT, checkedBftConfig } from '#fabric/ordering/bftConfig.ts';
import type { BftContext } from './bftContext.ts';
import type { Decision, Proposal } from './core/messages.ts';
import type { BftConfig } from './core/nodeTypes.ts';
import { blockOfDecision, decisionOfBlock, proposalOfBlock } from './proposals.ts';
import { type BftRequest, requestIdOf } from './requests.ts';

export interface LedgerListener {
  /** A configuration has taken effect. */
  readonly onConfig: () => void;
  /** Called with the IDs of the requests in a pulled block. */
  readonly onPulled: (requestIds: readonly string[]) => void;
}

/** Limits the rounds of a sync, because under load the other orderers are always a little ahead and every round brings blocks. */
const MAX_SYNC_ROUNDS = 10;
/** Maximum number of ledger bytes that are read at startup to recover the IDs of ordered requests. */
const MAX_RECALL_BYTES = 512 * 1024 * 1024;

/** The ID under which a configuration lists the key with which this orderer signs; null if it does not. */
export function consenterIdOf({ orderer }: ChannelBundle, { certificate }: Signer): number | null {
  const consenters = orderer?.consensusType === BFT ? orderer.consenters : [];
  return consenters.find(({ identity }) => hasPublicKeyOf(identity, certificate))?.id ?? null;
}

/** The channel's ledger in the terms of the state machine: proposals, decisions and the configuration. */
export class BftLedger {
  readonly #context: BftContext;
  readonly #listener: LedgerListener;
  readonly #writes: RetriedWrites;
  #config: BftConfig;

  constructor(context: BftContext, listener: LedgerListener) {
    this.#context = context;
    this.#listener = listener;
    this.#writes = new RetriedWrites(context);
    this.#config = checkedBftConfig(context.support.bundle);
  }

  /** The configuration omits this orderer's ID if that ID now belongs to another key. */
  get config(): BftConfig {
    return this.#config;
  }

  get last(): Decision {
    const { lastBlock, bundle } = this.#context.support;
    return decisionOfBlock(lastBlock, bundle.sequence);
  }

  get failure(): string | null {
    return this.#writes.failure;
  }

  assemble(metadata: Uint8Array, requests: readonly BftRequest[]): Proposal {
    const { lastBlock, bundle } = this.#context.support;
    const envelopes = requests.map(({ envelope }) => envelope);
    const block = BlockView.create({ number: lastBlock.number + 1, previousHash: lastBlock.hash }, envelopes);
    return proposalOfBlock(block, metadata, lastConfigOf(lastBlock), bundle.sequence);
  }

  /** The block is durable when it resolves. @throws OrdererError `corrupt`, `config_rejected`; the signal's reason */
  async deliver(decision: Decision): Promise<void> {
    const { support, log } = this.#context;
    const started = performance.now();
    const block = blockOfDecision(decision);
    if (block.number !== support.height || !sameBytes(block.previousHash, support.lastBlock.hash)) {
      throw new OrdererError(
        'corrupt',
        `a quorum has signed block ${block.number}, which does not follow this ledger at height ${support.height}. Remove the channel from this orderer and join it again with the latest configuration block`,
      );
    }
    // Check the configuration before the retried write, because retries cannot help if this release cannot use it.
    support.bundleOf(block);
    if (log.isDebug) {
      const signers = decision.signatures.map(({ signer }) => signer).join(' ');
      log.debug(
        `Delivering proposal, writing block ${block.number} with ${block.data.length} transactions and metadata with signatures from [${signers}]`,
      );
    }
    await this.#writes.run(`write block ${block.number}`, () => support.appendSigned(block));
    await this.#writes.run(`sync block ${block.number}`, () => support.flush());
    this.#context.metrics.protocol.delivered(block.data.length, (performance.now() - started) / 1000);
    this.#appended(block, started);
  }

  /** Pulls the blocks that the other orderers have. @throws the signal's reason */
  async sync(): Promise<void> {
    const { support, signal, log, fail, replicationPolicy } = this.#context;
    if (this.#config.nodes.length === 1) {
      return;
    }
    const isSimple = replicationPolicy === 'simple';
    log.debug(`${isSimple ? 'Simple' : 'BFT'} Sync initiated`);
    const from = support.height;
    let started = performance.now();
    const onBlock = (block: BlockView): void => {
      try {
        this.#listener.onPulled(block.envelopes.map(requestIdOf));
        this.#appended(block, started);
      } catch (error) {
        // Stop the channel: the block is already in the ledger, so a retry would continue without applying its configuration.
        fail(error);
      }
      started = performance.now();
    };
    for (let round = 0, pulled = Infinity; round < MAX_SYNC_ROUNDS && pulled > 1; round++) {
      const { height } = support;
      await this.#writes.run('append pulled blocks', () =>
        isSimple ? support.pullAvailable(signal, onBlock, []) : support.pullAttested(signal, onBlock),
      );
      pulled = support.height - height;
    }
    if (support.height > from) {
      log.info(`Finished synchronizing with cluster, fetched blocks [${from}] to [${support.height - 1}]`);
    }
  }

  /** Passes the request IDs of each block in the ledger to `onBlock`, newest first, until it returns false. Never rejects. */
  async recall(onBlock: (requestIds: readonly string[]) => boolean): Promise<void> {
    const { support, signal, log } = this.#context;
    try {
      for (let number = support.height - 1, bytes = 0; number > 0 && bytes < MAX_RECALL_BYTES; number--) {
        const block = await support.block(number);
        if (block === null || signal.aborted || !onBlock(block.envelopes.map(requestIdOf))) {
          return;
        }
        bytes += block.bytes.length;
        // Yield to the event loop, because a read may resolve at once and consensus must keep running.
        await setImmediate();
      }
    } catch (error) {
      log.warn(`Failed to read earlier blocks, so their transactions may be ordered again: ${textOfError(error)}`);
    }
  }

  #appended(block: BlockView, started: number): void {
    const { support, records, metrics, signer, id } = this.#context;
    records.written(block, microsecondsSince(started));
    metrics.committedBlock.set(block.number);
    if (isConfigBlock(block)) {
      const config = checkedBftConfig(support.bundle);
      const isListed = consenterIdOf(support.bundle, signer) === id;
      this.#config = { ...config, nodes: config.nodes.filter((node) => node !== id || isListed) };
      this.#listener.onConfig();
    }
  }
}
