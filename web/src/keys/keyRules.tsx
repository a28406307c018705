import { Link } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import type { KeyHistory } from '../shared/api/types.ts';
import { shortTxId } from '../shared/model/names.ts';
import { userText } from '../shared/model/userText.ts';
import { said } from './model/inWords.ts';
import { keyTexts } from './texts.ts';

interface Props {
  readonly history: KeyHistory;
  /** Only marks a policy that a gap makes uncertain, because the page's line of doubts explains it. */
  readonly isBrief?: boolean;
}

/** Who must endorse a change of a key, and which organisations are members of its collection. */
export function KeyRules({ history: { channel, policy, privateData }, isBrief = false }: Props) {
  const text = keyTexts.useText();
  const { setBy, gap, expression } = policy;
  const brief = expression === null ? text('policyUnknown') : userText(expression) + text('policyUncertain');
  return (
    <>
      {privateData !== undefined && (
        <p className="key-members">
          <b>{text('membersAre')}</b> {membersText(privateData.members)}
        </p>
      )}
      <p className="key-policy">
        <b>{text('policyIs')}</b> {isBrief && gap !== undefined ? brief : said(policy)}{' '}
        {setBy !== undefined &&
          keyTexts.rich(
            'policySetBy',
            { tx: <Link to={tracePath(channel, setBy.txId)} title={setBy.txId} className="mono" /> },
            { id: shortTxId(setBy.txId), block: setBy.block },
          )}
      </p>
    </>
  );
}

export const membersText = (members: readonly string[] | null): string =>
  members === null ? keyTexts.text('membersUnknown') : userText(members.join(', '));
