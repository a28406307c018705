import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Inbox } from '#server/inbox/schemas.ts';
import { Incident } from '#server/incidents/schemas.ts';
import { Trace, TraceSummary } from '#trace/trace.ts';
import { BIN, type Finished, finished, runFtl, spawnFtl } from '../kit/processes/ftlProcess.ts';
import { needs, requireProgram } from '#test/kit/setup/needs.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';

const VECTORS = join(import.meta.dirname, '../vectors/fabric-v2.5.9');
const scenario = JSON.parse(readFileSync(join(VECTORS, 'scenario.json'), 'utf8')) as {
  readonly steps: readonly {
    readonly step: string;
    readonly transactions: readonly { readonly txId: string; readonly committedAs: string | null }[];
  }[];
};
const transactions = scenario.steps.flatMap((step) => step.transactions);
const valid = transactions.find((tx) => tx.committedAs === 'VALID');
const notOrdered = scenario.steps.find((step) => step.step === 'warm-up')?.transactions[0];

let folder: string;
let store: string;
let imported: Finished;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-commands-'));
  store = `sqlite:${join(folder, 'new/folder/ftl.db')}`;
  imported = await runFtl(['import', '--store', store, join(VECTORS, 'logs'), join(VECTORS, 'blocks')]);
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('import reports the number of new records and traces', () => {
  expect(imported).toMatchObject({ status: 0, stderr: '' });
  expect(imported.stdout).toMatch(/ new records, 0 already known; \d+ traces/);
});

test('collect exits at the end of standard input', async () => {
  const done = await runFtl(['collect', '--logs', '-', '--store', `sqlite:${join(folder, 'stdin.db')}`]);
  expect(done).toMatchObject({ status: 0, stderr: '' });
});

test('collect reports a pattern without files and keeps running', async () => {
  const logs = join(folder, 'nowhere', '*.log');
  const ftl = spawnFtl(['collect', '--logs', logs, '--store', `sqlite:${join(folder, 'nowhere.db')}`]);
  const result = finished(ftl);
  await once(ftl.stderr!, 'data');
  ftl.kill('SIGINT');
  const text = `No files at ${logs} yet: the folder ${join(folder, 'nowhere')} does not exist.`;
  expect(await result).toMatchObject({
    status: 0,
    stdout: expect.stringContaining(text),
    stderr: expect.stringContaining(text),
  });
});

test('importing again adds nothing', async () => {
  const again = await runFtl(['import', '--store', store, join(VECTORS, 'blocks'), join(VECTORS, 'logs')]);
  expect(again.stdout).toMatch(/: 0 new records, [1-9]\d* already known/);
});

test('trace --json prints the trace for a full ID and for eight characters of it', async () => {
  const id = valid?.txId ?? '';
  const full = await runFtl(['trace', '--store', store, id, '--json']);
  expect(full.status).toBe(0);
  const trace = Trace.parse(JSON.parse(full.stdout));
  expect(trace).toMatchObject({ txId: id, code: 'VALID', channel: 'mychannel', chaincode: 'basic' });
  const short = await runFtl(['trace', id.slice(0, 8), '--json', '--store', store]);
  expect(JSON.parse(short.stdout)).toEqual(JSON.parse(full.stdout));
});

test('trace finds a transaction by its full ID when the logs have only a shortened one', async () => {
  const id = notOrdered?.txId ?? '';
  const { status, stdout } = await runFtl(['trace', '--store', store, id, '--json']);
  expect(status).toBe(0);
  const trace = Trace.parse(JSON.parse(stdout));
  expect(trace).toMatchObject({ txId: id, txIdPrefix: id.slice(0, 8), code: null, block: null });
  expect(trace.findings.map((finding) => finding.code)).toContain('outcome_unknown');
});

test('trace prints the validation code and the committing peers as text', async () => {
  const { status, stdout } = await runFtl(['trace', '--store', store, valid?.txId ?? '']);
  expect(status).toBe(0);
  expect(stdout).toContain('VALID');
  expect(stdout).toContain('peer0.org1.example.com');
  expect(stdout).toMatch(/committed {2}peer1\.org2\.example\.com {2}VALID/);
});

test('trace explains an unknown ID, a short ID and a missing store', async () => {
  const unknown = await runFtl(['trace', 'f'.repeat(64), '--store', store]);
  expect([unknown.status, unknown.stderr]).toEqual([1, expect.stringContaining('not found in the store')]);
  const short = await runFtl(['trace', 'abc', '--store', store]);
  expect([short.status, short.stderr]).toEqual([1, expect.stringContaining('too short')]);
  const missing = await runFtl(['trace', 'f'.repeat(64), '--store', `sqlite:${join(folder, 'none.db')}`]);
  expect([missing.status, missing.stderr]).toEqual([1, expect.stringContaining('none.db')]);
  expect(missing.stderr).not.toContain('    at ');
  const scheme = await runFtl(['traces', '--store', 'mongodb://x']);
  expect([scheme.status, scheme.stderr]).toEqual([1, expect.stringContaining('sqlite:')]);
});

test('import and doctor print their results as JSON with --json', async () => {
  const again = await runFtl(['import', '--json', '--store', store, join(VECTORS, 'blocks')]);
  expect(JSON.parse(again.stdout)).toMatchObject({ added: 0, blocks: 18, errors: [], store });
  const nothing = await runFtl(['import', '--json', '--store', store, import.meta.filename]);
  expect(nothing.status).toBe(1);
  expect(JSON.parse(nothing.stdout)).toMatchObject({ added: 0, reports: [{ isRead: false }] });
  const doctor = await runFtl(['doctor', '--json', '--store', store, '--port', '0']);
  expect(doctor.status).toBe(0);
  const { ok, checks } = JSON.parse(doctor.stdout) as { ok: boolean; checks: { verdict: string; text: string }[] };
  expect(ok).toBe(true);
  expect(checks).toContainEqual({ verdict: 'ok', text: `Node ${process.version}` });
});

test('status, doctor and the end of import give the same verdict', async () => {
  const [status, doctor] = await Promise.all([
    runFtl(['status', '--store', store]),
    runFtl(['doctor', '--store', store, '--port', '0']),
  ]);
  expect(status).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^✔ No open incident at the end of the logs/),
  });
  expect(doctor.stdout.slice(0, status.stdout.length)).toBe(status.stdout);
  expect(imported.stdout.slice(-status.stdout.length)).toBe(status.stdout);
});

const BROKEN = join(import.meta.dirname, '../vectors/broken-networks');

test('status of files exits with 1 for an open incident and with 2 for an error, and writes no file', async () => {
  const cwd = mkdtempSync(join(folder, 'status-'));
  const logs = ['orderer1', 'orderer3'].map((name) => join(BROKEN, `raft-log-lost/${name}.harbour.example.log`));
  const [open, absent, noStore] = await Promise.all([
    runFtl(['status', '--json', ...logs], { cwd }),
    runFtl(['status', 'absent.log'], { cwd }),
    runFtl(['status'], { cwd }),
  ]);
  expect([open.status, absent.status, noStore.status]).toEqual([1, 2, 2]);
  expect(JSON.parse(open.stdout)).toMatchObject({ state: 'incident', read: { nodes: 2, hasTransactions: false } });
  expect(readdirSync(cwd)).toEqual([]);
});

test('inbox, incidents, traces --incident and trace refer to the same incident and transactions', async () => {
  const own = ['--store', `sqlite:${join(folder, 'incidents.db')}`];
  await runFtl(['import', '--quiet', ...own, join(BROKEN, 'bft-quorum-missed')]);
  const linesOf = async (...args: string[]) => (await runFtl([...args, '--json', ...own])).stdout.trimEnd().split('\n');
  const [line = ''] = await linesOf('incidents', '--kind', 'quorum_lost');
  const { id, transactions: counts } = Incident.parse(JSON.parse(line));
  const affected = await linesOf('traces', '--incident', id);
  expect(affected).toHaveLength(Object.values(counts).reduce((sum, count) => sum + count));
  const { txId } = JSON.parse(affected[0] ?? '') as { txId: string };
  expect((await runFtl(['trace', txId, ...own])).stdout).toContain(`ftl incidents ${id}`);
  expect((await runFtl(['incidents', id, ...own])).stdout).toContain('Evidence (UTC):');
  expect((await runFtl(['inbox', ...own])).stdout).toMatch(new RegExp(`^(needed|over) +\\w+ +${id} `, 'm'));
  const [inbox = ''] = await linesOf('inbox', '--view', 'alerts');
  expect(Inbox.parse(JSON.parse(inbox)).items.map((item) => item.incident?.id)).toContain(id);
});

test('store backup and store copy report what they copied with --json', async () => {
  const [backup, copy] = [join(folder, 'backup.db'), `sqlite:${join(folder, 'copy.db')}`];
  const made = await runFtl(['store', 'backup', '--json', '--store', store, backup]);
  const from = store.slice('sqlite:'.length);
  expect(JSON.parse(made.stdout)).toEqual({
    from,
    to: backup,
    bytes: statSync(backup).size,
    files: [from, `${from}.lines`],
    notes: [],
  });
  const copied = await runFtl(['store', 'copy', '--json', '--from', `sqlite:${backup}`, '--to', copy]);
  expect(copied).toMatchObject({ status: 0, stderr: '' });
  const { added, records, known, others } = JSON.parse(copied.stdout) as Record<string, number>;
  expect({ records, known, others }).toEqual({ records: added, known: 0, others: 0 });
});

test('traces --json prints one summary a line, every ordered transaction among them', async () => {
  const { status, stdout } = await runFtl(['traces', '--store', store, '--json']);
  expect(status).toBe(0);
  const summaries = stdout
    .trimEnd()
    .split('\n')
    .map((line) => TraceSummary.parse(JSON.parse(line)));
  const codes = new Map(summaries.map((summary) => [summary.txId, summary.code]));
  const ordered = transactions.filter((tx) => tx.committedAs !== null);
  // A transaction that was ordered twice has the outcome of its first copy.
  expect(ordered.map(({ txId }) => codes.get(txId))).toEqual(ordered.map(({ committedAs }) => committedAs));
  const conflicts = await runFtl(['traces', '--store', store, '--json', '--code', 'MVCC_READ_CONFLICT']);
  expect(conflicts.stdout.trimEnd().split('\n')).toHaveLength(4);
});

test('import reports unreadable files and imports the others', async () => {
  const [torn, text, block] = [join(folder, 'torn.log.gz'), join(folder, 'notes.txt'), 'blocks/mychannel_0.pb'];
  writeFileSync(torn, readFileSync(join(VECTORS, block)).subarray(0, 40));
  writeFileSync(text, 'hello\n');
  const rest = `sqlite:${join(folder, 'rest.db')}`;
  const absent = await runFtl(['import', '--store', rest, join(folder, 'absent.log'), text]);
  expect([absent.status, absent.stderr]).toEqual([1, expect.stringContaining('absent.log: no such file')]);
  const { status, stderr } = await runFtl(['import', '--store', rest, torn, text, join(VECTORS, block)]);
  expect(status).toBe(1);
  expect(stderr).toContain(`${torn}: common.Block: unexpected end of data`);
  expect(stderr).toContain(`${text}: 1 line, none about transactions`);
  const { stdout } = await runFtl(['traces', '--store', rest, '--json']);
  expect(JSON.parse(stdout)).toMatchObject({ type: 'CONFIG', code: 'VALID', block: { number: 0 } });
});

test('start serves the page and the API, and SIGTERM ends it', async () => {
  const ftl = spawnServing(['start', '--store', store]);
  const url = await ftl.url;
  const page = await fetch(url);
  expect([page.status, page.headers.get('content-type')]).toEqual([200, expect.stringContaining('text/html')]);
  const trace = await fetch(`${url}/api/v1/traces/${valid?.txId}`);
  expect(Trace.parse(await trace.json()).code).toBe('VALID');
  const { status, stderr } = await ftl.end();
  expect([status, stderr]).toEqual([0, '']);
});

test('start suggests --port when the port is in use', async () => {
  const server = createServer();
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  const { port } = server.address() as { port: number };
  const { status, stderr } = await runFtl(['start', '--store', store, '--port', String(port), '--no-open']);
  server.close();
  expect(status).toBe(1);
  expect(stderr).toContain('--port');
  expect(stderr).not.toContain('    at ');
});

test('logs plain text to a terminal, and JSON elsewhere', needs('linux'), async () => {
  const environment = { FABRIC_CFG_PATH: folder };
  const { stderr } = await runFtl(['peer', 'node', 'start'], { environment });
  expect(JSON.parse(stderr.split('\n', 1)[0] ?? '')).toMatchObject({
    level: 40,
    msg: expect.stringMatching(/^core\.yaml not found in /),
  });
  const command = `'${process.execPath}' '${BIN}' peer node start`;
  const terminal = spawn(requireProgram('script'), ['-qec', command, '/dev/null'], {
    env: { ...process.env, ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const { stdout } = await finished(terminal);
  expect(stripVTControlCharacters(stdout)).toMatch(/^\r?\d\d:\d\d:\d\dZ warn {2}core\.yaml not found in /);
  expect(stdout).not.toContain('{"level"');
});

test('doctor names the node of a log, and suggests a logging specification', async () => {
  const { stdout, status } = await runFtl([
    'doctor',
    '--store',
    store,
    '--port',
    '0',
    '--logs',
    join(VECTORS, 'logs/peer0.org1.log*'),
  ]);
  expect(stdout).toContain('peer0.org1.example.com');
  expect(status).toBe(0);
  const spec = await runFtl(['doctor', '--logging-spec']);
  expect(spec.stdout).toContain('FABRIC_LOGGING_SPEC');
});

const CASES = join(import.meta.dirname, '../vectors/field-cases');

test('doctor reports unsupported files and files passed to the wrong option', async () => {
  const options = ['doctor', '--store', store, '--port', '0'];
  const block = join(CASES, 'blocks/genesis.block');
  const log = join(CASES, 'control/peer0-nord.log');
  const { stdout, status } = await runFtl([...options, '--logs', join(CASES, 'vscode-fabric-1.4'), '--logs', block]);
  expect(status).toBe(1);
  expect(stdout).toMatch(/^✖ .*plain-1\.4\.log: a log of Fabric 1\.4/m);
  expect(stdout).toMatch(/^✖ .*genesis\.block: block 0 of cargo.*This is not a log file\. Pass it with --blocks/m);
  expect((await runFtl([...options, '--blocks', log])).stdout).toMatch(
    /^✖ .*This is not a block file\. Pass it with --logs/m,
  );
  // A folder of logs may also contain files of any other type.
  const mixed = await runFtl([...options, '--logs', join(CASES, 'archives/logs.zip')]);
  expect(mixed).toMatchObject({ status: 0 });
  expect(mixed.stdout).toMatch(/^• .*crypto-config\.yaml: a crypto-config\.yaml/m);
});

test('does not call a text in a regional encoding binary data', async () => {
  const file = join(folder, 'windows-1251.yaml');
  writeFileSync(file, Buffer.from(`title: ${'\xcf\xeb\xe0\xf2\xe5\xe6\xe8 '.repeat(9)}\n`, 'latin1'));
  expect((await runFtl(['traces', '--config', file])).stderr).toMatch(/not valid UTF-8\. Save the file as UTF-8\n$/);
});

test('names the type of a file that was passed to the wrong option', async () => {
  const profile = join(CASES, 'files-given-in-the-wrong-place/connection-nordfracht.json');
  const log = join(CASES, 'control/peer0-nord.log');
  const nodes = await runFtl(['import', '--store', store, '--nodes', profile, log]);
  expect(nodes).toMatchObject({ status: 1, stdout: '' });
  expect(nodes.stderr).toMatch(/must contain a list of nodes.* The file is a connection profile\.\n$/);
  expect((await runFtl(['traces', '--config', log])).stderr).toMatch(/The file is a log: pass it with --logs\.\n$/);
});

test('import reports the type of each file, and fails if none could be read', async () => {
  const target = ['import', '--store', `sqlite:${join(folder, 'kinds.db')}`];
  const profile = join(CASES, 'files-given-in-the-wrong-place/connection-nordfracht.json');
  const nothing = await runFtl([...target, profile]);
  expect(nothing).toMatchObject({ status: 1 });
  expect(nothing.stderr).toMatch(/connection-nordfracht\.json: a connection profile.*\nNo file could be read\.\n$/);
  const some = await runFtl([...target, profile, join(CASES, 'control')]);
  expect(some).toMatchObject({ status: 0, stderr: nothing.stderr.replace('No file could be read.\n', '') });
  expect(some.stdout).toMatch(/^✔ peer0-nord\.log +peer0-nord\S* +\d+ +info /m);
  const verbose = await runFtl([...target, '--verbose', join(CASES, 'control')]);
  expect(verbose.stdout).toMatch(/^✔ .*peer0-nord\.log: written by peer0-nord/m);
});

test.each([
  [[]],
  [['start']],
  [['collect']],
  [['serve']],
  [['trace']],
  [['traces']],
  [['import']],
  [['doctor']],
  [['status']],
  [['inbox']],
  [['incidents']],
  [['fabcoin']],
  [['identity']],
])('ftl %s --help has examples', async (command) => {
  const { status, stdout } = await runFtl([...command, '--help']);
  expect(status).toBe(0);
  expect(stdout).toMatch(/Usage: ftl/);
  expect(stdout).toMatch(/Examples?:|To get started/);
});
