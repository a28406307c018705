import type { Trace } from '../shared/api/types.ts';
import { CopyBlock } from '../shared/parts/copyBlock.tsx';
import { replayCommand } from './model/replayCommand.ts';
import { traceTexts } from './texts.ts';

/** Shows only the command, because FTL runs chaincode only from the terminal. */
export function ReplayOffer({ trace }: { readonly trace: Trace }) {
  const text = traceTexts.useText();
  const command = replayCommand(trace);
  if (command === null) {
    return null;
  }
  return (
    <section className="panel pad replay-offer" aria-labelledby="h-replay">
      <h2 id="h-replay">{text('replay')}</h2>
      <p>{text(trace.block === null ? 'replayTwice' : 'replayOne')}</p>
      <CopyBlock key={command} label={text('replayLabel')} value={command}>
        {/* Otherwise a line may break between the dashes and the name of a flag. */}
        {[...command.matchAll(/--\w+|[^-]+|-/g)].map(({ 0: part, index }) =>
          part.startsWith('--') ? <span key={index}>{part}</span> : part,
        )}
      </CopyBlock>
    </section>
  );
}
