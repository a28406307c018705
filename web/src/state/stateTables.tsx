import { Link } from 'react-router';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { isKeyColumn, StateRow } from '#ledger/tables/stateRow.ts';
import type { StatePage } from '../../../server/state/schemas.ts';
import { tracePath } from '#trace/pagePaths.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { NamedText } from '../shared/names/namedText.tsx';
import { IdentityLink } from '../shared/parts/identityLink.tsx';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { DataTable } from '../shared/parts/tables.tsx';
import type { Selection } from './stateQueries.ts';
import { stateTexts } from './texts.ts';

/** The key's page has the whole value. */
const MAX_ELEMENTS = 10;
const MAX_LENGTH = 600;

interface Props {
  readonly state: StatePage;
  readonly selection: Selection;
  readonly onSort: (column: string, order: 'asc' | 'desc') => void;
}

export function KeyValueTable({ state: { channel, chaincode, columns, items }, selection, onSort }: Props) {
  const text = stateTexts.useText();
  const direction = selection.order === 'desc' ? 'descending' : 'ascending';
  const sortOf = (column: string) => (column === (selection.sort ?? 'key') ? direction : undefined);
  return (
    <div className="table-scroll">
      <table className="plain-table state-table">
        <thead>
          <tr>
            {['key', ...columns, 'last.block'].map((column) => (
              <th key={column} scope="col" aria-sort={sortOf(column)}>
                <button type="button" onClick={() => onSort(column, sortOf(column) === 'ascending' ? 'desc' : 'asc')}>
                  {column === 'last.block' ? text('lastChange') : <bdi>{userText(column)}</bdi>}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {items.map((item) => {
            const row = new StateRow(item);
            return (
              <tr key={item.key}>
                <td>
                  <div className="state-cell">
                    <KeyLink channel={channel} namespace={chaincode} name={item.key} />
                  </div>
                </td>
                {columns.map((column) => (
                  <td key={column}>
                    <Cell column={column} texts={row.cell(column)} />
                  </td>
                ))}
                <td>
                  <Link to={tracePath(channel, item.txId)} className="node-link" title={formatDateTime(item.time)}>
                    {text('block', { block: String(item.block) })}
                  </Link>
                  {item.creator !== null && (
                    <>
                      {' '}
                      · <IdentityLink id={item.creator} />
                    </>
                  )}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

export function GroupTable({ state: { groups, groupBy, sum: summed, omissions } }: Pick<Props, 'state'>) {
  const text = stateTexts.useText();
  type Group = NonNullable<typeof groups>[number];
  const none = <i className="muted">{text('none')}</i>;
  const noSum = omissions.length === 0 ? none : <i className="muted">{text('unknownSum')}</i>;
  const grouped = groupBy.map((column, n) => ({
    title: userText(column),
    render: ({ values: { [n]: value = null } }: Group) =>
      value === null ? none : <Cell column={column} texts={[value]} />,
  }));
  const counts = { title: text('keys'), isNumber: true, render: ({ count }: Group) => formatCount(count) } as const;
  const sums = {
    title: text('sumOf', { column: userText(summed ?? '') }),
    isNumber: true,
    render: ({ sum }: Group) => (sum === null ? noSum : formatDecimal(sum)),
  } as const;
  return (
    <DataTable
      className="state-table state-groups"
      rows={groups ?? []}
      columns={[...grouped, counts, ...(summed === null ? [] : [sums])]}
    />
  );
}

function Cell({ column, texts }: { readonly column: string; readonly texts: readonly string[] }) {
  return (texts.length > MAX_ELEMENTS ? [...texts.slice(0, MAX_ELEMENTS), '…'] : texts).map((text, n) => (
    // oxlint-disable-next-line react/no-array-index-key -- Elements can repeat, and never move.
    <bdi key={n} className="state-cell">
      <NamedText text={text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text} isKey={isKeyColumn(column)} />
    </bdi>
  ));
}
