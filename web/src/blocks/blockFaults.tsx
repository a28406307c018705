import { messageOf } from '#trace/texts/render.ts';
import { faultText } from '#trace/verification/faultText.ts';
import type { BlockDetails } from '../shared/api/types.ts';
import { serverText } from '../shared/model/serverText.ts';
import { blockTexts } from './texts.ts';

const MAX_SHOWN = 5;

/** What verification has found in the copies of the block. */
export function BlockFaults({ block: { number, faults } }: { readonly block: BlockDetails }) {
  const text = blockTexts.useText();
  if (faults === undefined) {
    return null;
  }
  const sentences = faults.slice(0, MAX_SHOWN).map((fault) => {
    const { message, translations } = messageOf(faultText(number, fault));
    return serverText(message, translations).text;
  });
  return (
    <section className="panel pad block-faults" aria-label={text('faults')}>
      <h2>
        <span aria-hidden="true">✘</span> {text('faults')}
      </h2>
      {Array.from(new Set(sentences), (sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      {faults.length > MAX_SHOWN && <p>{text('moreFaults', { count: faults.length - MAX_SHOWN })}</p>}
    </section>
  );
}
