import { readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import type { Comparison, Join, Question, TableName } from '#ledger/questions/question.ts';
import { importedVectors } from '../kit/collector/importedRecording.ts';
import { endEngine, tablesIn } from '../kit/ledger/questions/askTables.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';

// The questions of supervisors about three recorded applications. The queries were written with the answers in view.

const store = await importedVectors(
  ['cbdc', 'pharma', 'shippingchannel', 'tradechannel'].map((name) => vectorPath(`fabric-regulated/${name}.blocks.gz`)),
  [],
  ['*'],
);
const tables = tablesIn(store);
afterAll(async () => {
  await endEngine();
  tables[Symbol.dispose]();
  await store.close();
});

const QUESTIONS = JSON.parse(readFileSync(vectorPath('fabric-regulated/questions.json'), 'utf8')) as {
  id: string;
  answer: Record<string, unknown>;
}[];
const truth = (question: string) => QUESTIONS.find(({ id }) => id === question)!.answer;

/** Fails unless the answer is exact. */
async function cells(question: Question): Promise<string[][]> {
  const answer = await tables.query(question);
  expect(answer).toMatchObject({ omissions: [], cannotTell: 0, undecidedGroups: 0 });
  return answer.rows.map((row) => row.cells as string[]);
}
const figures = (rows: readonly (readonly (string | null)[])[]) =>
  Object.fromEntries(rows.map(([name, figure]) => [name!, Number(figure)]));

const WRITER = ['tx.id', 'tx.block', 'tx.signer'];
const writer = ([txId, block, signer]: readonly string[]) => ({
  txId,
  block: Number(block),
  signer: signer!.split('/')[1],
});

const records = (chaincode: string, name: string): TableName => ({ chaincode, of: 'records', name });
const versions = (table: TableName): TableName => ({ ...table, of: 'versions' });
const join = (as: string, table: TableName, column: string, equals: string): Join => ({
  as,
  table,
  on: [{ column, equals }],
});
const equals = (column: Comparison['column'], value: string): Comparison => ({ column, is: 'equals', value });
const sumOf = (column: string, ...where: Comparison[]) => ({ as: 'sum', total: 'sum', column, where }) as const;
const COUNT = { as: 'rows', total: 'count' } as const;

const [BILLS, CREDITS] = [records('shipment', 'BillOfLading'), records('letterOfCredit', 'LetterOfCredit')];
const [PAYMENTS, ACCOUNTS] = [records('letterOfCredit', 'Payment'), records('letterOfCredit', 'Account')];
const UNLICENSED: Question = {
  from: BILLS,
  joins: [
    {
      ...join('licence', records('exportLicense', 'ExportLicense'), 'key.1', 'key.1'),
      keep: 'unmatched',
      where: [equals(['licence', 'status'], 'ISSUED')],
    },
  ],
  show: ['key.1'],
};

it('finds goods without a licence, and a payment without a letter of credit', async () => {
  expect((await cells(UNLICENSED)).flat()).toEqual(truth('trade-unlicensed'));
  const joins: Join[] = [{ ...join('credit', CREDITS, 'key.1', 'key.1'), keep: 'unmatched' }];
  expect((await cells({ from: PAYMENTS, joins, show: ['key.1'] })).flat()).toEqual(truth('trade-no-credit'));
});

it('accuses nobody for an account that cannot see who issued the licences', async () => {
  using limited = tablesIn(store, 'ExporterOrgMSP');
  const answer = await limited.query({
    ...UNLICENSED,
    from: records('shipment', 'Shipment'),
    where: [{ column: 'amount', is: 'filled' }],
  });
  expect(answer).toMatchObject({ rows: [], cannotTell: 5, omissions: [{ kind: 'hidden' }] });
});

it('compares the bills of lading with the trades of another channel, and with each other', async () => {
  const differing = await cells({
    from: BILLS,
    joins: [join('trade', records('trade', 'trade'), 'key.1', 'key')],
    where: [{ column: 'amount', is: 'differs', other: ['trade', 'amount'] }],
    show: ['key.1', ['trade', 'amount'], 'amount'],
  });
  const amounts = differing.map(([id, trade, bill]) => [id, { trade: Number(trade), billOfLading: Number(bill) }]);
  expect(Object.fromEntries(amounts)).toEqual(truth('trade-invoice'));
  const twice = await cells({
    from: BILLS,
    joins: [join('twin', BILLS, 'id', 'id')],
    where: [{ column: 'key', is: 'differs', other: ['twin', 'key'] }],
    show: ['id', 'key.1'],
  });
  expect({ [twice[0]![0]!]: twice.map(([, trade]) => trade) }).toEqual(truth('trade-same-bill'));
});

it('adds up the credits, balances and payments of the trades', async () => {
  expect(figures(await cells({ from: CREDITS, groupBy: [{ column: 'status' }], totals: [sumOf('amount')] }))).toEqual(
    truth('trade-credits'),
  );
  expect(figures(await cells({ from: ACCOUNTS, show: ['key.1', 'balance'] }))).toEqual(truth('trade-balances'));
  expect(figures(await cells({ from: PAYMENTS, show: ['key.1', 'value'] }))).toEqual(truth('trade-paid'));
  const november = await cells({
    from: versions(PAYMENTS),
    totals: [sumOf('difference.value', equals('tx.time', '2026-11'))],
  });
  expect(Number(november[0]![0])).toBe(truth('trade-november'));
});

it('finds the balance that changed without a payment', async () => {
  const found = await cells({
    from: versions(ACCOUNTS),
    where: [
      equals('version.change', 'changed'),
      { column: 'tx.function', is: 'differs', value: 'makePayment' },
      { column: 'difference.balance', is: 'above', value: 0 },
    ],
    show: ['key.1', 'difference.balance', ...WRITER],
  });
  expect(
    Array.from(found, ([account, amount, ...rest]) => ({ account, amount: Number(amount), ...writer(rest) })),
  ).toEqual([truth('trade-from-nothing')]);
});

it('answers for an earlier time, and says that a later block is missing', async () => {
  const paid: Question = { from: PAYMENTS, show: ['key.1', 'value'] };
  const { rows } = await tables.query({ ...paid, time: '2026-11-01T00:00:00+01:00' });
  expect(figures(rows.map((row) => row.cells))).toEqual({ 'trade-1': 50_000, 'trade-2': 36_250.25 });
  expect(await tables.query({ ...paid, block: 9999 })).toMatchObject({ count: 5, omissions: [{ kind: 'blocks' }] });
  await expect(tables.query({ ...UNLICENSED, from: PAYMENTS, block: 9 })).rejects.toThrow('belongs to one channel');
});

const pharma = (name: string) => records('pharmanet', `org.pharma-network.pharmanet.${name}`);
const OWNER: Join = { ...join('company', pharma('company'), 'owner', 'key'), keep: 'all' };
const BY_HOLDER = {
  joins: [OWNER],
  computed: [{ as: 'holder', formula: 'firstFilled', of: [{ column: ['company', 'name'] }, { column: 'owner' }] }],
} satisfies Partial<Question>;

it('says who holds the packs, and who held one', async () => {
  const from = pharma('drug');
  const stock = await cells({
    from,
    ...BY_HOLDER,
    groupBy: [{ column: 'holder' }, { column: 'name' }],
    totals: [COUNT],
  });
  expect(figures(stock.map(([holder, drug, count]) => [`${holder}: ${drug}`, count!]))).toEqual(truth('pharma-stock'));
  const where = [equals('name', 'Amoxaren'), equals('manufacturingDate', '2026-10-15')];
  const made = await cells({ from, ...BY_HOLDER, where, show: ['key.1', 'key.2', 'holder'] });
  expect(Object.fromEntries(made.map(([drug, pack, holder]) => [`${drug} ${pack}`, holder]))).toEqual(
    truth('pharma-recall-date'),
  );
  const ofPack = [equals('key.1', 'Amoxaren'), equals('key.2', '007')];
  expect((await cells({ from: versions(from), ...BY_HOLDER, where: ofPack, show: ['holder'] })).flat()).toEqual(
    truth('pharma-custody'),
  );
});

it('finds the pack that was sold after its expiry', async () => {
  const found = await cells({
    from: pharma('drug'),
    where: [
      { column: 'tx.function', is: 'contains', value: 'retailDrug' },
      { column: 'tx.time', is: 'above', other: 'expiryDate' },
    ],
    show: ['key.1', 'key.2', ...WRITER],
  });
  expect(Object.fromEntries(found.map(([drug, pack, ...rest]) => [`${drug} ${pack}`, writer(rest)]))).toEqual(
    truth('pharma-expired'),
  );
});

it('gives the sum of all orders beside that of the orders that were not overwritten', async () => {
  const { rows, other } = await tables.query({
    from: pharma('purchaseorder'),
    groupBy: [{ column: 'key.1' }],
    totals: [sumOf('quantity')],
  });
  expect(figures(rows.map((row) => row.cells))).toEqual({ DIST001: 4, DIST002: 5, RET001: 6, RET002: 4 });
  expect(figures(other!.rows.map((row) => row.cells))).toEqual(truth('pharma-ordered'));
});

const TRANSFERS: TableName = { chaincode: 'cbdc', of: 'events', name: 'Transfer' };

it('counts the large payments, and adds up what was issued', async () => {
  const where = ['from', 'to'].map((column): Comparison => ({ column, is: 'differs', value: '0x0' }));
  const large = await cells({
    from: TRANSFERS,
    where: [...where, { column: 'value', is: 'atLeast', value: 100_000 }],
    totals: [COUNT],
  });
  expect(Number(large[0]![0])).toBe(truth('cbdc-large'));
  const totals = Array.from(['from', 'to'], (column) => ({ ...sumOf('value', equals(column, '0x0')), as: column }));
  const [minted, burnt] = (await cells({ from: TRANSFERS, totals }))[0]!.map(Number);
  expect(truth('cbdc-issued')).toMatchObject({ minted, burnt });
});

it('marks a total of records as partial, because the balances are private data', async () => {
  const answer = await tables.query({ from: records('cbdc', 'values'), totals: [COUNT] });
  expect(answer).toMatchObject({ rows: [{ partial: [0] }], omissions: [{ kind: 'private' }] });
});
