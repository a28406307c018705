import { useState } from 'react';
import { Link } from 'react-router';
import { tracePath } from '../../shared/api/client.ts';
import { traceRef } from '../../shared/api/inputs.ts';
import { useApi } from '../../shared/api/useApi.ts';
import type { EntryReport } from '../../shared/api/worthALook.ts';
import { shortTxId } from '../../shared/model/names.ts';
import { formatDateTime } from '../../shared/model/time.ts';
import { PendingPart } from '../../shared/parts/inlineError.tsx';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { OutcomeTag } from '../../shared/parts/outcomeTag.tsx';
import { Called, Creator } from '../../shared/parts/transactionCells.tsx';
import { ContentsPanel, MissingContents } from '../../shared/contents/contentsPanel.tsx';
import { inWords } from './entryWords.ts';
import { entryTexts } from './texts.ts';

/** Each transaction costs two requests, and its contents an entry in the audit trail. */
const PAGE = 3;
const NO_NAMES = new Map<string, string>();

export function EntryTransactions({ report: { transactions, transactionCount } }: { readonly report: EntryReport }) {
  const text = entryTexts.useText();
  const [shown, setShown] = useState(PAGE);
  const left = transactions.length - shown;
  return (
    <>
      {transactions.slice(0, shown).map((one) => (
        <Transaction key={`${one.channel} ${one.txId}`} {...one} />
      ))}
      {left > 0 ? (
        <p>
          <LinkButton onClick={() => setShown(shown + PAGE)}>
            {text('moreTransactions', { count: Math.min(left, PAGE) })}
          </LinkButton>
        </p>
      ) : (
        transactionCount !== transactions.length && (
          <p className="muted">{text('someTransactions', { count: transactions.length })}</p>
        )
      )}
    </>
  );
}

/** Its function, its signer, and what it changed. */
function Transaction({ channel, txId, note }: EntryReport['transactions'][number]) {
  const text = entryTexts.useText();
  const query = useApi(['trace', channel, txId, true], 'getTrace', traceRef(txId, channel, true));
  const trace = query.data;
  const row = trace && { ...trace, participants: trace.participants.map(({ id }) => id) };
  return (
    <div className="entry-transaction">
      <p className="entry-facts">
        {row !== undefined && (
          <>
            <Called row={row} />
            <span>
              {text('signedBy')} <Creator row={row} names={NO_NAMES} />
            </span>
            <OutcomeTag of={row} />
            <span className="muted">{formatDateTime(row.startedAt).slice(0, 19)}</span>
          </>
        )}
        <Link to={tracePath(channel, txId)} title={txId}>
          {text('trace')} <span className="mono">{shortTxId(txId)}</span>
        </Link>
      </p>
      {note !== undefined && <p>{inWords(note)}</p>}
      {trace === undefined ? (
        <PendingPart query={query} />
      ) : (
        <>
          <ContentsPanel trace={trace} />
          <MissingContents trace={trace} />
        </>
      )}
    </div>
  );
}
