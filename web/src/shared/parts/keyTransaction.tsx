import { Link } from 'react-router';
import type { KeyTransaction } from '../../../../trace/keys/keyHistory.ts';
import { tracePath } from '../api/client.ts';
import { shortTxId } from '../model/names.ts';
import { userText } from '../model/userText.ts';
import { OutcomeTag } from './outcomeTag.tsx';

/** A transaction that used a key, by its function, as a link to its trace. */
export function TransactionLink({ channel, of }: { readonly channel: string; readonly of: KeyTransaction }) {
  return (
    <Link to={tracePath(channel, of.txId)} title={of.txId} className="node-link">
      {userText(of.function ?? shortTxId(of.txId))}
    </Link>
  );
}

export function TransactionOutcome({ of: { code, block, index } }: { readonly of: KeyTransaction }) {
  const state = code === null ? 'unknown' : code === 'VALID' ? 'valid' : 'invalid';
  return <OutcomeTag of={{ state, code, block: { number: block, index, hash: null } }} />;
}
