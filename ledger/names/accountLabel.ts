import { taggedName } from '#trace/clientIds/clientId.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { Account } from './account.ts';

/**
 * `bob (Org1MSP)` for a client with a known certificate, `bob#3fa9c1` for any other client ID, and `"bob"` for plain text. The result is
 * still text from users, which a terminal or page must escape.
 */
export function accountLabel({ id, name, identity, hasNamesake }: Account): string {
  if (name === null) {
    return `"${id}"`;
  }
  const msp = mspIdOf(identity ?? '');
  return msp === null ? taggedName({ id, name }) : `${hasNamesake ? taggedName({ id, name }) : name} (${msp})`;
}
