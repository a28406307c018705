import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import type { Rights } from '#server/access/rights.ts';
import type { Principal } from '#server/http/principal.ts';
import { LARGE_LEDGER_BYTES } from '#server/longReads/longReads.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { storeIn } from '../processes/importedStore.ts';
import { type ServingFtl, spawnServing } from '../processes/servingFtl.ts';
import { addUsers, EVERYTHING } from '../server/addUsers.ts';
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
  const nameOf = (principal: Principal) => `user${principals.indexOf(principal)}`;
  const tokens = await addUsers(join(folder, 'accounts.db'), {
    root: { role: 'administrator', ...EVERYTHING },
    ...Object.fromEntries(principals.map((one) => [nameOf(one), rightsOf(one)])),
  });
  const { host } = stack.use(await watchedPeer()).url;
  const targets = join(folder, 'targets.json');
  writeFileSync(
    targets,
    JSON.stringify([{ targets: [host], labels: { node: WATCHED_PEER, msp: 'Org1MSP', kind: 'peer' } }]),
  );
  const ftl = spawnServing(['serve', '--store', storeIn(folder), '--operations', targets, '--log-level', 'debug']);
  stack.defer(async () => void (await ftl.end()));
  const url = await ftl.url;
  const headersOf = (principal: Principal) => ({ authorization: `Bearer ${tokens.get(nameOf(principal))}` });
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

/** Only an account without limits can have the right to read raw logs. */
const rightsOf = ({ role = 'reader', visibility, contents = false, rawLogs }: Principal): Rights => ({
  role,
  ...EVERYTHING,
  ...visibility,
  contents,
  rawLogs: rawLogs === true && visibility === undefined,
});
