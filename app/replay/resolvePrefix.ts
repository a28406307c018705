import { decodedOrNull } from '#fabric/protos/protoError.ts';
import type { ReplayLedger } from './ledgers/openLedgers.ts';
import { ReplayError } from './replayError.ts';
import { calledBy } from './replayLedger.ts';

const TX_ID_LENGTH = 64;
const MAX_LISTED = 10;

/**
 * The whole ID of the chaincode's transaction that starts with a prefix, or the prefix if there is none. It reads all blocks, because
 * the last one may hold a second match.
 * @throws ReplayError `ambiguous`
 */
export async function resolvePrefix(
  ledgers: readonly ReplayLedger[],
  { chaincode, txId: prefix }: { readonly chaincode: string; readonly txId: string },
  signal: AbortSignal,
  onBlock: (ledger: ReplayLedger, block: number) => void,
): Promise<string> {
  if (prefix.length >= TX_ID_LENGTH) {
    return prefix;
  }
  const places = new Map<string, string>();
  for (const ledger of ledgers) {
    for await (const block of ledger.blocks(signal)) {
      for (const envelope of block.envelopes) {
        const txId = decodedOrNull(() => envelope.channelHeader.txId);
        // A repeated ID is not ambiguous, because only its first transaction can be valid.
        if (txId?.startsWith(prefix) && !places.has(txId) && decodedOrNull(() => calledBy(envelope)) === chaincode) {
          places.set(txId, `${txId} (block ${block.number} of ${ledger.channel})`);
        }
      }
      onBlock(ledger, block.number);
    }
  }
  if (places.size > 1) {
    const listed = [...places.values()].slice(0, MAX_LISTED).join(', ');
    throw new ReplayError(
      'ambiguous',
      `${prefix} matches ${places.size} transactions. Enter more characters: ${listed}`,
    );
  }
  return places.keys().next().value ?? prefix;
}
