import { Select } from 'antd';
import type { ListedTable } from '#ledger/questions/answers.ts';
import { type Column, type Computed, FORMULAS, isGrouped, type Total, TOTALS } from '#ledger/questions/question.ts';
import { MomentInput } from '../shared/contents/momentInput.tsx';
import { ConditionList, Operand } from './conditionList.tsx';
import {
  AddButton,
  ColumnChoice,
  columnOptions,
  describedSelect,
  Line,
  offeredAs,
  Step,
  TableChoice,
  TextInput,
  WordChoice,
} from './controls.tsx';
import { type Draft, finished, freeName, isWholeFormula, isWholeTotal, withDateFormula, withRenamed } from './draft.ts';
import { EditButton } from './editing/editButton.tsx';
import { givesColumns, JoinStep } from './joinStep.tsx';
import { namedTotal } from './quickSteps.ts';
import { hasSameDefinition, listedAs } from './tableIdentity.ts';
import { type OfferedColumn, useColumns } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';

/* oxlint-disable react/no-array-index-key -- Steps have no identity but their position. */

const MAX_GROUPS = 4;
/** Of computed columns, and of totals. */
const MAX_FIGURES = 10;

interface StepProps {
  readonly draft: Draft;
  readonly columns: readonly OfferedColumn[];
  readonly onChange: (draft: Draft) => void;
}

const computedColumns = (computed: readonly Computed[], stored: readonly OfferedColumn[]): OfferedColumn[] =>
  computed.filter(isWholeFormula).map(({ as, formula, of: [first] }) => {
    const firstType = 'column' in first! ? offeredAs(stored, first.column)?.type : undefined;
    return { column: as, type: formula === 'firstFilled' ? (firstType ?? 'text') : 'number' };
  });

const namesIn = (columns: readonly OfferedColumn[], others: readonly { readonly as: string }[]): Column[] => [
  ...columns.map(({ column }) => column),
  ...others.map(({ as }) => as),
];

/** The steps of a question, in the order in which they apply. */
export function Builder({
  draft,
  tables,
  settledFrom,
  onChange,
}: Omit<StepProps, 'columns'> & {
  readonly tables: readonly ListedTable[];
  /** The first table, with its selector as soon as that is known. */
  readonly settledFrom: Draft['from'];
}) {
  const text = tablesTexts.useText();
  const { from, block, time, joins = [], computed = [] } = draft;
  const byTable = useColumns([{ table: from }, ...joins]);
  const stored = byTable.filter((_, n) => n === 0 || givesColumns(joins[n - 1]!)).flat();
  const columns = [...stored, ...computedColumns(computed, stored)];
  const question = finished(draft);
  const results: OfferedColumn[] = [
    ...(question.totals ?? []).map(({ as, total, column = '' }): OfferedColumn => {
      const isExtreme = total === 'min' || total === 'max';
      return { column: as, type: (isExtreme ? offeredAs(columns, column)?.type : undefined) ?? 'number' };
    }),
    ...(question.groupBy ?? []).flatMap(({ column }) => offeredAs(columns, column) ?? []),
  ];
  const chooseTable = (table: Draft['from']) => {
    // Records and their versions have the same fields, so the other steps stay.
    const hasSameFields = hasSameDefinition(table, from) && table.list === from.list;
    onChange(hasSameFields ? { ...draft, from: table } : { from: table, block, time });
  };
  const { sort } = question;
  const isUnlisted =
    tables.length > 0 &&
    from.select !== undefined &&
    from.of !== 'invalidCalls' &&
    listedAs(tables, from) === undefined;
  return (
    <div className="question-steps">
      <Step title={text('from')}>
        <Line>
          <TableChoice label={text('table')} value={from} tables={tables} onChange={chooseTable} />
          <EditButton table={settledFrom} />
          <MomentInput
            block={block === undefined ? null : String(block)}
            time={time ?? null}
            onChange={(next) =>
              onChange({
                ...draft,
                block: next.block === null ? undefined : Number(next.block),
                time: next.time ?? undefined,
              })
            }
          />
        </Line>
        {isUnlisted && <small className="muted question-part">{text('unlisted')}</small>}
      </Step>
      <JoinStep draft={draft} tables={tables} columns={byTable} onChange={onChange} />
      <ComputedStep draft={draft} columns={stored} onChange={onChange} />
      <Step title={text('where')}>
        <ConditionList
          value={draft.where}
          columns={columns}
          adding={text('addCondition')}
          onChange={(where) => onChange({ ...draft, where })}
        />
      </Step>
      <GroupStep draft={draft} columns={columns} onChange={onChange} />
      <TotalStep draft={draft} columns={columns} onChange={onChange} />
      {isGrouped(question) ? (
        <Step title={text('having')}>
          <ConditionList
            value={draft.having}
            columns={results}
            adding={text('addHaving')}
            onChange={(having) => onChange({ ...draft, having })}
          />
        </Step>
      ) : (
        <Step title={text('show')}>
          <Select
            {...describedSelect(columns.length)}
            mode="multiple"
            className="question-shown"
            aria-label={text('show')}
            placeholder={text('usualColumns')}
            value={(draft.show ?? []).map((column) => JSON.stringify(column))}
            options={columnOptions(columns, draft.show ?? [])}
            onChange={(chosen) => onChange({ ...draft, show: chosen.map((one) => JSON.parse(one) as Column) })}
          />
        </Step>
      )}
      <Step title={text('sort')}>
        <Line>
          <ColumnChoice
            label={text('sort')}
            value={sort?.column ?? ''}
            columns={isGrouped(question) ? results : columns}
            none={text('unsorted')}
            onChange={(column) => onChange({ ...draft, sort: { column, order: sort?.order ?? 'desc' } })}
          />
          {sort !== undefined && (
            <WordChoice
              label={text('order')}
              value={sort.order ?? 'asc'}
              words={['desc', 'asc']}
              textOf={(order) => text(`order_${order}`)}
              onChange={(order) => onChange({ ...draft, sort: { ...sort, order } })}
            />
          )}
        </Line>
      </Step>
    </div>
  );
}

function ComputedStep({ draft, columns, onChange }: StepProps) {
  const text = tablesTexts.useText();
  const { computed = [] } = draft;
  const replace = (n: number, ...next: [Computed] | []) => {
    const rest = withRenamed(draft, computed[n]!.as, next.find(isWholeFormula)?.as ?? '');
    onChange({ ...rest, computed: rest.computed?.toSpliced(n, 1, ...next) });
  };
  const isDate = (column: Column) => offeredAs(columns, column)?.type === 'date';
  const add = () => {
    const as = freeName(text('result'), namesIn(columns, computed));
    onChange({ ...draft, computed: [...computed, { as, formula: 'subtract', of: [{ column: '' }, { column: '' }] }] });
  };
  return (
    <Step title={text('computed')}>
      {computed.map((one, n) => (
        <Line key={n} isWhole={isWholeFormula(one)} onRemove={() => replace(n)}>
          <TextInput
            label={text('name')}
            value={one.as}
            onChange={(name) =>
              replace(n, { ...one, as: freeName(name || text('result'), namesIn(columns, computed.toSpliced(n, 1))) })
            }
          />
          {text('is_equals')}
          {one.of.map((operand, m) => (
            <span key={m} className="question-line">
              {m > 0 && (
                <WordChoice
                  label={text('formula')}
                  value={one.formula}
                  words={FORMULAS}
                  textOf={(formula) => text(`formula_${formula}`)}
                  onChange={(formula) => replace(n, { ...one, formula })}
                />
              )}
              <Operand
                value={operand}
                columns={[...columns, ...computedColumns(computed.slice(0, n), columns)]}
                onChange={(next) => replace(n, withDateFormula({ ...one, of: one.of.with(m, next) }, isDate))}
              />
            </span>
          ))}
        </Line>
      ))}
      {computed.length < MAX_FIGURES && <AddButton onClick={add}>{text('addComputed')}</AddButton>}
    </Step>
  );
}

function GroupStep({ draft, columns, onChange }: StepProps) {
  const text = tablesTexts.useText();
  const { groupBy = [] } = draft;
  const put = (next: typeof groupBy) => onChange({ ...draft, groupBy: next });
  const isDate = (column: Column) => offeredAs(columns, column)?.type === 'date';
  return (
    <Step title={text('groupBy')}>
      {groupBy.map(({ column, by }, n) => (
        <Line key={n} isWhole={column !== ''} onRemove={() => put(groupBy.toSpliced(n, 1))}>
          <ColumnChoice
            label={text('column')}
            value={column}
            columns={columns}
            onChange={(next) => put(groupBy.with(n, { column: next, by: isDate(next) ? 'day' : undefined }))}
          />
          {(by !== undefined || isDate(column)) && (
            <WordChoice
              label={text('period')}
              value={by ?? 'value'}
              words={['day', 'month', 'value']}
              textOf={(period) => text(`by_${period}`)}
              onChange={(next) => put(groupBy.with(n, { column, by: next === 'value' ? undefined : next }))}
            />
          )}
        </Line>
      ))}
      {groupBy.length < MAX_GROUPS && (
        <AddButton onClick={() => put([...groupBy, { column: '' }])}>{text('addGroup')}</AddButton>
      )}
    </Step>
  );
}

function TotalStep({ draft, columns, onChange }: StepProps) {
  const text = tablesTexts.useText();
  const { totals = [] } = draft;
  const named = (one: Omit<Total, 'as'>, others: readonly Total[]) =>
    namedTotal(one, namesIn(columns, others), columns);
  const replace = (n: number, ...next: [Total] | []) => {
    // Only these two steps can use a total. In the others, the same name means a column of the rows.
    const { having, sort } = withRenamed(draft, totals[n]!.as, next.find(isWholeTotal)?.as ?? '');
    onChange({ ...draft, having, sort, totals: totals.toSpliced(n, 1, ...next) });
  };
  return (
    <Step title={text('totals')}>
      {totals.map((one, n) => {
        const put = (total: Total['total'], column: Column) =>
          replace(
            n,
            named(
              { ...one, total, column: total === 'count' && column === '' ? undefined : column },
              totals.toSpliced(n, 1),
            ),
          );
        const needsNumbers = one.total === 'sum' || one.total === 'average';
        return (
          <div key={n} className="question-part question-box">
            <Line isWhole={isWholeTotal(one)} onRemove={() => replace(n)}>
              <WordChoice
                label={text('total')}
                value={one.total}
                words={TOTALS}
                textOf={(total) => text(`total_${total}`)}
                onChange={(total) => put(total, one.column ?? '')}
              />
              <ColumnChoice
                label={text('column')}
                value={one.column ?? ''}
                columns={
                  needsNumbers
                    ? columns.toSorted((a, b) => Number(b.type === 'number') - Number(a.type === 'number'))
                    : columns
                }
                none={one.total === 'count' ? text('allRows') : undefined}
                onChange={(column) => put(one.total, column)}
              />
            </Line>
            <ConditionList
              value={one.where}
              columns={columns}
              adding={text('addTotalCondition')}
              onChange={(where) => replace(n, { ...one, where })}
            />
          </div>
        );
      })}
      {totals.length < MAX_FIGURES && (
        <AddButton onClick={() => onChange({ ...draft, totals: [...totals, named({ total: 'count' }, totals)] })}>
          {text('addTotal')}
        </AddButton>
      )}
    </Step>
  );
}
