import type { ReactNode } from 'react';
import { compareText } from '#base/compareText.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { clientColumns } from '#ledger/tables/fieldValue.ts';
import type { FieldValue, SumTable } from '#ledger/tables/sumAnswers.ts';
import { hasRepeats, scopeText } from '#ledger/tables/sumsText.ts';
import { currentLanguage } from '../i18n/i18n.ts';
import { userText } from '../model/userText.ts';
import { IdentityLink } from '../parts/identityLink.tsx';
import { Panel } from '../parts/panel.tsx';
import '../parts/plainTable.css';
import { barsOf } from './bars.ts';
import { FieldValueView } from './fieldValueView.tsx';
import './sums.css';
import { sumTexts } from './texts.ts';

interface Props {
  readonly table: SumTable;
  readonly groupBy: readonly string[];
  readonly renderValue?: (value: FieldValue) => ReactNode;
}

export const tableKey = ({ groups: _groups, moreGroups: _moreGroups, ...scope }: SumTable): string =>
  JSON.stringify(scope);

/** The groups as a table whose last column is a bar chart. */
export function SumTableView({ table, groupBy, renderValue }: Props) {
  const text = sumTexts.useText();
  const { field, moreGroups } = table;
  // An incomplete series stays in the order of size, because missing days would look like days without transactions.
  const isSeries = moreGroups === 0 && (groupBy[0] === 'day' || groupBy[0] === 'month');
  const groups = isSeries
    ? table.groups.toSorted((a, b) => compareText(a.values[0]?.text ?? '', b.values[0]?.text ?? ''))
    : table.groups;
  const bars = barsOf(groups.map(({ sumOnce, sum, count }) => Number(sumOnce ?? sum ?? count)));
  const isRepeated = hasRepeats(table);
  const hasClients = clientColumns(table);
  const shown = (value: FieldValue, n: number) =>
    renderValue?.(value) ??
    (groupBy[n] === 'creator' ? (
      <IdentityLink id={value.text} />
    ) : (
      <FieldValueView value={value} isAmongClients={hasClients[n]} />
    ));
  return (
    <Panel title={userText(scopeText(table)[currentLanguage()]) || text('all')} className="sum-table">
      <div className="table-scroll">
        <table className="plain-table">
          <thead>
            <tr>
              {groupBy.map((name) => (
                <th key={name} scope="col">
                  {userText(name)}
                </th>
              ))}
              <th scope="col" className="number">
                {text('count')}
              </th>
              {field !== null && (
                <th scope="col" className="number">
                  {text(isRepeated ? 'sumOnceOf' : 'sumOf', { field: userText(field) })}
                </th>
              )}
              {isRepeated && (
                <th scope="col" className="number muted">
                  {text('allWrites')}
                </th>
              )}
              <td className="sum-chart" aria-hidden />
            </tr>
          </thead>
          <tbody>
            {groups.map(({ values, count, sum, sumOnce }, row) => (
              <tr key={JSON.stringify(values)}>
                {values.map((value, n) => (
                  <td key={groupBy[n]}>{value === null ? <i className="muted">{text('none')}</i> : shown(value, n)}</td>
                ))}
                <td className="number">{count.toLocaleString('en')}</td>
                {sumOnce !== undefined && (
                  <td className="number">
                    <b>{formatDecimal(sumOnce)}</b>
                  </td>
                )}
                {sum !== null && <td className={isRepeated ? 'number muted' : 'number'}>{formatDecimal(sum)}</td>}
                <td aria-hidden>
                  <div
                    className="sum-bar"
                    style={{ marginLeft: `${bars[row]?.start}%`, width: `${bars[row]?.length}%` }}
                  />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {moreGroups > 0 && <p className="pages muted">{text('more', { count: moreGroups })}</p>}
    </Panel>
  );
}
