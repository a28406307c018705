import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import type { Statement, Total } from '#ledger/assets/answers.ts';
import { formatDecimal, sum } from '#ledger/tables/decimal.ts';
import { flowPath } from '#trace/pagePaths.ts';
import { transferTexts } from '../shared/assets/texts.ts';
import { keyed } from '../shared/assets/transferParts.tsx';
import { shownLabel } from '../shared/names/longNames.tsx';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { Party } from '../shared/assets/transferCells.tsx';
import { shareOfLargest } from './model/share.ts';
import type { StatementFigures } from './statementBalances.tsx';
import '../shared/assets/transferPath.css';
import { assetTexts } from './texts.ts';

const FOLDED_ROWS = 12;
/** The width of the largest flow in pixels. */
const WIDEST = 20;
const SIDES = ['in', 'out'] as const;

interface Row extends Total {
  readonly name: ReactNode;
  /** The graph that follows this flow one step further. */
  readonly path: string | null;
}

interface Props {
  readonly statement: Statement;
  readonly figures: StatementFigures;
  readonly isPrinted: boolean;
}

/** The picture of a statement: payers on the left and payees on the right, with lines as wide as their amounts. */
export function Counterparties({ statement, figures, isPrinted }: Props) {
  const text = assetTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const rowsOf = (side: 'in' | 'out'): Row[] => {
    const { counterparties, others } = figures[side];
    const listed = counterparties.slice(0, isOpen || isPrinted ? undefined : FOLDED_ROWS);
    const folded = counterparties.slice(listed.length);
    const rows: Row[] = listed.map(({ account, amount, count }) => ({
      name: <Party account={account} place={statement} otherwise={side === 'in' ? 'mint' : 'burn'} />,
      amount,
      count,
      path:
        account &&
        flowPath(statement, statement.account.id, {
          asset: figures.asset,
          [side === 'in' ? 'payer' : 'payee']: account.id,
        }),
    }));
    if (folded.length + others.accounts > 0) {
      const more = text('moreAccounts', { count: folded.length + others.accounts });
      rows.push({
        name: folded.length === 0 ? more : <LinkButton onClick={() => setOpen(true)}>{more}</LinkButton>,
        amount: sum([...folded, others].map(({ amount }) => amount)),
        count: folded.reduce((total, { count }) => total + count, others.count),
        path: null,
      });
    }
    return rows;
  };
  const rows = { in: rowsOf('in'), out: rowsOf('out') };
  const amounts = [...rows.in, ...rows.out].map(({ amount }) => amount);
  const height = Math.max(1, rows.in.length, rows.out.length);
  return (
    <div className="counterparties">
      {SIDES.map((side) => (
        <div key={side} data-side={side}>
          <h2>{text(side === 'in' ? 'receivedFrom' : 'paidTo')}</h2>
          <ul style={{ gridTemplateRows: `repeat(${height}, 1fr)` }}>
            {keyed(rows[side]).map(({ item, key }) => (
              <li key={key}>
                <span>{item.name}</span>
                <b>
                  {item.path === null ? (
                    formatDecimal(item.amount)
                  ) : (
                    <Link to={item.path} className="node-link" title={transferTexts.text('follow')}>
                      {formatDecimal(item.amount)}
                    </Link>
                  )}
                </b>
                <small className="muted">{text('transferCount', { count: item.count })}</small>
              </li>
            ))}
          </ul>
          <svg viewBox={`0 0 2 ${height}`} preserveAspectRatio="none" aria-hidden="true">
            {keyed(rows[side]).map(({ item, key }) => (
              <path
                key={key}
                d={`M0 ${key + 0.5} C1 ${key + 0.5} 1 ${height / 2} 2 ${height / 2}`}
                strokeWidth={1 + WIDEST * shareOfLargest(item.amount, amounts)}
              />
            ))}
          </svg>
        </div>
      ))}
      <b className="path-account">{shownLabel(statement.account)}</b>
    </div>
  );
}
