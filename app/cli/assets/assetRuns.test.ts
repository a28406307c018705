import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { networksOf } from '#app/config/networks.ts';
import { ledgerOptions } from '#app/store/ledgerOptions.ts';
import { cellsOf } from '#base/readCsv.ts';
import { sha256Hex } from '#base/sha256.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { CHAINCODE, MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { LONG_NAMES, monthlyLedger } from '#test/kit/ledger/monthlyLedger.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { assetsCommand } from '../commands/assets.ts';
import { eventsCommand } from '../commands/events.ts';
import { queryCommand } from '../commands/query.ts';
import { stateCommand } from '../commands/state.ts';
import { tracesCommand } from '../commands/traces.ts';
import { traceCommand } from '../commands/trace.ts';

const HUGE = 2n ** 70n;
const ODD_NAME = '=1+1\u001b[2J';
const folder = temporaryFolder();
const [file, configFile] = [join(folder.path, 'ftl.db'), join(folder.path, 'ftl.yaml')];
const [months, expired] = [join(folder.path, 'months.db'), join(folder.path, 'expired.db')];

/** Block 4 claims less than it pays, and block 5 was not collected. Block 6 has a batch that fills more than a page. */
beforeAll(async () => {
  const ledger = new MadeLedger();
  const records = [
    ...ledger.next(ledger.pay('0x0', 'ann', HUGE)),
    ...ledger.next(ledger.pay('ann', 'ben', 22_000n)),
    ...ledger.next(ledger.pay('ben', ODD_NAME, 7n)),
    ...ledger.next({ ...ledger.pay('ben', 'ann', 50n), event: ['Transfer', { from: 'ben', to: 'ann', value: 5 }] }),
  ];
  ledger.next();
  const to = Array.from({ length: 1001 }, (_, n) => String(n));
  records.push(...ledger.next({ writes: {}, event: ['Batch', { to, value: 1 }] }));
  const store = await openSqliteStore(file);
  await store.append(records);
  await refreshAll(store);
  await store.close();
  await (await monthlyLedger(months)).close();
  await (await monthlyLedger(expired, true)).close();
});
afterAll(() => folder.remove());

async function run(line: string, config = '', command = assetsCommand(), store = file) {
  writeFileSync(configFile, config);
  using out = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  using notes = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    await command.parseAsync([...line.split(' '), '--store', `sqlite:${store}`, '--config', configFile], {
      from: 'user',
    });
    const [stdout = '', stderr = ''] = [out, notes].map(({ mock }) =>
      mock.calls.map(([text]) => String(text)).join(''),
    );
    return { stdout, stderr, status: process.exitCode ?? 0 };
  } finally {
    process.exitCode = undefined;
  }
}

const runOn = (store: string, line: string, command = assetsCommand()) => run(line, '', command, store);

const objectsOf = (text: string) =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as object);
function rowsOf(csv: string): Record<string, string>[] {
  const lines = csv
    .slice(1)
    .trimEnd()
    .split('\r\n')
    .map((line) => cellsOf(line, ',')!);
  return lines.map((cells) => Object.fromEntries(lines[0]!.map((heading, n) => [heading, cells[n]!])));
}
const plain = (id: string) => ({ id, name: null, identity: null });
const BATCH = 'assets: [{chaincode: app, transfers: [{event: Batch, to: event.to, amount: event.value}]}]';

it('prints exact transfers and holders as JSON lines, and the mapping on standard error', async () => {
  const { stdout, stderr } = await run('transfers app --block 2 --json');
  const [signer, asset] = [expect.objectContaining({ identity: expect.stringMatching(/^Org1MSP/) }), 'app'];
  expect(objectsOf(stdout)).toEqual([
    { txId: sha256Hex('1:0'), block: 1, signer, from: null, to: plain('ann'), asset, amount: String(HUGE) },
    { txId: sha256Hex('2:0'), block: 2, signer, from: plain('ann'), to: plain('ben'), asset, amount: '22000' },
  ]);
  expect(stderr).toMatch(/^app on \w+, blocks 0 to 2\. Mapping: erc-20, guessed.*\n$/);
  expect(objectsOf((await run('holders app --block 2 --json')).stdout)).toEqual([
    { account: plain('ann'), asset, amount: String(HUGE - 22_000n) },
    { account: plain('ben'), asset, amount: '22000' },
  ]);
});

it.each(['transfers', 'holders'])('prints all %s of a configured mapping, unless a limit is set', async (what) => {
  const { stdout, stderr } = await run(`${what} app --json`, BATCH);
  expect(new Set(stdout.trimEnd().split('\n')).size).toBe(1001);
  expect(stderr).toContain('custom, as configured');
  expect((await run(`${what} app --limit 2`, BATCH)).stderr).toContain('stopped at a limit (2)');
});

it.each(['transfers app', 'holders app', 'statement app ben', 'follow app ben'])(
  'keeps a name as text in `%s`, and says that a block is missing',
  async (line) => {
    const { stdout, stderr } = await run(line);
    expect(stdout).toContain(String.raw`"=1+1\x1b[2J"`);
    expect(stderr).toContain('Incomplete: FTL has no intact copy of some blocks (1)');
    const csv = (await run(`${line} --csv`)).stdout;
    expect(csv).toContain(",'=1+1\uFFFD[2J,");
    expect(csv).toContain('\r\n"Incomplete: FTL has no intact copy of some blocks (1)');
  },
);

it('lists the chaincodes without a subcommand', async () => {
  expect(objectsOf((await run('--json')).stdout)).toMatchObject([{ chaincode: 'app', transferCount: 4 }]);
});

it('tells a difference, no difference and nothing to compare apart', async () => {
  expect(await run('reconcile app')).toMatchObject({
    status: 2,
    stdout: expect.stringMatching(/"ben" +app +-5 +-50\n/),
  });
  expect(await run('reconcile app --block 3')).toMatchObject({ status: 0 });
  expect(await run('reconcile app', BATCH)).toMatchObject({ status: 3, stdout: '' });
  expect((await run('statement app ben')).stdout).toMatch(/21,988\?\nLast known balance in the ledger +21,943\?\n$/);
  expect((await run('statement app ben --block 4')).stdout).toMatch(
    /21,988\nDifferent balance in the ledger +21,943\n$/,
  );
});

it('begins a trace with its transfer and its discrepancy', async () => {
  const { stdout } = await run(sha256Hex('4:0'), '', traceCommand());
  expect(stdout).toMatch(/^.* moved 5 from "ben" to "ann"\nWarning: /);
});

const JANUARY = '--from 2026-01-01T00:00:00Z --to 2026-02-01T00:00:00Z';
const MARCH = '--from 2026-03-01T00:00:00Z --to 2026-03-15T00:00:00Z';
const MAY = '--from 2026-05-01T00:00:00Z';

it.each([
  ['transfers app --type burn', 'No transfers match.'],
  ['holders app --block 0', 'No holders match.'],
  ['list app --asset other', 'No assets match.'],
  [`statement app cat ${JANUARY}`, 'No balances or transfers match.'],
  ['follow app dan', 'No transfers match.'],
  [`patterns app ${JANUARY}`, 'No patterns were found.'],
  ['reconcile app', 'No differences between transfers and written balances were found.'],
])('says plainly that `%s` is empty, but cannot tell after retention', async (line, none) => {
  const sound = await runOn(months, line);
  expect(sound.stdout).toBe(`${none}\n`);
  expect(sound.stderr).not.toMatch(/Incomplete|unknown/);
  expect((await runOn(expired, line.replace('--block 0', '--block 2'))).stdout).toMatch(
    /^Cannot tell, because retention has deleted blocks/,
  );
});

const QUESTION = JSON.stringify({ from: { chaincode: 'app', of: 'events', name: 'Transfer' } });

it.each([
  ['transfers app', assetsCommand, 2],
  ['transfers app --limit 2 --json', assetsCommand, 2],
  ['holders app --csv', assetsCommand, 2],
  ['statement app ann', assetsCommand, 2],
  ['reconcile app', assetsCommand, 3],
  [QUESTION, queryCommand, 2],
  [`${QUESTION} --limit 2 --csv`, queryCommand, 2],
  ['app --limit 2', stateCommand, 2],
  ['app --changes --limit 2', stateCommand, 2],
  ['--counts', eventsCommand, 2],
  ['--group-by event.to --sum event.value', tracesCommand, 2],
])('`%s` exits with 0 for a whole ledger, but not after retention', async (line, command, status) => {
  expect(await runOn(months, line, command())).toMatchObject({ status: 0 });
  expect(await runOn(expired, line, command())).toMatchObject({ status });
});

it('exits with 2 for a period after the collected ledger', async () => {
  const answers = [await runOn(months, `transfers app ${MAY}`), await runOn(months, `${MAY} --csv`, eventsCommand())];
  expect(answers).toMatchObject([{ status: 2 }, { status: 2 }]);
});

it('cannot tell who signed for accounts that are plain text', async () => {
  expect((await runOn(months, 'transfers app --type delegated')).stdout).toMatch(
    /^Cannot tell, because some payers are not client IDs/,
  );
});

it('marks the figures that rest on deleted blocks in a table, and keeps them as numbers in a file', async () => {
  expect((await runOn(months, `statement app ann ${MARCH}`)).stdout).toMatch(/Opening balance +4,300\n/);
  expect((await runOn(expired, `statement app ann ${MARCH}`)).stdout).toMatch(
    /Opening balance +unknown\nIn +1\? +100\?\n/,
  );
  expect((await runOn(expired, `list ${JANUARY}`)).stdout).toMatch(/unknown +unknown +unknown +no +96 of 96\n/);
  const [, , opening] = rowsOf((await runOn(expired, `statement app ann ${MARCH} --csv`)).stdout);
  expect(opening).toMatchObject({ Entry: 'opening balance', Balance: '0', Complete: 'no' });
});

it("names a period's blocks, and the time at which a backdated transfer counts", async () => {
  const { stdout, stderr } = await runOn(months, `transfers app ${MARCH}`);
  expect(stderr).toMatch(/^app on \w+, blocks 4 to 5, by the clients’ clocks\. .* It explains 99 of the 99 /);
  expect(stdout).toMatch(/2026-01-31 12:00:00 +2026-03-12 12:00:00 .* 7\n/);
  expect(objectsOf((await runOn(months, `transfers app ${MARCH} --json`)).stdout)[1]).toHaveProperty('blockTime');

  const [byBlock, byDate] = [
    await runOn(months, 'transfers app --csv'),
    await runOn(months, `transfers app ${MARCH} --csv`),
  ];
  const headings = byBlock.stdout.split('\r\n')[0]!;
  expect(headings).toMatch(/,Channel,Chaincode,Mapping$/);
  expect(byDate.stdout.startsWith(`${headings},`)).toBe(true);
  expect(rowsOf(byDate.stdout).slice(1)).toMatchObject(
    ['', '2026-03-12T12:00:00.000000Z', '', ''].map((time) => ({
      'First block': '4',
      'Last block': '5',
      'Dated by': 'clients',
      'Counts at (UTC)': time,
    })),
  );
});

it('does not take a month after the last collected block for empty', async () => {
  const { stdout, stderr } = await runOn(months, `transfers app ${MAY}`);
  expect(stdout).toBe('Cannot tell, because the collected ledger ends before this period.\n');
  expect(stderr).toContain('the collected ledger ends at 2026-03-21 12:00:00 UTC');
  expect((await runOn(months, `transfers app ${MAY} --csv`)).stdout).toContain(
    '\r\n"Incomplete: The collected ledger ends',
  );
});

it.each(['transfers app', 'holders app', 'follow app ann --limit 5', 'patterns app', `statement app ${LONG_NAMES[0]}`])(
  'bounds long names in table %#, and keeps them whole in JSON and CSV',
  async (line) => {
    const { stdout } = await runOn(months, line);
    expect(stdout).toMatch(/"W{16}…M{6}#[\da-f]{6}"/);
    expect(Math.max(...stdout.split('\n').map(({ length }) => length))).toBeLessThan(200);
    for (const format of ['json', 'csv']) {
      expect((await runOn(months, `${line} --${format}`)).stdout).toContain(LONG_NAMES[0]);
    }
  },
);

it.each(['', 'id:'])('accepts the short form of a long name after "%s"', async (mark) => {
  const { stdout } = await runOn(months, `statement app ${mark}${shortName(LONG_NAMES[1])} --json`);
  expect(objectsOf(stdout)).toMatchObject([{ account: plain(LONG_NAMES[1]) }]);
});

it('tells two long names apart at the top of a trace', async () => {
  const { stdout } = await runOn(months, sha256Hex('7:0'), traceCommand());
  const [, from, to] = /^.* moved 1 from "(.{30})" to "(.{30})"\n/.exec(stdout)!;
  expect(from).not.toBe(to);
});

it('names the place of a mistake in a mapping', async () => {
  await expect(run('holders app', BATCH.replace('event.to', 'evnt.to'))).rejects.toThrow(
    'assets in the configuration file: entry 1, transfers, entry 1, to: must name a field',
  );
});

it('gives a named network its own mappings, or else those at the top', () => {
  writeFileSync(configFile, `${BATCH}\nnetworks: {one: {}, two: {assets: [{chaincode: coin, use: utxo}]}}`);
  const { named } = networksOf(loadOptions({ flags: {}, environment: {}, configFile }));
  expect(named.map(({ options }) => ledgerOptions(options).mappings)).toMatchObject([
    [{ chaincode: 'app' }],
    [{ chaincode: 'coin' }],
  ]);
});

it('lists each mapping of a chaincode, and answers with the one that --mapping names', async () => {
  const config = `assets:
  - chaincode: ${CHAINCODE}
    name: batches
    kind: items
    transfers: [{ event: Batch, to: event.value, asset: event.to }]`;
  const csv = async (line: string) => JSON.stringify(await run(`${line} --csv`, config));
  expect(await csv('list')).toMatch(/,erc-20[\w-]*,balances,.*,batches,items,/);
  expect(await csv(`holders ${CHAINCODE} --mapping batches --per-owner`)).toContain(`,${CHAINCODE},1001,`);
  await expect(run(`holders ${CHAINCODE} --mapping other`, config)).rejects.toMatchObject({ code: 'assets_not_found' });
});
