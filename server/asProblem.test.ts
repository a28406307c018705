import { constants } from 'node:os';
import pino from 'pino';
import { describe, expect, it, onTestFinished } from 'vitest';
import { DatabaseSync } from '#base/sqlite.ts';
import { indexError, StoreError } from '#store/errors.ts';
import { asStoreError } from '#store/sqlite/database/database.ts';
import { expectProblem } from '#test/kit/server/answers.ts';
import { replacing, testServer } from '#test/kit/server/runningServer.ts';
import { AccountsError, clusterError } from './access/accountsError.ts';
import { loggedProblem } from './asProblem.ts';
import { ApiProblem, problemDocument } from './http/problems.ts';
import { copyProblem, restoreProblem } from './longReads/messages.ts';

const PATH = '/secret/ftl.db';
const FULL = { en: /A disk is full.* free some space/, zh: /磁盘已满.*释放空间/ };
const READ_ONLY = { en: /is read-only.* make it writable/, zh: /为只读.*设为可写/ };

/** The error with which SQLite refuses a write after this setting. */
function sqliteError(pragma: string): unknown {
  using db = new DatabaseSync(':memory:');
  try {
    db.exec(`PRAGMA ${pragma}; CREATE TABLE t AS SELECT zeroblob(100000)`);
  } catch (error) {
    return error;
  }
  throw new Error('SQLite has written the table');
}

const systemError = (code: string, errno?: number) =>
  Object.assign(new Error(`${code}: write '${PATH}'`), { code, errno });
const sqliteFull = sqliteError('max_page_count = 2');
const storeFull = asStoreError(sqliteFull, PATH);
const documentOf = (error: unknown) => problemDocument(loggedProblem(error, pino({ level: 'silent' })));

describe.each([
  ['in the main thread', (error: unknown) => error],
  ['in a worker', (error: unknown) => restoreProblem(structuredClone(copyProblem(error)))],
])('a write that fails %s', (_, carry) => {
  it.each([
    ['SQLITE_FULL', sqliteFull, 507, 'disk_not_writable', FULL],
    ['ENOSPC', systemError('ENOSPC'), 507, 'disk_not_writable', FULL],
    ['EDQUOT', systemError('EDQUOT'), 507, 'disk_not_writable', FULL],
    ['EDQUOT without a name', systemError('UNKNOWN', -constants.errno.EDQUOT), 507, 'disk_not_writable', FULL],
    ['ENOSPC as a cause', new Error(PATH, { cause: systemError('ENOSPC') }), 507, 'disk_not_writable', FULL],
    ['EROFS', systemError('EROFS'), 507, 'disk_not_writable', READ_ONLY],
    ['SQLITE_READONLY', sqliteError('query_only = 1'), 507, 'disk_not_writable', READ_ONLY],
    ['a full store', storeFull, 503, 'store_unavailable', FULL],
    ['a read-only store', new StoreError('read_only', PATH), 503, 'store_unavailable', READ_ONLY],
    [
      'a full audit trail',
      new ApiProblem('audit_trail_unavailable', { detail: 'Refused.', cause: new AccountsError(storeFull) }),
      503,
      'audit_trail_unavailable',
      { en: /^Refused\. A disk is full/, zh: FULL.zh },
    ],
  ])('names the cause and the remedy of %s, without a path', (_name, error, status, code, words) => {
    const problem = documentOf(carry(error));
    expect(problem).toMatchObject({ status, code, detail: expect.stringMatching(words.en) });
    expect(problem.translations?.['zh-CN']).toMatch(words.zh);
    expect(JSON.stringify(problem)).not.toContain('secret');
  });
});

it.each([new AccountsError(storeFull), clusterError('disk_full', PATH)])('names the full disk of accounts', (error) => {
  expect(documentOf(error)).toMatchObject({ code: 'accounts_unavailable', detail: expect.stringMatching(FULL.en) });
});

it('blames the disk for no other error, and keeps the remedy for the ledger index', () => {
  const circular = new Error('the key ENOSPC is odd');
  circular.cause = circular;
  expect(documentOf(circular)).toEqual(documentOf(null));
  expect(documentOf(null)).not.toHaveProperty('detail');
  expect(documentOf(indexError('index_too_large', sqliteFull)).detail).toBe(indexError('index_too_large').message);
});

it('answers a request with 507 if the disk is full, and logs the path', async () => {
  const server = await testServer({}, [], replacing({ traces: () => Promise.reject(systemError('ENOSPC')) }));
  onTestFinished(() => server.stop());
  const { detail } = await expectProblem(await server.get('/api/v1/traces'), 507, 'disk_not_writable');
  expect(detail).toMatch(FULL.en);
  expect(JSON.stringify(server.log)).toContain(PATH);
});
