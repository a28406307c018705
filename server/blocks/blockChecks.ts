import type { BlockDetails } from '#trace/block.ts';
import type { AnyReader } from '#trace/reader.ts';
import { verificationOf } from '#trace/verification/shownVerification.ts';
import { blocksOf, soundBlocks, unverified, wholeRun } from '#trace/verification/verifiedBlocks.ts';

/** What verification has confirmed of a block. Its records hold only what it has refuted. */
export async function blockChecks(
  store: AnyReader,
  { channel, number, collected, signatures, faults, hidden }: BlockDetails,
) {
  const found = (await verificationOf(store)).find((one) => one.channel === channel) ?? unverified(channel);
  const run = wholeRun(found);
  const isSigned = collected && number > 0 && blocksOf(found.runs).has(number);
  const isDecided = run !== undefined && number <= run.last && !blocksOf(run.doubts).has(number);
  // An account that is limited to organisations sees neither doubts nor the faults of hidden transactions.
  const isWhole = hidden === undefined && (store.visibility?.organizations ?? null) === null;
  const unchecked =
    collected && number === 0 ? ({ state: 'not_checked', reason: 'nobody signs the first block' } as const) : null;
  return {
    signatures:
      signatures?.state !== 'invalid' && isSigned ? ({ state: 'verified' } as const) : (signatures ?? unchecked),
    transactionsVerified: isSigned && isDecided && isWhole && faults === undefined && soundBlocks(found).has(number),
  };
}
