import { readVerification } from '#trace/checkpoints/verificationMarks.ts';
import type { WholeReader } from '#trace/reader.ts';
import { blocksOf } from '#trace/verification/verifiedBlocks.ts';

const MAX_RANGES = 5;

/** A line for each channel of the store that has failed verification. The status explains only one fault, and none that is past. */
export async function failedChecks(store: Pick<WholeReader, 'checkpoints'>): Promise<string> {
  const lines = (await readVerification(store)).map(({ channel, faults }) => {
    const { ranges, size } = blocksOf(faults);
    const named = ranges.map(([first, last]) => (first === last ? first : `${first} to ${last}`));
    const blocks = [...named.slice(0, MAX_RANGES), ...(named.length > MAX_RANGES ? ['…'] : [])].join(', ');
    return size === 0
      ? ''
      : `✖ ${channel}: verification failed in ${size === 1 ? 'block' : 'blocks'} ${blocks}. See ftl dashboard.\n`;
  });
  return lines.join('');
}
