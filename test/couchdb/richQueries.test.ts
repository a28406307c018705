import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, inject, it } from 'vitest';
import { evaluate } from '#fabric/client/endorse.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import { joinedChannels } from '#fabric/client/systemChaincodes.ts';
import { CouchClient } from '#node/ledger/state/couch/couchClient.ts';
import { writeSnapshot } from '#app/cli/ledger/snapshotLedger.ts';
import { couchSettings } from '../kit/couchdb/testSettings.ts';
import { type Database, DATABASES, QueryNetwork } from '../kit/queries/queryNetwork.ts';
import { until } from '../kit/until.ts';

const path = fileURLToPath(new URL('../chaincode/queries', import.meta.url));
const BY_SIZE = '{"selector":{"size":{"$lt":4}},"sort":["size"]}';
const ZOES = '{"selector":{"owner":"Zoe"}}';
const network = new QueryNetwork();

beforeAll(async () => {
  const collections = [{ name: 'secrets', policy: "OR('Org1MSP.member','Org2MSP.member')", requiredPeerCount: 0 }];
  const state = { totalQueryLimit: 110, couchDBConfig: { internalQueryLimit: 40 } };
  await network.start(inject('couchDbAddress'), [{ name: 'cc', path, port: 0, collections }], state);
  await network.submit('couchdb', { chaincode: 'cc', args: ['fill', '120'] });
});
afterAll(() => network[Symbol.asyncDispose]());

const SORTED_BY_INDEX = { keys: ['k119', 'k118', 'k117'], recorded: [{ index: 'sizeDoc/size', returned: 3 }] };

async function bySize(database: Database): Promise<object> {
  const answer = await network.evaluate(database, 'cc', 'query', BY_SIZE);
  return { keys: JSON.parse(answer.text) as unknown, recorded: await network.recorded(database, answer) };
}

describe.each(DATABASES)('a chaincode service with rich queries answered by %s', (database) => {
  const ask = async (...args: string[]): Promise<unknown> =>
    JSON.parse((await network.evaluate(database, 'cc', ...args)).text);

  it("sorts by an index from the chaincode's META-INF, even if another index file there is refused", async () => {
    expect(await bySize(database)).toMatchObject(SORTED_BY_INDEX);
    expect(readFileSync(network.paths(database).log, 'utf8')).toMatch(/error creating index from file .*refused\.json/);
  });

  it('returns rich query results in several messages, up to totalQueryLimit', async () => {
    const keys = Array.from({ length: 110 }, (_, n) => `k${String(n).padStart(3, '0')}`);
    expect(await ask('query', '{"selector":{},"limit":5}')).toEqual(keys);
  });

  it('pages a rich query with bookmarks, and refuses writes afterwards', async () => {
    const first = (await ask('page', BY_SIZE, '2', '', '')) as { bookmark: string };
    expect(first).toMatchObject({ keys: ['k119', 'k118'], fetchedRecordsCount: 2 });
    expect(await ask('page', BY_SIZE, '2', first.bookmark, '')).toMatchObject({ keys: ['k117'] });
    await expect(ask('page', BY_SIZE, '2', '', 'k000')).rejects.toThrow(/paginated query. Writes are not allowed/);
  });

  it("queries private data by the collection's index", async () => {
    const answer = await network.evaluate(database, 'cc', 'queryPrivate', ZOES);
    expect(JSON.parse(answer.text)).toEqual(['k000', 'k002']);
    expect(await network.recorded(database, answer)).toMatchObject([
      { database, collection: 'secrets', index: 'ownerDoc/owner', examined: 2 },
    ]);
  });

  it('records that a query ran without an index, and leaves out its values', async () => {
    const answer = await network.evaluate(database, 'cc', 'query', '{"selector":{"owner":"Nobody"}}');
    const [recorded] = (await network.recorded(database, answer)) ?? [];
    expect(recorded).toMatchObject({ query: '{"selector":{"owner":"?"}}', index: '_all_docs', returned: 0 });
    expect(recorded?.examined).toBeGreaterThanOrEqual(120);
    expect(readFileSync(network.paths(database).records, 'utf8')).not.toContain('Nobody');
  });
});

async function dropCouchDatabases(): Promise<void> {
  const client = new CouchClient(couchSettings(inject('couchDbAddress')));
  const prefix = `${network.member('couchdb').peer.couchDB?.databasePrefix}+`;
  const all = await client.request<string[]>({ operation: 'test', method: 'GET', database: '', path: '_all_dbs' });
  const own = all.filter((name) => name.startsWith(prefix));
  await Promise.all(own.map((database) => client.request({ operation: 'test', method: 'DELETE', database })));
  await client.close();
  expect(own).not.toEqual([]);
}

it('creates the indexes again when the state in CouchDB is rebuilt', async () => {
  await network.stop('couchdb');
  await dropCouchDatabases();
  await network.restart('couchdb');
  expect(await bySize('couchdb')).toMatchObject(SORTED_BY_INDEX);
});

it('creates the indexes of an installed chaincode after a join from a snapshot', async () => {
  await Promise.all(DATABASES.map((one) => network.stop(one)));
  const snapshot = join(network.folder.path, 'snapshot');
  await writeSnapshot({ ledger: network.paths('peer').data }, snapshot);
  rmSync(join(network.paths('couchdb').data, 'ledgersData'), { recursive: true });
  await dropCouchDatabases();
  await network.restart('couchdb');
  const { organization, client } = network.member('couchdb');
  const admin = network.connections.signer(organization, 'Admin');
  const proposal = createProposal({ channelId: '', chaincode: 'cscc', args: ['JoinChainBySnapshot', snapshot] }, admin);
  await evaluate(client, await signProposal(proposal, admin));
  await until(async () => (await joinedChannels(client, admin)).length > 0);
  expect(await bySize('couchdb')).toMatchObject(SORTED_BY_INDEX);
});
