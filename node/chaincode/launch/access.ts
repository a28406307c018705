import { stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { ProcessUser } from './childSession.ts';

/** Permission bits of one class of users. */
export const Access = { Pass: 0o1, Read: 0o4, All: 0o7 } as const;
export type Access = (typeof Access)[keyof typeof Access];

/**
 * The file or folder whose permissions deny a user this kind of access to a path; null if access is allowed. A missing file or folder
 * denies access, except to the peer's own user (null).
 */
export async function deniedBy(path: string, user: ProcessUser | null, access: Access): Promise<string | null> {
  if (user === null || user.uid === 0) {
    return null;
  }
  let needed: number = access;
  for (let one = path; ; one = dirname(one)) {
    const found = await stat(one).catch(() => null);
    if (found === null) {
      return one;
    }
    const shift = found.uid === user.uid ? 6 : found.gid === user.gid ? 3 : 0;
    if (((found.mode >> shift) & needed) !== needed) {
      return one;
    }
    if (one === dirname(one)) {
      return null;
    }
    needed = Access.Pass;
  }
}

/**
 * Under a umask such as 077, the chaincode's user could not reach its build. This function lets other users traverse the folders that the
 * process creates from now on. The umask still keeps them from listing these folders and from reading the files.
 */
export function keepFoldersPassable(user: ProcessUser | null): void {
  if (user !== null) {
    process.umask(process.umask(0o077) & ~0o011);
  }
}
