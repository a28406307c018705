import type { AuditEntry } from '../shared/api/types.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { auditTrailTexts } from './texts.ts';

const BAD: ReadonlySet<AuditEntry['action']> = new Set(['refused', 'sign_in_failed']);
const VIA = ['password', 'openid', 'certificate', 'token', 'command_line', 'first_account_link', 'retention'] as const;

export function TrailTable({ entries }: { readonly entries: readonly AuditEntry[] }) {
  const text = auditTrailTexts.useText();
  return (
    <table className="stacking-table">
      <TableHead columns={['time', 'who', 'action', 'what', 'client']} text={text} />
      <tbody>
        {entries.map((entry) => (
          <Row key={entry.seq} entry={entry} />
        ))}
      </tbody>
    </table>
  );
}

function Row({ entry: { seq, at, action, by, via, client, subject, detail } }: { readonly entry: AuditEntry }) {
  const text = auditTrailTexts.useText();
  const way = VIA.find((one) => one === via);
  return (
    <tr data-entry={seq}>
      <td className="trail-time">{formatDateTime(at).slice(0, 19)}</td>
      <td>
        {by === null ? <span className="muted">{text('nobody')}</span> : <b>{userText(by)}</b>}{' '}
        {via !== null && <small className="muted">{way === undefined ? userText(via) : text(way)}</small>}
      </td>
      <td>{BAD.has(action) ? <b className="warn-text">{text(action)}</b> : text(action)}</td>
      <td>
        {subject !== null && <span>{userText(subject)}</span>}{' '}
        {detail !== null && <small className="muted">{userText(detail)}</small>}
      </td>
      <td className="muted">{client !== null && userText(client)}</td>
    </tr>
  );
}
