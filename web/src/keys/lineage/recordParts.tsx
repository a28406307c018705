import { Link } from 'react-router';
import type { LineageRecord, RecordHolder } from '#ledger/lineage/answers.ts';
import { isInColumn, otherNumbers, type Role, type RoleColumn, roleColumns } from '#ledger/lineage/guesses.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { LongText } from '../../shared/contents/contentValue.tsx';
import { userText } from '../../shared/model/userText.ts';
import { AccountName } from '../../shared/names/accountName.tsx';
import { shownName } from '../../shared/names/longNames.tsx';
import { KeyText } from '../../shared/parts/keyLink.tsx';
import { useLineageAddress } from './lineageQueries.ts';
import { bareName } from './model/records.ts';
import { lineageTexts } from './texts.ts';

/** A link to another record of the chaincode, which keeps the choice of fields. */
export function RecordLink({ name, life }: { readonly name: string; readonly life?: number | undefined }) {
  return (
    <Link to={useLineageAddress().recordPath(name, life)} className="node-link">
      <KeyText name={name} isPassive />
    </Link>
  );
}

export const FieldName = ({ name }: { readonly name: string }) => <bdi className="mono">{userText(name)}</bdi>;

/** The columns for the holders and quantities of some records. */
export const columnsOf = (records: readonly LineageRecord[], roles: readonly Role[]): RoleColumn[] =>
  roles.flatMap((role) => roleColumns(records, role));

/** A guess is headed by the name of its field. */
export const roleHeading = ({ role, field }: RoleColumn): string =>
  field === null ? lineageTexts.text(role) : userText(field);

export function RoleCell({ of, column }: { readonly of: LineageRecord; readonly column: RoleColumn }) {
  return <td data-label={roleHeading(column)}>{isInColumn(of, column) && <RoleValue of={of} column={column} />}</td>;
}

/** Requires a record that is in the column. */
export function RoleValue({ of, column: { role } }: { readonly of: LineageRecord; readonly column: RoleColumn }) {
  return role === 'holder' ? <Holder of={of.holder!} /> : <Amount of={of} />;
}

function Holder({ of: holder }: { readonly of: RecordHolder }) {
  return bareName(holder) ?? <AccountName account={holder.account} />;
}

/** The field's name stands in for the unit, which FTL does not know. It is left out where it would repeat the heading. */
function Amount({ of }: { readonly of: LineageRecord }) {
  const { quantity, initialAmount, exists } = of;
  const text = lineageTexts.useText();
  const { amount, field, isGuessed } = quantity!;
  const isHeading = isGuessed || field.toLowerCase() === text('quantity').toLowerCase();
  return (
    <>
      {formatDecimal(amount)}
      {!isHeading && <span className="muted"> ({shownName(field)})</span>}
      {!exists && <span className="muted"> {text('lastKnown')}</span>}
      {initialAmount !== undefined && <div>{text('createdWith', { amount: formatDecimal(initialAmount) })}</div>}
      {otherNumbers(of).map(([name, number]) => (
        <div key={name} className="muted">
          {shownName(name)} {number}
        </div>
      ))}
    </>
  );
}

export function RecordFields({ of: { fields } }: { readonly of: LineageRecord }) {
  return (
    <dl className="lineage-fields">
      {fields.map(([name, value]) => (
        <div key={name}>
          <dt>{shownName(name)}</dt>
          <dd>
            <LongText text={value} compact />
          </dd>
        </div>
      ))}
    </dl>
  );
}
