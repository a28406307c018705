import { Tag } from 'antd';
import type { TraceSummary } from '../api/types.ts';
import { outcomeOf } from '../model/outcome.ts';
import { partsTexts } from './texts.ts';

export function OutcomeTag({ of }: { readonly of: Pick<TraceSummary, 'state' | 'code' | 'block'> }) {
  const text = partsTexts.useText();
  const { state, tone, symbol, label, plain } = outcomeOf(of);
  // Codes are long and less important than the word before them, so they are shown smaller.
  const [word, code] = label.split(/ (?=\()/);
  return (
    <Tag
      className={`outcome ${tone}`}
      data-outcome={state}
      title={code === undefined ? plain : text('outcomeHint', { label, plain })}
    >
      <span aria-hidden="true">{symbol}</span> {word}
      {code !== undefined && <small> {code}</small>}
    </Tag>
  );
}
