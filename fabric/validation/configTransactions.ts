import { common } from '@hyperledger/fabric-protos';
import { textOfError } from '#base/errorText.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { applyRecorded, type Judged } from '#fabric/channel/eitherRules.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { olderVerdictText } from '#fabric/validation/ruleSets.ts';
import { Code } from '#fabric/validation/validationResult.ts';

/**
 * The configuration that results from a block; null if it has no valid configuration transaction. Orderers put each one into a block of its
 * own, after they checked that it is allowed. A peer that rejects it must stop committing (Fabric halts the channel too).
 *
 * @param isRecorded whether a configuration is taken that only older releases accept
 * @throws CommitError `config_rejected`
 */
export async function applyConfiguration(
  block: number,
  [first]: readonly CheckedTransaction[],
  bundle: ChannelBundle,
  isRecorded: boolean,
): Promise<Judged<ChannelBundle> | null> {
  if (first?.type !== common.HeaderType.CONFIG || first.result.code !== Code.VALID) {
    return null;
  }
  let applied: Judged<ChannelBundle>;
  try {
    applied = await applyRecorded(bundle, first.envelope.payload.data);
  } catch (cause) {
    throw new CommitError('config_rejected', block, `invalid configuration update: ${textOfError(cause)}`, { cause });
  }
  if (applied.refusal !== null && !isRecorded) {
    const verdict = olderVerdictText('accepted', 'refuses it', applied.refusal.message);
    const remedy = 'To pass this block, join the channel again from a later snapshot of a peer that has committed it';
    throw new CommitError('config_rejected', block, `invalid configuration update, ${verdict}. ${remedy}`, {
      cause: applied.refusal,
    });
  }
  return applied;
}
