import { textOfError } from '#base/errorText.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Judged } from '#fabric/channel/eitherRules.ts';
import { ChaincodeDefinitions } from '#fabric/definitions/chaincodeDefinitions.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockValidator, IN_FLIGHT, type ValidatedLedger } from '#fabric/validation/blockValidator.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { applyConfiguration } from '#fabric/validation/configTransactions.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import { type BlockResults, olderAcceptance, type OlderVerdict } from '#fabric/validation/olderVerdicts.ts';
import type { ValidationPlugins } from '#fabric/validation/policies/validationPlugins.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { type ChainTip, verifyChain } from '#fabric/validation/verifyBlock.ts';
import { type CommittedBlock, type Durations, type ReceivedBlock, timed, type ValidatedBlock } from './blockStages.ts';
import type { VerifiedBlock } from './blockStages.ts';
import { commitBlock } from './commitBlock.ts';
import type { CommitLedger } from './commitLedger.ts';
import { withCommittersCodes } from './committersResult.ts';

export interface BlockPipelineOptions {
  /**
   * Check blocks while earlier ones are still being committed (FastFabric, P-II). The result is the same, because checks that depend on
   * earlier blocks wait for them. Default true.
   */
  readonly overlap?: boolean;
  /** How many blocks may be ahead of the one being committed. Default 4. */
  readonly lookAhead?: number;
  /** Check the signatures of transactions in parallel. Default true. */
  readonly parallel?: boolean;
  /** How many transactions to check at a time. Default 96. */
  readonly inFlight?: number;
  /** Keep decoded messages from step to step (FastFabric, P-III). Default true; false measures the benefit. */
  readonly decodeOnce?: boolean;
  /** See `ValidatorOptions`. Default false. */
  readonly isRecorded?: boolean;
}

/** Called with every committed block, before the next one is committed. `gossip.commit` is recorded here. */
export type CommitHook = (block: CommittedBlock) => void;

export interface BlockPipelineModules {
  readonly ledger: CommitLedger;
  readonly onCommit?: CommitHook;
  /** Plugins in addition to Fabric's own, by the names that chaincode definitions use. */
  readonly validationPlugins?: ValidationPlugins;
}

/** A block whose signatures are being checked while it waits for the previous block. */
interface StartedBlock {
  readonly received: ReceivedBlock;
  readonly isConfig: boolean;
  readonly bundle: ChannelBundle;
  readonly durations: Durations;
  readonly checks: Promise<[transactions: readonly CheckedTransaction[], ofSignatures: readonly OlderVerdict[]]>;
}

/**
 * The steps that process a block. The checks are in `fabric/validation/`.
 *
 * ```
 * ReceivedBlock    follows the previous block, complete, right channel              verifyBlock.ts, envelopeForm.ts
 *   │              signed by the orderers as the channel requires                   verifyBlock.ts
 * VerifiedBlock    headers, creator's signature, ID, proposal hash                  transactionForm.ts, checkSignatures.ts
 *   │              chaincode, event, write sets; endorsers' signatures              namespaceRules.ts, checkEndorsers.ts
 *   │  - - - - - - from here on, the previous block must be committed - - - - - - -
 *   │              ID neither in the ledger nor twice in block                      checkBlock.ts
 *   │              definitions; policies of keys, collections, chaincodes           checkPolicies.ts
 *   │              without V2_0: instantiations and upgrades                        checkLscc.ts, upgradeConflicts.ts
 *   │              new configuration against the current one                        configTransactions.ts
 * ValidatedBlock   versions and ranges read; codes; commit hash                     commitBlock.ts
 *   │  - - - - - - nothing is written before this - - - - - - - - - - - - - - - - -
 *   │              private data, block store, state, history                        ledger/peerLedger.ts
 * CommittedBlock   hook `gossip.commit`
 * ```
 *
 * An endorser takes the codes from its committer (committersResult.ts), and checks only the block and a new configuration. A recorded
 * block is validated a second time if the rules of older releases may explain its codes (olderVerdicts.ts).
 */
export class BlockPipeline {
  readonly #ledger: CommitLedger;
  readonly #onCommit: CommitHook;
  readonly #lookAhead: number;
  readonly #validator: BlockValidator;
  readonly #decodeOnce: boolean;
  readonly #committed: ValidatedLedger;
  readonly #isRecorded: boolean;
  #bundle: ChannelBundle | null;
  #running = false;

  private constructor(options: BlockPipelineOptions, modules: BlockPipelineModules, bundle: ChannelBundle | null) {
    this.#ledger = modules.ledger;
    this.#onCommit = modules.onCommit ?? (() => {});
    this.#lookAhead = options.overlap === false ? 0 : (options.lookAhead ?? 4);
    this.#decodeOnce = options.decodeOnce ?? true;
    this.#bundle = bundle;
    this.#isRecorded = options.isRecorded ?? false;
    const inFlight = options.parallel === false ? 1 : Math.max(1, options.inFlight ?? IN_FLIGHT);
    this.#validator = new BlockValidator({ inFlight, isRecorded: this.#isRecorded });
    const { state, blocks } = modules.ledger;
    const plugins = modules.validationPlugins ?? {};
    this.#committed = { state, blocks, plugins, definitions: new ChaincodeDefinitions(state) };
  }

  /** Reads the channel's configuration from the ledger; an empty ledger gets it from block 0. */
  static async open(options: BlockPipelineOptions, modules: BlockPipelineModules): Promise<BlockPipeline> {
    const { ledger } = modules;
    const config = await ledger.configEnvelope();
    const bundle = config === null ? null : usable(ChannelBundle.fromConfigEnvelope(ledger.channelId, config));
    return new BlockPipeline(options, modules, bundle);
  }

  /** The current configuration; null before block 0. */
  get bundle(): ChannelBundle | null {
    return this.#bundle;
  }

  /** Commits one block; `run` is faster for several. */
  async commit(received: ReceivedBlock): Promise<CommittedBlock> {
    for await (const committed of this.run([received])) {
      return committed;
    }
    throw new CommitError('closed', received.view.number, 'not committed');
  }

  /**
   * Commits blocks in order as they arrive, and yields each one when it is in the ledger. The first block that is rejected ends the run
   * with its error, after the blocks before it were yielded. The ledger stays as they left it, and another run can resume from there.
   *
   * @throws CommitError, and errors of the stores
   */
  async *run(source: AsyncIterable<ReceivedBlock> | Iterable<ReceivedBlock>): AsyncGenerator<CommittedBlock, void> {
    if (this.#running) {
      throw new CommitError('closed', null, 'another source is committing blocks');
    }
    this.#running = true;
    const inFlight: Promise<CommittedBlock>[] = [];
    try {
      let tip: ChainTip = this.#ledger.tip;
      let before: Promise<unknown> = Promise.resolve();
      try {
        for await (const received of source) {
          verifyChain(received.view, tip, this.#ledger.channelId);
          const started = this.#start(received);
          const committed = before.then(() => this.#finish(started));
          committed.catch(() => {});
          inFlight.push(committed);
          before = committed;
          tip = { height: received.view.number + 1, hash: received.view.hash };
          // Wait for a configuration block to be committed, because the blocks after it are checked under its configuration.
          const mayWait = started.isConfig ? 0 : this.#lookAhead;
          while (inFlight.length > mayWait) {
            yield await (inFlight.shift() as Promise<CommittedBlock>);
          }
        }
      } catch (error) {
        yield* drain(inFlight);
        throw error;
      }
      yield* drain(inFlight);
    } finally {
      // Wait for the blocks in flight, so that the ledger is idle even if the caller stops iterating early.
      await Promise.allSettled(inFlight);
      this.#running = false;
    }
  }

  /** Starts the checks that do not depend on the previous block. They run while that block is being committed. */
  #start(received: ReceivedBlock): StartedBlock {
    const { view } = received;
    const bundle = this.#bundle ?? this.#genesisBundle(view);
    const durations: Durations = {};
    const checks = Promise.all([
      received.isValidated === true
        ? withCommittersCodes(view)
        : timed(durations, 'signatures', () => this.#validator.checkTransactions(view, bundle)),
      // Skip the signatures of a genesis block. It has none, so its source must be trusted.
      view.number === 0
        ? []
        : timed(durations, 'verify', async () => {
            const { currentRefusal: refusal } = await this.#validator.checkOrderers(view, bundle);
            return refusal === null
              ? []
              : [olderAcceptance(view.number, "the set of its orderers' signatures is", refusal)];
          }),
    ]);
    checks.catch(() => {});
    return { received, isConfig: isConfigBlock(view), bundle, durations, checks };
  }

  /** Validates and commits the block. The previous block must already be in the ledger. */
  async #finish(started: StartedBlock): Promise<CommittedBlock> {
    const { received, isConfig, bundle, durations } = started;
    const [transactions, olderVerdicts] = await started.checks;
    const verified: VerifiedBlock = { ...received, isConfig, bundle, durations };
    const validated = await this.#validate(verified, transactions, [...olderVerdicts]);
    const { committed, prepared } = await commitBlock(validated, transactions, this.#ledger);
    this.#committed.definitions.changed(prepared.result.updates.public.keys());
    this.#bundle = validated.newBundle ?? this.#bundle;
    this.#onCommit(committed);
    return committed;
  }

  async #validate(
    verified: VerifiedBlock,
    checked: readonly CheckedTransaction[],
    olderVerdicts: OlderVerdict[],
  ): Promise<ValidatedBlock> {
    const { bundle } = verified;
    const view = this.#decodeOnce ? verified.view : BlockView.fromBytes(verified.view.bytes);
    const { number } = view;
    let judged: BlockResults = { transactions: checked, results: checked.map(({ result }) => result) };
    let applied: Judged<ChannelBundle> | null = { value: bundle, refusal: bundle.refusal };
    if (verified.isValidated === true) {
      // The committer has accepted the configuration, under whatever release it ran then.
      applied = await applyConfiguration(number, checked, bundle, true);
    } else if (number > 0) {
      applied = await timed(verified.durations, 'policies', async () => {
        const chosen = await this.#validator.judge(view, checked, bundle, this.#committed);
        olderVerdicts.push(...chosen.verdicts);
        judged = chosen;
        return applyConfiguration(number, judged.transactions, bundle, this.#isRecorded);
      });
    }
    if (applied?.refusal) {
      olderVerdicts.push(olderAcceptance(number, 'its configuration is', applied.refusal));
    }
    const reasons = new Map<number, string>();
    for (const [index, { code, reason }] of judged.results.entries()) {
      if (code !== Code.VALID && reason !== null) {
        reasons.set(index, reason);
      }
    }
    const codes = Uint8Array.from(judged.results, ({ code }) => code);
    return { ...verified, view, codes, reasons, olderVerdicts, newBundle: applied && usable(applied.value) };
  }

  #genesisBundle(view: BlockView): ChannelBundle {
    const [first] = view.envelopes;
    if (first === undefined || !isConfigBlock(view)) {
      throw new CommitError(
        'config_rejected',
        view.number,
        'the first block of a channel must be a configuration block',
      );
    }
    try {
      return usable(ChannelBundle.fromConfigEnvelope(this.#ledger.channelId, first.payload.data));
    } catch (cause) {
      if (cause instanceof CommitError) {
        throw cause;
      }
      throw new CommitError('config_rejected', view.number, `invalid configuration: ${textOfError(cause)}`, { cause });
    }
  }
}

/** @throws CommitError `unsupported_capability` */
function usable(bundle: ChannelBundle): ChannelBundle {
  try {
    bundle.requireSupported('peer');
  } catch (cause) {
    throw new CommitError('unsupported_capability', null, textOfError(cause), { cause });
  }
  return bundle;
}

async function* drain(inFlight: Promise<CommittedBlock>[]): AsyncGenerator<CommittedBlock, void> {
  while (inFlight.length > 0) {
    yield await (inFlight.shift() as Promise<CommittedBlock>);
  }
}
