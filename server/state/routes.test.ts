import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { at } from '#store/conformance/exampleRecords.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { type LedgerTransaction, ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { KeyList } from '../keys/schemas.ts';
import { StatePage } from './schemas.ts';

const OPTIONS = { authorize: () => ({ name: 'Ann', role: 'reader', contents: true }) as const };

let store: TraceStore;
let recorded: TestServer;
beforeAll(async () => {
  store = await importedVectors([vectorPath('fabric-applications', 'blocks.gz')], [], ['*']);
  recorded = await testServer(OPTIONS, [], () => store);
});
afterAll(async () => {
  await recorded.stop();
  await store.close();
});

async function serverWith(transactions: readonly LedgerTransaction[]): Promise<TestServer> {
  const server = await testServer(OPTIONS, ledgerWithContents(transactions));
  onTestFinished(() => server.stop());
  return server;
}

const stateOf = async (server: TestServer, query: string) =>
  StatePage.parse(await (await server.get(`/api/v1/state?${query}`)).json());
const csvOf = async (server: TestServer, query: string) =>
  (await (await server.get(`/api/v1/state.csv?${query}`)).text()).trim().split('\r\n');

it('shows the balances and owners that the recorded chaincodes had', async () => {
  // An export waits for the index, so the answers after it are complete on a slow machine too.
  expect(await csvOf(recorded, 'chaincode=token_erc721&q=owner:oscar&groupBy=owner')).toEqual([
    'owner,"owner (name)",count',
    expect.stringMatching(/^"x509::.*CN=oscar::.*","‹oscar \(Org3MSP\)›",2$/),
  ]);
  const { items, omissions } = await stateOf(recorded, 'chaincode=token_erc20&block=100&q=value>13000&sort=value');
  expect(items.map(({ key, accounts, fields }) => [accounts[0]?.identity ?? key, fields['value']])).toEqual([
    ['Org1MSP/bob', '13346'],
    ['Org2MSP/grace', '29548'],
    ['Org3MSP/oscar', '60176'],
    ['Org1MSP/minter', '536000'],
    ['totalSupply', '710000'],
  ]);
  expect(omissions).toEqual([]);
  const tokens = await stateOf(recorded, 'chaincode=token_erc721&q=key.type:nft');
  expect(Object.fromEntries(tokens.items.map(({ fields, accounts }) => [fields['key.1'], accounts[0]?.name]))).toEqual({
    101: 'bob',
    103: 'oscar',
    104: 'minter',
    105: 'oscar',
    106: 'minter',
  });
  // The account with the plain name `bob` has 777, and is not that client's.
  expect(
    (await stateOf(recorded, 'chaincode=token_erc20&q=key:Org1MSP/bob -allowance&sum=value')).groups,
  ).toMatchObject([{ sum: '13760' }]);
});

const namespaces = async (query: string) =>
  KeyList.parse(await (await recorded.get(`/api/v1/keys?limit=100${query}`)).json()).items.map(
    ({ namespace }) => namespace,
  );

it('lists the keys of system chaincodes unless the request excludes them', async () => {
  expect(await namespaces('')).toContain('_lifecycle');
  expect(await namespaces('&system=false')).not.toContain('_lifecycle');
});

it('shows the valid writes up to a time, and exports formulas as text and a gap as a warning', async () => {
  const server = await serverWith([
    { writes: { car: { Owner: '=1+1', link: -5 }, van: { Owner: 'Max' } } },
    { writes: { car: { Owner: 'Eve' } }, code: 'MVCC_READ_CONFLICT' },
    { writes: {}, missing: 'block' },
    { writes: { van: null } },
  ]);
  expect(await csvOf(server, 'chaincode=basic')).toEqual([
    'key,Owner,link,last.block,last.time,last.creator,last.txId',
    expect.stringMatching(/^car,'=1\+1,-5,1,/),
    expect.stringContaining('May be incomplete: FTL has no intact copy of some blocks (1)'),
  ]);
  expect(await stateOf(server, `chaincode=basic&time=${at(2500)}`)).toMatchObject({
    items: [{ fields: { Owner: '=1+1' } }, { key: 'van' }],
  });
  await using client = await mcpOverHttp(`${server.url}/mcp`);
  expect((await callTool(client, 'get_state', { chaincode: 'basic' })).data).toMatchObject({
    items: [
      {
        fields: [
          ['Owner', '=1+1'],
          ['link', '-5'],
        ],
      },
    ],
    omissions: [{ kind: 'blocks' }],
  });
});

it('says that no contents are stored, and explains a request that it cannot answer', async () => {
  const server = await serverWith([{ writes: { car: {} }, missing: 'contents' }]);
  expect(await stateOf(server, 'chaincode=basic')).toMatchObject({
    hasContents: false,
    omissions: [{ kind: 'contents' }],
  });
  for (const [query, status, advice] of [
    ['basic&q=Value>x', 400, 'Write conditions like'],
    [`basic&block=1&time=${at(0)}`, 400, 'either a block or a time'],
    ['basik', 404, 'basic'],
  ] as const) {
    expect(await (await server.get(`/api/v1/state?chaincode=${query}`)).json()).toMatchObject({
      status,
      detail: expect.stringContaining(advice),
    });
  }
});
