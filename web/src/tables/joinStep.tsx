import { Button, Checkbox, Dropdown } from 'antd';
import { useState } from 'react';
import { type ListedTable, selected } from '#ledger/questions/answers.ts';
import type { Join, TableName } from '#ledger/questions/question.ts';
import { definitionOf, givenName } from '#ledger/questions/savedTable.ts';
import { useSavedTables } from '../shared/api/savedTables.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { ConditionList } from './conditionList.tsx';
import { AddButton, ColumnChoice, Line, offeredLabel, SELECT, Step, TableChoice, WordChoice } from './controls.tsx';
import { type Draft, freeName, isSameJoin, isWholeJoin, isWholePair, withoutColumnsOf } from './draft.ts';
import { chaincodeLabel, columnLabel, tableLabel } from './labels.ts';
import { type OfferedColumn, useSuggestedJoins } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';

/* oxlint-disable react/no-array-index-key -- Steps have no identity but their position. */

const MAX_JOINS = 4;
const MAX_PAIRS = 4;
const BLANK_PAIR = { column: '', equals: '' };
const NO_TABLE: TableName = { chaincode: '', of: 'records', name: '' };

export const givesColumns = (join: Join): boolean => isWholeJoin(join) && join.keep !== 'unmatched';

const joinOf = (table: TableName, on: Join['on'], others: readonly Join[]): Join => ({
  as: freeName(
    // Labels repeat this name, so it loses a prefix such as `org.example.`.
    table.name.split('.').at(-1) || table.chaincode,
    others.map(({ as }) => as),
  ),
  table,
  on,
});

interface Props {
  readonly draft: Draft;
  readonly tables: readonly ListedTable[];
  /** The columns of the first table, and then those of each join. */
  readonly columns: readonly (readonly OfferedColumn[])[];
  readonly onChange: (draft: Draft) => void;
}

export function JoinStep({ draft, tables, columns, onChange }: Props) {
  const text = tablesTexts.useText();
  const { joins = [] } = draft;
  const [own = [], ...joined] = columns;
  /** The other steps lose the columns of a join that no longer gives them. */
  const replace = (n: number, ...next: [Join] | []) => {
    const { as, table } = joins[n]!;
    const keepsColumns = next.some((one) => one.table === table && givesColumns(one));
    const rest = keepsColumns ? draft : withoutColumnsOf(draft, as);
    onChange({ ...rest, joins: rest.joins?.toSpliced(n, 1, ...next) });
  };
  return (
    <Step title={text('joins')}>
      {joins.map((join, n) => {
        const put = (changes: Partial<Join>) => replace(n, { ...join, ...changes });
        const earlier = [...own, ...joined.slice(0, n).flatMap((one, m) => (givesColumns(joins[m]!) ? one : []))];
        const theirs = joined[n] ?? [];
        return (
          <div key={n} className="question-part question-box">
            <Line onRemove={() => replace(n)}>
              <TableChoice
                label={text('joinedTable')}
                value={join.table}
                tables={tables}
                onChange={(table) =>
                  replace(n, { ...joinOf(table, [BLANK_PAIR], joins.toSpliced(n, 1)), keep: join.keep })
                }
              />
              <WordChoice
                label={text('keep')}
                value={join.keep ?? 'matched'}
                words={['matched', 'unmatched', 'all']}
                textOf={(keep) => text(`keep_${keep}`)}
                onChange={(keep) => put({ keep })}
              />
              {join.table.of === 'records' && (
                <Checkbox
                  title={text('asItWasHint')}
                  checked={join.asItWas === true}
                  onChange={({ target }) => put({ asItWas: target.checked || undefined })}
                >
                  {text('asItWas')}
                </Checkbox>
              )}
            </Line>
            {join.on.map((pair, m) => (
              <Line
                key={m}
                isWhole={isWholePair(pair)}
                onRemove={join.on.length > 1 ? () => put({ on: join.on.toSpliced(m, 1) }) : undefined}
              >
                <ColumnChoice
                  label={text('ownColumn')}
                  value={pair.column}
                  columns={earlier}
                  onChange={(column) => put({ on: join.on.with(m, { ...pair, column }) })}
                />
                {text('is_equals')}
                <ColumnChoice
                  label={text('joinedColumn')}
                  value={pair.equals && [join.as, pair.equals]}
                  columns={theirs}
                  onChange={([, equals = '']) => put({ on: join.on.with(m, { ...pair, equals }) })}
                />
                {m === join.on.length - 1 && join.on.length < MAX_PAIRS && (
                  <AddButton onClick={() => put({ on: [...join.on, BLANK_PAIR] })}>{text('addPair')}</AddButton>
                )}
              </Line>
            ))}
            <ConditionList
              value={join.where}
              columns={[...theirs, ...earlier]}
              adding={text('addMatchCondition')}
              onChange={(where) => put({ where })}
            />
          </div>
        );
      })}
      {joins.length < MAX_JOINS && (
        <JoinMenu
          tables={[{ table: draft.from }, ...joins.filter(givesColumns)]}
          joins={joins}
          columns={columns.flat()}
          onChoose={({ table, on }) => onChange({ ...draft, joins: [...joins, joinOf(table, on, joins)] })}
        />
      )}
    </Step>
  );
}

/** Suggestions read all chaincodes, so they are requested only when the menu opens. */
function JoinMenu({
  tables,
  joins,
  columns,
  onChoose,
}: {
  /** The first table, and the joined ones, whose columns can lead to a further table. */
  readonly tables: Parameters<typeof useSuggestedJoins>[0];
  readonly joins: readonly Join[];
  readonly columns: readonly OfferedColumn[];
  readonly onChoose: (join: Pick<Join, 'table' | 'on'>) => void;
}) {
  const text = tablesTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const queries = useSuggestedJoins(tables, isOpen);
  const found = tables.flatMap(({ as }, n) =>
    (queries[n]!.data?.items ?? []).map(({ table, select, on, matched, count }) => ({
      from: as,
      table: selected({ table, select }),
      matched,
      count,
      on: on.map(({ column, equals }): Join['on'][number] => ({
        column: as === undefined ? column : [as, String(column)],
        equals,
      })),
    })),
  );
  const suggested = found.filter((one) => !joins.some((join) => isSameJoin(join, one)));
  const savedOf = useSavedTables(suggested.map(({ table }) => table));
  const nameIn = (table: TableName, column: string) =>
    givenName(definitionOf(savedOf(table)?.items ?? [], table), column);
  const labelOf = ({ from, table, on, matched, count }: (typeof found)[number]) =>
    text(from === undefined ? 'suggested' : 'suggestedFurther', {
      from: from ?? '',
      table: tableLabel(table),
      chaincode: chaincodeLabel(table),
      column: on.map(({ column }) => offeredLabel(columns, column)).join(', '),
      equals: on.map(({ equals }) => columnLabel(nameIn(table, equals))).join(', '),
      matched,
      count,
    });
  const items = [
    ...suggested.map((one, n) => ({ key: n, label: labelOf(one), onClick: () => onChoose(one) })),
    ...(queries.some(({ isLoading }) => isLoading)
      ? [{ key: 'searching', label: text('searching'), disabled: true }]
      : []),
    { key: 'byHand', label: text('byHand'), onClick: () => onChoose({ table: NO_TABLE, on: [BLANK_PAIR] }) },
  ];
  return (
    <>
      <Dropdown
        trigger={['click']}
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- The keyboard could not otherwise reach the menu that it has opened.
        autoFocus
        rootClassName={SELECT.classNames.popup.root}
        menu={{ items }}
        onOpenChange={setOpen}
      >
        <Button type="link" size="small" className="question-add" aria-haspopup="menu">
          <span aria-hidden="true">+</span>
          {text('addJoin')}
        </Button>
      </Dropdown>
      <QueryError query={queries.find(({ isError }) => isError) ?? queries[0]!} />
    </>
  );
}
