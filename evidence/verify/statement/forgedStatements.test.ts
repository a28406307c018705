import { afterAll, describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { AssetScope } from '#ledger/assets/assetReader.ts';
import type { AssetEntry } from '#ledger/assets/mapping.ts';
import { SHIPPED_MAPPINGS } from '#ledger/assets/shippedMappings.ts';
import { codesOf, EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { MADE_CHAINCODE, madeChannel, type MadeTransaction } from '#test/kit/evidence/madeChannel.ts';
import {
  editRows,
  packedChannel,
  rebalance,
  statementFiles,
  type StatementRow,
} from '#test/kit/evidence/statementFiles.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { STATEMENT } from '../../format.ts';
import { Report } from '../report.ts';
import type { Verification } from '../verifyEvidence.ts';
import { fileMapping } from './fileMapping.ts';

/** Each forger makes the balances add up, recomputes the hashes, and signs again. */

const folder = temporaryFolder();
afterAll(folder.remove);

const textsOf = ({ statements }: Verification, verdict: string): string =>
  statements.flatMap((one) => (one.verdict === verdict ? one.text : [])).join('\n');

function forged(
  { files }: EvidenceFiles,
  change: (rows: StatementRow[], copy: EvidenceFiles) => unknown,
): Promise<Verification> {
  const copy = new EvidenceFiles(files);
  editRows(copy, (rows) => {
    change(rows, copy);
    rebalance(rows);
  });
  return copy.verified(folder.path);
}

/** Removes a transaction from the table and from the file's list. Its signers' certificates would reveal that. */
function drop(rows: StatementRow[], copy: EvidenceFiles, txId: string | undefined): void {
  rows.splice(0, rows.length, ...rows.filter((row) => row['Transaction ID'] !== txId));
  copy.editTraces((trace) => (trace.txId === txId ? null : trace));
  copy.removeParts(({ kind }) => kind === 'certificate');
}

const samples = await statementFiles(packedChannel('assets/samples-blocks.gz'), folder.path);
afterAll(() => samples[Symbol.asyncDispose]());

const payment = (rows: StatementRow[]) => rows.findLast(({ Type }) => Type === 'payment')!;

const otherParty = (row: StatementRow) => (row['Entry'] === 'in' ? 'Payer' : 'Payee');

describe.each([
  ['events and balances', 'amber', 'alice'],
  ['batches', 'elm', 'minter'],
  ['coins', 'fern', 'alice'],
  ['items', 'grove', 'Adriana'],
])('a statement of %s', async (_name, chaincode, account) => {
  const honest = await samples.exported(chaincode, account);

  it('has all its transfers proved', async () => {
    const verification = await forged(honest, () => {});
    expect(verification.result).toBe('correct');
    expect(textsOf(verification, 'proved')).toMatch(/ (\d+) of the statement's \1 transfers/);
  });

  it.each<[string, (rows: StatementRow[], copy: EvidenceFiles) => unknown]>([
    ['a changed amount', (rows) => (payment(rows)['Amount'] += '0')],
    ['a duplicated row', (rows) => rows.splice(rows.indexOf(payment(rows)), 0, { ...payment(rows) })],
    ['a dropped row', (rows) => rows.splice(rows.indexOf(payment(rows)), 1)],
    ['a dropped transaction', (rows, copy) => drop(rows, copy, payment(rows)['Transaction ID'])],
    [
      'a row of an unknown transaction',
      (rows) => rows.splice(rows.indexOf(payment(rows)), 0, { ...payment(rows), 'Transaction ID': 'ab'.repeat(32) }),
    ],
    [
      'another counterparty',
      (rows) => {
        const role = otherParty(payment(rows));
        Object.assign(payment(rows), { [role]: '"eve"', [`${role} ID`]: 'eve', [`${role} identity`]: '' });
      },
    ],
    [
      'a reversed payment',
      (rows) => {
        const [row, was] = [payment(rows), { ...payment(rows) }];
        row['Entry'] = was['Entry'] === 'in' ? 'out' : 'in';
        for (const detail of ['', ' ID', ' identity']) {
          [row[`Payer${detail}`], row[`Payee${detail}`]] = [was[`Payee${detail}`]!, was[`Payer${detail}`]!];
        }
      },
    ],
  ])('fails with %s', async (_forgery, change) => {
    expect(codesOf(await forged(honest, change), 'failed')).toContain('statement_transfer');
  });
});

it('fails if any cell of a statement is changed', async () => {
  const honest = await samples.exported('amber', 'alice', { firstBlock: 7 });
  let table: StatementRow[] = [];
  editRows(new EvidenceFiles(honest.files), (rows) => (table = rows));
  const accepted: string[] = [];
  for (const at of [0, 1, table.length - 1]) {
    for (const heading of Object.keys(table[at]!)) {
      const copy = new EvidenceFiles(honest.files);
      editRows(copy, (rows) => (rows[at]![heading] += '1'));
      accepted.push(...((await copy.verified(folder.path)).result === 'wrong' ? [] : [`${heading} in row ${at}`]));
    }
  }
  expect(accepted).toEqual([]);
});

const CASH: AssetEntry = { chaincode: MADE_CHAINCODE, holdings: { prefix: 'cash:', account: 'key', amount: 'value' } };
const cash = (balances: Record<string, number>, more: Partial<MadeTransaction> = {}): MadeTransaction => ({
  writes: Object.fromEntries(Object.entries(balances).map(([name, amount]) => [`cash:${name}`, String(amount)])),
  ...more,
});

async function exported(
  blocks: Parameters<typeof madeChannel>[0],
  account: string,
  scope: AssetScope & { readonly withoutOthers?: boolean } = {},
  mappings = [CASH],
): Promise<EvidenceFiles> {
  await using files = await statementFiles(madeChannel(blocks), folder.path, { mappings });
  return await files.exported(MADE_CHAINCODE, account, scope);
}

describe('a statement whose transfers follow from balances', async () => {
  const blocks = [
    cash({ ann: 100 }),
    cash({ ben: 50 }),
    cash({ cy: 7 }),
    [cash({ ann: 70, ben: 80 }), cash({ ann: 10, ben: 140 }, { isInvalid: true })],
    cash({ ann: 60, ben: 90 }),
    cash({ ann: 65, ben: 85 }),
  ];
  const honest = await exported(blocks, 'ann', { firstBlock: 4 });

  it('has the blocks of the earlier balances and no others, and shows its mapping', async () => {
    expect(honest.manifest.parts.flatMap(({ number }) => number ?? []).toSorted((a, b) => a - b)).toEqual([
      0, 1, 2, 4, 5, 6,
    ]);
    const verification = await honest.verified(folder.path);
    expect(verification.result).toBe('correct');
    expect(textsOf(verification, 'proved')).toContain('5 in and 40 out of app');
    expect(textsOf(verification, 'proved')).toContain('The opening balance of app, 100, is what the ledger had.');
    expect(textsOf(verification, 'stated')).toContain('holdings: {account: "key", amount: "value", prefix: "cash:"}');
  });

  it('fails with another opening balance', async () => {
    const verification = await forged(honest, (rows) => (rows[0]!['Balance'] = '1000'));
    expect(textsOf(verification, 'failed')).toContain('The opening balance of app is 1000, but the ledger had 100.');
  });

  it('fails if a transaction was removed with its block', async () => {
    const verification = await forged(honest, (rows, copy) => {
      drop(rows, copy, rows[2]!['Transaction ID']);
      copy.removeParts(({ number }) => number === 5);
    });
    expect(textsOf(verification, 'failed')).toContain('is 75, but the chaincode wrote 65');
  });

  it('is incomplete without the block that contradicts a counterparty', async () => {
    const verification = await forged(honest, (rows, copy) => {
      Object.assign(rows[1]!, { Payee: '"cy"', 'Payee ID': 'cy' });
      copy.removeParts(({ number }) => number === 2);
    });
    expect(verification.result).toBe('incomplete');
    expect(textsOf(verification, 'proved')).toContain("2 of the statement's 3 transfers");
  });

  it.each([
    ['invalid', 'MVCC_READ_CONFLICT', 'is not a valid transaction'],
    ['valid', 'VALID', 'cannot be valid'],
  ] as const)('fails with a row of a read conflict that the file calls %s', async (state, code, text) => {
    const all = await exported(blocks, 'ann');
    const txId = BlockView.fromBytes(all.files.get('blocks/made/4.block')!).envelopes[1]!.channelHeader.txId;
    const verification = await forged(all, (rows, copy) => {
      rows.splice(3, 0, { ...rows[2]!, 'Transaction ID': txId, Amount: '90' });
      copy.manifest.transactions.push({ channel: 'made', txId, state, code, block: 4, index: 1 });
      copy.editBlock(4, (block) =>
        block
          .getMetadata()!
          .getMetadataList_asU8()[2]!
          .fill(0, 0, state === 'valid' ? 2 : 1),
      );
    });
    expect(textsOf(verification, 'failed')).toContain(text);
  });

  it('counts only as stated what follows from the transactions of others, if these are left out', async () => {
    const reduced = await exported(blocks, 'ann', { firstBlock: 4, withoutOthers: true });
    expect(reduced.files.has('blocks/made/2.block')).toBe(false);
    const verification = await reduced.verified(folder.path);
    expect(codesOf(verification, 'failed')).toEqual([]);
    expect(textsOf(verification, 'proved')).toContain("1 of the statement's 3 transfers");
    expect(textsOf(verification, 'stated')).toMatch(
      /earlier values that the file does not contain[^]*exporter's copies of blocks/,
    );
  });

  it.each<[string, (mapping: Record<string, unknown>) => unknown]>([
    ['a field that is no field', (mapping) => (mapping['holdings'] = { account: 'key', amount: 'process.exit()' })],
    ['a setting of a later release', (mapping) => (mapping['rounding'] = 'up')],
    [
      'too many rules',
      (mapping) => (mapping['transfers'] = Array.from({ length: 5000 }, () => ({ event: 'a', to: 'arg1' }))),
    ],
  ])('proves no transfer with a mapping that has %s', async (_name, change) => {
    const verification = await forged(honest, (_, copy) => change(copy.manifest.statement!.mapping));
    expect(codesOf(verification, 'missing')).toEqual(['mapping']);
    expect(codesOf(verification, 'proved')).not.toContain('statement_transfer');
  });

  it('says so if a mapping has the name of a shipped one, but not its rules', async () => {
    const verification = await forged(honest, (rows, copy) => {
      copy.manifest.statement!.mapping['name'] = 'erc-20';
      rows.forEach((row) => (row['Mapping'] = 'erc-20'));
    });
    expect(textsOf(verification, 'stated')).toContain("a mapping that differs from FTL's mapping erc-20");
  });

  it.each<[string, string, (text: string) => string]>([
    ['a further column', 'incomplete', (text) => text.replaceAll('\r\n', ',7\r\n')],
    ['a row of its own wording', 'incomplete', (text) => `${text}Total${','.repeat(19)}made,app,custom\r\n`],
    ['text after a quotation mark', 'wrong', (text) => text.replace('"closing balance"', '"closing balance"x')],
    ['no rows', 'wrong', () => ''],
  ])('does not accept a table with %s', async (_name, result, change) => {
    const copy = new EvidenceFiles(honest.files);
    copy.edit(STATEMENT, change);
    expect((await copy.verified(folder.path)).result).toBe(result);
  });
});

it('counts blind writes as stated, but fails if they contradict the versions that the exporter gives', async () => {
  const blind = ['cash:ann', 'cash:ben'];
  const honest = await exported([cash({ ann: 100 }, { blind }), cash({ ann: 70, ben: 30 }, { blind })], 'ann');
  const verification = await honest.verified(folder.path);
  expect(verification.result).toBe('correct');
  expect(codesOf(verification, 'proved')).not.toContain('statement_transfer');
  expect(textsOf(verification, 'stated')).toContain(
    "The transfers of 2 transactions are the exporter's word, because keys were written",
  );
  const paid = await forged(honest, (rows) =>
    Object.assign(rows[1]!, { Type: 'payment', Payer: '"cy"', 'Payer ID': 'cy' }),
  );
  expect(codesOf(paid, 'failed')).toEqual(['statement_transfer']);
});

const pay = (from: string, to: string, value: number, balances: Record<string, string>): MadeTransaction => ({
  writes: balances,
  event: ['Transfer', { from, to, value }],
});

it('calls an honest statement incomplete if the chaincode wrote a balance that its events do not explain', async () => {
  const blocks = [
    pay('0x0', 'ann', 100, { ann: '100' }),
    { writes: { ann: '90' } },
    pay('ann', 'ben', 5, { ann: '85', ben: '5' }),
  ];
  const honest = await exported(blocks, 'ann', {}, [{ chaincode: MADE_CHAINCODE, use: 'erc-20-simple-keys' }]);
  const verification = await honest.verified(folder.path);
  expect(verification.result).toBe('incomplete');
  expect(textsOf(verification, 'missing')).toContain('is 85, but the opening balance and the transfers give 95');
});

const owned = (owner: string) => ({
  writes: { '=a': { owner }, "'=a": { owner }, 'b\u0001': { owner }, 'b\u0002': { owner } },
});

it('verifies names that a table cannot hold as they are', async () => {
  const owners = ['=SUM(1)', 'a,"b"\r\nc', '\u202Eann\ud800'];
  for (const owner of owners.slice(0, 2)) {
    const evidence = await exported(owners.map(owned), owner, {}, []);
    expect(await evidence.verified(folder.path)).toMatchObject({ result: 'correct' });
  }
});

it.each(SHIPPED_MAPPINGS)('accepts the shipped mapping $name from a file', ({ name, ...rules }) => {
  const mapping = JSON.parse(JSON.stringify({ name, ...rules, isConfigured: false })) as Record<string, unknown>;
  const report = new Report();
  expect(fileMapping({ statement: { mapping } }, name, report)).toEqual({ name, ...rules });
  expect(report.statements).toMatchObject([{ text: expect.stringContaining(`${name}, which FTL ships`) as string }]);
});
