import { expect, it, onTestFinished } from 'vitest';
import type { Question } from '#ledger/questions/question.ts';
import type { TableDefinition } from '#ledger/questions/savedTable.ts';
import { type LedgerTransaction, ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { EVERYTHING } from '#trace/rules/rule.ts';
import type { Principal } from '../http/principal.ts';
import { QUESTION_SAVED } from '../savedQuestions/savedQuestions.ts';

const ANN: Principal = { name: 'Ann', role: 'operator', contents: true };
const limitedTo = (visibility: Partial<NonNullable<Principal['visibility']>>): Principal => ({
  ...ANN,
  name: 'Lim',
  visibility: { ...EVERYTHING, ...visibility },
});

const order = (n: number): LedgerTransaction => ({
  writes: { [`order:${n}`]: { region: n < 2 ? 'EU' : 'US', f5: 10 * n } },
});
const ORDERS: TableDefinition = {
  of: 'records',
  name: 'Purchases',
  select: [{ prefix: 'order:', word: null }],
  columns: [{ column: 'f5', name: 'price' }],
};
const from = (name: string) => ({ chaincode: 'basic', of: 'records', name }) as const;
const sumOf = (name: string, column: string): Question => ({
  from: from(name),
  totals: [{ as: 'all', total: 'sum', column }],
});
const TILES = 'dashboard/tiles?from=2000-01-01T00:00:00Z&to=2100-01-01T00:00:00Z';

const authorize = (request: { get(name: string): string | undefined }) =>
  JSON.parse(request.get('x-user')!) as Principal;

async function serve() {
  const server = await testServer({ authorize }, ledgerWithContents([1, 2, 3].map(order)));
  onTestFinished(() => server.stop());
  async function ask(path: string, body?: object, user = ANN) {
    const response = await fetch(`${server.url}/api/v1/${path}`, {
      headers: { 'x-user': JSON.stringify(user), 'content-type': 'application/json' },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    const text = await response.text();
    return { status: response.status, text, json: text.startsWith('{') ? (JSON.parse(text) as unknown) : null };
  }
  return {
    server,
    ask,
    save: (change: object, user = ANN) => ask('saved-tables', { chaincode: 'basic', ...change }, user),
    query: (question: Question, path = 'query', user = ANN) =>
      ask(`${path}?${String(new URLSearchParams({ question: JSON.stringify(question) }))}`, undefined, user),
  };
}

it('shows the names of a table and a column in lists, answers, files and earlier questions', async () => {
  const { ask, save, query, server } = await serve();
  // This is how 0.5.0 saved a question.
  const content = { question: sumOf('order', 'f5'), scope: EVERYTHING };
  const entry = {
    at: new Date().toISOString(),
    by: 'Ann',
    verified: true,
    kind: QUESTION_SAVED,
    subject: 'a1',
    content,
  };
  await server.store.addToJournal(entry);
  expect((await save({ tables: [ORDERS] })).json).toMatchObject({ items: [{ ...ORDERS, saved: { by: 'Ann' } }] });

  expect((await ask('tables?fields=true')).json).toMatchObject({
    items: expect.arrayContaining([
      expect.objectContaining({
        table: { channel: 'mychannel', ...from('Purchases') },
        isSaved: true,
        fields: expect.arrayContaining([expect.objectContaining({ name: 'f5', label: 'price' })]),
      }),
    ]),
  });
  for (const [name, column] of [
    ['Purchases', 'price'],
    ['order', 'f5'],
  ] as const) {
    const question = { from: from(name), show: [column] };
    expect((await query(question)).json).toMatchObject({
      question: { from: { select: ORDERS.select }, show: ['f5'] },
      sentence: { message: expect.stringContaining('“Purchases”') },
      row: { message: expect.stringContaining('the key begins with “order:”') },
      columns: [{ column: 'f5', label: 'price' }],
      count: 3,
    });
    expect((await query(question, 'query.csv')).text).toMatch(/^price,/);
  }
  expect((await ask(TILES)).json).toMatchObject({
    items: [{ sentence: { message: expect.stringMatching(/“Purchases”.*sum of price/) }, current: { value: '60' } }],
  });
  expect((await ask('saved-questions')).json).toMatchObject({
    items: [{ question: { from: { select: ORDERS.select } } }],
  });
  expect((await ask('tables.sqlite')).text).toMatch(
    /CREATE TABLE "basic_Purchases_records" \("key", "region", "price"/,
  );
});

it('leaves saved questions and rules as they were when their table is defined anew', async () => {
  const { ask, save, query } = await serve();
  await save({ tables: [ORDERS] });
  await ask('saved-questions', { question: sumOf('Purchases', 'price') });
  const large: Question = { from: from('Purchases'), where: [{ column: 'price', is: 'above', value: 15 }] };
  expect((await ask('rules', { name: 'Large', severity: 'error', question: large })).json).toMatchObject({
    question: { from: { select: ORDERS.select }, where: [{ column: 'f5' }] },
  });

  const narrower = { of: 'records', name: 'Purchases', select: [{ equals: [{ field: 'region', value: 'EU' }] }] };
  expect((await save({ removes: [{ of: 'records', name: 'Purchases' }], tables: [narrower] })).status).toBe(200);
  expect((await query(sumOf('Purchases', 'f5'))).json).toMatchObject({ rows: [{ cells: ['10'] }] });
  expect((await ask(TILES)).json).toMatchObject({ items: [{ current: { value: '60' } }] });
  expect((await ask('rules')).json).toMatchObject({ items: [{ hasFailed: false, outcome: { matches: 2 } }] });
});

it.each<[string, object]>([
  ['would have no row', { tables: [{ ...ORDERS, name: 'x', select: [{ prefix: 'orders' }] }] }],
  ['another saved table has this name', { tables: [{ ...ORDERS, select: [{ prefix: 'order' }] }] }],
  ['has this selector already', { tables: [{ ...ORDERS, name: 'x' }] }],
  ['is none of the table', { tables: [{ ...ORDERS, columns: [{ column: 'tx.signer', name: 'x' }] }] }],
  ['another column is called “region”', { tables: [{ ...ORDERS, columns: [{ column: 'f5', name: 'region' }] }] }],
  ['another column is called “tx.code”', { tables: [{ ...ORDERS, columns: [{ column: 'f5', name: 'tx.code' }] }] }],
  ['no such table is saved', { removes: [{ of: 'calls', name: 'Purchases' }] }],
  ['decided_meanwhile', { removes: [{ of: 'records', name: 'Purchases', seen: '2020-01-01T00:00:00.000Z' }] }],
  ['is the table with all rows', { tables: [{ ...ORDERS, name: 'all' }] }],
  ['must have a table', {}],
])('saves nothing, and says: %s', async (message, change) => {
  const { ask, save } = await serve();
  const { json: saved } = await save({ tables: [ORDERS] });
  expect((await save(change)).text).toContain(message);
  expect((await ask('saved-tables?chaincode=basic')).json).toEqual(saved);
});

it('keeps names from accounts that see less, and lets nobody change them for accounts that see more', async () => {
  const { ask, save, query, server } = await serve();
  const [ofOrg1, ofChannel] = [limitedTo({ organizations: ['Org1MSP'] }), limitedTo({ channels: ['mychannel'] })];
  expect((await save({ tables: [ORDERS] }, { ...ANN, role: 'reader' })).status).toBe(403);
  await save({ tables: [ORDERS] });
  expect((await ask('tables?fields=true', undefined, ofOrg1)).text).not.toMatch(/Purchases|price/);
  expect((await query(sumOf('Purchases', 'price'), 'query', ofChannel)).status).toBe(200);

  const removes = [{ of: 'records', name: 'Purchases' }];
  expect((await save({ removes }, ofChannel)).status).toBe(403);
  expect((await save({ removes, tables: [{ ...ORDERS, name: 'Mine' }] }, ofChannel)).json).toMatchObject({
    items: [{ name: 'Mine' }],
  });
  expect((await ask('saved-tables?chaincode=basic')).json).toMatchObject({ items: [{ name: 'Purchases' }] });

  const select = JSON.stringify([{ equals: [{ field: 'region', value: 'Atlantis' }] }]);
  await ask(`tables/columns?${String(new URLSearchParams({ ...from('x'), select }))}`);
  expect(JSON.stringify(server.log)).not.toMatch(/Atlantis|Purchases/);
});
