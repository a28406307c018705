import { compareText } from '#base/compareText.ts';
import type { SumTable } from '#ledger/tables/sumAnswers.ts';
import { scopeText } from '#ledger/tables/sumsText.ts';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { userText } from '../shared/model/userText.ts';
import { IdentityLink } from '../shared/parts/identityLink.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import '../shared/parts/plainTable.css';
import { barsOf } from '../shared/model/bars.ts';
import { FieldValueView } from './fieldValueView.tsx';
import { sumTexts } from './sumTexts.ts';
import './counts.css';

/** The groups as a table whose last column is a bar chart. */
export function CountTable({ table, groupBy }: { readonly table: SumTable; readonly groupBy: readonly string[] }) {
  const text = sumTexts.useText();
  const { moreGroups } = table;
  // An incomplete series stays in the order of size, because missing days would look like days without transactions.
  const isSeries = moreGroups === 0 && (groupBy[0] === 'day' || groupBy[0] === 'month');
  const groups = isSeries
    ? table.groups.toSorted((a, b) => compareText(a.values[0]?.text ?? '', b.values[0]?.text ?? ''))
    : table.groups;
  const bars = barsOf(groups.map(({ count }) => count));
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
              <td className="sum-chart" aria-hidden />
            </tr>
          </thead>
          <tbody>
            {groups.map(({ values, count }, row) => (
              <tr key={JSON.stringify(values)}>
                {values.map((value, n) => (
                  <td key={groupBy[n]}>
                    {value === null ? (
                      <i className="muted">{text('none')}</i>
                    ) : groupBy[n] === 'creator' ? (
                      <IdentityLink id={value.text} />
                    ) : (
                      <FieldValueView value={value} />
                    )}
                  </td>
                ))}
                <td className="number">{formatCount(count)}</td>
                <td aria-hidden>
                  <div className="sum-bar" style={{ width: `${bars[row]?.length}%` }} />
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
