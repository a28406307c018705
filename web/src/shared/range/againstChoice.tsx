import { Segmented } from 'antd';
import { usePutAddress } from '../parts/usePutAddress.ts';
import type { Against } from './pageRange.ts';
import './range.css';
import { rangeTexts } from './texts.ts';

/** Selects the earlier time that the figures are compared with. The choice is stored in the URL. */
export function AgainstChoice({ against }: { readonly against: Against }) {
  const text = rangeTexts.useText();
  const put = usePutAddress();
  return (
    <div className="labelled">
      <span className="muted" aria-hidden="true">
        {text('against')}
      </span>
      <Segmented<Against>
        aria-label={text('against')}
        value={against}
        options={[
          { value: 'day', label: text('againstDay') },
          { value: 'week', label: text('againstWeek') },
        ]}
        onChange={(value) => put({ against: value === 'day' ? null : value })}
      />
    </div>
  );
}
