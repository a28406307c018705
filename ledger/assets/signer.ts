import type { Account } from '../names/account.ts';
import type { Transfer } from './answers.ts';

/** The creator of a transaction, in the form of an account. */
export const signerOf = (creator: string | null): Account | null =>
  creator === null ? null : { id: creator, name: creator.slice(creator.indexOf('/') + 1), identity: creator };

/** Whether the payer is a client other than the signer. Null if nobody can tell, as for a plain text or an anonymous signer. */
export function isDelegated({ signer, from }: Pick<Transfer, 'signer' | 'from'>): boolean | null {
  if (from === null) {
    return false;
  }
  if (signer === null || from.name === null) {
    return null;
  }
  if (from.identity !== null) {
    return from.identity !== signer.identity;
  }
  // Clients of different organisations can have the same name.
  return from.name === signer.name ? null : true;
}
