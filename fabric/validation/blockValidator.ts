import { memoised } from '#base/memoised.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { underEitherRules } from '#fabric/channel/eitherRules.ts';
import type { PolicyResult } from '#fabric/policy/policy.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { type BlockModules, checkBlock } from './checkBlock.ts';
import {
  type CheckedTransaction,
  type TransactionChecker,
  transactionChecker,
  uncheckedTransactions,
} from './checkSignatures.ts';
import { asRecorded, type BlockResults, type OlderVerdict } from './olderVerdicts.ts';
import { PolicyEvaluator } from './policies/policyEvaluator.ts';
import { verifyBlockSignatures } from './verifyBlock.ts';

/**
 * How many transactions have their signatures verified on the thread pool at a time. The value keeps the pool busy while this thread
 * decodes, without making the previous block's writes wait long for the pool.
 */
export const IN_FLIGHT = 96;

export interface ValidatorOptions {
  readonly inFlight?: number;
  /**
   * The blocks come from an existing ledger, and not from the channel. What only the rules of older releases explain is then taken as it was
   * recorded, and reported in `verdicts`.
   */
  readonly isRecorded: boolean;
}

/** The ledger after the previous block. */
export type ValidatedLedger = Pick<BlockModules, 'state' | 'blocks' | 'definitions' | 'plugins'>;

interface WithVerdicts {
  readonly verdicts: readonly OlderVerdict[];
}

/**
 * Fabric's checks of a block, up to the versions that its transactions read (`mvcc/`). A peer commits by them, and `ftl ledger verify`,
 * evidence files and the collector verify by them. Only `judge` needs the earlier blocks.
 */
export class BlockValidator {
  readonly #inFlight: number;
  readonly #isRecorded: boolean;
  readonly #checkTransactions: TransactionChecker;
  readonly #evaluatorOf = memoised((bundle: ChannelBundle) => new PolicyEvaluator(bundle));

  constructor({ inFlight = IN_FLIGHT, isRecorded }: ValidatorOptions) {
    this.#inFlight = inFlight;
    this.#isRecorded = isRecorded;
    this.#checkTransactions = transactionChecker(inFlight);
  }

  /**
   * @returns with `currentRefusal`, why the current rules refuse signatures that older ones accept
   * @throws CommitError `block_signature`
   */
  async checkOrderers(
    block: BlockView,
    bundle: ChannelBundle,
  ): Promise<PolicyResult & { readonly currentRefusal: Error | null }> {
    const check = (rules: ChannelBundle) => verifyBlockSignatures(block, rules);
    const { value, refusal } = this.#isRecorded
      ? await underEitherRules(bundle, check)
      : { value: await check(bundle), refusal: null };
    return { ...value, currentRefusal: refusal };
  }

  /** The form and the signatures of each transaction. @throws CommitError `beyond_limits` */
  async checkTransactions(
    { number, envelopes }: BlockView,
    bundle: ChannelBundle,
  ): Promise<readonly CheckedTransaction[]> {
    return number === 0 ? uncheckedTransactions(envelopes) : this.#checkTransactions(envelopes, bundle);
  }

  /** Duplicate IDs, definitions and endorsement policies. @throws as `checkPolicies` */
  async judge(
    block: BlockView,
    checked: readonly CheckedTransaction[],
    bundle: ChannelBundle,
    ledger: ValidatedLedger,
  ): Promise<BlockResults & WithVerdicts> {
    const under = async (rules: ChannelBundle, transactions: readonly CheckedTransaction[]) => {
      const modules = { ...ledger, bundle: rules, evaluator: this.#evaluatorOf(rules), inFlight: this.#inFlight };
      return { transactions, results: await checkBlock(transactions, modules) };
    };
    const current = await under(bundle, checked);
    if (!this.#isRecorded) {
      return { ...current, verdicts: [] };
    }
    return asRecorded(block, current, async () => {
      const older = bundle.underOlderRules;
      return older && under(older, await this.checkTransactions(block, older));
    });
  }
}
