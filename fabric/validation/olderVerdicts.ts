import type { BlockView } from '#fabric/protos/blockView.ts';
import { NOT_VALIDATED, validationCodeName } from '#fabric/protos/enumNames.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { olderVerdictText } from '#fabric/validation/ruleSets.ts';
import { Code, type ValidationResult } from '#fabric/validation/validationResult.ts';

/** Something in a recorded block that older releases judge differently than the current one. */
export interface OlderVerdict {
  readonly block: number;
  /** Null if it concerns the block's signatures or its configuration. */
  readonly index: number | null;
  readonly txId: string | null;
  /** Names the releases, and gives the current one's reason. */
  readonly text: string;
}

/** The results of a block's transactions under one rule set, before their reads are compared with the state. */
export interface BlockResults {
  readonly transactions: readonly CheckedTransaction[];
  readonly results: readonly ValidationResult[];
}

/** The codes that the ledger gives to a transaction that has passed all checks before. */
const LEDGER_CODES: ReadonlySet<number> = new Set([
  Code.MVCC_READ_CONFLICT,
  Code.PHANTOM_READ_CONFLICT,
  Code.INVALID_WRITESET,
  Code.INVALID_OTHER_REASON,
  Code.NIL_TXACTION,
]);

export function olderAcceptance(block: number, what: string, refusal: Error): OlderVerdict {
  const text = `${what} ${olderVerdictText('accepted', 'refuses it', refusal.message)}`;
  return { block, index: null, txId: null, text };
}

/**
 * Chooses the rules that explain the codes of a recorded block. One release has validated the whole block, so the block is validated again
 * as a whole. A recorded code is never just believed: one that neither rule set gives remains a difference.
 * @param underOlderRules null if the older rules refuse the channel's configuration
 */
export async function asRecorded(
  block: BlockView,
  current: BlockResults,
  underOlderRules: () => Promise<BlockResults | null>,
): Promise<BlockResults & { readonly verdicts: readonly OlderVerdict[] }> {
  const recorded = block.transactionsFilter;
  const fits = ({ code }: ValidationResult, index: number): boolean => {
    const stored = recorded[index] ?? NOT_VALIDATED;
    return stored === code || stored === NOT_VALIDATED || (code === Code.VALID && LEDGER_CODES.has(stored));
  };
  const older = current.results.every(fits) ? null : await underOlderRules().catch(nullBeyondLimits);
  const changed = [...(older?.results ?? []).entries()].filter(
    ([index, { code }]) => code !== current.results[index]?.code,
  );
  // The older rules are taken only if each result that they change becomes the recorded one.
  if (older === null || !changed.every(([index, result]) => fits(result, index))) {
    return { ...current, verdicts: [] };
  }
  const verdicts = changed.map(([index]): OlderVerdict => {
    const now = current.results[index] as ValidationResult;
    const today = now.code === Code.VALID ? 'accepts its signatures' : `gives ${validationCodeName(now.code)}`;
    const text = olderVerdictText(validationCodeName(recorded[index] as number), today, now.reason);
    return { block: block.number, index, txId: (current.transactions[index] as CheckedTransaction).txId, text };
  });
  return { ...older, verdicts };
}

/** FTL cannot tell what older releases said about a policy beyond its own limits, so they explain nothing then. */
function nullBeyondLimits(error: unknown): null {
  if (error instanceof CommitError && error.code === 'beyond_limits') {
    return null;
  }
  throw error;
}
