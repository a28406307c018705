import { type ComponentProps, Fragment, type ReactNode } from 'react';
import { modelTexts } from '../model/texts.ts';
import { TableHead } from './tableHead.tsx';

export interface Column<Row> {
  readonly title: string;
  /** Returns null if the value is unknown. */
  readonly render: (row: Row) => ReactNode;
  readonly hint?: string;
  readonly isNumber?: true;
}

interface Props<Row> {
  readonly rows: readonly Row[];
  readonly columns: readonly Column<Row>[];
  readonly className?: string;
  /** The default is the row's content, which suits rows that do not change. */
  readonly keyOf?: (row: Row) => string | number;
  /** Returns a note to show below a row. */
  readonly noteBelow?: (row: Row, index: number) => ReactNode;
}

/** A table with one cell for each row and column. */
export function DataTable<Row>({ rows, columns, className = '', keyOf = JSON.stringify, noteBelow }: Props<Row>) {
  const text = modelTexts.useText();
  return (
    <div className="table-scroll">
      <table className={`plain-table ${className}`}>
        <thead>
          <tr>
            {columns.map(({ title, hint, isNumber }) => (
              <th key={title} scope="col" title={hint} className={isNumber && 'number'}>
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <Fragment key={keyOf(row)}>
              <tr>
                {columns.map(({ title, render, isNumber }) => (
                  <td key={title} className={isNumber && 'number'}>
                    {render(row) ?? <span className="muted">{text('unknown')}</span>}
                  </td>
                ))}
              </tr>
              {noteBelow?.(row, index) && (
                <tr>
                  <td colSpan={columns.length} className="muted">
                    {noteBelow(row, index)}
                  </td>
                </tr>
              )}
            </Fragment>
          ))}
        </tbody>
      </table>
    </div>
  );
}

type PlainProps<Name extends string> = Parameters<typeof TableHead<Name>>[0] & ComponentProps<'table'>;

/** A table whose rows are its children, for cells that span several columns or have their own attributes. */
export function PlainTable<Name extends string>({ columns, text, children, ...table }: PlainProps<Name>) {
  return (
    <div className="table-scroll">
      <table className="plain-table" {...table}>
        <TableHead columns={columns} text={text} />
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
