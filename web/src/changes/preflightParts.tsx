import type { Preflight } from '../shared/api/types.ts';
import { changesTexts } from '../shared/changes/texts.ts';
import { serverText } from '../shared/model/serverText.ts';

export const words = ({ message, translations }: Preflight['summary']) => serverText(message, translations).text;

export function Findings({ findings }: Pick<Preflight, 'findings'>) {
  const text = changesTexts.useText();
  return findings.map((one) => (
    <p key={one.message}>
      {(one.severity === 'harm' || one.severity === 'warning') && <b>{text(one.severity)}: </b>}
      {words(one)}
    </p>
  ));
}

export function NotJudged({ gaps }: { readonly gaps: Preflight['notJudged'] }) {
  const text = changesTexts.useText();
  return (
    <>
      <h2>{text('notJudged')}</h2>
      <p className="muted">{gaps.map(words).join(' ')}</p>
    </>
  );
}
