import { Button, Input } from 'antd';
import { useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { type ListedTable, selected } from '#ledger/questions/answers.ts';
import { TABLE_TYPES } from '#ledger/questions/question.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { addressOf } from '../shared/api/client.ts';
import { Omissions } from '../shared/contents/omissions.tsx';
import { userText } from '../shared/model/userText.ts';
import { EditButton } from './editing/editButton.tsx';
import { editingTexts } from './editing/texts.ts';
import { chaincodeLabel, examplesLabel, hasWords, ownNameLabel } from './labels.ts';
import { listedAs, tableId } from './tableIdentity.ts';
import { tablesTexts } from './texts.ts';

/** The versions of a kind of record are listed beside its records. */
const LISTED_TYPES = TABLE_TYPES.filter((of) => of !== 'versions');

type Field = NonNullable<ListedTable['fields']>[number];

const fieldText = ({ name, label = '', examples }: Field): string =>
  `${userText(`${label} ${name}`)} ${examplesLabel(examples)}`;

const searchedText = ({ table, fields = [] }: ListedTable): string =>
  [chaincodeLabel(table), table.name, ...fields.map(fieldText)].join(' ');

/** The tables, with a search in their names, their fields and their example values. */
export function TableList({ tables }: { readonly tables: readonly ListedTable[] }) {
  const text = tablesTexts.useText();
  const [params] = useSearchParams();
  const [typed, setTyped] = useState(params.get('find') ?? '');
  const found = tables.filter((one) => hasWords(searchedText(one), typed));
  return (
    <>
      {tables.length > 0 && (
        <Input
          type="search"
          allowClear
          aria-label={text('find')}
          placeholder={text('find')}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
      )}
      {found.length === 0 && tables.length > 0 && <output className="panel pad">{text('noTable')}</output>}
      <Chaincodes tables={found} typed={typed.trim()} />
    </>
  );
}

function Chaincodes({ tables, typed }: { readonly tables: readonly ListedTable[]; readonly typed: string }) {
  const text = tablesTexts.useText();
  return Array.from(
    Map.groupBy(tables, ({ table }) => chaincodeLabel(table)),
    ([chaincode, own]) => (
      <section key={chaincode} className="panel pad stack">
        <div className="header-line">
          <h2>{chaincode}</h2>
          <Button
            className="table-export"
            href={addressOf('exportTables', { channel: own[0]!.table.channel, chaincode: own[0]!.table.chaincode })}
            download
          >
            {text('sqlite')}
          </Button>
        </div>
        {/* The tables of a chaincode share most reasons, so their counts must not be added. */}
        <Omissions
          items={[
            ...new Map(own.flatMap(({ omissions }) => omissions).map((one) => [JSON.stringify(one), one])).values(),
          ]}
        />
        {LISTED_TYPES.filter((of) => own.some(({ table }) => table.of === of)).map((of) => (
          <div key={of} className="table-list">
            <h3>
              {text(`of_${of}`)} <small className="muted">{text(`about_${of}`)}</small>
            </h3>
            <ul>
              {own
                .filter(({ table }) => table.of === of)
                .map((one) => (
                  <TableEntry
                    key={tableId(selected(one))}
                    listed={one}
                    versions={of === 'records' ? listedAs(own, { ...selected(one), of: 'versions' }) : undefined}
                    typed={typed}
                  />
                ))}
            </ul>
          </div>
        ))}
      </section>
    ),
  );
}

const SHOWN_FIELDS = 10;
const SHOWN_EXAMPLES = 2;

function TableEntry({
  listed,
  versions,
  typed,
}: {
  readonly listed: ListedTable;
  readonly versions: ListedTable | undefined;
  readonly typed: string;
}) {
  const text = tablesTexts.useText();
  const { count, omissions, fields, isSaved } = listed;
  const table = selected(listed);
  const isFound = (words: string) => typed !== '' && typed.split(/\s+/).some((word) => hasWords(words, word));
  const all = fields ?? [];
  const shown = all.filter((field, n) => n < SHOWN_FIELDS || isFound(fieldText(field)));
  return (
    <li>
      <Link className="table-name" to={questionPath({ from: table })}>
        <bdi>{userText(table.name) || text('unnamed')}</bdi>
      </Link>{' '}
      <span>
        {text('rowCount', { count })} {omissions.length > 0 && <span className="answer-mark">{text('partial')}</span>}
      </span>{' '}
      {versions !== undefined && (
        <Link to={questionPath({ from: selected(versions) })}>{text('versionCount', { count: versions.count })}</Link>
      )}{' '}
      {table.of !== 'invalidCalls' && (
        <span className="table-origin" data-saved={isSaved}>
          <small>{editingTexts.text(isSaved ? 'isSaved' : 'isSuggested')}</small>
          <EditButton table={table} isInList />
        </span>
      )}
      <dl>
        {shown.map((field) => (
          <div key={field.name} data-found={isFound(fieldText(field))}>
            <dt>
              <bdi title={ownNameLabel({ column: field.name, label: field.label })}>
                {userText(field.label ?? field.name)}
              </bdi>
            </dt>
            <dd>
              {examplesLabel(field.examples.filter((one, n) => n < SHOWN_EXAMPLES || isFound(examplesLabel([one]))))}
            </dd>
          </div>
        ))}
      </dl>
      {all.length > shown.length && <small className="muted">{text('moreFields')}</small>}
    </li>
  );
}
