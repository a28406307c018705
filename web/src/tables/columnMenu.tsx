import { Dropdown } from 'antd';
import { useState } from 'react';
import type { TableAnswer } from '#ledger/questions/answers.ts';
import { isGrouped, isSameColumn, type Question } from '#ledger/questions/question.ts';
import { BLANK } from './conditionList.tsx';
import { offeredAs, SELECT } from './controls.tsx';
import { editingTexts } from './editing/texts.ts';
import { isNameable, useEditTable } from './editing/useEditTable.ts';
import { columnLabel, ownNameLabel } from './labels.ts';
import { fieldChanged, narrowedTo, type QuickStep, totalsBy } from './quickSteps.ts';
import { useColumns } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';

interface Props {
  readonly question: Question;
  readonly column: TableAnswer['columns'][number];
  readonly onStep: (step: QuickStep) => void;
}

/** A heading of the answer, which sorts, filters, groups or sums by its column, or names it. */
export function ColumnMenu({ question, column: { column, label, by, type, isTotal }, onStep }: Props) {
  const text = tablesTexts.useText();
  const [offered = []] = useColumns([{ table: question.from }]);
  const { sort, from, joins, computed } = question;
  const [heading, setHeading] = useState<HTMLButtonElement | null>(null);
  const [join, name] = typeof column === 'string' ? [undefined, column] : column;
  const edit = useEditTable(joins?.find(({ as }) => as === join)?.table ?? from);
  const isStored = !isTotal && !computed?.some(({ as }) => as === column);
  const sorted = sort !== undefined && isSameColumn(sort.column, column) ? (sort.order ?? 'asc') : null;
  const isList = !isGrouped(question);
  const blank = { ...BLANK, column, ...(type === 'list' && { is: 'contains' as const }) };
  const hasEarlier = typeof column === 'string' && offeredAs(offered, `before.${column}`) !== undefined;
  const steps: (false | readonly [label: string, step: QuickStep])[] = [
    [text('sort_asc'), (draft) => ({ ...draft, sort: { column, order: 'asc' } })],
    [text('sort_desc'), (draft) => ({ ...draft, sort: { column, order: 'desc' } })],
    [
      text('filterColumn'),
      isTotal ? (draft) => ({ ...draft, having: [...(draft.having ?? []), blank] }) : narrowedTo([blank]),
    ],
    isList && hasEarlier && [text('whereChanged'), narrowedTo(fieldChanged(column))],
    isList && type !== 'list' && [text('countValues'), totalsBy([{ column }], null)],
    isList && type === 'date' && [text('countMonths'), totalsBy([{ column, by: 'month' }], null)],
    isList && type === 'number' && [text('sumColumn'), totalsBy([], column, [{ column, label, type }])],
  ];
  const items = steps
    .filter((one) => one !== false)
    .map(([words, step]) => ({ key: words, label: words, onClick: () => onStep(step) }));
  if (edit !== null && isStored && isNameable(name)) {
    items.push({ key: 'name', label: editingTexts.text('nameColumn'), onClick: () => edit(heading, name) });
  }
  return (
    // oxlint-disable-next-line jsx-a11y/no-autofocus -- The keyboard could not otherwise reach the menu that it has opened.
    <Dropdown trigger={['click']} autoFocus rootClassName={SELECT.classNames.popup.root} menu={{ items }}>
      <button
        ref={setHeading}
        title={ownNameLabel({ column, label })}
        type="button"
        className="answer-heading"
        aria-haspopup="menu"
        data-sorted={sorted ?? undefined}
      >
        <bdi>{columnLabel(label ?? column, by)}</bdi>
      </button>
    </Dropdown>
  );
}
