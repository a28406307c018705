import { AccountsError } from '#server/access/accountsError.ts';
import type { OpenAccounts } from './openAccounts.ts';

const unrecorded = (reason: string) =>
  process.stderr.write(
    `Note: this export is not recorded in the audit trail, so \`ftl audit-trail verify\` cannot tell later whether it is complete. ${reason}\n`,
  );

/** Prints the audit trail. The export is recorded first, because only that entry can later show that the file is complete. */
export async function exportTrail({ store, trail, actor }: OpenAccounts): Promise<void> {
  const { exported, pages } = await trail.export({});
  if (store.read((db) => db.isCopy) === true) {
    // A write would convert the file, and lock out the older FTL that may still use it.
    unrecorded('The accounts file has an older format.');
  } else if (exported !== undefined) {
    try {
      const subject = 'ftl audit-trail export';
      await trail.record(Date.now(), { ...actor, action: 'export', subject, detail: null, exported });
    } catch (error) {
      if (!(error instanceof AccountsError)) {
        throw error;
      }
      unrecorded(error.message);
    }
  }
  for await (const page of pages) {
    process.stdout.write(page.map((line) => `${line}\n`).join(''));
  }
}
