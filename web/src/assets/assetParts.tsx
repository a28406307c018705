import { Button } from 'antd';
import type { ReactNode } from 'react';
import { Link, useSearchParams } from 'react-router';
import type { AssetOverview, Coverage } from '#ledger/assets/answers.ts';
import type { Account } from '#ledger/names/account.ts';
import { type Decimal, formatDecimal } from '#ledger/tables/decimal.ts';
import { paths } from '../shared/api/client.ts';
import type { AssetPlace, AssetQuery } from '../shared/assets/assetQueries.ts';
import { AccountLink, SignerLink } from '../shared/assets/transferParts.tsx';
import { Omissions } from '../shared/contents/omissions.tsx';
import { userText } from '../shared/model/userText.ts';
import { assetTexts } from './texts.ts';

export type TextName = Parameters<typeof assetTexts.text>[0];

const NUMBERS: ReadonlySet<TextName> = new Set([
  'assets',
  'supply',
  'minted',
  'burnt',
  'payments',
  'holders',
  'transfers',
  'balance',
  'paid',
  'received',
  'amount',
  'opening',
  'in',
  'out',
  'closing',
]);

/** A table with its head. A column that is `false` is left out. */
export function Table({
  columns,
  children,
}: {
  readonly columns: readonly (TextName | false)[];
  readonly children: ReactNode;
}) {
  const text = assetTexts.useText();
  return (
    <div className="table-scroll">
      <table className="plain-table">
        <thead>
          <tr>
            {columns
              .filter((name) => name !== false)
              .map((name) => (
                <th key={name} scope="col" data-column={name} className={NUMBERS.has(name) ? 'number' : undefined}>
                  {text(name)}
                </th>
              ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}

export const AmountCell = ({ of }: { readonly of: Decimal | number }) => (
  <td className="number">{formatDecimal(String(of))}</td>
);

interface PartyProps {
  readonly account: Account | null;
  readonly place: AssetPlace;
  readonly otherwise: 'mint' | 'burn';
}

/** The payer or the payee of a transfer. */
export const Party = ({ account, place, otherwise }: PartyProps) =>
  account === null ? (
    <i className="muted">{assetTexts.text(otherwise)}</i>
  ) : (
    <AccountLink account={account} place={place} />
  );

export const Signer = ({ account }: { readonly account: Account | null }) =>
  account === null ? <i className="muted">{assetTexts.text('anonymous')}</i> : <SignerLink account={account} />;

/** Narrows the current page to one asset. */
export function AssetLink({ asset }: { readonly asset: string }) {
  const [params] = useSearchParams();
  return <Link to={`?${new URLSearchParams({ ...Object.fromEntries(params), asset })}`}>{userText(asset)}</Link>;
}

export const CsvButton = ({ route, query }: { readonly route: string; readonly query: AssetQuery }) => (
  <Button size="small" href={paths.assets(`${route}.csv`, query)} download>
    {assetTexts.text('csv')}
  </Button>
);

/** A large amount with its name and details, within a `dl`. */
export function Sum({
  name,
  amount,
  children,
}: {
  readonly name: TextName;
  readonly amount: Decimal;
  readonly children?: ReactNode;
}) {
  return (
    <div>
      <dt>{assetTexts.text(name)}</dt>
      <dd>
        <b>{formatDecimal(amount)}</b>
        {children}
      </dd>
    </div>
  );
}

/** Shows each kind of omission in these answers once, unless the head of the page shows it already. */
export function FurtherOmissions({
  answers,
  head,
}: {
  readonly answers: readonly Coverage[];
  readonly head: Coverage;
}) {
  const byKind = new Map(answers.flatMap(({ omissions }) => omissions).map((one) => [one.kind, one]));
  return (
    <Omissions items={[...byKind.values()].filter(({ kind }) => !head.omissions.some((one) => one.kind === kind))} />
  );
}

/** It is green only if every transaction was checked. */
export function Reconciliation({ of: { reconciliation, omissions } }: { readonly of: AssetOverview }) {
  const text = assetTexts.useText();
  if (reconciliation === null) {
    return <span className="muted">{text('notReconciled')}</span>;
  }
  if (reconciliation.differing > 0) {
    return <span className="bad-text">{text('differing', { count: reconciliation.differing })}</span>;
  }
  const isComplete = reconciliation.unchecked === 0 && omissions.length === 0;
  return <span className={isComplete ? 'good-text' : 'muted'}>{text(isComplete ? 'reconciled' : 'noneDiffer')}</span>;
}
