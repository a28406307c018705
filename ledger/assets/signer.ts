import type { Account } from '../names/account.ts';
import type { Transfer } from './answers.ts';

/** The creator of a transaction, in the form of an account. */
export const signerOf = (creator: string | null): Account | null =>
  creator === null ? null : { id: creator, name: creator.slice(creator.indexOf('/') + 1), identity: creator };

/** Whether the payer is certainly a client other than the signer. Nobody can tell whose account a plain text is. */
export function isDelegated({ signer, from }: Pick<Transfer, 'signer' | 'from'>): boolean {
  if (signer === null || from === null || from.name === null) {
    return false;
  }
  return from.identity === null ? from.name !== signer.name : from.identity !== signer.identity;
}
