import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { AccountsFile } from '#server/access/accountsFile.ts';
import { EVENT, rulesOn } from '#server/access/accountsStore.compliance.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

test('ftl audit-trail verify says only what the export and the trail prove', async () => {
  using folder = temporaryFolder();
  const { store, trail } = rulesOn(new AccountsFile(join(folder.path, 'accounts.db')));
  await store.write(() => {});
  await trail.record(1, EVENT, EVENT, EVENT);
  const run = (accounts: string, ...args: string[]) =>
    runFtl(['audit-trail', ...args, '--accounts', accounts], { cwd: folder.path });
  const verdict = async (accounts: string, ...file: string[]) => {
    const { status, stdout } = await run(accounts, 'verify', ...file);
    return `${status} ${stdout}`;
  };
  const { stdout: whole, stderr } = await run('accounts.db', 'export');
  expect(stderr).toBe('');
  writeFileSync(join(folder.path, 'whole'), whole);
  writeFileSync(join(folder.path, 'cut'), whole.replace(/.*\n$/, ''));

  expect(await verdict('accounts.db', 'whole')).toMatch(/^0 Unchanged: 3 entries, 1 to 3, as in the export by /);
  expect(await verdict('accounts.db', 'cut')).toMatch(/^1 Cut: the file has only entries 1 to 2, .* entries 1 to 3\./);
  expect(await verdict('none.db', 'cut')).toMatch(/^2 Cannot tell: .* no audit trail in .*none\.db/);
  expect(await verdict('accounts.db')).toMatch(/^0 Consistent: 4 entries/);

  await store.write((db) => db.run('DELETE FROM trail WHERE seq > 2'));
  await store.close();
  const deleted = '1 Changed: the newest entries of the audit trail, 3 to 4, were deleted.\n';
  expect([await verdict('accounts.db'), await verdict('accounts.db', 'cut')]).toEqual([deleted, deleted]);
  expect(await verdict('accounts.db', 'whole')).toMatch(/^1 Changed: the audit trail lacks entry 3 of the file/);
});
