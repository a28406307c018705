import { Accounts } from '#server/access/accounts.ts';
import { AccountsFile } from '#server/access/accountsFile.ts';
import type { Rights } from '#server/access/rights.ts';
import { Tokens } from '#server/access/tokens.ts';

/** The rights of an account without limits, besides its role. */
export const EVERYTHING = { organizations: null, channels: null, networks: null } as const;

/** Adds the users to a file of accounts, and returns their tokens by name. The first user must be an administrator. */
export async function addUsers(
  path: string,
  users: Readonly<Record<string, Rights>>,
): Promise<ReadonlyMap<string, string>> {
  const file = new AccountsFile(path);
  const tokens = new Map<string, string>();
  const actor = { by: 'root', via: 'command_line', client: null };
  for (const [name, rights] of Object.entries(users)) {
    await new Accounts(file, Date.now).add(actor, { name, password: 'kiwi garden lamp', ...rights });
    const wanted = {
      label: name,
      scope: 'administer',
      days: 1,
      contents: rights.contents === true,
      rawLogs: rights.rawLogs,
    } as const;
    tokens.set(name, (await new Tokens(file, Date.now).add(actor, name, wanted)).token);
  }
  file.close();
  return tokens;
}
