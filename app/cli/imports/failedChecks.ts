import { terminalText } from '#base/terminalText.ts';
import { readVerification } from '#trace/checkpoints/verificationMarks.ts';
import type { WholeReader } from '#trace/reader.ts';
import { english } from '#trace/texts/render.ts';
import { faultText } from '#trace/verification/faultText.ts';

/** A line for each channel of the store that has failed verification, with its first fault. */
export async function failedChecks(store: Pick<WholeReader, 'checkpoints'>): Promise<string> {
  const lines = (await readVerification(store)).flatMap(({ channel, faults }) => {
    const [span] = faults;
    const count = faults.reduce((sum, one) => sum + one.count, 0);
    const more = count > 1 ? ` ${count} checks failed in all. See \`ftl dashboard\`.` : '';
    return span === undefined
      ? []
      : `✖ ${terminalText(`${channel}: ${english(faultText(span.first, span.fault))}`)}${more}\n`;
  });
  return lines.join('');
}
