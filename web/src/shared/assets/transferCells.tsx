import type { Transfer } from '#ledger/assets/answers.ts';
import type { Account } from '#ledger/names/account.ts';
import type { AssetPlace } from './assetQueries.ts';
import { pathTexts } from './pathTexts.ts';
import { AccountLink, SignerLink } from './transferParts.tsx';
import './transferPath.css';

interface PartyProps {
  readonly account: Account | null;
  readonly place: AssetPlace;
  readonly otherwise: 'mint' | 'burn';
}

/** The payer or the payee of a transfer. */
export const Party = ({ account, place, otherwise }: PartyProps) =>
  account === null ? (
    <i className="muted">{pathTexts.text(otherwise)}</i>
  ) : (
    <AccountLink account={account} place={place} />
  );

export const Signer = ({ account }: { readonly account: Account | null }) =>
  account === null ? <i className="muted">{pathTexts.text('anonymous')}</i> : <SignerLink account={account} />;

/** The time at which a transfer counts. If its client dated it otherwise, that time follows. */
export function TransferTime({
  of: { time, blockTime },
  format,
}: {
  readonly of: Transfer;
  readonly format: (iso: string) => string;
}) {
  const text = pathTexts.useText();
  return (
    <>
      {format(blockTime ?? time)}
      {blockTime !== undefined && <small className="other-time">{text('clientTime', { time: format(time) })}</small>}
    </>
  );
}
