import { userInfo } from 'node:os';
import type { Command } from 'commander';
import { ConfigError, type LoadedOptions } from '#app/config/loadOptions.ts';
import { isStoreUrl } from '#app/config/storeUrl.ts';
import { tryOr } from '#base/tryOr.ts';
import { Accounts } from '#server/access/accounts.ts';
import { AccountsFile } from '#server/access/accountsFile.ts';
import { type Actor, AuditTrail } from '#server/access/auditTrail.ts';
import { Sessions } from '#server/access/sessions.ts';
import { Tokens } from '#server/access/tokens.ts';
import { accountsFileOf } from '#app/serving/accessOptions.ts';
import { noteOlderFormat } from '#app/store/noteOlderFormat.ts';
import { optionsOf } from '../commandOptions.ts';

export interface OpenAccounts {
  readonly loaded: LoadedOptions;
  /** The accounts file may not exist yet. */
  readonly file: AccountsFile;
  readonly accounts: Accounts;
  readonly sessions: Sessions;
  readonly tokens: Tokens;
  readonly trail: AuditTrail;
  /** The user of this machine who runs the command. */
  readonly actor: Actor;
}

/** Runs a command on the accounts file, which a running FTL may use at the same time. */
export async function withAccounts(command: Command, run: (open: OpenAccounts) => Promise<void> | void): Promise<void> {
  const loaded = optionsOf(command, ['accounts', 'store']);
  const { accounts, store } = loaded.options;
  // Without this check, the accounts would go to the default folder, and the server of this store would stay open to everybody.
  if (accounts === '' && !isStoreUrl(store)) {
    throw new ConfigError(`"${store}" is not a store: write sqlite:PATH or elasticsearch:http://HOST:9200.`);
  }
  const file = new AccountsFile(accountsFileOf(loaded.options), { onConverted: noteOlderFormat });
  try {
    await run({
      loaded,
      file,
      accounts: new Accounts(file, Date.now),
      sessions: new Sessions(file, Date.now),
      tokens: new Tokens(file, Date.now),
      trail: new AuditTrail(file),
      actor: { by: systemUser(), via: 'command_line', client: null },
    });
  } finally {
    file.close();
  }
}

/** In containers, the user may have no name. */
function systemUser(): string {
  return tryOr(() => userInfo().username, `user ${process.getuid?.()}`);
}
