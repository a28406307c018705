import { copyFileSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { block, writes } from '#store/conformance/keyBlocks.ts';
import { expectProblem } from '#test/kit/server/answers.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { callsOf } from '#test/kit/server/everyCall.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { COMPLETE, sampleRecords } from '#test/kit/server/sampleRecords.ts';
import { MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { OPERATIONS } from '../operations.ts';
import type { EvidenceExport } from '../evidence/evidenceExport.ts';
import { AccountsFile } from './accountsFile.ts';
import { AuditTrail } from './auditTrail.ts';

const folder = temporaryFolder();
const file = join(folder.path, 'accounts.db');
const EVIDENCE = `/api/v1/evidence.zip?txId=${COMPLETE}`;
/** Every operation that does not answer in JSON is an export, unless it is listed here. */
const NOT_EXPORTS = new Set(['docs', 'live', 'metrics']);
/** Values that the sample records have, for the parameters that an export requires. The others come from its example. */
const REQUIRED = { chaincode: 'app', key: 'ben', account: 'ben' };
/** The exports that need other values. */
const ADDRESSES: Readonly<Record<string, string>> = {
  exportEvidence: EVIDENCE,
  exportKeyHistory: '/api/v1/keys/history.csv?chaincode=basic&key=car',
  exportQuery: '/api/v1/query.csv?question={"from":{"chaincode":"app","of":"events","name":"Transfer"}}',
};

const EXPORTS = [
  ...OPERATIONS.filter(({ kind, id }) => kind === 'raw' && !NOT_EXPORTS.has(id)).map(
    (operation) => ADDRESSES[operation.id] ?? callsOf(operation, { known: REQUIRED })[0]!.path,
  ),
  `/api/v1/traces/${COMPLETE}?records=true`,
];

let server: TestServer;
let ann: BrowserSession;
/** Evidence files stop after their first bytes until this resolves. */
let mayFinish = Promise.resolve();

const evidence: EvidenceExport = {
  async write(_request, output) {
    const stream = output();
    stream.write('PK');
    await mayFinish;
    stream.end();
  },
  missingBlocks: () => Promise.resolve([]),
};

beforeAll(async () => {
  const token = new MadeLedger();
  server = await testServer({ access: { file, signIn: 'required', busyTimeoutMs: 10 }, evidence }, [
    ...sampleRecords(),
    ...block(1, [{ id: 'first-car', sets: [writes('car')] }], 'cars'),
    ...token.next(token.pay('0x0', 'ben', 5n)),
  ]);
  ann = new BrowserSession(server.url);
  const code = server.firstAccountUrl?.split('=')[1];
  await ann.send('POST', 'first-account', { code, name: 'ann', password: 'kiwi garden lamp' });
  const rights = { role: 'administrator', organizations: null, channels: null, networks: null, contents: true };
  await ann.send('PUT', 'accounts/ann', { ...rights, isDisabled: false });
  await ann.send('POST', 'session', { name: 'ann', password: 'kiwi garden lamp' });
});
afterAll(async () => {
  await server.stop();
  folder.remove();
});

/** As another process would read them. */
async function exportsIn(path: string): Promise<(string | null)[]> {
  const accounts = new AccountsFile(path);
  const entries = await new AuditTrail(accounts).list({ actions: ['export'], limit: 1000 });
  accounts.close();
  return entries.map(({ subject }) => subject);
}

it.each(EXPORTS)('records the export %s once', async (path) => {
  const before = await exportsIn(file);
  const response = await ann.get(path);
  await response.arrayBuffer();
  expect(response.status).toBe(200);
  expect(await exportsIn(file)).toEqual([`GET ${path.split('?')[0]}`, ...before]);
});

it('writes the audit entry of an export before the download completes', async () => {
  const { promise, resolve } = Promise.withResolvers<void>();
  mayFinish = promise;
  const before = await exportsIn(file);
  const response = await ann.get(EVIDENCE);
  const copy = join(folder.path, 'at-the-kill.db');
  copyFileSync(file, copy);
  resolve();
  await response.arrayBuffer();
  expect(await exportsIn(copy)).toEqual(['GET /api/v1/evidence.zip', ...before]);
});

it('records no export for a request that is rejected or only reads', async () => {
  const before = await exportsIn(file);
  await expectProblem(await ann.get('traces.csv?state=nonsense'), 400, 'invalid_request');
  expect((await ann.get(`traces/${COMPLETE}`)).status).toBe(200);
  expect(await exportsIn(file)).toEqual(before);
});

function replaceFile(bytes: Buffer): void {
  writeFileSync(`${file}.new`, bytes);
  renameSync(`${file}.new`, file);
}

/** File permissions do not restrict root, so set an unknown write version, which makes SQLite treat the file as read-only. */
function makeReadOnly(): () => void {
  const bytes = readFileSync(file);
  replaceFile(Buffer.from(bytes).fill(3, 18, 19));
  // The file is rewritten in place, as with a change of permissions.
  return () => writeFileSync(file, bytes);
}

function lock(mode: 'IMMEDIATE' | 'EXCLUSIVE'): () => void {
  const other = new DatabaseSync(file);
  other.exec(`BEGIN ${mode}`);
  return () => other.close();
}

function moveAway(): () => void {
  renameSync(file, `${file}.moved`);
  return () => renameSync(`${file}.moved`, file);
}

describe.each([
  ['read-only', makeReadOnly, 'the accounts file is read-only'],
  ['locked by a writer', () => lock('IMMEDIATE'), 'another process has locked the accounts file'],
  ['moved away', moveAway, 'the accounts file was moved, deleted or emptied'],
])('an accounts file that is %s', (_name, disturb, reason) => {
  it('refuses every export, fails the health check, and recovers without a restart', async () => {
    const before = await exportsIn(file);
    const repair = disturb();
    try {
      for (const path of EXPORTS) {
        const response = await ann.get(path);
        expect([path, response.headers.get('content-disposition')]).toEqual([path, null]);
        await expectProblem(response, 503, 'audit_trail_unavailable');
      }
      expect((await ann.get('traces')).status).toBe(200);
      expect((await server.get('/healthz')).status).toBe(503);
      expect(await (await ann.get('/healthz')).json()).toMatchObject({
        failed_checks: [{ component: 'audit-trail', reason: `${reason}, so sign-ins and exports are refused` }],
      });
    } finally {
      repair();
    }
    expect((await server.get('/healthz')).status).toBe(200);
    expect((await ann.get('register.csv')).status).toBe(200);
    expect(await exportsIn(file)).toEqual(['GET /api/v1/register.csv', ...before]);
  });
});

it('refuses exports and still answers the health check while the accounts file cannot even be read', async () => {
  const unlock = lock('EXCLUSIVE');
  try {
    expect((await ann.get('traces.csv')).status).toBe(503);
    const health = await ann.get('/healthz');
    expect([health.status, await health.json()]).toMatchObject([503, { status: 'Service Unavailable' }]);
  } finally {
    unlock();
  }
});

it('fails the health check from the start if the accounts file is read-only', async () => {
  const repair = makeReadOnly();
  const other = await testServer({ access: { file } }, []);
  const { status } = await other.get('/healthz');
  await other.stop();
  repair();
  expect(status).toBe(503);
  expect(other.log).toContainEqual(expect.objectContaining({ msg: expect.stringContaining('exports are refused') }));
});

it('fails the health check while the accounts file is emptied, leaves it empty, and recovers with a backup', async () => {
  const backup = readFileSync(file);
  writeFileSync(file, '');
  try {
    expect((await server.get('/healthz')).status).toBe(503);
    await expectProblem(await ann.get('traces'), 401, 'unauthenticated');
    expect((await server.get('/healthz')).status).toBe(503);
    expect(statSync(file).size).toBe(0);
  } finally {
    writeFileSync(file, backup);
  }
  expect((await server.get('/healthz')).status).toBe(200);
  expect((await ann.get('traces')).status).toBe(200);
});
