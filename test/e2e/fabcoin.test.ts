import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WalletFolder } from '#localnet/fabcoin/wallet/walletFolder.ts';
import type { LoadReport } from '#localnet/load/loadStatistics.ts';
import { Statistics } from '#server/statistics/schemas.ts';
import { TraceList } from '#server/traces/schemas.ts';
import { Provenance } from '#trace/keys/provenance.ts';
import { Trace } from '#trace/trace.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { type ServingFtl, spawnServing } from '../kit/processes/servingFtl.ts';
import { codeBlocks, commandsOf } from '../unit/docs/codeBlocks.ts';

const PAGE = 'docs/nodes/fabcoin.md';
const LAYOUT = `organizations:
  - { name: Orderer, domain: example.com, orderers: [{ name: orderer, port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Org1, peers: &peers [{ port: 0, chaincodePort: 0, operationsPort: 0 }] }
  - { name: Org2, peers: *peers }
channels: [{ name: mychannel, batch: { timeout: 100ms } }]
chaincodes: [{ name: fabcoin, sample: fabcoin, port: 0 }]
`;
const COMMANDS = codeBlocks(PAGE).flatMap(({ language, text }) => (language === 'sh' ? commandsOf(text) : []));

const cwd = mkdtempSync(join(tmpdir(), 'ftl-fabcoin-'));
let ftl: ServingFtl;

/** Returns the arguments of the manual's command that begins with these words. */
const documented = (start: string): readonly string[] =>
  COMMANDS.find((words) => words.join(' ').startsWith(`ftl ${start}`))?.slice(1) ?? ['not-in-the-page'];

async function output(args: readonly string[], ...more: string[]): Promise<string> {
  const { status, stdout, stderr } = await runFtl([...args, ...more], { cwd });
  expect(status, stderr).toBe(0);
  return stdout;
}

const api = async (path: string): Promise<unknown> => (await fetch(`${await ftl.url}/api/v1/${path}`)).json();
const search = async (query: string) => TraceList.parse(await api(`traces?${query}`)).items;
const traceOf = async (txId: string) => Trace.parse(await api(`traces/${txId}`));
const linked = async (txId: string, direction: string) =>
  Provenance.safeParse(await api(`traces/${txId}/provenance?direction=${direction}`))
    .data?.links.filter(({ namespace }) => namespace === 'fabcoin')
    .map(({ key, transactions }) => [key].concat(transactions.map((one) => one.txId)));

/** Returns the stages of mint and of spend that have no mean duration. */
async function unmeasured(): Promise<string[][]> {
  const functions = Statistics.parse(await api('statistics?by=stage')).breakdown?.stage?.functions ?? [];
  return ['mint', 'spend'].map((name) =>
    Object.entries(functions.find((one) => one.function === name)?.latency ?? { all: { mean: null } })
      .filter(([, { mean }]) => mean === null)
      .map(([stage]) => stage),
  );
}

beforeAll(async () => {
  writeFileSync(join(cwd, 'layout.yaml'), LAYOUT);
  await output(documented('network create'), '--layout', 'layout.yaml');
  await output(documented('network up'));
  ftl = spawnServing(documented('start'), { cwd });
});
afterAll(async () => {
  await ftl?.end();
  await runFtl(['network', 'down'], { cwd });
  rmSync(cwd, { recursive: true, force: true });
});

it('mints and spends as the manual says, and the provenance follows the coin in both directions', async () => {
  const { txId: mint } = JSON.parse(await output(documented('fabcoin mint'), '--json')) as { txId: string };
  const spend = /^Transaction (\w+) is valid/.exec(await output(documented('fabcoin spend')))?.[1] ?? '';
  const shown = codeBlocks(PAGE).find(({ language }) => language === 'text')?.text;
  expect((await output(documented('fabcoin balance'))).trim()).toBe(shown?.trim());
  await expect.poll(() => linked(spend, 'sources')).toEqual([[`${mint}.0`, mint]]);
  await expect.poll(() => linked(mint, 'readers')).toEqual([[`${mint}.0`, spend]]);
});

it('creates no wallet for the receiver of a payment that the payer cannot afford', async () => {
  const args = ['fabcoin', 'spend', '300', 'USD', '--from', 'alice', '--to', 'bbo'];
  const { status, stderr } = await runFtl(args, { cwd });
  expect([status, stderr]).toEqual([1, expect.stringContaining('cannot pay')]);
  expect(new WalletFolder(join(cwd, 'ftl-data/network/wallets')).names().toSorted()).toEqual(['alice', 'bob']);
});

it('exits with 1 if an organisation that is not a bank mints coins, and shows the reason in the trace', async () => {
  const args = ['fabcoin', 'mint', '5', 'USD', '--to', 'bob', '--bank', 'Org2', '--json'];
  const { status, stdout, stderr } = await runFtl(args, { cwd });
  expect([status, stderr]).toEqual([1, expect.stringContaining('ENDORSEMENT_POLICY_FAILURE')]);
  const { txId } = JSON.parse(stdout) as { txId: string };
  await expect
    .poll(async () => JSON.stringify(await api(`traces/${txId}`)))
    .toMatch(/has the validation plugin fabcoin.*the central banks have not signed the mint/);
});

it('names the winner of a double spend under load, and tabulates the stages of mint and spend', async () => {
  const { outcomes } = JSON.parse(
    await output(documented('network load'), '--in-flight', '10', '--json'),
  ) as LoadReport;
  expect(outcomes['MVCC_READ_CONFLICT']).toBeGreaterThan(0);

  await expect.poll(async () => (await search('code=MVCC_READ_CONFLICT')).length).toBe(outcomes['MVCC_READ_CONFLICT']);
  const loser = (await search('code=MVCC_READ_CONFLICT'))[0]?.txId ?? '';
  await expect.poll(async () => (await traceOf(loser)).conflictingWrites).toHaveLength(1);
  const { conflictingWrites: [write] = [], findings, endorsers } = await traceOf(loser);
  const { key = '', txId: winner = '' } = write ?? {};
  expect(endorsers).toHaveLength(1);
  expect(findings.find(({ code }) => code === 'mvcc_conflict')?.message).toContain(`Transaction ${winner} wrote`);
  expect(await traceOf(winner)).toMatchObject({ function: 'spend', code: 'VALID' });
  // Exclude the attempted thefts, because the load may have tried to steal the same coin before.
  await expect
    .poll(async () => (await search('function=spend&code=ENDORSEMENT_POLICY_FAILURE')).length)
    .toBe(outcomes['ENDORSEMENT_POLICY_FAILURE']);
  const thefts = new Set((await search('code=ENDORSEMENT_POLICY_FAILURE')).map(({ txId }) => txId));
  const readers = async () =>
    (await linked(key.slice(0, 64), 'readers'))?.map((ids) => ids.filter((id) => !thefts.has(id)));
  await expect.poll(readers).toEqual([[key, winner, loser]]);
  expect(await output(documented('traces code:'))).toContain(loser.slice(0, 12));

  await expect.poll(unmeasured).toEqual([[], []]);
  expect(await output(documented('traces --latency'))).toMatch(
    /fabcoin\.spend: \d+ transactions\n[^]*read-write check +\d+\.\d +\d+\.\d/,
  );
});

it("recomputes a peer's validation codes with the network's copy of the validation plugin", async () => {
  const ledger = 'ftl-data/network/nodes/peer0.org2.example.com/data/ledgersData';
  const plugin = 'fabcoin=ftl-data/network/plugins/fabcoin/plugin/validation.ts';
  const args = ['ledger', 'verify', '--ledger', ledger, '--blocks-only', '--validation-plugin', plugin, '--json'];
  expect(JSON.parse(await output(args))).toMatchObject({ channelId: 'mychannel', discrepancies: [] });
});

it("reports the endorser's reason if the chaincode has stopped", async () => {
  await output(['network', 'chaos', 'kill', 'fabcoin']);
  const { status, stderr } = await runFtl(documented('fabcoin balance'), { cwd });
  expect([status, stderr]).toEqual([1, expect.stringMatching(/\(127\.0\.0\.1:\d+: .*fabcoin/)]);
});
