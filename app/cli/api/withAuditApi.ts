import type { Command } from 'commander';
import type { Options } from '#app/config/options.ts';
import { ledgerOptions } from '#app/store/ledgerOptions.ts';
import type { Principal } from '#server/http/principal.ts';
import { ApiProblem } from '#server/http/problems.ts';
import type { RulesContext } from '#server/rules/ownRules.ts';
import { issueText } from '../arguments/issueText.ts';
import { rulesOfStore } from '../status/rulesOfStore.ts';
import { askStore } from '../store/refreshedStore.ts';
import { COMMAND_LINE, type CommandContext, withApiOf } from './withApi.ts';

/** A command has no account, so its saved questions are those that were saved without sign-in. */
const WITHOUT_ACCOUNT: Principal = { ...COMMAND_LINE, isAnonymous: true };

/** Opens the store with its ledgers and custom rules. Exits if a flag has a name that the store does not know. */
export async function withAuditApi<T>(
  command: Command,
  options: Options,
  use: (context: CommandContext & RulesContext, principal: Principal) => Promise<T>,
): Promise<T> {
  try {
    return await askStore(options, (store) =>
      withApiOf(options, store, (_, context) => {
        // A wrong mapping is an error even if the period has no assets.
        ledgerOptions(options);
        return use({ ...context, rules: rulesOfStore(options, context) }, WITHOUT_ACCOUNT);
      }),
    );
  } catch (error) {
    if (error instanceof ApiProblem && error.details.issues !== undefined) {
      command.error(issueText(error.details.issues));
    }
    throw error;
  }
}
