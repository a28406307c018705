import { useContext } from 'react';
import { Link } from 'react-router';
import type { Account } from '#ledger/names/account.ts';
import { type ClientId, readClientId, taggedName } from '#trace/clientIds/clientId.ts';
import { partsOfValue, shortParts } from '#trace/keys/keysInValues.ts';
import { identityPath, searchPath } from '../model/paths.ts';
import { userText } from '../model/userText.ts';
import { AreLinked } from '../parts/nodeLink.tsx';
import { KeyBoxes } from './keyBoxes.tsx';
import { shownLabel, shownName, WholeName } from './longNames.tsx';
import { RawToggle } from './rawToggle.tsx';
import { namesTexts } from './texts.ts';

interface Props {
  readonly account: Account;
  /** Where the name links to; by default the page of its identity. */
  readonly to?: string | undefined;
  /** Shows only the name, for use inside another link or a button. */
  readonly isPassive?: boolean | undefined;
}

/** An account by its name. A button after a client's name shows the text that the chaincode uses. */
export function AccountName({ account, to, isPassive = false }: Props) {
  const text = namesTexts.useText();
  const isLinked = useContext(AreLinked) && !isPassive;
  const client = readClientId(account.id);
  const target = to ?? (account.identity === null ? null : identityPath(account.identity));
  const label = shownLabel(account);
  const parts = partsOfValue(account.id);
  const name =
    parts !== null ? (
      <KeyBoxes parts={shortParts(parts)} title={parts.join(' / ')} show={shownName} />
    ) : (
      <bdi className={client ? 'client-name' : undefined} title={client ? undefined : text('plain')}>
        {label}
      </bdi>
    );
  return (
    <span className="account-name">
      {isLinked && target !== null ? (
        <Link to={target} className="node-link">
          {name}
        </Link>
      ) : (
        name
      )}
      {client && !isPassive && (
        <RawToggle label={text('showId', { name: label })}>
          <RawId client={client} isMatched={account.identity !== null} />
        </RawToggle>
      )}
      {!client && parts === null && !isPassive && <WholeName of={account.id} />}
    </span>
  );
}

function RawId({ client, isMatched }: { readonly client: ClientId; readonly isMatched: boolean }) {
  const text = namesTexts.useText();
  const isLinked = useContext(AreLinked);
  const tagged = taggedName(client);
  const search = /^[\p{L}\p{N}][\p{L}\p{N}_.@#-]*$/u.test(tagged)
    ? tagged
    : `content:"${tagged.replaceAll('"', '""')}"`;
  return (
    <>
      <bdi className="mono">{userText(client.id)}</bdi>
      <span>{text('subject', { name: userText(client.subject) })}</span>
      <span>{text('issuer', { name: userText(client.issuer) })}</span>
      {isLinked && !isMatched && <span>{text('unmatched')}</span>}
      {isLinked && <Link to={searchPath(search)}>{text('search')}</Link>}
    </>
  );
}
