import { afterAll, beforeAll, expect, it } from 'vitest';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import { vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { ChangeList } from './schemas.ts';

let server: TestServer;
beforeAll(async () => {
  const source = new BlockSource();
  server = await testServer(
    {},
    vendoredBlocks('v3.1.5').blocks.flatMap(({ bytes }) => source.decode(bytes)),
  );
});
afterAll(() => server.stop());

const list = async (query = '') => expectAnswer(await server.get(`/api/v1/changes${query}`), ChangeList);

it('lists the changes of the recorded Go network, newest first, with who signed', async () => {
  const { items } = await list();
  expect(items.map(({ block }) => block)).toEqual([67, 48, 3, 0]);
  expect(items[0]).toMatchObject({
    signers: ['Org1MSP/Admin@org1.example.com', 'Org2MSP/Admin@org2.example.com'],
    changes: [{ kind: 'member', message: 'Org3MSP joined the channel.' }, { kind: 'member' }],
  });
  expect(items[1]).toMatchObject({
    chaincode: 'basic',
    author: expect.stringContaining('/Admin@'),
    approvedBy: ['Org1MSP', 'Org2MSP'],
    changes: [
      { kind: 'chaincode' },
      { strength: 'weakened', before: 'MAJORITY Endorsement', after: "OR('Org1MSP.peer','Org2MSP.peer')" },
    ],
  });
});

it('pages through the changes of a time range, which includes its start and not its end', async () => {
  const [newest, , deployed] = (await list()).items;
  const range = `?from=${deployed?.at}&to=${newest?.at}&limit=1`;
  const first = await list(range);
  const second = await list(`${range}&cursor=${encodeURIComponent(first.next ?? '')}`);
  expect([first, second]).toMatchObject([
    { items: [{ block: 48 }], total: 2 },
    { items: [{ block: 3 }], next: null },
  ]);
});

it.each([
  ['?channel=other', 404],
  ['?from=yesterday', 400],
  ['?cursor=abc', 400],
])('responds to a request for changes with %s with status %i', async (query, status) => {
  expect((await server.get(`/api/v1/changes${query}`)).status).toBe(status);
});
