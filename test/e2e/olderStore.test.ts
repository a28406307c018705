import { hash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, onTestFinished, test } from 'vitest';
import { BIN, type Finished, runFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { callTool, mcpClient } from '#test/kit/server/mcpClient.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { unpackStore } from '#test/kit/trace/olderStore.ts';
import { commandsWithOption } from '#test/unit/docs/ftlCommands.ts';

const FULL_ID = '16baba19d6e615b883886baafadb5f23c519da05aec83e65452fd40fbabc9012';
const TX_ID = FULL_ID.slice(0, 12);
const BLOCKS = vectorPath('fabric-v2.5.9/blocks');
const STORE = 'sqlite:ftl-data/ftl.db';

/** The arguments of each command that only reads, and a part of its output. */
const READERS: Readonly<Record<string, readonly [args: readonly string[], answer: string]>> = {
  status: [['--json'], '"state"'],
  inbox: [[], 'froze'],
  incidents: [[], 'froze'],
  'silence list': [[], 'No active'],
  dashboard: [['--month', '2026-11'], 'Worth a look'],
  report: [['--month', '2026-11', '--json'], '"period"'],
  trace: [[TX_ID], 'TransferAsset'],
  traces: [['state:valid'], TX_ID],
  key: [['basic', 'mwpq7013-3'], '3 versions'],
  case: [['mwpq7013-3'], 'No step was found'],
  events: [[], 'the contents of some transactions are missing'],
  state: [[], 'No arguments and values are stored'],
  tables: [[], '--contents NAME'],
  query: [['{"from":{"chaincode":"basic","of":"calls","name":"TransferAsset"}}'], '--contents basic'],
  'assets list': [[], '--contents NAME'],
  'assets transfers': [['basic'], '--contents basic'],
  'assets holders': [['basic'], '--contents basic'],
  'assets statement': [['basic', 'Tom'], '--contents basic'],
  'assets follow': [['basic', 'Tom'], '--contents basic'],
  'assets patterns': [['basic'], '--contents basic'],
  'assets reconcile': [['basic'], '--contents basic'],
  purges: [[], 'No purges'],
  settings: [[], 'release'],
  explain: [[`transaction ${FULL_ID} failed with MVCC_READ_CONFLICT`], 'older format 8'],
  mcp: [[], 'older format 8'],
  preflight: [
    ['-C', 'mychannel', '-n', 'basic', '-v', '2.0', '--sequence', '2'],
    'Blocks that an earlier release has read',
  ],
  'evidence export': [[TX_ID, '--blocks', BLOCKS], '.zip'],
  doctor: [['--port', '0'], 'schema 8'],
  'store backup': [['backup.db'], 'backup.db'],
  'store copy': [['--from', STORE, '--to', 'sqlite:copy.db'], 'identical in both stores'],
  'user list': [[], 'ann'],
  'user token list': [[], 'ann'],
  'user backup': [['accounts-backup.db'], 'accounts-backup.db'],
  'audit-trail export': [[], 'ann'],
  'audit-trail verify': [[], 'entries'],
};

const WRITERS: readonly string[] = [
  'start',
  'collect',
  'serve',
  'import',
  'silence add',
  'silence end',
  'user move',
  'store restore',
  ...['add', 'set', 'password', 'sign-out', 'remove', 'token add', 'token revoke'].map((name) => `user ${name}`),
];

/** A working folder with the files of an earlier release in `ftl-data`. */
interface Installation {
  readonly cwd: string;
  readonly storeFile: string;
  readonly environment: Readonly<Record<string, string>>;
  run(...args: readonly string[]): Promise<Finished>;
  /** The hash of each file beside the store, and of each temporary file. */
  files(): Readonly<Record<string, string>>;
}

function olderInstallation(): Installation {
  const { path: cwd, remove } = temporaryFolder();
  onTestFinished(remove);
  const [data, temporary] = [join(cwd, 'ftl-data'), join(cwd, 'temporary')];
  mkdirSync(data);
  mkdirSync(temporary);
  const storeFile = join(data, 'ftl.db');
  unpackStore('sqlite-8', storeFile);
  unpackStore('lines-1', `${storeFile}.lines`);
  unpackStore('sqlite-7-imported', join(data, 'ftl-until-20261101T000000Z.db'));
  unpackStore('accounts-1', join(data, 'accounts.db'));
  const environment = { SQLITE_TMPDIR: temporary };
  const paths = () => [data, temporary].flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  return {
    cwd,
    storeFile,
    environment,
    run: (...args) => runFtl(args, { cwd, environment, input: '' }),
    files: () => Object.fromEntries(paths().map((path) => [path, hash('sha256', readFileSync(path))])),
  };
}

test('lists each command that opens a store or an accounts file as a reader or a writer', () => {
  const commands = new Set(['store copy', ...commandsWithOption('--store'), ...commandsWithOption('--accounts')]);
  expect([...Object.keys(READERS), ...WRITERS].toSorted()).toEqual([...commands].toSorted());
});

test.for(Object.entries(READERS))(
  'ftl %s answers from older files and changes none of them',
  async ([name, reader]) => {
    const [args, answer] = reader;
    const older = olderInstallation();
    const before = older.files();
    // The exit status is not compared, because some commands use it to report the faults of the recorded network.
    const { stdout, stderr } = await older.run(...name.split(' '), ...args);
    expect(stdout + stderr).toContain(answer);
    // An export creates its signing key if there is none, as earlier releases do.
    const { [join(older.cwd, 'ftl-data', 'evidence-key.pem')]: _key, ...after } = older.files();
    expect(after).toEqual(before);
  },
);

test('ftl mcp shows what a running older release writes, and lets a writer convert the store between calls', async () => {
  const older = olderInstallation();
  const { cwd, environment: env } = older;
  const transport = new StdioClientTransport({
    command: process.execPath,
    args: [BIN, 'mcp'],
    cwd,
    env,
    stderr: 'pipe',
  });
  let stderr = '';
  transport.stderr?.on('data', (text: Buffer) => (stderr += text.toString()));
  await using client = await mcpClient(transport, 'auto');
  const listed = async () => (await callTool(client, 'search_traces', { q: 'state:valid' })).text;
  {
    using service = new DatabaseSync(older.storeFile);
    service.exec('PRAGMA user_version');
    expect(await listed()).toContain(TX_ID);
    service.exec('DELETE FROM summary');
    expect(await listed()).not.toContain(TX_ID);
    expect(service.prepare('PRAGMA user_version').get()).toEqual({ user_version: 8 });
  }
  expect(stderr.match(/has the older format 8 and stays unchanged\. FTL reads a temporary copy/g)).toHaveLength(1);
  expect((await older.run('silence', 'add', '--all', '--duration', '1h')).stderr).toContain('Converted');
  expect((await callTool(client, 'get_status')).isError).toBe(false);
});

const converted = (file: string, from: number): RegExp =>
  new RegExp(
    `Converted \\S+${file} from format ${from} to format \\d+\\. Releases of FTL that use format ${from} can no`,
  );

test.for([
  [['import', join(BLOCKS, 'mychannel_1.pb')], converted('ftl.db', 8)],
  [['store', 'copy', '--from', 'sqlite:ftl-data/ftl-until-20261101T000000Z.db', '--to', STORE], converted('ftl.db', 8)],
  [['user', 'sign-out', 'ann'], converted('accounts.db', 1)],
] as const)('a command that writes says what it has converted: %j', async ([args, note]) => {
  const { stderr } = await olderInstallation().run(...args);
  expect(stderr).toMatch(note);
});

test('ftl serve logs each file that it converts', async () => {
  const { cwd } = olderInstallation();
  const ftl = spawnServing(['serve'], { cwd });
  onTestFinished(async () => void (await ftl.end()));
  const body = JSON.stringify({ name: 'ben', password: 'seven quiet otters' });
  const headers = { 'Content-Type': 'application/json' };
  expect((await fetch(`${await ftl.url}/api/v1/session`, { method: 'POST', headers, body })).ok).toBe(true);
  const { stdout, stderr } = await ftl.end();
  expect(stdout + stderr).toMatch(converted('ftl.db', 8));
  expect(stdout + stderr).toMatch(converted('accounts.db', 1));
});
