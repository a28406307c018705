import { Link } from 'react-router';
import { tryParseJson } from '#base/json.ts';
import type { AnswerRow, TableAnswer } from '#ledger/questions/answers.ts';
import { drillDown } from '#ledger/questions/drillDown.ts';
import type { Question } from '#ledger/questions/question.ts';
import { formatDecimal, parseDecimal } from '#ledger/tables/decimal.ts';
import { isKeyColumn } from '#ledger/tables/stateRow.ts';
import { keyLabel, keyParts } from '#trace/keys/keyParts.ts';
import { keyPath, questionPath, tracePath } from '#trace/pagePaths.ts';
import { LongText } from '../shared/contents/contentValue.tsx';
import { shortTxId } from '../shared/model/names.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { NamedText } from '../shared/names/namedText.tsx';
import { KeyText } from '../shared/parts/keyLink.tsx';
import { barsOf } from '../shared/model/bars.ts';
import { ColumnMenu } from './columnMenu.tsx';
import { columnLabel, ownNameLabel, shortKey } from './labels.ts';
import type { QuickStep } from './quickSteps.ts';
import type { EarlierValues } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';

/* oxlint-disable react/no-array-index-key -- Rows and columns can repeat, and never move. */

type AnswerColumn = TableAnswer['columns'][number];

interface Props {
  /** Each of its tables names its channel. */
  readonly question: Question;
  readonly columns: readonly AnswerColumn[];
  readonly rows: readonly AnswerRow[];
  /** The rows of the second answer, if there is one. Both share the scale of their bars. */
  readonly otherRows: readonly AnswerRow[];
  readonly earlier: EarlierValues;
  /** Without it, the headings have no menus. */
  readonly onStep: ((step: QuickStep) => void) | undefined;
}

/** The position of the total that bars show, or -1. It is the total by which the groups are sorted, or else the last one. */
function barPosition({ sort }: Question, columns: readonly AnswerColumn[], rows: readonly AnswerRow[]): number {
  const figures = columns.flatMap(({ isTotal, type }, n) =>
    isTotal && type === 'number' && rows.every(({ cells }) => Number.isFinite(Number(cells[n]))) ? n : [],
  );
  const position = figures.find((n) => columns[n]!.column === sort?.column) ?? figures.at(-1) ?? -1;
  return columns.filter(({ isTotal }) => !isTotal).length === 1 ? position : -1;
}

/** A history says who made which change before it lists the fields, which may not fit on the screen. */
const LEADING: ReadonlySet<string> = new Set(['key', 'version.change', 'tx.time', 'tx.signer']);

export function AnswerTable({ question, columns, rows, otherRows, earlier, onStep }: Props) {
  const text = tablesTexts.useText();
  const hasTransactions = rows.some(({ txId }) => txId !== undefined);
  const isLeading = ([, { column }]: [number, AnswerColumn]) =>
    hasTransactions && question.from.of === 'versions' && question.show === undefined && LEADING.has(String(column));
  const shown = [...columns.entries()].toSorted((a, b) => Number(isLeading(b)) - Number(isLeading(a)));
  const bar = barPosition(question, columns, [...rows, ...otherRows]);
  const bars = barsOf([...rows, ...otherRows].map(({ cells }) => Number(cells[bar])));
  return (
    <div className="table-scroll">
      <table className={`plain-table answer-table${hasTransactions ? '' : ' answer-groups'}`}>
        <thead>
          <tr>
            {hasTransactions && <th scope="col">{text('transaction')}</th>}
            {shown.map(([n, one]) => (
              <th key={n} scope="col" className={one.type === 'number' ? 'number' : undefined}>
                {onStep === undefined ? (
                  <bdi title={ownNameLabel(one)}>{columnLabel(one.label ?? one.column, one.by)}</bdi>
                ) : (
                  <ColumnMenu question={question} column={one} onStep={onStep} />
                )}
              </th>
            ))}
            {bar >= 0 && (
              <th scope="col" className="answer-bar">
                <bdi>{columnLabel(columns[bar]!.column)}</bdi>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ cells, partial = [], txId }, r) => (
            <tr key={r}>
              {txId !== undefined && (
                <td>
                  <Link className="mono" to={tracePath(question.from.channel, txId)}>
                    {shortTxId(txId)}
                  </Link>
                </td>
              )}
              {shown.map(([n, column]) => {
                const [before, value = null] = [earlier[r]?.get(column.column), cells[n]];
                const cellOf = (one: string | null, namesEmpty: boolean) => (
                  <Cell question={question} column={column} value={one} namesEmpty={namesEmpty} />
                );
                const cell =
                  before === undefined || before === value ? (
                    cellOf(value, txId === undefined)
                  ) : (
                    <div className="answer-change">
                      <del>{cellOf(before, true)}</del> → <ins>{cellOf(value, true)}</ins>
                    </div>
                  );
                const behind = column.isTotal ? drillDown(question, columns, cells, n) : null;
                return (
                  <td key={n} className={column.type === 'number' ? 'number' : undefined}>
                    {behind === null ? (
                      cell
                    ) : (
                      <Link to={questionPath(behind)} title={text('openRows')}>
                        {cell}
                      </Link>
                    )}
                    {partial.includes(n) && cells[n] !== null && (
                      <>
                        {' '}
                        <span className="answer-mark" title={text('partialHint')}>
                          {text('partial')}
                        </span>
                      </>
                    )}
                  </td>
                );
              })}
              {bar >= 0 && (
                <td className="answer-bar">
                  {bars[r]!.length > 0 && (
                    <div
                      data-partial={partial.includes(bar)}
                      style={{ marginLeft: `${bars[r]!.start}%`, width: `${bars[r]!.length}%` }}
                    />
                  )}
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** FTL writes these columns itself, so they are certainly times. */
const TIME_COLUMNS: ReadonlySet<string> = new Set(['tx.time', 'version.until']);

/** A list of plain values loses the punctuation of JSON. */
function listLabel(cell: string): string {
  const elements = tryParseJson(cell);
  const isPlain = Array.isArray(elements) && elements.every((one) => typeof one === 'string');
  return isPlain ? elements.map((one) => keyLabel(shortKey(one))).join('; ') : cell;
}

function Cell({
  question,
  column: { column, by, type, isTotal },
  value,
  namesEmpty,
}: {
  readonly question: Question;
  readonly column: AnswerColumn;
  readonly value: string | null;
  readonly namesEmpty: boolean;
}) {
  const text = tablesTexts.useText();
  const name = typeof column === 'string' ? column : column[1];
  if (value === null) {
    return <span className="answer-mark">{text('unknown')}</span>;
  }
  if (value === '') {
    return namesEmpty && <i className="muted">{text('empty')}</i>;
  }
  if (isTotal) {
    const figure = parseDecimal(value);
    return figure === null ? <NamedText text={value} isPassive /> : formatDecimal(figure);
  }
  if (by === undefined && TIME_COLUMNS.has(name)) {
    return formatDateTime(value);
  }
  if (keyParts(value) !== null || isKeyColumn(name)) {
    const table =
      typeof column === 'string' ? question.from : question.joins?.find(({ as }) => as === column[0])?.table;
    // Traces escape these characters in a key, so the cell would name another key.
    const isLinked = name === 'key' && !(keyParts(value) === null ? /[\p{C}\\]/u : /\p{C}/u).test(value);
    return (
      <div className="answer-text">
        {isLinked && table?.channel !== undefined ? (
          <Link className="node-link" to={keyPath({ channel: table.channel, namespace: table.chaincode, key: value })}>
            <KeyText name={shortKey(value)} isPassive />
          </Link>
        ) : (
          <KeyText name={shortKey(value)} />
        )}
      </div>
    );
  }
  return (
    <div className="answer-text">
      <LongText text={type === 'list' ? listLabel(value) : value} compact />
    </div>
  );
}
