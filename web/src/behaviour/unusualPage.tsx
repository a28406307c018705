import { useSearchParams } from 'react-router';
import { readChoice } from '../shared/range/rangeAddress.ts';
import { unusualTexts } from '../shared/behaviour/texts.ts';
import { Observations } from '../shared/behaviour/unusualPanel.tsx';

/** `/unusual?range=7d`: the behaviour of all clients that differs from their own history. */
export function UnusualPage() {
  const text = unusualTexts.useText();
  const [params] = useSearchParams();
  return (
    <div className="panel pad">
      <p className="muted">{text('plain')}</p>
      <Observations actor={{}} period={readChoice(params)} pageSize={25} />
    </div>
  );
}
