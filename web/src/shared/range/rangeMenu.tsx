import { useState } from 'react';
import type { TimeWindow } from '../model/range.ts';
import { userText } from '../model/userText.ts';
import { PlainForm } from '../parts/plainForm.tsx';
import { Popup } from '../parts/popup.tsx';
import { useNow } from '../parts/useNow.ts';
import { fieldsOf, readFields, windowWords } from './ownRange.ts';
import type { PageChoice, Usual } from './pageChoice.ts';
import { type RangeChoice, rangeOf, SPANS, type SpanKey } from './pageRange.ts';
import './range.css';
import { rangeTexts } from './texts.ts';
import { useRecorded } from './useRecorded.ts';

interface Props {
  readonly choice: PageChoice;
  /** The page's default time range. */
  readonly usual: Usual;
  /** For a page that can show only these ranges. */
  readonly only?: readonly SpanKey[];
  readonly isDisabled?: boolean;
  readonly onChoose: (choice: RangeChoice) => void;
}

/** Chooses a range that ends now, or any other one. */
export function RangeMenu({ choice, usual, only, isDisabled = false, onChoose }: Props) {
  const text = rangeTexts.useText();
  const now = useNow(60_000);
  const { span, own, written } = choice;
  const words = own === null ? userText(written ?? text(span ?? usual)) : windowWords(own, now);
  return (
    <Popup
      className="time-picker"
      title={isDisabled ? text('noRange') : words}
      isDisabled={isDisabled}
      button={
        <>
          <span className="visually-hidden">{text('range')}: </span>
          {words}
        </>
      }
    >
      {(close) => {
        const choose = (next: RangeChoice) => {
          close();
          onChoose(next);
        };
        return (
          <>
            <div className="range-spans">
              {[null, ...(only ?? SPANS.map(({ key }) => key))].map((key) => (
                <button
                  key={key ?? usual}
                  type="button"
                  aria-pressed={key === span && own === null && written === null}
                  onClick={() => choose({ span: key, own: null })}
                >
                  {text(key ?? usual)}
                </button>
              ))}
            </div>
            {only === undefined && (
              <OwnRange choice={choice} onShow={(window) => choose({ span: null, own: window })} />
            )}
          </>
        );
      }}
    </Popup>
  );
}

interface OwnProps {
  readonly choice: RangeChoice;
  readonly onShow: (window: TimeWindow) => void;
}

function OwnRange({ choice, onShow }: OwnProps) {
  const text = rangeTexts.useText();
  const [isReversed, setReversed] = useState(false);
  const recorded = useRecorded();
  const [now] = useState(Date.now);
  const fields = fieldsOf(rangeOf(choice, recorded.data ?? null, now));
  return (
    <PlainForm
      className="own-range"
      onSubmit={(field) => {
        const [fromDay, toDay] = [field('fromDay'), field('toDay')];
        const read = readFields({ fromDay, fromTime: field('fromTime'), toDay, toTime: field('toTime') });
        if (read === null) {
          setReversed(true);
        } else {
          onShow(read);
        }
      }}
    >
      {(['from', 'to'] as const).map((end) => (
        <div key={end}>
          <span aria-hidden="true">{text(end)}</span>
          <input
            type="date"
            name={`${end}Day`}
            required
            aria-label={text(`${end}Day`)}
            defaultValue={fields[`${end}Day`]}
          />
          <input
            type="time"
            name={`${end}Time`}
            step={1}
            aria-label={text(`${end}Time`)}
            defaultValue={fields[`${end}Time`]}
          />
        </div>
      ))}
      {isReversed ? (
        <p className="bad-text" role="alert">
          {text('reversed')}
        </p>
      ) : (
        <p className="muted">{text('wholeDays')}</p>
      )}
      <button type="submit">{text('show')}</button>
    </PlainForm>
  );
}
