import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { Accounts } from '#server/access/accounts.ts';
import { AccountsFile } from '#server/access/accountsFile.ts';
import { Tokens } from '#server/access/tokens.ts';
import type { Principal } from '#server/http/principal.ts';
import { LARGE_LEDGER_BYTES } from '#server/longReads/longReads.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { storeIn } from '../processes/importedStore.ts';
import { type ServingFtl, spawnServing } from '../processes/servingFtl.ts';
import { temporaryFolder } from '../temporaryFolder.ts';
import { answerTo } from './markedAnswers.ts';
import type { markedNetwork } from './markedNetwork.ts';
import { addMetrics, addProbes, type MarkedServer, WATCHED_PEER, watchedPeer } from './markedServer.ts';

/**
 * Serves the marked network with the real `ftl serve`, from a store that is large enough for worker threads.
 * @param principals each gets an account and a token
 */
export async function servedMarkers(
  { records }: ReturnType<typeof markedNetwork>,
  principals: readonly Principal[],
): Promise<MarkedServer & { readonly ftl: ServingFtl }> {
  await using stack = new AsyncDisposableStack();
  const folder = stack.use(temporaryFolder()).path;
  const store = await openSqliteStore(join(folder, 'ftl.db'));
  stack.defer(() => store.close());
  await store.append(records);
  while ((await store.refresh()).remaining > 0) {}
  await addMetrics(store);
  await addProbes(store);
  enlarge(join(folder, 'ftl.db'));
  const tokens = await addAccounts(join(folder, 'accounts.db'), principals);
  const { host } = stack.use(await watchedPeer()).url;
  const targets = join(folder, 'targets.json');
  writeFileSync(
    targets,
    JSON.stringify([{ targets: [host], labels: { node: WATCHED_PEER, msp: 'Org1MSP', kind: 'peer' } }]),
  );
  const ftl = spawnServing(['serve', '--store', storeIn(folder), '--operations', targets, '--log-level', 'debug']);
  stack.defer(async () => void (await ftl.end()));
  const url = await ftl.url;
  const headersOf = (principal: Principal) => ({ authorization: `Bearer ${tokens.get(principal)}` });
  const owned = stack.move();
  return {
    ftl,
    store,
    url,
    headersOf,
    ask: (principal, call) => answerTo(call, headersOf(principal), { url, store, folder }),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/** FTL goes by the size of the file. As many real transactions would take minutes to store. */
function enlarge(file: string): void {
  using db = new DatabaseSync(file);
  db.exec(`CREATE TABLE padding AS SELECT zeroblob(${LARGE_LEDGER_BYTES}) AS bytes; PRAGMA wal_checkpoint(TRUNCATE)`);
}

async function addAccounts(path: string, principals: readonly Principal[]): Promise<ReadonlyMap<Principal, string>> {
  const file = new AccountsFile(path);
  const actor = { by: 'root', via: 'command_line', client: null };
  const tokens = new Map<Principal, string>();
  const everything = { organizations: null, channels: null, networks: null };
  // The first account must be an administrator.
  await new Accounts(file, Date.now).add(actor, {
    name: 'root',
    password: 'kiwi garden lamp',
    role: 'administrator',
    ...everything,
  });
  for (const [n, principal] of principals.entries()) {
    const { role = 'reader', visibility, contents = false } = principal;
    const [name, rights] = [`user${n}`, { contents, rawLogs: principal.rawLogs === true && visibility === undefined }];
    await new Accounts(file, Date.now).add(actor, {
      name,
      password: 'kiwi garden lamp',
      role,
      ...everything,
      ...visibility,
      ...rights,
    });
    const wanted = { label: name, scope: 'administer', days: 1, ...rights } as const;
    tokens.set(principal, (await new Tokens(file, Date.now).add(actor, name, wanted)).token);
  }
  file.close();
  return tokens;
}
