import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { ListedTable, TableAnswer } from '#ledger/questions/answers.ts';
import type { Column, Question } from '#ledger/questions/question.ts';
import { suggestedTotals } from '#ledger/tables/stateSuggestions.ts';
import { questionPath, statePath } from '#trace/pagePaths.ts';
import '../shared/parts/chips.css';
import { offeredAs, offeredLabel } from './controls.tsx';
import { changeIs, fieldChanged, narrowedTo, type QuickStep, totalsBy } from './quickSteps.ts';
import { useColumns } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';

/** The menu of a column's heading covers the other fields. */
const OFFERED_FIELDS = 12;
const CHANGES = ['created', 'changed', 'deleted'] as const;

interface Props {
  /** It lists rows, and its table names its channel. */
  readonly question: Question;
  readonly answer: TableAnswer;
  /** Its table, if the list has it. */
  readonly listed: ListedTable | undefined;
  readonly onStep: (step: QuickStep) => void;
}

/** Judges by the shown rows which fields divide them into groups, and which field is an amount. */
function suggestionsOf({ columns, rows, count }: TableAnswer, fields: readonly string[]) {
  const cellOf = (cells: readonly (string | null)[], name: string) =>
    cells[columns.findIndex(({ column }) => column === name)] ?? '';
  const items = rows.map(({ cells }) => ({
    key: cellOf(cells, 'key'),
    fields: Object.fromEntries(fields.map((name) => [name, cellOf(cells, name)]).filter(([, cell]) => cell !== '')),
  }));
  const filled = fields.filter((name) => items.some((item) => Object.hasOwn(item.fields, name)));
  return suggestedTotals({ columns: filled, items, nextOffset: count > rows.length ? rows.length : null });
}

/** The most common next steps for a list of rows, each with one click. */
export function StartingPoints({ question, answer, listed, onStep }: Props) {
  const text = tablesTexts.useText();
  const { from, block, time } = question;
  const [offered = []] = useColumns([{ table: from }]);
  const fields = offered.flatMap(({ origin, source }) =>
    origin === 'field' || origin === 'element' ? source!.name : [],
  );
  const { groupBy, sum } = suggestionsOf(
    answer,
    fields.filter((name) => name !== 'list.position'),
  );
  // Each version repeats the whole amount, so the amount of a period or a signer is the sum of the differences.
  const summed = sum !== null && offeredAs(offered, `difference.${sum}`) !== undefined ? `difference.${sum}` : sum;
  const chip = (label: string, step: QuickStep, key = label) => (
    <button key={key} type="button" className="chip" onClick={() => onStep(step)}>
      <bdi>{label}</bdi>
    </button>
  );
  const groupChip = (column: Column) =>
    chip(offeredLabel(offered, column), totalsBy([{ column }], summed, offered), String(column));
  // The life cycle knows only the kinds of records that FTL suggests.
  const kind = listed?.isSaved === false ? listed.table.name : undefined;
  const otherOf = from.of === 'records' ? 'versions' : 'records';
  return (
    <div className="starting-points">
      <Chips title={summed === null ? text('countBy') : text('sumBy', { column: offeredLabel(offered, summed) })}>
        {groupBy.map(groupChip)}
        {from.of !== 'records' && (
          <>
            {['tx.signer', 'tx.organization'].map(groupChip)}
            {chip(text('month'), totalsBy([{ column: 'tx.time', by: 'month' }], summed, offered))}
          </>
        )}
        {chip(text('oneTotal'), totalsBy([], summed, offered))}
      </Chips>
      {from.of === 'versions' && (
        <>
          <Chips title={text('onlyChanges')}>
            {CHANGES.map((change) => chip(text(`change_${change}`), narrowedTo(changeIs(change))))}
          </Chips>
          <Chips title={text('onlyField')}>
            {fields
              .filter((field) => offeredAs(offered, `before.${field}`) !== undefined)
              .slice(0, OFFERED_FIELDS)
              .map((field) => chip(offeredLabel(offered, field), narrowedTo(fieldChanged(field))))}
          </Chips>
        </>
      )}
      {(from.of === 'records' || from.of === 'versions') && (
        <Chips title={text('seeAlso')}>
          <Link to={questionPath({ from: { ...from, of: otherOf }, block, time })}>{text(`to_${otherOf}`)}</Link>
          <Link
            to={statePath(
              { channel: from.channel!, chaincode: from.chaincode },
              { view: 'life-cycle', kind, block: block?.toString(), time },
            )}
          >
            {text('lifeCycle')}
          </Link>
        </Chips>
      )}
    </div>
  );
}

const Chips = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- The legend of a fieldset cannot share a line with its buttons.
  <div className="chips" role="group" aria-label={title}>
    <span className="muted">{title}</span>
    {children}
  </div>
);
