import { Link } from 'react-router';
import type { Discrepancy, Transfer } from '#ledger/assets/answers.ts';
import { discrepancyText, transferText } from '#ledger/assets/transferText.ts';
import type { Account } from '#ledger/names/account.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { assetPath, flowPath, statementPath } from '#trace/pagePaths.ts';
import { renderIn } from '#trace/texts/render.ts';
import { templateIn } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { currentLanguage } from '../i18n/i18n.ts';
import { userText } from '../model/userText.ts';
import { AccountName } from '../names/accountName.tsx';
import { shownLabel } from '../names/longNames.tsx';
import { IdentityLink } from '../parts/identityLink.tsx';
import type { AssetPlace, AssetSource } from './assetQueries.ts';
import { transferTexts } from './texts.ts';

export const shownText = (text: Text | string): string =>
  userText(typeof text === 'string' ? text : renderIn(currentLanguage(), text));

/** An account as a link to its statement. */
export const AccountLink = ({ account, place }: { readonly account: Account; readonly place: AssetPlace }) => (
  <AccountName account={account} to={statementPath(place, account.id)} />
);

/** A signer is an identity and not an account of the chaincode, so it has no statement. */
export const SignerLink = ({ account }: { readonly account: Account }) => (
  <IdentityLink id={account.id}>{shownLabel(account)}</IdentityLink>
);

interface TransferProps {
  readonly transfer: Transfer;
  readonly source: AssetSource;
}

/** A transfer in words. It splits the template and not the finished sentence, so that no name can pass for a placeholder. */
export function TransferSentence({ transfer, source }: TransferProps) {
  const sentence = transferText(withShortNames(transfer), source);
  const parts = (templateIn(currentLanguage(), sentence) ?? '').matchAll(/\{(\w+)\}|[^{]+/g);
  return Array.from(parts, ([words, name]) => {
    if (name === undefined) {
      return words;
    }
    const account = name === 'signer' || name === 'from' || name === 'to' ? transfer[name] : null;
    if (account === null) {
      return <b key={name}>{shownText(sentence.values[name] as Text | string)}</b>;
    }
    return name === 'signer' ? (
      <SignerLink key={name} account={account} />
    ) : (
      <AccountLink key={name} account={account} place={source} />
    );
  });
}

/** Leads to the graph that starts at this transfer, or to the path of an item. */
export function FollowLink({ transfer: { from, to, asset, block, txIndex }, source }: TransferProps) {
  const text = transferTexts.useText();
  return source.mapping.kind === 'items' ? (
    <Link to={assetPath(source, { asset })}>{text('path')}</Link>
  ) : (
    <Link to={flowPath(source, (to ?? from)?.id ?? '', { asset, transfer: `${block}:${txIndex}` })}>
      {text('follow')}
    </Link>
  );
}

export const DiscrepancySentence = ({ of }: { readonly of: Discrepancy }) => (
  <>
    <b className="bad-text">✘ {transferTexts.text('discrepancy')}</b> {shownText(discrepancyText(withShortNames(of)))}
  </>
);

/** Adds a key for React. Transfers have no ID, because one transaction may make the same transfer twice. */
export const keyed = <Item,>(items: readonly Item[]) => items.map((item, key) => ({ item, key }));
