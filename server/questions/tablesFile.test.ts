import { readdirSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { expectProblem } from '#test/kit/server/answers.ts';
import { type LedgerTransaction, ledgerWithContents, txIdAt } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { sqliteTables } from '#test/kit/server/sqliteDownload.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { Principal } from '../http/principal.ts';

const ANN: Principal = { name: 'Ann', role: 'reader', contents: true };
const PATH = '/api/v1/tables.sqlite';

async function serve(transactions: readonly LedgerTransaction[], principal = ANN) {
  const server = await testServer({ authorize: () => principal }, ledgerWithContents(transactions));
  onTestFinished(() => server.stop());
  return server;
}

async function download(transactions: readonly LedgerTransaction[], principal = ANN) {
  const server = await serve(transactions, principal);
  const response = await server.get(PATH);
  expect(response.status, JSON.stringify(server.log)).toBe(200);
  return sqliteTables(await response.bytes());
}

const lot = (fields: object) => ({ docType: 'lot', ...fields });

it('has the records, their versions and the elements of their lists, and lists these tables', async () => {
  const tables = await download([
    { writes: { lot1: lot({ weight: 5, parts: [{ id: 'x' }, { id: 'y' }] }), lot2: lot({ note: 'wet' }) } },
    { writes: { lot1: lot({ weight: 7, parts: [{ id: 'y' }] }) } },
  ]);
  expect(tables['basic_lot_records']).toMatchObject([
    { key: 'lot2', weight: '', note: 'wet', tx_id: txIdAt(1) },
    { key: 'lot1', weight: 7n, note: '', parts: '[{"id":"y"}]', tx_block: 2n },
  ]);
  expect(tables['basic_lot_versions']!.at(-1)).toMatchObject({ before_weight: 5n, difference_weight: 2n });
  expect(tables['basic_lot_records_parts']).toMatchObject([{ key: 'lot1', list_position: 1n, element_id: 'y' }]);
  expect(tables['basic_lot_versions_parts']).toHaveLength(3);
  expect(Object.fromEntries(tables['ftl_tables']!.map((one) => [one['table_name'], Number(one['row_count'])]))).toEqual(
    Object.fromEntries(
      Object.entries(tables).flatMap(([name, rows]) => (name.startsWith('ftl_') ? [] : [[name, rows.length]])),
    ),
  );
  expect(tables['ftl_chaincodes']).toMatchObject([{ chaincode: 'basic', block: 2n }]);
  expect(JSON.stringify(tables['ftl_notes'])).toContain('NULL is a value that FTL does not know');
});

it('stores a number as a number only if that keeps its value', async () => {
  const cases = [
    ['9223372036854775807', 9_223_372_036_854_775_807n],
    ['9223372036854775808', '9223372036854775808'],
    ['-12.50', -12.5],
    ['0.1234567890123456789', '0.1234567890123456789'],
    ['007', '007'],
    ['12e45', '12e45'],
    ['n/a', 'n/a'],
  ] as const;
  const tables = await download(cases.map(([amount], n) => ({ writes: { [`lot${n}`]: lot({ amount }) } })));
  expect(tables['basic_lot_records']!.map(({ amount }) => amount)).toEqual(cases.map(([, stored]) => stored));
});

it('gives every table and column its own name, and lets no field take the name of the signer', async () => {
  const fields = { owner: 'a', Owner: 'b', tx_signer: 'c', '"); DROP': 'd', '?': 'e', 重量: 'f' };
  const tables = await download([{ writes: { lot1: lot(fields), Lot1: { size: 'g' } } }]);
  const names = tables['ftl_tables']!.filter((one) => one['rows_are'] === 'records').map((one) => one['table_name']);
  expect(names.map((name) => String(name).toLowerCase()).toSorted()).toEqual([
    'basic_lot_records',
    'basic_lot_records_2',
  ]);
  const row = names.map((name) => tables[String(name)]![0]!).find(({ key }) => key === 'lot1');
  expect(row).toMatchObject({ owner: 'a', Owner_2: 'b', tx_signer_2: 'c', DROP: 'd', unnamed: 'e', 重量: 'f' });
  expect(row!['tx_signer']).toContain('Org1MSP/');
  expect(tables['ftl_columns']).toContainEqual(expect.objectContaining({ column_name: 'Owner_2', name: 'Owner' }));
});

it('leaves out the columns that SQLite has no room for, and says so', async () => {
  const fields = Object.fromEntries(Array.from({ length: 700 }, (_, n) => [`f${n}`, n]));
  const tables = await download([{ writes: { lot1: lot(fields) } }]);
  const last = tables['basic_lot_versions']!.at(-1)!;
  expect(Object.keys(last)).toHaveLength(1999);
  expect(last).toMatchObject({ f699: 699n, tx_id: txIdAt(1) });
  expect(tables['ftl_omissions']!.filter(({ kind }) => kind === 'limit')).toMatchObject([
    { table_name: 'basic_lot_versions', count: 1999n },
  ]);
});

it('has NULL for a value that is hidden from the account, and names the omission', async () => {
  const tables = await download(
    [
      { msp: 'Org2MSP', writes: { lot1: lot({ weight: 5 }) } },
      { reads: { lot1: '1:0' }, writes: { lot1: lot({ weight: 7 }) } },
    ],
    { ...ANN, visibility: { organizations: ['Org1MSP'], channels: null } },
  );
  expect(tables['basic_lot_versions']).toMatchObject([{ weight: 7n, before_weight: null, difference_weight: null }]);
  const own = tables['ftl_omissions']!.filter((one) => one['table_name'] === 'basic_lot_versions');
  expect(own.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['hidden', 'earlier_version']));
});

it('leaves no file behind, and refuses an unknown chaincode', async () => {
  using folder = temporaryFolder();
  const server = await serve([{ writes: { lot1: lot({}) } }]);
  vi.stubEnv('TMPDIR', folder.path);
  onTestFinished(() => void vi.unstubAllEnvs());
  const response = await server.get(`${PATH}?chaincode=basic`);
  expect(readdirSync(folder.path).filter((name) => name.startsWith('ftl-tables-'))).toEqual([]);
  expect(sqliteTables(await response.bytes())).toHaveProperty('basic_lot_records');
  await expectProblem(await server.get(`${PATH}?chaincode=basik`), 404, 'chaincode_not_found');
});
