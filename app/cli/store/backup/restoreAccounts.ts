import { isSharedStore } from '#app/store/configuredStore.ts';
import { Accounts } from '#server/access/accounts.ts';
import { AccountsError } from '#server/access/accountsError.ts';
import { AccountsFile } from '#server/access/accountsFile.ts';
import { Sessions } from '#server/access/sessions.ts';
import { Tokens } from '#server/access/tokens.ts';
import { StoreError } from '#store/errors.ts';
import type { OpenAccounts } from '../../access/openAccounts.ts';
import { hasContent } from './dataFolder.ts';

export interface AccountsDecision {
  readonly isRestored: boolean;
  readonly note: string;
}

/**
 * Decides between the present accounts and those of a backup. The present ones win, because only they know who has lost access since.
 * If they are gone, this ends the sessions in the backup's copy.
 * @param copy the accounts file from the backup
 * @param path where the accounts file belongs
 * @param time when the backup was made
 */
export async function chooseAccounts(
  open: OpenAccounts,
  copy: string,
  path: string,
  time: string,
): Promise<AccountsDecision> {
  using closing = new DisposableStack();
  const file = closing.adopt(new AccountsFile(copy), (one) => one.close());
  const present = presentAccounts(open, path);
  if (present?.id === file.id()) {
    const note = `Kept the present accounts and audit trail in ${open.store.location}, so that no withdrawn access returns.`;
    return { isRestored: false, note };
  }
  if (present !== null && (open.isShared || present.hasAny)) {
    const removal = open.isShared ? 'delete their index' : 'move that file away';
    const note = `Kept the accounts in ${open.store.location}, although they are not those of the backup. To get the backup's, ${removal}, and restore again with --missing.`;
    return { isRestored: false, note };
  }
  // Windows cannot move an open file.
  await open.store.close();
  const sessions = new Sessions(file, Date.now);
  for (const name of new Set(sessions.list(null).map((session) => session.name))) {
    await sessions.endAll(open.actor, name);
  }
  const accounts = new Accounts(file, Date.now).list().filter(({ isDisabled }) => !isDisabled).length;
  const tokens = new Tokens(file, Date.now).list(null).filter(({ expires }) => expires > Date.now()).length;
  const sentences = [
    `The accounts and the audit trail are as of ${time}, and all sessions were ended.`,
    'Before you start FTL, repeat any later removal, disabling, or change of rights or passwords.',
    `Check the enabled accounts (${accounts}) with \`ftl user list\`, and the valid tokens (${tokens}) with \`ftl user token list\`.`,
    ...(isSharedStore(open.loaded.options) ? ['To share them between servers, run `ftl user move`.'] : []),
  ];
  return { isRestored: true, note: sentences.join(' ') };
}

/** Null if the accounts are gone or damaged. */
function presentAccounts({ store, accounts, isShared }: OpenAccounts, path: string) {
  try {
    const id = isShared || hasContent(path) ? store.id() : null;
    return id === null ? null : { id, hasAny: accounts.hasAny() };
  } catch (error) {
    if (!(error instanceof AccountsError) || isShared) {
      throw error;
    }
    if (error.code === 'newer_version') {
      throw new StoreError(
        'newer_version',
        `${path} is of a later release. To go back to the backup's accounts, move it away, and restore again. Nothing was changed.`,
      );
    }
    if (error.code === 'corrupt' || error.code === 'not_a_store') {
      return null;
    }
    throw error;
  }
}
