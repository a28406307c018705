import { AutoComplete, Button, Select } from 'antd';
import { type ReactNode, useState } from 'react';
import { namedKeyLabel } from '#ledger/names/withNames.ts';
import { type ListedTable, selected } from '#ledger/questions/answers.ts';
import { type Column, isSameColumn, type TableName } from '#ledger/questions/question.ts';
import { COMPARISONS, periodOf, typeOfValue } from '#ledger/questions/values.ts';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { userText } from '../shared/model/userText.ts';
import { KeyText } from '../shared/parts/keyLink.tsx';
import {
  chaincodeLabel,
  columnLabel,
  examplesLabel,
  fieldsLabel,
  hasWords,
  ownNameLabel,
  shortKey,
  tableLabel,
  valueLabel,
} from './labels.ts';
import { listedAs, tableId } from './tableIdentity.ts';
import { type OfferedColumn, useFrequentValues } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';

export const SELECT = {
  popupMatchSelectWidth: false,
  showSearch: { optionFilterProp: 'label' },
  classNames: { popup: { root: 'question-options' } },
} as const;

interface DescribedOption {
  readonly value: string;
  readonly label: string;
  /** Example values, or the fields of a table. */
  readonly detail?: string;
}

/** Up to this many options are all drawn, so that the browser's search and screen readers find them. */
const DRAWN_OPTIONS = 150;
const OFFERED_VALUES = 50;
const SIMILAR_VALUES = 3;

/** The settings of a list whose options have a second line, which the search covers too. */
export const describedSelect = (count: number) =>
  ({
    ...SELECT,
    virtual: count > DRAWN_OPTIONS,
    listHeight: 360,
    showSearch: {
      filterOption: (typed: string, option?: Partial<DescribedOption>) =>
        option?.value !== undefined && hasWords(`${option.label} ${option.detail ?? ''}`, typed),
    },
    optionRender: ({ data: { label, detail } }: { readonly data: Partial<DescribedOption> }) => (
      <>
        <bdi>{label}</bdi> {detail && <small className="question-detail">{detail}</small>}
      </>
    ),
  }) as const;

interface Control<Value> {
  readonly label: string;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

export function WordChoice<Word extends string>({
  label,
  value,
  words,
  textOf,
  onChange,
}: Control<Word> & { readonly words: readonly Word[]; readonly textOf: (word: Word) => string }) {
  return (
    <Select
      {...SELECT}
      showSearch={false}
      virtual={false}
      listHeight={420}
      aria-label={label}
      value={value}
      options={words.map((word) => ({ value: word, label: textOf(word) }))}
      onChange={(word) => onChange(word)}
    />
  );
}

/** @param chosen columns that stay in the list, even if the table lacks them */
export function columnOptions(columns: readonly OfferedColumn[], chosen: readonly Column[]): DescribedOption[] {
  const lacking = chosen.filter((one) => one !== '' && offeredAs(columns, one) === undefined);
  return [...columns, ...lacking.map((column): OfferedColumn => ({ column, type: 'text' }))].map((one) => ({
    value: JSON.stringify(one.column),
    label: columnLabel(one.label ?? one.column),
    detail: [ownNameLabel(one), examplesLabel(one.examples ?? [])].filter(Boolean).join(' · '),
  }));
}

export const offeredAs = (columns: readonly OfferedColumn[], column: Column): OfferedColumn | undefined =>
  columns.find((one) => isSameColumn(one.column, column));

/** The label of a column, with the name that users gave it. */
export const offeredLabel = (columns: readonly OfferedColumn[], column: Column): string =>
  columnLabel(offeredAs(columns, column)?.label ?? column);

/** @param none what choosing no column means, if that is allowed */
export function ColumnChoice({
  label,
  value,
  columns,
  none,
  onChange,
}: Control<Column> & { readonly columns: readonly OfferedColumn[]; readonly none?: string | undefined }) {
  const options = columnOptions(columns, [value]);
  return (
    <Select
      {...describedSelect(options.length)}
      className="question-name"
      aria-label={label}
      placeholder={label}
      value={value === '' && none === undefined ? null : JSON.stringify(value)}
      options={none === undefined ? options : [{ value: '""', label: none }, ...options]}
      onChange={(chosen: string) => onChange(JSON.parse(chosen) as Column)}
    />
  );
}

export function TableChoice({
  label,
  value,
  tables,
  onChange,
}: Control<TableName> & { readonly tables: readonly ListedTable[] }) {
  const text = tablesTexts.useText();
  const { list = '', ...whole } = value;
  const listed = listedAs(tables, whole);
  const listName = (field: string) => userText(listed?.fields?.find(({ name }) => name === field)?.label ?? field);
  const lists = [...new Set(['', ...(listed?.lists ?? []), list])];
  const options = Array.from(
    Map.groupBy(tables, ({ table }) => chaincodeLabel(table)),
    ([chaincode, own]) => ({
      label: chaincode,
      options: own.map((one) => ({
        value: tableId(selected(one)),
        label: tableLabel(one.table),
        detail: `${chaincode}: ${fieldsLabel(one)}`,
      })),
    }),
  );
  return (
    <>
      <Select
        {...describedSelect(tables.length)}
        className="question-name"
        aria-label={label}
        placeholder={label}
        value={value.chaincode === '' ? null : tableId(listed === undefined ? whole : selected(listed))}
        labelRender={() => tableLabel(listed?.table ?? whole)}
        options={options}
        onChange={(chosen: string) => onChange(tables.map(selected).find((one) => tableId(one) === chosen)!)}
      />
      {lists.length > 1 && (
        <WordChoice
          label={text('list')}
          value={list}
          words={lists}
          textOf={(one) => (one === '' ? text('noList') : text('elementsOf', { list: listName(one) }))}
          onChange={(one) => onChange({ ...whole, ...(one !== '' && { list: one }) })}
        />
      )}
    </>
  );
}

/** Takes a text when it is complete, so that no question is asked about half of it. */
export function TextInput({
  label,
  value,
  source,
  placeholder = label,
  mustOccur = false,
  offersMonths = false,
  onChange,
}: Control<string> &
  Pick<Partial<OfferedColumn>, 'source'> & {
    readonly placeholder?: string | undefined;
    /** Whether a value that is only similar to those of the column is probably a mistake. */
    readonly mustOccur?: boolean | undefined;
    /** Whether the months of the column's dates are offered in place of the dates. */
    readonly offersMonths?: boolean | undefined;
  }) {
  const text = tablesTexts.useText();
  const [typed, setTyped] = useState<string | null>(null);
  const [wasOpened, setOpened] = useState(false);
  const frequent = useFrequentValues(source, wasOpened);
  const like = (words: string) => frequent.filter((one) => hasWords(valueLabel(one), words) || one === words);
  const isAbsent = mustOccur && value !== '' && !frequent.some((one) => COMPARISONS.equals(one, value));
  const similar = isAbsent && typeOfValue(value) === 'text' ? like(value).slice(0, SIMILAR_VALUES) : [];
  const matching = like(typed ?? '').map((one) => (offersMonths ? (periodOf(one, 'month') ?? one) : one));
  // Enter and Tab take the first option that begins with the typed text. That must be the text itself, or 10 would become 100.
  const offered = [...new Set(typed && matching.length > 0 ? [typed, ...matching] : matching)];
  const take = (next: string | null) => {
    setTyped(null);
    if (next !== null && next !== value) {
      onChange(next);
    }
  };
  return (
    <>
      <AutoComplete
        {...SELECT}
        showSearch={{ filterOption: false }}
        virtual={false}
        className="question-value"
        aria-label={label}
        placeholder={placeholder}
        value={typed ?? namedKeyLabel(shortKey(value))}
        options={offered
          .slice(0, OFFERED_VALUES)
          .map((one) => ({ value: one, label: <KeyText name={shortKey(one)} isPassive /> }))}
        onFocus={() => setOpened(true)}
        onChange={(next: string) => setTyped(next)}
        onSelect={(next: string) => take(next)}
        onBlur={() => take(typed)}
        onInputKeyDown={({ key }) => key === 'Enter' && take(typed)}
      />
      {similar.length > 0 && (
        <output className="question-similar">
          {text('similar')}
          {similar.map((one) => (
            <LinkButton key={one} onClick={() => take(one)}>
              <KeyText name={shortKey(one)} isPassive />
            </LinkButton>
          ))}
        </output>
      )}
    </>
  );
}

export const AddButton = ({ children, onClick }: { readonly children: string; readonly onClick: () => void }) => (
  <Button type="link" size="small" className="question-add" onClick={onClick}>
    <span aria-hidden="true">+</span>
    {children}
  </Button>
);

/** One line of a step. */
export function Line({
  isWhole = true,
  onRemove,
  children,
}: {
  readonly isWhole?: boolean;
  readonly onRemove?: (() => void) | undefined;
  readonly children: ReactNode;
}) {
  const text = tablesTexts.useText();
  return (
    <div className="question-line">
      {children}
      {onRemove && (
        <Button type="text" size="small" aria-label={text('remove')} title={text('remove')} onClick={onRemove}>
          ✘
        </Button>
      )}
      {!isWhole && <small className="warn-text">{text('unfinished')}</small>}
    </div>
  );
}

export const Step = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <fieldset className="question-step">
    <legend>{title}</legend>
    <div>{children}</div>
  </fieldset>
);
