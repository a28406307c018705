import { Fragment, type ReactNode, useState } from 'react';
import { userText } from '../shared/model/userText.ts';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import type { Registered, Unregistered } from './model/registerRows.ts';
import { MoreRows, useShownRows } from './moreRows.tsx';
import { auditTexts } from './texts.ts';

interface Props<Row> {
  readonly rows: readonly Row[];
  readonly columns: readonly ('name' | 'kind' | 'seen' | 'transactions' | 'registered')[];
  /** The text to show if there are no rows. */
  readonly nothing: string;
  /** The button that opens a row's form; null if the user may not change the register. */
  readonly action: 'register' | 'remove' | null;
  readonly renderCells: (row: Row) => ReactNode;
  readonly renderForm: (row: Row, onClose: () => void) => ReactNode;
}

/** A table of the register. One row at a time shows a form below it. */
export function ItemTable<Row extends Registered | Unregistered>(props: Props<Row>) {
  const { rows, columns, nothing, action, renderCells, renderForm } = props;
  const text = auditTexts.useText();
  const { shown, isPart, showAll } = useShownRows(rows);
  const [open, setOpen] = useState<string | null>(null);
  if (rows.length === 0) {
    return <p className="pad">{nothing}</p>;
  }
  return (
    <>
      <table className="stacking-table audit-table">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {text(column)}
              </th>
            ))}
            {action !== null && <th scope="col" aria-label={text(action)} />}
          </tr>
        </thead>
        <tbody>
          {shown.map((row) => {
            const key = `${row.kind} ${row.name}`;
            return (
              <Fragment key={key}>
                <tr data-item={key}>
                  {renderCells(row)}
                  {action !== null && (
                    <td className="action">
                      <LinkButton
                        aria-expanded={open === key}
                        aria-label={text(`${action}One`, { name: userText(row.name) })}
                        onClick={() => setOpen(open === key ? null : key)}
                      >
                        {text(action)}
                      </LinkButton>
                    </td>
                  )}
                </tr>
                {open === key && (
                  <tr className="opened">
                    <td colSpan={columns.length + 1}>{renderForm(row, () => setOpen(null))}</td>
                  </tr>
                )}
              </Fragment>
            );
          })}
        </tbody>
      </table>
      {isPart && <MoreRows count={rows.length} onShowAll={showAll} />}
    </>
  );
}
