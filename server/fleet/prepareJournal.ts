import type { Access } from '../access/access.ts';
import { Journal } from '../journal/journal.ts';
import { noteAuthors } from '../journal/noteAuthors.ts';
import type { NetworkServerOptions, ServerModules } from '../options.ts';
import { rememberFileRules } from '../rules/fileRules.ts';

/** Adds to a network's journal what only a server knows. A store that refuses it, such as a read-only one, is served nevertheless. */
export async function prepareJournal(
  { rules = [], monitoring }: NetworkServerOptions,
  { store, logger }: ServerModules,
  access: Access | null,
): Promise<void> {
  const journal = new Journal(store);
  try {
    if (access !== null) {
      await noteAuthors(journal, () => access.accounts.list());
    }
    if (rules.length > 0 || monitoring?.push !== undefined) {
      await rememberFileRules(rules, journal, store);
    }
  } catch (err) {
    logger.warn({ err }, 'failed to update the journal of decisions, retrying at the next start');
  }
}
