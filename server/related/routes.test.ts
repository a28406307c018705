import { expect, it, onTestFinished } from 'vitest';
import { RelatedRecords } from '#ledger/related/answers.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { compositeKey, keyLabel } from '#trace/keys/keyParts.ts';

async function serve(channels: readonly string[], contents = ['*']) {
  const files = channels.map((name) => vectorPath(`fabric-regulated/${name}.blocks.gz`));
  const store = await importedVectors(files, [], contents);
  const server = await testServer(
    { authorize: () => ({ name: 'Ann', role: 'reader', contents: true }) },
    [],
    () => store,
  );
  onTestFinished(async () => {
    await server.stop();
    await store.close();
  });
  const get = async (path: string, query: Record<string, string>): Promise<unknown> =>
    (await server.get(`/api/v1/${path}?${new URLSearchParams(query).toString()}`)).json();
  /** Asks until the index is complete, which takes longer on a slow machine. */
  async function related(query: Record<string, string>): Promise<RelatedRecords> {
    const answer = RelatedRecords.parse(await get('keys/related', query));
    return answer.omissions.some(({ kind }) => kind === 'indexing') ? related(query) : answer;
  }
  return { get, related };
}

const TRADE = { chaincode: 'trade', key: 'trade-1' };
const namers = ({ groups }: RelatedRecords) =>
  groups.flatMap(({ relation, rows }) => (relation === 'namedBy' ? rows.map(({ key }) => keyLabel(key)) : []));

it("finds a trade's credit, licence and bill in other chaincodes and channels, and nothing of trade-12", async () => {
  const { related } = await serve(['tradechannel', 'shippingchannel']);
  const now = await related(TRADE);
  expect(namers(now).toSorted()).toEqual([
    'BillOfLading / trade-1',
    'ExportLicense / trade-1',
    'LetterOfCredit / trade-1',
    'Payment / trade-1',
    'Shipment / Location / trade-1',
    'Shipment / trade-1',
  ]);
  expect(now).toMatchObject({ id: 'trade-1', isComplete: true });
  const earlier = await related({ ...TRADE, block: '10' });
  expect(namers(earlier)).toEqual(['LetterOfCredit / trade-1']);
  expect(earlier).toMatchObject({ isComplete: false, unsearched: [{ reason: 'block', places: ['shippingchannel'] }] });
});

it('names the chaincodes and channels whose values are not stored', async () => {
  const { related } = await serve(['tradechannel', 'shippingchannel'], ['trade']);
  expect(await related(TRADE)).toMatchObject({
    isComplete: false,
    unsearched: [{ reason: 'contents', places: ['tradechannel/letterOfCredit', 'shippingchannel'] }],
  });
});

it('gives each group a question with as many rows', async () => {
  const { get, related } = await serve(['pharma']);
  const keys = [
    compositeKey('org.pharma-network.pharmanet.company', ['DIST001', 'Cedar Wholesale']),
    compositeKey('org.pharma-network.pharmanet.drug', ['Amoxaren', '007']),
  ];
  // A shipment that names the drug and is named by it has one table.
  const tables = [4, 2];
  for (const [n, key] of keys.entries()) {
    const { groups } = await related({ chaincode: 'pharmanet', key, limit: '1' });
    expect(groups).toHaveLength(tables[n]!);
    for (const { question, count, rows } of groups) {
      expect(rows).toHaveLength(1);
      expect(await get('query', { question: JSON.stringify(question) })).toMatchObject({ count });
    }
  }
});

it('finds what a deleted record named in its last value', async () => {
  const records = ledgerWithContents([
    { writes: { 'farm-a': { town: 'Bern' }, 'farm-b': { town: 'Chur' } } },
    { writes: { 'lot-1': { farm: 'farm-a' } } },
    { writes: { 'lot-1': { farm: 'farm-b' } } },
    { writes: { 'lot-1': null } },
    { writes: { 'lot-1': { farm: 'farm-a' } } },
    { writes: { 'lot-1': null } },
  ]);
  const server = await testServer({ authorize: () => ({ name: 'Ann', contents: true }) }, records);
  onTestFinished(() => server.stop());
  // An export waits for the index.
  await (await server.get('/api/v1/state.csv?chaincode=basic')).text();
  const namedAt = async (block: number) => {
    const response = await server.get(`/api/v1/keys/related?chaincode=basic&key=lot-1&block=${block}`);
    return RelatedRecords.parse(await response.json()).groups.flatMap(({ rows }) => rows.map(({ key }) => key));
  };
  expect([await namedAt(1), await namedAt(4), await namedAt(6)]).toEqual([[], ['farm-b'], ['farm-a']]);
});
