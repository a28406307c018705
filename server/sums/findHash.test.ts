import { hash } from 'node:crypto';
import { expect, it, onTestFinished } from 'vitest';
import { HashUses } from '#ledger/tables/hashAnswers.ts';
import { exampleContents, storedContents } from '#store/conformance/contentsSuite.ts';
import { type LedgerTransaction, ledgerWithContents, txIdAt } from '#test/kit/server/ledgerWithContents.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { uncheckedSource } from '../traces/columns.ts';
import { findHash } from './findHash.ts';

const HEX = hash('sha256', 'contract 4');
const BYTES = Buffer.from(HEX, 'hex');

async function serverOf(transactions: readonly LedgerTransaction[], more: StoredRecord[] = [], contents = true) {
  const records = [...ledgerWithContents(transactions), ...more];
  const server = await testServer({ authorize: () => ({ name: 'Ann', contents }) }, records);
  onTestFinished(() => server.stop());
  return server;
}

it('finds a hash in all its spellings, and in the oldest transactions as far as the index has them', async () => {
  const colons = HEX.toUpperCase().match(/../g)!.join(':');
  const texts = [`0x${HEX}`, colons, BYTES.toString('base64'), BYTES.toString('base64url')];
  const binary = { form: 'bytes', text: `0a20${HEX}`, size: 34 } as const;
  const server = await serverOf(
    [
      { writes: {}, missing: 'contents' },
      ...texts.map((digest) => ({ writes: { doc: { digest } } })),
      { writes: { doc: { digest: [...BYTES] } } },
      { writes: { [`doc~${HEX}`]: {} } },
      { writes: { doc: { digest: BYTES.toString('base64').toLowerCase() } } },
    ],
    [storedContents(exampleContents('aa', {}, { txId: txIdAt(1), arguments: [binary] }))],
  );
  const line = encodeURIComponent(`${HEX}  contract.pdf`);
  const uses = HashUses.parse(await (await server.get(`/api/v1/hash-uses?hash=${line}`)).json());
  expect(uses.items.flatMap(({ places }) => places)).toEqual([
    'arg1',
    ...texts.map(() => 'write.digest'),
    'write',
    'key',
  ]);
  expect(uses.omissions).toEqual([]);
  const limited = await findHash(uncheckedSource(server.store), HEX, { limit: 3, maxChecked: 1 });
  expect(limited).toMatchObject({
    items: [2, 3, 4].map((number) => ({ block: { number } })),
    hasMore: true,
    checkedOnly: 1,
  });
  expect((await server.get('/api/v1/hash-uses?hash=abc')).status).toBe(400);
});

it('refers an empty search for a hash to the lookup in contents', async () => {
  const server = await serverOf([{ writes: { doc: { digest: HEX } } }]);
  const list = async (q: string): Promise<unknown> => (await server.get(`/api/v1/traces?strict=true&q=${q}`)).json();
  expect(await list(HEX)).toMatchObject({
    items: [],
    notices: [{ message: expect.stringContaining('/api/v1/hash-uses') }],
  });
  expect(await list(txIdAt(1))).not.toHaveProperty('notices');
});

it.each([
  [true, { message: expect.stringContaining('cannot tell'), omissions: [{ kind: 'blocks' }, { kind: 'contents' }] }],
  [false, { message: expect.stringContaining('needs the right to see contents') }],
])('tells an assistant what was not searched, if the right to see contents is %s', async (right, hashInContents) => {
  const writes = { doc: { digest: HEX } };
  const server = await serverOf(
    [{ writes, missing: 'block' }, { writes, missing: 'contents' }, { writes: {} }],
    [],
    right,
  );
  await using client = await mcpOverHttp(`${server.url}/mcp`);
  expect((await callTool(client, 'search_traces', { q: `sha256:${HEX}` })).data).toMatchObject({ hashInContents });
});
