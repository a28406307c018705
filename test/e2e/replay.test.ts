import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import type { ReplayResult } from '#app/replay/result.ts';
import { ledgerBlocks } from '#collector/blocks/ledgerFile.ts';
import { accepts, freePorts } from '#localnet/ports.ts';
import { changedBlock, changedHeader } from '../kit/blocks/changedBlock.ts';
import { createPackage } from '#node/chaincode/packages/createPackage.ts';
import { finished, runFtl, spawnFtl } from '../kit/processes/ftlProcess.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

/** Go peers wrote these ledgers. `test/vectors/README.md` says what they contain. */

const CHAINCODE = join(import.meta.dirname, '../kit/replay/chaincode');
const LEDGER = vectorPath('replay', 'leveldb.blockfile.gz');
const folder = temporaryFolder();
// When the tests run as root, chaincode runs as another user, who must be able to enter the folder.
chmodSync(folder.path, 0o755);
afterAll(folder.remove);
const environment = { XDG_CACHE_HOME: join(folder.path, 'cache') };

const recorded = readFileSync(vectorPath('replay', 'leveldb.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as { block: number; chaincode: string; args: string[]; txId: string });
const calls = recorded.filter(({ chaincode }) => chaincode === 'assets');
const idIn = (block: number): string => recorded.find((one) => one.block === block)!.txId;

const CLOSED = `127.0.0.1:${(await freePorts(1))[0]}`;
let copies = 0;

/** A copy of the chaincode with these replacements. */
function changed(...replacements: readonly (readonly [string, string])[]): string {
  const path = join(folder.path, `chaincode${++copies}`);
  cpSync(CHAINCODE, path, { recursive: true });
  const file = join(path, 'index.js');
  let source = readFileSync(file, 'utf8');
  for (const [from, to] of replacements) {
    expect(source).toContain(from);
    source = source.replace(from, to);
  }
  writeFileSync(file, source);
  return path;
}

const ftl = (...args: readonly string[]) => runFtl(['replay', ...args], { environment, cwd: folder.path });
const onLedger = (...args: readonly string[]) => ftl('assets', '--blocks', LEDGER, ...args);

async function resultsOf(running: ReturnType<typeof ftl>) {
  const { status, stdout } = await running;
  const results = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as ReplayResult);
  const others = results
    .filter(({ result }) => result !== 'same')
    .map((one) => `${one.block} ${one.function} ${one.reason ?? one.result}`);
  return { status, results, others };
}

const ALWAYS_SKIPPED = [
  '51 PutPrivate private_data',
  '52 PublishPrivate private_data',
  '53 PublishHash private_data',
  '54 NeedTransient transient_data',
  '55 DefaultTransient transient_data',
];
const LOWER_CASE = ['{ ...asset, Owner: owner }', '{ ...asset, Owner: owner.toLowerCase() }'] as const;

const transfer = (...args: readonly string[]) =>
  onLedger('--path', changed(LOWER_CASE), '--tx', idIn(12).slice(0, 8), ...args);

async function serve(path: string): Promise<string> {
  const [port = 0] = await freePorts(1);
  const address = `127.0.0.1:${port}`;
  const env = {
    CHAINCODE_SERVER_ADDRESS: address,
    CORE_CHAINCODE_ID_NAME: 'any:id',
    NODE_PATH: join(import.meta.dirname, '../../node_modules'),
  };
  const child = spawn(process.execPath, [join(path, 'index.js')], { env, stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  await expect.poll(() => accepts(port).then(() => true)).toBe(true);
  return address;
}

describe('ftl replay with the code that wrote the ledger', () => {
  it('reproduces all transactions, also invalid ones, and names the field that is not deterministic', async () => {
    const { status, results, others } = await resultsOf(
      onLedger('--path', CHAINCODE, '--with', `other=${CHAINCODE}`, '--twice', '--json'),
    );
    expect(results.map(({ txId, function: name }) => [txId, name])).toEqual(
      calls.map(({ txId, args }) => [txId, args[0]]),
    );
    expect(others).toEqual([...ALWAYS_SKIPPED, '57 Random differs']);
    expect(results.at(-1)?.nondeterministic).toMatchObject([{ part: 'write', key: 'luck', field: 'Luck' }]);
    expect(results.filter(({ code }) => code !== 'VALID')).toHaveLength(7);
    expect(status).toBe(1);
  });

  it('reproduces an initialisation, skips the function named by --skip, and exits with 0', async () => {
    const { status, stdout } = await ftl('other', '--blocks', LEDGER, '--path', CHAINCODE, '--skip', 'Create');
    expect(stdout).toContain('3 transactions: 2 same, 0 differ, 1 skipped.');
    expect(status).toBe(0);
  });

  it('builds chaincode under umask 077, and accepts the skips requested with --skip under --strict', async () => {
    const args = ['replay', 'other', '--blocks', LEDGER, '--path', CHAINCODE, '--skip', 'Create', '--strict'];
    const { status, stdout } = await runFtl(args, { environment, cwd: folder.path, umask: '077' });
    expect(stdout).toContain('3 transactions: 2 same, 0 differ, 1 skipped.');
    expect(status).toBe(0);
  });

  it.each([
    [['--tx', idIn(54)], '--strict: 1 of 1 were skipped and may hide a change'],
    [['--since', '2200-01-01'], '--strict: no transaction was compared'],
  ])('exits with 3 under --strict if nothing proves that the code is unchanged ($1)', async (args, message) => {
    const { status, stderr } = await onLedger('--path', CHAINCODE, '--strict', ...args);
    expect(stderr).toContain(message);
    expect(status).toBe(3);
  });

  it('cannot tell, and exits with 3, if a helper expects a certain transient value', async () => {
    const path = changed(
      ['const functions = {', "const password = (stub) => String(stub.getTransient().get('value'));\n$&"],
      [
        "const value = stub.getTransient().get('value');",
        "const value = password(stub) === 'passed' ? 'passed' : undefined;",
      ],
      ["throw new Error('the value is missing');", "throw new Error('denied');"],
    );
    const { status, others } = await resultsOf(onLedger('--path', path, '--skip', 'Random', '--json'));
    expect(others).toEqual(['37 Call other_chaincode', ...ALWAYS_SKIPPED, '57 Random excluded']);
    expect(status).toBe(3);
  });

  it('exits with 3 if all transactions are skipped', async () => {
    const { status, stderr } = await onLedger('--path', CHAINCODE, '--tx', idIn(51));
    expect([status, stderr]).toEqual([3, expect.stringContaining('FTL cannot tell')]);
  });

  it('starts a contract that has no start script, as a local network does', async () => {
    const path = join(folder.path, 'contract');
    mkdirSync(path);
    writeFileSync(join(path, 'package.json'), '{ "main": "index.js" }');
    const put = 'async Put({ stub }, key, value) { await stub.putState(key, Buffer.from(value)); }';
    writeFileSync(
      join(path, 'index.js'),
      `exports.contracts = [class Assets extends require('fabric-contract-api').Contract { ${put} }];`,
    );
    const { results } = await resultsOf(onLedger('--path', path, '--tx', idIn(43), '--json'));
    expect(results).toMatchObject([{ function: 'Put', result: 'same' }]);
  });

  it("reproduces results that depend on CouchDB's JSON formatting and rich queries, and skips a changed query", async () => {
    const path = changed(['stub.getQueryResult(query)', `stub.getQueryResult(query.replace('Nobody', 'Ann'))`]);
    const couchDb = vectorPath('replay', 'couchdb.blockfile.gz');
    const { results, others } = await resultsOf(ftl('assets', '--blocks', couchDb, '--path', path, '--json'));
    expect([results.length, others]).toEqual([15, ['7 Query rich_query']]);
  });

  it('skips transactions that read state from before the first block or from a gap, or call a chaincode that was not given', async () => {
    const blocks = join(folder.path, 'later');
    mkdirSync(blocks);
    for await (const { block } of ledgerBlocks(LEDGER)) {
      if (block.number >= 18 && block.number <= 48 && block.number !== 43) {
        writeFileSync(join(blocks, `${block.number}.block`), block.bytes);
      }
    }
    const { status, others } = await resultsOf(ftl('assets', '--blocks', blocks, '--path', CHAINCODE, '--json'));
    expect(others).toEqual([
      '18 History missing_state',
      '31 GetPolicy missing_state',
      '34 Transfer missing_state',
      '37 Call other_chaincode',
      '39 Transfer missing_state',
      '40 Transfer missing_state',
      '44 Sum missing_state',
      '46 Sum missing_state',
    ]);
    expect(status).toBe(0);
  });
});

describe('ftl replay with changed code', () => {
  it('detects in-memory state with --twice, even though the first run matches the block', async () => {
    const path = changed(['Size: 5', 'Size: (globalThis.size = (globalThis.size ?? 4) + 1)']);
    const { stdout } = await onLedger('--path', path, '--tx', idIn(9), '--twice');
    expect(stdout).toContain('`Size` is not deterministic in a write  a1: 5 → 6');
  });

  it('finds each change in exactly the affected calls, and groups them by function and field', async () => {
    const path = changed(
      LOWER_CASE,
      ['Size: 5', "Size: id === 'a2' ? 7 : 5"],
      ['await readAsset(stub, id);\n    await stub.deleteState(id);', 'await stub.deleteState(id);'],
      ["'MEMBER'", "'PEER'"],
      // Optional private data in a helper must not hide the new event.
      [
        'const functions = {',
        "const keep = (stub, id) => stub.getTransient().has('value') && stub.putPrivateData('secrets', id, Buffer.from(id));\n$&",
      ],
      ['Tag(stub, tag, id) {', '$& await keep(stub, id);'],
      ["[tag, id]), '1')", "[tag, id]), '1');\n stub.setEvent('Tagged', Buffer.from(id))"],
      ['return total;', "return total + '0';"],
      ['await put(stub, key, stub.getMspID());', "throw new Error('not allowed');"],
    );
    const { status, stdout } = await onLedger('--path', path, '--with', `other=${CHAINCODE}`);
    expect(stdout.split('\n').filter((line) => /^\S.* differs?,/.test(line))).toEqual([
      'Create: 1 of 6 differs, `Size` is now 2 more',
      'CreateWithPolicy: 1 of 1 differs, a key-level policy differs',
      'Delete: 1 of 1 differs, a read is missing',
      'Endorser: 1 of 1 differs, it now fails',
      'Random: 1 of 1 differs, `Luck` differs',
      'SetPolicy: 1 of 1 differs, a key-level policy differs',
      'Sum: 5 of 5 differ, the return value differs',
      "Tag: 3 of 3 differ, the event's name is new",
      'Transfer: 10 of 10 differ, `Owner` is now lower case',
      '49 transactions: 20 same, 24 differ, 5 skipped.',
    ]);
    expect(stdout).toContain(`in a write, as in ${idIn(12).slice(0, 8)}  a1: Dora → dora`);
    expect(status).toBe(1);
  });

  it('fails only the transactions that crash or hang by themselves, and skips one that needs a certain transient value', async () => {
    const path = changed(
      [
        'console.log(`transferring',
        "if (owner === 'Kim') process.exit(3);\n while (owner === 'Quin');\n console.log(`transferring",
      ],
      ['async Delete(stub, id) {', 'async Delete(stub, id) {\n functions.Read = () => process.exit(4);'],
      ["throw new Error('the value is missing');", "throw new Error('denied');"],
      [
        "const value = stub.getTransient().get('value');",
        "const value = String(stub.getTransient().get('value')) === 'passed' ? 'passed' : undefined;",
      ],
    );
    const { results, others } = await resultsOf(onLedger('--path', path, '--timeout', '3', '--json'));
    expect(others).toEqual([
      '37 Call other_chaincode',
      '40 Transfer differs',
      '50 Transfer differs',
      ...ALWAYS_SKIPPED,
      '57 Random differs',
    ]);
    expect(
      results.flatMap(({ differences = [] }) => differences.filter(({ part }) => part === 'failure')),
    ).toMatchObject([{ after: 'assets exited with 3' }, { after: 'assets did not answer within 3 s' }]);
  });
});

describe('ftl replay --tx', () => {
  it("shows each call to the ledger, with the chaincode's output, and with --wait its debug port", async () => {
    const { status, stdout, stderr } = await transfer('--wait');
    expect(stdout.split('\n').filter((line) => !line.startsWith('  |'))).toEqual([
      'Transfer(a1, Dora)',
      `${idIn(12)} in block 12 of mychannel, VALID`,
      '',
      '  GetState a1 → {"ID":"a1","Owner":"Ann","Size":5}',
      '  PutState a1 ← {"ID":"a1","Owner":"dora","Size":5}',
      '  returns Ann',
      '',
      'Differs from the block:',
      '  `Owner` is now lower case in a write  a1: Dora → dora',
      '',
    ]);
    expect(stdout).toContain('  | transferring a1 to Dora\n');
    expect(stdout).not.toMatch(/c-api|\| 0x/);
    expect(stderr).toMatch(/Debugger listening on ws:\/\/127\.0\.0\.1:\d+/);
    expect(status).toBe(1);
  });

  it('names a masked field that differs, and shows its values nowhere', async () => {
    const { stdout, stderr } = await transfer('--contents-mask', 'Owner', '--json');
    expect((JSON.parse(stdout) as ReplayResult).differences).toMatchObject([
      { field: 'Owner', change: 'differs', after: '***' },
    ]);
    expect(stdout + stderr).not.toMatch(/dora|"?Ann\b(?!el)/i);
  });
});

describe('ftl replay with masks', () => {
  it('masks a copy of a masked value that the transaction only read, and warns of a mask that matches nothing', async () => {
    const path = changed(
      ['{ ...asset, Owner: owner }', '{ ...asset, Owner: owner, Log: `from ${asset.Owner}` }'],
      ['return asset.Owner;', ''],
    );
    const { stdout, stderr } = await onLedger('--path', path, '--contents-mask', 'Owner,Ownr');
    expect(stderr.match(/The mask \w+ has matched no field/g)).toEqual(['The mask Ownr has matched no field']);
    expect(stdout).toContain('`Log` is new');
    expect(stdout).not.toMatch(/\bAnn\b/);
  });
});

describe('ftl replay --address', () => {
  it('connects to a service with any ID, and skips the remaining transactions after the service crashes', async () => {
    const address = await serve(changed(['await put(stub, key, stub.getMspID());', 'process.exit(1);']));
    const { status, others } = await resultsOf(onLedger('--address', address, '--json'));
    expect(others).toEqual(
      expect.arrayContaining(['37 Call other_chaincode', '56 Endorser differs', '57 Random unreachable']),
    );
    expect(status).toBe(1);
  });
});

it('replays the code of a chaincode package', async () => {
  const file = join(folder.path, 'assets.tar.gz');
  writeFileSync(file, await createPackage({ label: 'assets_1.0', type: 'node', path: CHAINCODE }));
  const { status, results } = await resultsOf(onLedger('--path', file, '--tx', idIn(12), '--json'));
  expect([status, results.map(({ result }) => result)]).toEqual([0, ['same']]);
});

describe('ftl replay that cannot be completed', () => {
  it.each([
    [['assets', '--path', 'nowhere'], /nowhere does not exist/],
    [['assets', '--address', CLOSED], /cannot run chaincode assets: .*127\.0\.0\.1/],
    [['asets', '--path', CHAINCODE], /no transaction of asets\. They have transactions of .*assets, other/],
    [['assets', '--path', CHAINCODE, '--tx', idIn(8)], /called other\. Replay that chaincode/],
    [['assets', '--path', CHAINCODE, '--since', 'lately'], /Must be a time such as/],
  ])('exits with 2 and says why ($1)', async (args, message) => {
    const { status, stdout, stderr } = await ftl(...args, '--blocks', LEDGER);
    expect(stderr).toMatch(message);
    expect([status, stdout]).toEqual([2, '']);
  });

  it('lists the transactions that start with an ambiguous prefix, and runs none', async () => {
    const blocks = join(folder.path, 'ambiguous');
    mkdirSync(blocks);
    const twin = idIn(12).slice(0, 8) + idIn(43).slice(8);
    const renamed = (envelope: Uint8Array) => changedHeader(envelope, (header) => header.setTxId(twin));
    for await (const { block } of ledgerBlocks(LEDGER)) {
      if (block.number <= 43) {
        const bytes = block.number < 43 ? block.bytes : changedBlock(block.bytes, { data: (all) => all.map(renamed) });
        writeFileSync(join(blocks, `${block.number}.block`), bytes);
      }
    }
    const replay = (txId: string) => ftl('assets', '--blocks', blocks, '--path', CHAINCODE, '--json', '--tx', txId);
    const { status, stdout, stderr } = await replay(twin.slice(0, 8));
    expect(stderr).toMatch(new RegExp(`matches 2 transactions.*${idIn(12)} \\(block 12 .*${twin} \\(block 43 `));
    expect([status, stdout]).toEqual([2, '']);
    expect((await resultsOf(replay(twin.slice(0, 12)))).results).toMatchObject([{ txId: twin }]);
  });

  it('ends its chaincode and removes the build when it is interrupted', async () => {
    const temporary = join(folder.path, 'temporary');
    mkdirSync(temporary);
    const path = changed(['console.log(`transferring', 'for (;;);\n console.log(`transferring']);
    const child = spawnFtl(['replay', 'assets', '--blocks', LEDGER, '--path', path, '--json'], {
      environment: { ...environment, TMPDIR: temporary },
    });
    const ended = finished(child);
    await once(child.stdout!, 'data');
    child.kill('SIGINT');
    expect(await ended).toMatchObject({ status: 130, stderr: expect.stringContaining('the replay is incomplete') });
    expect(readdirSync(temporary)).toEqual([]);
  });
});
