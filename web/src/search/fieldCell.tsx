import { Fragment } from 'react';
import type { ColumnCell } from '#ledger/tables/sumAnswers.ts';
import { omittedMark } from '#ledger/tables/sumsText.ts';
import { useWording } from '../shared/i18n/i18n.ts';
import { FieldValueView } from './fieldValueView.tsx';

const SHOWN = 3;

/** The values of a column that the user added. */
export function FieldCell({ cell }: { readonly cell: ColumnCell | undefined }) {
  const { language } = useWording();
  const { values = [], omitted } = cell ?? {};
  return (
    <span className="field-cell">
      {values.slice(0, SHOWN).map((value, n) => (
        // oxlint-disable-next-line react/no-array-index-key -- Values can repeat, and never move.
        <Fragment key={n}>
          {n > 0 && '; '}
          <FieldValueView value={value} />
        </Fragment>
      ))}
      {values.length > SHOWN && <span className="muted">{` (+${values.length - SHOWN})`}</span>}
      {omitted !== undefined && <i className="muted"> {omittedMark(omitted)[language]}</i>}
    </span>
  );
}
