import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { z } from 'zod';
import { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { STATEMENT } from '#evidence/format.ts';
import { verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import { type Counterparty, HolderList, Statement, TransferList } from '#ledger/assets/answers.ts';
import type { Account } from '#ledger/names/account.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { codesOf, EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { evidenceWithoutBlocks } from '#test/kit/markers/markedServer.ts';
import { expectProblem } from '#test/kit/server/answers.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { TransactionContents } from '../contents/schemas.ts';
import type { Principal } from '../http/principal.ts';
import { AssetAccountList, AssetList } from './schemas.ts';

const QUESTIONS = JSON.parse(readFileSync(vectorPath('fabric-applications', 'questions.json'), 'utf8')) as {
  readonly id: string;
  readonly answer: unknown;
}[];
const answerTo = (id: string) => QUESTIONS.find((one) => one.id === id)!.answer;
const chaincode = 'token_erc20';
const TOKEN = `chaincode=${chaincode}`;
const ALWAYS = 'from=2026-06&to=2027-03';

const folder = temporaryFolder();
let store: TraceStore;
let server: TestServer;
const get = (path: string, user: Partial<Principal> = {}) =>
  server.get(`/api/v1/${path}`, { 'x-user': JSON.stringify(user) });
const ask = async <T>(schema: z.ZodType<T>, path: string, user?: Partial<Principal>) =>
  schema.parse(await (await get(path, user)).json());
const linesOf = async (path: string, user?: Partial<Principal>) =>
  (await (await get(path, user)).text()).trimEnd().split('\r\n');
const nameOf = (account: Account | null) => account && (account.name ?? `literal:${account.id}`);
const amounts = (all: readonly Pick<Counterparty, 'account' | 'amount'>[]) =>
  Object.fromEntries(all.map(({ account, amount }) => [nameOf(account)!, Number(amount)]));

beforeAll(async () => {
  store = await importedVectors([vectorPath('fabric-applications', 'blocks.gz')], [], ['*']);
  server = await testServer(
    {
      authorize: ({ headers }) => ({
        name: 'Ann',
        contents: true,
        ...(JSON.parse(String(headers['x-user'] ?? '{}')) as object),
      }),
      evidence: evidenceWithoutBlocks(folder.path),
    },
    [],
    () => store,
  );
  // An export waits for the whole ledger, so no later answer depends on the speed of the machine.
  await linesOf(`report.html?quotes=true&${ALWAYS}`);
});
afterAll(async () => {
  await server.stop();
  await store.close();
  folder.remove();
});

it('lists the chaincodes with and without assets, and the accounts of a client in all of them', async () => {
  const { items, unmapped } = await ask(AssetList, 'assets');
  expect(items.map((one) => one.chaincode)).toEqual(['events', 'secured', chaincode, 'token_erc721']);
  expect(unmapped.map((one) => one.chaincode)).toEqual(['bigdatacc', 'private']);
  const accounts = await ask(AssetAccountList, 'assets/accounts?name=Org3MSP/oscar');
  expect(accounts.items.map((one) => one.chaincode)).toEqual([chaincode, 'token_erc721']);
});

it.each([
  ['large', 'type=payment&min=10001'],
  ['delegated', 'type=delegated'],
  ['unknown-account', 'account=bob'],
])('answers the question "%s" with the transfers of %s', async (id, query) => {
  const { items } = await ask(TransferList, `assets/transfers?${TOKEN}&order=asc&${query}`);
  expect(
    items.map(({ txId, block, signer, from, to, amount }) => ({
      txId,
      block,
      signer: nameOf(signer),
      from: nameOf(from),
      to: nameOf(to),
      amount: Number(amount),
    })),
  ).toEqual(answerTo(id));
});

it('lists the holders after a block', async () => {
  expect(amounts((await ask(HolderList, `assets/holders?${TOKEN}&block=100`)).items)).toEqual(answerTo('holdings'));
});

it.each(['oscar', 'Org3MSP/oscar', 'oscar (Org3MSP)'])('gives the statement of %s, and logs no name', async (name) => {
  const { out } = (await ask(Statement, `assets/statement?${TOKEN}&account=${name}`)).assets[0]!;
  expect({ count: out.count, sum: Number(out.amount), to: amounts(out.counterparties) }).toEqual(answerTo('paid'));
  expect(JSON.stringify(server.log)).not.toContain('oscar');
});

it('adds the transfers to the contents of a transaction', async () => {
  expect((await ask(TransactionContents, 'traces/048c5d2d/contents')).transfers).toMatchObject([
    { transfers: [{ signer: { name: 'erin' }, from: { name: 'oscar' }, to: { name: 'grace' }, amount: '22000' }] },
  ]);
});

it('exports payer, payee and amount, and marks the file of a limited user as incomplete', async () => {
  const lines = await linesOf(`assets/transfers.csv?${TOKEN}`);
  expect(lines).toHaveLength(1 + 257);
  expect(lines[0]).toContain('Signer,Payer,Payee,Asset,Amount');
  expect(lines.find((line) => line.includes('048c5d2d'))).toContain(
    '"erin (Org2MSP)","oscar (Org3MSP)","grace (Org2MSP)",token_erc20,22000,',
  );
  const limited = await linesOf(`assets/transfers.csv?${TOKEN}`, {
    visibility: { organizations: ['Org1MSP'], channels: null },
  });
  expect(limited[1]).toMatch(/^"Incomplete: Your account/);
  expect(limited.join()).not.toContain('048c5d2d');
});

it.each([
  ['assets/holders?chaincode=token_erc2', 404, 'chaincode_not_found', 'Did you mean token_erc20?'],
  [`assets/holders?${TOKEN}&channel=other`, 404, 'chaincode_not_found', 'It is used on mychannel'],
  ['assets/holders?chaincode=bigdatacc', 404, 'assets_not_found', 'add a mapping'],
  [`assets/statement.csv?${TOKEN}&account=nobody`, 404, 'assets_not_found', '“nobody”'],
  [`assets/transfers?${TOKEN}&min=10,000`, 400, 'invalid_request', 'without separators'],
  [`assets/transfers?${TOKEN}&cursor=x`, 400, 'invalid_request', 'cursor'],
  ['evidence.zip?statement=oscar', 400, 'invalid_request', 'statement and chaincode together'],
  [`evidence.zip?${TOKEN}&statement=oscar&block=1`, 404, 'trace_not_found', 'No transactions match'],
] as const)('says what is wrong with %s', async (path, status, code, words) => {
  expect((await expectProblem(await get(path), status, code)).detail).toContain(words);
});

it('reports volumes and the largest flows only with the right to see contents', async () => {
  const { assets } = await ask(PeriodReport, `report?quotes=true&${ALWAYS}`);
  const [volume] = assets!.chaincodes.find((one) => one.chaincode === chaincode)!.volumes;
  const paid = Object.values(answerTo('senders') as Record<string, number>).reduce((a, b) => a + b);
  expect(volume).toMatchObject({ paid: { count: 252, amount: String(paid) }, supply: '707345' });
  expect(volume!.flows[0]).toEqual({ from: 'minter (Org1MSP)', to: 'alice (Org1MSP)', count: 2, amount: '84000' });
  expect((await linesOf(`report.html?quotes=true&${ALWAYS}`)).join()).toContain('>707,345<');
  expect(await ask(PeriodReport, `report?quotes=true&${ALWAYS}`, { contents: false })).not.toHaveProperty('assets');
  expect(await ask(PeriodReport, 'report?quotes=true&month=2025-01')).not.toHaveProperty('assets');
});

it('exports a statement as evidence, whose figures count only as stated without its blocks', async () => {
  const path = join(folder.path, 'statement.zip');
  writeFileSync(path, await (await get(`evidence.zip?${TOKEN}&statement=oscar`)).bytes());
  const verification = await verifyEvidence(path);
  expect(verification.transactions).toBe(25 + 20);
  expect(codesOf(verification, 'failed')).toEqual([]);
  expect(codesOf(verification, 'stated')).toEqual(expect.arrayContaining(['statement', 'not_complete']));

  const files = new EvidenceFiles(await EvidenceFiles.read(path));
  expect(files.text(STATEMENT)).toMatch(/^"closing balance","oscar \(Org3MSP\)",.*,32631,/m);
  files.edit(STATEMENT, (text) => text.replaceAll('32631', '12631'));
  await files.write(path);
  expect(codesOf(await verifyEvidence(path), 'failed')).toEqual(['file_changed', 'statement_balance']);
  Object.assign(files.manifest.subject, { lastBlock: 60 });
  expect(codesOf(await files.verified(folder.path), 'failed')).toEqual(['other_subject', 'statement_table']);
});

it('lets an assistant follow money back, and makes it choose between a client and plain text', async () => {
  await using client = await mcpOverHttp(`${server.url}/mcp`);
  let next: object = { account: 'oscar' };
  for (const { txId } of (answerTo('chain') as { txId: string }[]).toReversed()) {
    const { data } = await callTool(client, 'follow_money', { chaincode, direction: 'back', ...next });
    const [largest] = data['flows'] as { account: Account; at: string; txId: string }[];
    expect([largest!.txId, data['isProven']]).toEqual([txId, false]);
    next = { account: largest!.account.identity, at: largest!.at };
  }
  const statementOf = async (account: string) => (await callTool(client, 'get_statement', { chaincode, account })).data;
  expect((await statementOf('bob'))['detail']).toMatch(/id:bob .*Org1MSP\/bob/);
  expect(await statementOf('id:bob')).toMatchObject({ assets: [{ closing: '777' }] });
  expect(await statementOf('Org1MSP/bob')).toMatchObject({ assets: [{ closing: '13760' }] });
});
