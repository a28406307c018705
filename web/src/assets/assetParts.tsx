import { Button } from 'antd';
import type { ReactNode } from 'react';
import { Link, useSearchParams } from 'react-router';
import type { AssetOverview, Coverage } from '#ledger/assets/answers.ts';
import { type Decimal, formatDecimal } from '#ledger/tables/decimal.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { cannotTell, reconciliationBasis } from '#ledger/wording/certainty.ts';
import { shownText } from '../shared/assets/transferParts.tsx';
import { useWording } from '../shared/i18n/i18n.ts';
import { shownName, WholeName } from '../shared/names/longNames.tsx';
import { Doubts } from '../shared/parts/doubts.tsx';
import { Figure, type FigureProps } from './certainty.tsx';
import { assetTexts } from './texts.ts';

export type TextName = Parameters<typeof assetTexts.text>[0];

const NUMBERS: ReadonlySet<TextName> = new Set([
  'assets',
  'supply',
  'minted',
  'burnt',
  'payments',
  'holders',
  'itemCount',
  'recordCount',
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

const BALANCES = ['balance', 'supply', 'opening', 'closing'] as const;

/** A sum of transfers is never labelled as the balance that the account has. */
function labelOf(name: TextName, answer: Pick<Coverage, 'hasComputedBalances'> | undefined): TextName {
  const balance = BALANCES.find((one) => one === name);
  return balance !== undefined && answer?.hasComputedBalances ? `computed_${balance}` : name;
}

/** A table with its head. A column that is `false` is left out. */
export function Table({
  columns,
  answer,
  children,
}: {
  readonly columns: readonly (TextName | false)[];
  /** Needed if a column has balances. */
  readonly answer?: Coverage;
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
                  {text(labelOf(name, answer))}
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

/** Narrows the current page to one asset. */
export function AssetLink({ asset }: { readonly asset: string }) {
  const [params] = useSearchParams();
  return (
    <>
      <Link to={`?${new URLSearchParams({ ...Object.fromEntries(params), asset })}`}>{shownName(asset)}</Link>
      <WholeName of={asset} />
    </>
  );
}

export const CsvButton = ({ href }: { readonly href: string }) => (
  <Button size="small" href={href} download>
    {assetTexts.text('csv')}
  </Button>
);

/** A large amount with its name and details, within a `dl`. */
export function Sum({
  name,
  children,
  ...figure
}: FigureProps & {
  readonly name: TextName;
  readonly answer: Coverage;
  readonly children?: ReactNode;
}) {
  return (
    <div>
      <dt>{assetTexts.text(labelOf(name, figure.answer))}</dt>
      <dd>
        <b>
          <Figure {...figure} />
        </b>
        {children}
      </dd>
    </div>
  );
}

/** What an answer may lack, in one line. */
export function AssetDoubts({
  items,
  first,
}: {
  readonly items: readonly Omission[];
  readonly first?: string | false;
}) {
  const { language } = useWording();
  return <Doubts items={[first, ...items.map((one) => omissionText(one)[language])]} />;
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
    <AssetDoubts items={[...byKind.values()].filter(({ kind }) => !head.omissions.some((one) => one.kind === kind))} />
  );
}

/** It is green only if every transaction was checked. @param isNamed whether a heading says already what it is about */
export function Reconciliation({ of, isNamed = false }: { readonly of: AssetOverview; readonly isNamed?: boolean }) {
  const text = assetTexts.useText();
  const count = of.reconciliation?.differing ?? 0;
  if (count > 0) {
    return <span className="bad-text">{text('differing', { count })}</span>;
  }
  const reason = cannotTell(reconciliationBasis(of));
  if (reason === null) {
    return <span className="good-text">{text('reconciled')}</span>;
  }
  const doubt = shownText(reason);
  // A comparison that the mapping never allows is not worth a caveat in each row, or beside other doubts.
  if (of.reconciliation === null && (isNamed || of.omissions.length > 0)) {
    return (
      isNamed && (
        <span className="muted" title={doubt}>
          {text('notCompared')}
        </span>
      )
    );
  }
  return <span className="muted">{isNamed ? doubt : text('reconciliationInDoubt', { doubt })}</span>;
}
