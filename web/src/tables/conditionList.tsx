import type { ComponentProps } from 'react';
import {
  type Column,
  type Comparison,
  type Computed,
  type Conditions,
  OPERATORS,
  ORDERS,
} from '#ledger/questions/question.ts';
import { AddButton, ColumnChoice, Line, offeredAs, TextInput, WordChoice } from './controls.tsx';
import { alternativesOf, conditionOf, isTest, isWholeComparison } from './draft.ts';
import type { OfferedColumn } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';

/* oxlint-disable react/no-array-index-key -- Steps have no identity but their position. */

export const BLANK: Comparison = { column: '', is: 'equals', value: '' };
const MAX_CONDITIONS = 20;

interface Props<Value> {
  readonly value: Value;
  readonly columns: readonly OfferedColumn[];
  readonly onChange: (value: Value) => void;
}

/** Conditions that must all hold. Each can have alternatives. */
export function ConditionList({
  value,
  columns,
  adding,
  onChange,
}: Props<Conditions | undefined> & { readonly adding: string }) {
  const text = tablesTexts.useText();
  const conditions = value ?? [];
  return (
    <>
      {conditions.map((condition, n) => {
        const any = alternativesOf(condition);
        const put = (next: Comparison[]) => onChange(conditions.toSpliced(n, 1, ...conditionOf(next)));
        return (
          <div key={n} className="question-part">
            {any.map((comparison, m) => (
              <Line key={m} isWhole={isWholeComparison(comparison)} onRemove={() => put(any.toSpliced(m, 1))}>
                {n + m > 0 && <span className={m > 0 ? 'question-or' : undefined}>{text(m > 0 ? 'or' : 'and')}</span>}
                <ComparisonFields value={comparison} columns={columns} onChange={(next) => put(any.with(m, next))} />
                {m === any.length - 1 && any.length < MAX_CONDITIONS && (
                  <AddButton onClick={() => put([...any, { ...BLANK, column: comparison.column }])}>
                    {text('or')}
                  </AddButton>
                )}
              </Line>
            ))}
          </div>
        );
      })}
      {conditions.length < MAX_CONDITIONS && (
        <AddButton onClick={() => onChange([...conditions, BLANK])}>{adding}</AddButton>
      )}
    </>
  );
}

function ComparisonFields({ value: comparison, columns, onChange }: Props<Comparison>) {
  const text = tablesTexts.useText();
  const { column, is, value = '', other } = comparison;
  const offered = offeredAs(columns, column);
  const wordOf = (operator: Comparison['is']) => {
    const order = ORDERS.find((one) => one === operator);
    return text(order !== undefined && offered?.type === 'date' ? `date_${order}` : `is_${operator}`);
  };
  const chooseColumn = (next: Column) =>
    onChange({
      ...comparison,
      column: next,
      ...(is === 'equals' && offeredAs(columns, next)?.type === 'list' && { is: 'contains' }),
    });
  return (
    <>
      <ColumnChoice label={text('column')} value={column} columns={columns} onChange={chooseColumn} />
      <WordChoice
        label={text('operator')}
        value={is}
        words={OPERATORS.filter(
          (one) => one === is || (one === 'within' ? offered?.type === 'date' : one !== 'exactly'),
        )}
        textOf={wordOf}
        onChange={(next) => onChange(isTest(next) ? { column, is: next } : { ...comparison, is: next })}
      />
      {!isTest(is) && (
        <Operand
          value={other === undefined ? { value } : { column: other }}
          columns={columns}
          source={offered?.type === 'list' ? undefined : offered?.source}
          placeholder={offered?.type === 'date' ? text('dateHint') : undefined}
          mustOccur={is === 'equals' || is === 'differs'}
          offersMonths={is === 'within'}
          onChange={(next) => onChange({ column, is, ...('column' in next ? { other: next.column } : next) })}
        />
      )}
    </>
  );
}

/** A value or a column. */
export function Operand({
  value: operand,
  columns,
  onChange,
  ...input
}: Props<Computed['of'][number]> &
  Pick<ComponentProps<typeof TextInput>, 'source' | 'placeholder' | 'mustOccur' | 'offersMonths'>) {
  const text = tablesTexts.useText();
  return (
    <>
      <WordChoice
        label={text('operand')}
        value={'column' in operand ? 'theColumn' : 'theValue'}
        words={['theValue', 'theColumn']}
        textOf={text}
        onChange={(next) => onChange(next === 'theValue' ? { value: '' } : { column: '' })}
      />
      {'column' in operand ? (
        <ColumnChoice
          label={text('otherColumn')}
          value={operand.column}
          columns={columns}
          onChange={(column) => onChange({ column })}
        />
      ) : (
        <TextInput
          label={text('value')}
          value={String(operand.value)}
          {...input}
          onChange={(value) => onChange({ value })}
        />
      )}
    </>
  );
}
