import type { RegisterState } from '../shared/api/types.ts';
import { formatDate, formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { DecisionForm } from './decisionFields.tsx';
import { ItemName, TransactionsLink } from './itemLink.tsx';
import type { Unregistered } from './model/registerRows.ts';
import { auditTexts } from './texts.ts';
import { ItemTable } from './itemTable.tsx';

interface Props {
  readonly rows: readonly Unregistered[];
  readonly register: RegisterState;
}

/** The items that were seen but are not registered. */
export function UnregisteredTable({ rows, register }: Props) {
  const text = auditTexts.useText();
  const nothing =
    register.unregistered.length > 0 ? 'noMatch' : register.items.length > 0 ? 'noneUnregistered' : 'noneSeen';
  return (
    <ItemTable
      rows={rows}
      columns={['name', 'kind', 'seen', 'transactions']}
      nothing={text(nothing)}
      action={register.mayChange ? 'register' : null}
      renderCells={(row) => <Cells row={row} />}
      renderForm={(row, onClose) => (
        <DecisionForm
          needsName={register.needsName}
          action={text('register')}
          onClose={onClose}
          updateOf={(decision) => ({ what: 'add', items: [{ kind: row.kind, name: row.name }], ...decision })}
        />
      )}
    />
  );
}

function Cells({ row }: { readonly row: Unregistered }) {
  const text = auditTexts.useText();
  const { kind, role, transactions, firstSeenAt, lastSeenAt, isUnexpected, removed } = row;
  const name = userText(row.name);
  const from = removed?.wasExpected === true ? removed.at : null;
  return (
    <>
      <td>
        {isUnexpected && (
          <span className="warn-text" title={text('notExpected')}>
            <span aria-hidden="true">⚠</span> <span className="visually-hidden">{text('notExpected')}</span>
          </span>
        )}
        <ItemName item={row} />
        {removed !== null && (
          <p className="muted">
            {text('removedBy', {
              at: formatMinute(removed.at),
              by: userText(removed.by),
              reason: userText(removed.reason),
            })}
          </p>
        )}
      </td>
      <td className="muted">
        {text(kind)}
        {role !== null && ` (${text(role)})`}
      </td>
      <td data-label={text('seen')}>
        <Period from={firstSeenAt} to={lastSeenAt} />
      </td>
      <td data-label={text('transactions')}>
        {transactions !== 0 && (
          <TransactionsLink item={row} {...(from !== null && { from })} label={text('transactionsOf', { name })}>
            {from === null && transactions !== null ? transactions : text('show')}
          </TransactionsLink>
        )}
        {transactions === 0 && <span className="muted">{transactions}</span>}
      </td>
    </>
  );
}

/** The first and the last day, or nothing if they are unknown. */
export function Period({ from, to }: { readonly from: string | null; readonly to: string | null }) {
  const text = auditTexts.useText();
  if (from === null || to === null) {
    return null;
  }
  const [first, last] = [formatDate(from), formatDate(to)];
  return <>{first === last ? first : text('fromTo', { from: first, to: last })}</>;
}
