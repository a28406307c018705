import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { Figure } from '../shared/parts/figure.tsx';
import { nodePath } from '../shared/api/client.ts';
import type { RegisterKind } from '../shared/api/types.ts';
import { organizationPath, searchPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { transactionSearch } from '../shared/networkFindings/transactionSearch.ts';

interface Item {
  readonly kind: RegisterKind;
  readonly name: string;
  readonly role?: string | null;
}

/** The name, which links to the page of an organisation or node. */
export function ItemName({ item: { kind, name, role } }: { readonly item: Item }) {
  const shown = userText(name);
  if (kind === 'organization') {
    return <Link to={organizationPath(name)}>{shown}</Link>;
  }
  return role === 'peer' || role === 'orderer' ? <Link to={nodePath(name)}>{shown}</Link> : shown;
}

/** Links to the search for an item's transactions, starting at `from` if that is given. */
export function TransactionsLink(props: {
  readonly item: Item;
  readonly from?: string;
  readonly label: string;
  readonly children: ReactNode;
}) {
  const { item, from, label, children } = props;
  const search = transactionSearch({ ...parametersOf(item), ...(from !== undefined && { from }) });
  const shown = (
    <>
      {children} <span className="visually-hidden">{label}</span>
    </>
  );
  return typeof children === 'number' ? (
    <Figure count={children} search={search}>
      {shown}
    </Figure>
  ) : (
    <Link to={searchPath(search)}>{shown}</Link>
  );
}

function parametersOf({ kind, name }: Item): Readonly<Record<string, string>> {
  const dot = name.indexOf('.');
  return {
    organization: { startedBy: name },
    identity: { participant: name },
    chaincode: { chaincode: name },
    function: { chaincode: name.slice(0, dot), function: name.slice(dot + 1) },
  }[kind];
}
