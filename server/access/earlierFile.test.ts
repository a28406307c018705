import { readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { gunzipSync } from 'node:zlib';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { Accounts } from './accounts.ts';
import { AccountsFile } from './accountsFile.ts';
import { AuditTrail } from './auditTrail.ts';
import { Sessions } from './sessions.ts';
import { Tokens } from './tokens.ts';

const BYTES = gunzipSync(readFileSync(vectorPath('stores/accounts-1.db.gz')));
/** The secrets of that file, and a time at which they are valid. */
const TOKEN = 'ftl_UqYmne5szwKpbjTiU8J-99nqA4E2wvLdaLQSD2cOkeE';
const SESSIONS = ['rJ-EMSSYWviUYGGLzno5RT7-3cBbxDrLfVST2MwBGk0', 'Lk-lZ9e2v-UfA318SuGc-QP0h8CdcLAzhHPbkX1GyS8'];
const now = () => Date.UTC(2026, 4, 1, 12);
const ACTOR = { by: 'root', via: 'command_line', client: null };
/** Stores keep the IDs of accounts, so every release must derive the same ones. */
const identified = (name: string, accountId: string) => ({ name, accountId, hadNameAt: expect.any(Function) });
const ANN = identified('ann', '3ceb6e48ffbf5b53ba8672786174adc2');

const folder = temporaryFolder();
afterAll(folder.remove);

function open(name: string, bytes?: Buffer): AccountsFile {
  const file = new AccountsFile(join(folder.path, name));
  if (bytes !== undefined) {
    writeFileSync(file.path, bytes);
  }
  onTestFinished(() => file.close());
  return file;
}

it.each([
  ['writable', BYTES],
  // File permissions do not restrict root, so set an unknown write version, which makes SQLite treat the file as read-only.
  ['read-only', Buffer.from(BYTES).fill(3, 18, 19)],
])('reads all of a %s accounts file of format 1, and gives nobody the right to see contents', async (name, bytes) => {
  const file = open(name, bytes);
  const accounts = new Accounts(file, now);
  expect(accounts.list()).toMatchObject([
    { name: 'ann', role: 'administrator', organizations: null, contents: false, tokens: 1 },
    { name: 'ben', role: 'operator', organizations: ['Org1MSP'], contents: false, sessions: 1 },
  ]);
  expect(await accounts.verifyPassword('ben', 'seven quiet otters')).toMatchObject({ id: 2 });
  const signedIn = [new Tokens(file, now).find(TOKEN), ...SESSIONS.map((one) => new Sessions(file, now).find(one))];
  expect(signedIn.map((one) => one?.principal)).toEqual([
    { ...ANN, role: 'administrator' },
    {
      ...identified('ben', '6f16cb6e4b0b3f67a2f87ec660a040b9'),
      role: 'operator',
      visibility: { organizations: ['Org1MSP'], channels: null },
    },
    { ...identified('eve (company)', '860419dfc1bd6549fc0c3a4ebb2ead15'), role: 'reader' },
  ]);
  expect(await new AuditTrail(file).check()).toMatchObject({ entries: 5, brokenAt: null });
  expect(file.probe() === null).toBe(name === 'writable');
});

it('follows later changes of an older accounts file that it reads through a copy', () => {
  const file = open('changed', Buffer.from(BYTES).fill(3, 18, 19));
  expect(new Tokens(file, now).find(TOKEN)).not.toBeNull();
  const revoked = open('revoked', BYTES);
  revoked.write((db) => db.run('DELETE FROM token'));
  writeFileSync(file.path, readFileSync(revoked.path));
  utimesSync(file.path, 1, 1);
  expect(new Tokens(file, now).find(TOKEN)).toBeNull();
});

it('backs up a read-only accounts file of format 1', () => {
  open('source', Buffer.from(BYTES).fill(3, 18, 19)).backUp(join(folder.path, 'backup'));
  expect(new Accounts(open('backup'), now).list()).toHaveLength(2);
});

it('keeps the format of a file that is only read or backed up, so that an older FTL can still open it', () => {
  const formatOf = (name: string) => {
    using db = new DatabaseSync(join(folder.path, name));
    return db.prepare('PRAGMA user_version').get()?.['user_version'];
  };
  const file = open('kept', BYTES);
  expect(new Accounts(file, now).list()).toHaveLength(2);
  file.backUp(join(folder.path, 'kept backup'));
  expect([formatOf('kept'), formatOf('kept backup')]).toEqual([1, 1]);
  expect([file.probe(), formatOf('kept')]).toEqual([null, 3]);
});

it.each(['', 'raw_logs'])('converts an accounts file of format 2 that already has the extra right "%s"', (right) => {
  const file = open(`format 2 ${right}`, BYTES);
  {
    using earlier = new DatabaseSync(file.path);
    for (const column of ['contents', right].filter(Boolean)) {
      earlier.exec(`ALTER TABLE account ADD COLUMN ${column} INTEGER NOT NULL DEFAULT 1;
        ALTER TABLE token ADD COLUMN ${column} INTEGER NOT NULL DEFAULT 1; PRAGMA user_version = 2`);
    }
  }
  expect(file.probe()).toBeNull();
  const rights = 'SELECT contents, raw_logs, user_version FROM account, pragma_user_version';
  expect(file.read((db) => db.get(rights))).toEqual([1, Number(right !== ''), 3]);
});

it('does not give tokens of format 1 the right to see contents when their account gets it', async () => {
  const file = open('given', BYTES);
  const accounts = new Accounts(file, now);
  expect((await accounts.change(ACTOR, 'ann', { ...accounts.get('ann'), contents: true })).contents).toBe(true);
  expect(new Tokens(file, now).find(TOKEN)?.principal).toEqual({ ...ANN, role: 'administrator' });
});

it('opens an upgraded accounts file after an older FTL has reset its format number', async () => {
  const file = open('set back', BYTES);
  const accounts = new Accounts(file, now);
  await accounts.change(ACTOR, 'ben', { ...accounts.get('ben'), contents: true });
  const earlier = new DatabaseSync(file.path);
  earlier.exec('PRAGMA user_version = 1');
  earlier.close();
  expect(new Accounts(open('set back'), now).get('ben').contents).toBe(true);
});
