import { Checkbox } from 'antd';
import type { RegisterState } from '../shared/api/types.ts';
import { formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { DecisionForm } from './decisionFields.tsx';
import { ItemName, TransactionsLink } from './itemLink.tsx';
import type { Registered } from './model/registerRows.ts';
import { auditTexts } from './texts.ts';
import { Period } from './unregisteredTable.tsx';
import { ItemTable } from './itemTable.tsx';

interface Props {
  readonly rows: readonly Registered[];
  readonly register: RegisterState;
  /** The text to show if there are no rows. */
  readonly nothing: 'noneRegistered' | 'noneUnseen' | 'noMatch';
}

const WAS_EXPECTED = 'wasExpected';

/** The registered items, each with the user who registered it. */
export function RegisteredTable({ rows, register, nothing }: Props) {
  const text = auditTexts.useText();
  return (
    <ItemTable
      rows={rows}
      columns={['name', 'kind', 'seen', 'transactions', 'registered']}
      nothing={text(nothing)}
      action={register.mayChange ? 'remove' : null}
      renderCells={(row) => <Cells row={row} />}
      renderForm={(row, onClose) => <RemovalForm item={row} needsName={register.needsName} onClose={onClose} />}
    />
  );
}

interface RemovalProps {
  readonly item: Registered;
  readonly needsName: boolean;
  readonly onClose: () => void;
}

function RemovalForm({ item: { kind, name }, needsName, onClose }: RemovalProps) {
  const text = auditTexts.useText();
  return (
    <DecisionForm
      isRemoval
      needsName={needsName}
      action={text('remove')}
      onClose={onClose}
      updateOf={({ by, note = '' }, form) => ({
        what: 'remove',
        items: [{ kind, name }],
        reason: note,
        wasExpected: form.has(WAS_EXPECTED),
        ...(by !== undefined && { by }),
      })}
    >
      <Checkbox name={WAS_EXPECTED}>{text('wasExpected')}</Checkbox>
    </DecisionForm>
  );
}

function Cells({ row }: { readonly row: Registered }) {
  const text = auditTexts.useText();
  const { kind, role, note, at, by, verified, transactions, firstSeenAt, lastSeenAt } = row;
  const name = userText(row.name);
  return (
    <>
      <td>
        <ItemName item={row} />
        {note !== null && <p className="muted">{userText(note)}</p>}
      </td>
      <td className="muted">
        {text(kind)}
        {role !== null && ` (${text(role)})`}
      </td>
      <td data-label={text('seen')}>
        {lastSeenAt === null ? (
          <span className="warn-text">{text('never')}</span>
        ) : (
          <Period from={firstSeenAt} to={lastSeenAt} />
        )}
      </td>
      <td data-label={text('transactions')}>
        {transactions !== null && transactions > 0 && (
          <TransactionsLink item={row} label={text('transactionsOf', { name })}>
            {transactions}
          </TransactionsLink>
        )}
      </td>
      <td className="muted" data-label={text('registered')} title={verified ? undefined : text('typedName')}>
        {text('byOn', { at: formatMinute(at), by: userText(by) })}
      </td>
    </>
  );
}
