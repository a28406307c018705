import { Fragment } from 'react';
import type { ConnectedRecord, LineageItem } from '#ledger/lineage/answers.ts';
import { formatMinute } from '../../shared/model/time.ts';
import { commonName } from '../../shared/model/names.ts';
import { userText } from '../../shared/model/userText.ts';
import { TableHead } from '../../shared/parts/tableHead.tsx';
import { statusFields } from './model/statusFields.ts';
import { recallTexts } from './recallTexts.ts';
import { columnsOf, RecordFields, RecordLink, RoleCell, roleHeading } from './recordParts.tsx';
import { lineageTexts } from './texts.ts';

type Row = LineageItem | ConnectedRecord;

interface Props {
  readonly className: string;
  /** Either descendants or connected records. */
  readonly rows: readonly Row[];
  readonly hasFields: boolean;
  /** Whether the descent of the rows is FTL's guess. */
  readonly isGuessed?: boolean;
}

/** The records of a recall list, or of a group of connected records. */
export function RecallTable({ className, rows, hasFields, isGuessed = false }: Props) {
  const text = lineageTexts.useText();
  const roles = columnsOf(rows, ['holder', 'quantity']);
  const statuses = statusFields(rows);
  const source = rows.some((row) => 'link' in row)
    ? text(isGuessed ? 'guessed_madeFrom' : 'madeFrom')
    : recallTexts.text('via');
  const headings = [
    text('record'),
    ...roles.map(roleHeading),
    ...statuses.map((name) => userText(name)),
    source,
    text('lastChange'),
  ];
  return (
    <div className="table-scroll">
      <table className={`recall-table ${className}`}>
        <TableHead columns={Object.keys(headings)} text={(index) => headings[Number(index)]!} />
        <tbody>
          {rows.map((row) => (
            <Fragment key={`${row.key} ${row.life?.number}`}>
              <tr>
                <td>
                  <RecordLink name={row.key} life={row.life?.number} /> <RecordState of={row} />
                </td>
                {roles.map((column) => (
                  <RoleCell key={`${column.role} ${column.field}`} of={row} column={column} />
                ))}
                {statuses.map((name) => (
                  <td key={name} data-label={userText(name)}>
                    {userText(new Map(row.fields).get(name) ?? '')}
                  </td>
                ))}
                <td data-label={source}>
                  <RecordLink name={'link' in row ? row.link.from : row.via} />
                  {'via' in row && <span className="muted"> {recallTexts.text('inBlock', { block: row.block })}</span>}
                </td>
                <td data-label={text('lastChange')}>
                  <span className="report-time">{formatMinute(row.last.time)}</span>{' '}
                  <span className="muted">
                    {text('changedBy', {
                      block: row.last.block,
                      client: row.last.signer === null ? text('unknown') : userText(commonName(row.last.signer)),
                    })}
                  </span>
                </td>
              </tr>
              {hasFields && (
                <tr>
                  <td colSpan={headings.length}>
                    <RecordFields of={row} />
                  </td>
                </tr>
              )}
            </Fragment>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Which of the records with its key it is, and whether it has ended. */
export function RecordState({ of: { life, exists } }: { readonly of: Pick<Row, 'life' | 'exists'> }) {
  const text = recallTexts.useText();
  const ending = lineageTexts.text(life?.isOverwritten === true ? 'overwritten' : 'deleted');
  const parts = [life ? [text('life', { block: life.firstBlock })] : [], exists ? [] : [ending]].flat();
  return parts.length > 0 && <span className="muted">({parts.join('; ')})</span>;
}
