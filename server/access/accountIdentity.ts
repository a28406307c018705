import { sha256Hex } from '#base/sha256.ts';
import type { Principal } from '../http/principal.ts';

/** What tells an account from its namesakes. */
export type AccountIdentity = Required<Pick<Principal, 'accountId' | 'hadNameAt'>>;

/** Stores keep these IDs, so their form must never change. */
const idOf = (...parts: readonly (string | number)[]): string => sha256Hex(JSON.stringify(parts)).slice(0, 32);

/** The row's number alone is not enough, because a restored backup or a new accounts file hands it out again. */
export const localAccountId = (row: number, created: number, name: string): string => idOf('local', row, created, name);

export const externalAccountId = ({ issuer, subject }: { readonly issuer: string; readonly subject: string }): string =>
  idOf('external', issuer, subject);

/** A local account cannot be renamed, so it has had its name since it was created. */
export const localIdentity = (row: number, created: number, name: string): AccountIdentity => ({
  accountId: localAccountId(row, created, name),
  hadNameAt: async (at) => at >= created,
});
