import { useEffect } from 'react';
import { useSearchParams } from 'react-router';
import { readChoice } from '../shared/range/rangeAddress.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import { unusualTexts } from '../shared/behaviour/texts.ts';
import { Observations } from '../shared/behaviour/unusualPanel.tsx';

/** `/unusual?range=7d`: what all clients did that differs from their own history. */
export function UnusualPage() {
  const text = unusualTexts.useText();
  const [params] = useSearchParams();
  useEffect(() => {
    document.title = `FTL: ${text('title')}`;
  }, [text]);
  return (
    <div className="behaviour-page">
      <section className="panel pad page-head">
        <h1>{text('title')}</h1>
        <p className="hint">{text('plain')}</p>
        <PartialNote />
      </section>
      <section className="panel pad" aria-label={text('title')}>
        <Observations actor={{}} period={readChoice(params)} pageSize={25} />
      </section>
    </div>
  );
}
