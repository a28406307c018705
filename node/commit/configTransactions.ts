import { common } from '@hyperledger/fabric-protos';
import { textOfError } from '#base/errorText.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { Code } from '#fabric/validation/validationResult.ts';

/**
 * The configuration that results from a block's configuration transactions; null if it has none. Orderers put each one into a block of its
 * own, after they checked that it is allowed. A peer that rejects it must stop committing (Fabric halts the channel too).
 *
 * @throws CommitError `config_rejected`
 */
export async function applyConfigurations(
  block: number,
  transactions: readonly CheckedTransaction[],
  bundle: ChannelBundle,
): Promise<ChannelBundle | null> {
  let current: ChannelBundle | null = null;
  for (const { result, type, envelope } of transactions) {
    if (type !== common.HeaderType.CONFIG || result.code !== Code.VALID) {
      continue;
    }
    try {
      current = await (current ?? bundle).apply(envelope.payload.data);
    } catch (cause) {
      throw new CommitError('config_rejected', block, `invalid configuration update: ${textOfError(cause)}`, { cause });
    }
  }
  return current;
}
