import { Tag } from 'antd';
import type { OutcomeCounts } from './model/txRows.ts';
import { blockTexts } from './texts.ts';

/** The number of valid and invalid transactions. Those without a validation code are left out. */
export function OutcomeCountsView({ counts: { valid, invalid } }: { readonly counts: OutcomeCounts }) {
  const text = blockTexts.useText();
  return (
    <span className="block-outcomes">
      {valid > 0 && (
        <Tag className="outcome good" data-outcome="valid">
          <span aria-hidden="true">✔ </span>
          {text('valid', { count: valid })}
        </Tag>
      )}
      {invalid > 0 && (
        <Tag className="outcome bad" data-outcome="invalid">
          <span aria-hidden="true">✘ </span>
          {text('invalid', { count: invalid })}
        </Tag>
      )}
    </span>
  );
}
