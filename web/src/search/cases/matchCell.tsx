import { excerptLabel, occurrenceText } from '#ledger/cases/caseText.ts';
import { keyLabel } from '#trace/keys/keyParts.ts';
import type { TraceSummary } from '../../shared/api/types.ts';
import { useWording } from '../../shared/i18n/i18n.ts';
import { userText } from '../../shared/model/userText.ts';
import { caseTexts } from './texts.ts';
import './cases.css';

/** A narrow cell cuts the end of a text, so the text begins with the whole word that matched. */
function fromWord(text: string, word: string): string {
  const before = text.slice(0, Math.max(0, text.toLowerCase().indexOf(word.toLowerCase())));
  const start = before.search(/[\p{L}\p{N}]{0,8}$/u);
  return start === 0 ? text : `…${text.slice(start)}`;
}

/** Where the words of a search occur in a transaction. A partial match leads with the text that has the word. */
export function MatchCell({ matches: given, code }: Pick<TraceSummary, 'matches' | 'code'>) {
  // Several words of a search are often in one text.
  const bySpot = Map.groupBy(given ?? [], ({ part, name, chaincode, field }) =>
    JSON.stringify([part, name, chaincode, field]),
  );
  const matches = Array.from(bySpot.values(), ([first]) => first!);
  const words = caseTexts.useText();
  const { language } = useWording();
  const whole = matches.map((one) => userText(occurrenceText(one, code)[language]));
  return (
    <span className="match-cell" title={whole.join('\n')}>
      {matches.map(({ word, isExact, text, name }, n) => (
        <bdi key={word}>
          {n > 0 && '; '}
          {!isExact && <i className="muted">{words('isPartial')} </i>}
          {isExact ? whole[n] : userText(fromWord(text === undefined ? keyLabel(name) : excerptLabel(text), word))}
        </bdi>
      ))}
    </span>
  );
}
