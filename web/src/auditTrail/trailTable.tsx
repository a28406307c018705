import type { AuditEntry } from '../shared/api/types.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { recordedRequest } from './model/recordedRequest.ts';
import { RequestWords } from './requestWords.tsx';
import { auditTrailTexts } from './texts.ts';

const BAD: ReadonlySet<AuditEntry['action'] | 'failed'> = new Set(['refused', 'sign_in_failed', 'failed']);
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

function Row({ entry }: { readonly entry: AuditEntry }) {
  const { seq, at, by, via, client, subject, detail } = entry;
  const text = auditTrailTexts.useText();
  const way = VIA.find((one) => one === via);
  const request = recordedRequest(entry);
  const action = entry.action === 'change' && request?.hasFailed === true ? 'failed' : entry.action;
  const recorded = (
    <>
      {subject !== null && <span>{userText(subject)}</span>}{' '}
      {detail !== null && <small className="muted">{userText(detail)}</small>}
    </>
  );
  return (
    <tr data-entry={seq}>
      <td className="trail-time">{formatDateTime(at).slice(0, 19)}</td>
      <td>
        {by === null ? <span className="muted">{text('nobody')}</span> : <b>{userText(by)}</b>}{' '}
        {via !== null && <small className="muted">{way === undefined ? userText(via) : text(way)}</small>}
      </td>
      <td>{BAD.has(action) ? <b className="warn-text">{text(action)}</b> : text(action)}</td>
      <td>
        {request === null ? (
          recorded
        ) : (
          <>
            {request.refusals !== undefined && <b>{text('refusals', { count: request.refusals })}</b>}
            <RequestWords request={request} />
            <details className="trail-request">
              <summary className="muted">{text('request')}</summary>
              {recorded}
            </details>
          </>
        )}
      </td>
      <td className="muted trail-client">{client !== null && userText(client)}</td>
    </tr>
  );
}
