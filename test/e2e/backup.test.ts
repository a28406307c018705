import {
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { reserveFolder } from '#app/store/folderLock.ts';
import { ownExporter } from '#evidence/exporter.ts';
import { AccountsFile } from '#server/access/accountsFile.ts';
import { ADMINISTRATOR, PASSWORD, READER, ROOT, rulesOn, TOKEN } from '#server/access/accountsStore.compliance.ts';
import { withLinesFile } from '#store/lines/linesFile.ts';
import { openStore } from '#store/openStore.ts';
import { type Finished, runFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { unpackStore } from '#test/kit/trace/olderStore.ts';

const STORES = ['ftl.db', 'ftl-until-20261101T000000Z.db', 'networks/trade/ftl.db'];
const PRIVATE = ['ftl.db.lines', 'evidence-key.pem', 'networks/trade/evidence-key.pem', 'accounts.db'];
const LETTERS = ['dead-letters.ndjson', 'dead-letters.ndjson.1'];

/** A working folder whose data are in `ftl-data`. */
function machine() {
  const { path: cwd, remove } = temporaryFolder();
  const at = (name: string) => join(cwd, 'ftl-data', name);
  const prepared = (name: string) => (mkdirSync(dirname(at(name)), { recursive: true }), at(name));
  const files = () => globSync('**', { cwd: at('') }).filter((name) => statSync(at(name)).isFile());
  return {
    cwd,
    at,
    prepared,
    remove,
    run: (...args: readonly string[]) => runFtl(args, { cwd }),
    contents: () =>
      new Map(files().flatMap((name) => (name.endsWith('.lock') ? [] : [[name, readFileSync(at(name), 'hex')]]))),
  };
}

function newMachine() {
  const made = machine();
  onTestFinished(made.remove);
  return made;
}

async function withAccountsOf<T>(path: string, use: (rules: ReturnType<typeof rulesOn>) => Promise<T> | T): Promise<T> {
  const file = new AccountsFile(path);
  return Promise.try(() => use(rulesOn(file))).finally(() => file.close());
}

async function recordsIn(path: string): Promise<number> {
  const store = await openStore(`sqlite:${path}`, { readOnly: true, mustExist: true });
  const { records } = await store.info();
  await store.close();
  return records;
}

const chunksIn = (path: string) => withLinesFile(path, 'read', (db) => db.all('SELECT * FROM chunk'));

const original = machine();
const backup = join(original.cwd, 'backups/ftl.db');
let made: Finished;
let whileRunning: Finished;
let token: { readonly id: number; readonly token: string };

beforeAll(async () => {
  ['sqlite-10', 'sqlite-7-imported', 'sqlite-8'].forEach((name, n) => unpackStore(name, original.prepared(STORES[n]!)));
  unpackStore('lines-1', original.at('ftl.db.lines'));
  PRIVATE.filter((name) => name.endsWith('.pem')).forEach((name) => ownExporter(original.at(name)));
  LETTERS.forEach((name) => writeFileSync(original.at(name), `{"line":"${name}"}\n`));
  token = await withAccountsOf(original.at('accounts.db'), async ({ accounts, tokens }) => {
    await accounts.add(ROOT, { name: 'ann', password: PASSWORD, ...ADMINISTRATOR });
    await accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...READER });
    return tokens.add(ROOT, 'ann', TOKEN);
  });
  const ftl = spawnServing(['serve'], { cwd: original.cwd });
  try {
    await new BrowserSession(await ftl.url).send('POST', 'session', { name: 'ben', password: PASSWORD });
    made = await original.run('store', 'backup', backup);
    // The folder's lock must also hold if the store is not at its place.
    renameSync(original.at('networks/trade/ftl.db'), join(original.cwd, 'trade.db'));
    whileRunning = await original.run('store', 'restore', '--missing', backup);
    renameSync(join(original.cwd, 'trade.db'), original.at('networks/trade/ftl.db'));
  } finally {
    await ftl.end();
  }
}, 120_000);
afterAll(original.remove);

test('saves the whole folder in one private file while FTL runs, and that file is a store', async () => {
  expect(made).toMatchObject({ status: 0, stderr: '' });
  const named = made.stdout.match(/ftl-data\/\S+/g)?.map((path) => path.slice('ftl-data/'.length));
  expect(named?.toSorted()).toEqual([...STORES, ...PRIVATE, ...LETTERS].toSorted());
  expect([readdirSync(dirname(backup)), statSync(backup).mode & 0o777]).toEqual([['ftl.db'], 0o600]);
  expect(await recordsIn(backup)).toBe(await recordsIn(original.at('ftl.db')));
});

test('refuses to restore while FTL runs, and to start during a restore', async () => {
  expect(whileRunning).toMatchObject({ status: 1, stderr: expect.stringContaining('FTL is running on ftl-data.') });
  const restoring = reserveFolder(original.at(''));
  onTestFinished(() => restoring[Symbol.dispose]());
  const ftl = spawnServing(['serve'], { cwd: original.cwd });
  onTestFinished(async () => void (await ftl.end()));
  await expect(ftl.url).rejects.toThrow('A backup is being restored');
});

test('restores everything on a new machine, ends the sessions, and says what to check', async () => {
  const { at, run, contents } = newMachine();
  const { status, stderr } = await run('store', 'restore', backup);
  expect([status, stderr]).toEqual([0, expect.stringMatching(/sessions were ended.*accounts \(2\).*tokens \(1\)/)]);
  expect([...contents().keys()].toSorted()).toEqual([...STORES, ...PRIVATE, ...LETTERS].toSorted());
  expect(PRIVATE.map((name) => statSync(at(name)).mode & 0o777)).toEqual(PRIVATE.map(() => 0o600));
  for (const name of STORES) {
    expect(await recordsIn(at(name))).toBe(await recordsIn(original.at(name)));
    expect(statSync(at(name)).mode).toBe(statSync(original.at(name)).mode);
  }
  for (const name of [...PRIVATE.filter((one) => one.endsWith('.pem')), ...LETTERS]) {
    expect(readFileSync(at(name), 'utf8')).toBe(readFileSync(original.at(name), 'utf8'));
  }
  expect(chunksIn(at('ftl.db.lines'))).toEqual(chunksIn(original.at('ftl.db.lines')));
  // Others may read the store, so its free space must not have the key.
  expect([backup, at('ftl.db')].map((path) => readFileSync(path).includes('PRIVATE KEY'))).toEqual([true, false]);
  const sessionsIn = (path: string) => withAccountsOf(path, ({ sessions }) => sessions.list(null).length);
  expect([await sessionsIn(original.at('accounts.db')), await sessionsIn(at('accounts.db'))]).toEqual([1, 0]);
  await withAccountsOf(at('accounts.db'), async ({ accounts, trail }) => {
    expect(await accounts.verifyPassword('ben', PASSWORD)).not.toBeNull();
    expect(await trail.check()).toMatchObject({ brokenAt: null });
  });
});

test('replaces a store only on request, loses nothing, and revives no account, token or key', async () => {
  const { at, prepared, run, contents } = newMachine();
  unpackStore('sqlite-9', prepared('ftl.db'));
  copyFileSync(original.at('accounts.db'), at('accounts.db'));
  await withAccountsOf(at('accounts.db'), async ({ accounts, tokens }) => {
    await accounts.remove(ROOT, 'ben');
    await tokens.revoke(ROOT, token.id, null);
  });
  ownExporter(at('evidence-key.pem'));
  const before = contents();
  const refused = await run('store', 'restore', backup);
  expect([refused.status, refused.stderr]).toEqual([1, expect.stringMatching(/already exists.*--replace.*--missing/)]);
  expect(contents()).toEqual(before);
  const { status, stderr } = await run('store', 'restore', '--replace', backup);
  expect([status, stderr]).toEqual([0, expect.stringMatching(/not the backup's key.*\n.*Kept the present accounts/)]);
  const aside = /are in ftl-data\/(\S+)\./.exec(stderr)?.[1];
  const after = contents();
  const kept = [`${aside}/ftl.db`, 'accounts.db', 'evidence-key.pem'].map((name) => after.get(name));
  expect(kept).toEqual(['ftl.db', 'accounts.db', 'evidence-key.pem'].map((name) => before.get(name)));
  expect(await recordsIn(at('ftl.db'))).toBe(await recordsIn(backup));
});

test('restores only damaged accounts with --missing, and keeps the damaged file', async () => {
  const { at, prepared, run, contents } = newMachine();
  const store = unpackStore('sqlite-9', prepared('ftl.db'));
  writeFileSync(at('accounts.db'), 'overwritten '.repeat(500));
  expect(await run('store', 'restore', '--missing', backup)).toMatchObject({ status: 0 });
  expect(readFileSync(at('ftl.db')).equals(store)).toBe(true);
  expect([...contents().keys()]).toContainEqual(expect.stringMatching(/^replaced-\w+\/accounts\.db$/));
  expect(await withAccountsOf(at('accounts.db'), ({ tokens }) => tokens.find(token.token)?.account)).toBe('ann');
});

test.each<[string, (path: string) => void]>([
  ['is cut off', (path) => writeFileSync(path, readFileSync(path).subarray(0, statSync(path).size / 2))],
  [
    'has a changed byte in its key',
    (path) => writeFileSync(path, readFileSync(path, 'latin1').replace('BEGIN PRIVATE', 'BEGIN PRIVATe'), 'latin1'),
  ],
  [
    'has a damaged page in its store',
    (path) => {
      const db = new DatabaseSync(path);
      const at = Number(db.prepare("SELECT max(pgoffset) AS at FROM dbstat WHERE name = 'record'").get()?.['at']);
      db.close();
      writeFileSync(path, readFileSync(path).fill(7, at, at + 4096));
    },
  ],
])('changes nothing if the backup %s', async (_, damage) => {
  const { cwd, prepared, run, contents } = newMachine();
  unpackStore('sqlite-9', prepared('ftl.db'));
  const before = contents();
  copyFileSync(backup, join(cwd, 'damaged.db'));
  damage(join(cwd, 'damaged.db'));
  const { status, stderr } = await run('store', 'restore', '--replace', 'damaged.db');
  expect([status, stderr]).toEqual([1, expect.stringMatching(/damaged\.db is damaged/)]);
  expect(contents()).toEqual(before);
});

test('restores a backup of 0.5.0, and does not serve it without the sign-in that the replaced store had', async () => {
  const { cwd, at, prepared, run } = newMachine();
  unpackStore('sqlite-10', join(cwd, 'old.db'));
  copyFileSync(original.at('ftl.db'), prepared('ftl.db'));
  const { status, stdout, stderr } = await run('store', 'restore', '--replace', '--json', 'old.db');
  expect([status, stderr]).toEqual([0, expect.stringContaining('The backup has no accounts')]);
  expect(JSON.parse(stdout)).toMatchObject({
    from: 'old.db',
    to: 'ftl-data/ftl.db',
    bytes: statSync(at('ftl.db')).size,
  });
  const ftl = spawnServing(['serve'], { cwd });
  onTestFinished(async () => void (await ftl.end()));
  await expect(ftl.url).rejects.toThrow('Sign-in was on for this store');
});

test('refuses to replace a store that another program has open', async () => {
  const { prepared, run } = newMachine();
  const store = await openStore(`sqlite:${prepared('ftl.db')}`);
  onTestFinished(() => store.close());
  const { status, stderr } = await run('store', 'restore', '--replace', backup);
  expect([status, stderr]).toEqual([1, expect.stringContaining('Another process has ftl-data/ftl.db open')]);
});

test('saves the other files if one is unreadable, fails, and says that the accounts of a store with sign-in are elsewhere', async () => {
  const { cwd, at, prepared, run } = newMachine();
  copyFileSync(original.at('ftl.db'), prepared('ftl.db'));
  writeFileSync(at('ftl.db.lines'), 'overwritten '.repeat(500));
  const { status, stderr } = await run('store', 'backup', 'partial.db');
  expect([status, stderr]).toEqual([
    1,
    expect.stringMatching(/--accounts\.\nerror: The backup lacks \S+ftl\.db\.lines/),
  ]);
  expect(await recordsIn(join(cwd, 'partial.db'))).toBe(await recordsIn(backup));
});

test('saves the configured stores of named networks, or the one that --store names', async () => {
  const { cwd, run } = newMachine();
  writeFileSync(join(cwd, 'ftl.yaml'), 'networks: { food: { store: "sqlite:food.db" }, trade: {} }');
  const [food, trade] = ['food.db', 'ftl-data/networks/trade/ftl.db'] as const;
  mkdirSync(join(cwd, dirname(trade)), { recursive: true });
  [food, trade].forEach((path) => unpackStore('sqlite-10', join(cwd, path)));
  const filesOf = async (...args: readonly string[]) =>
    JSON.parse((await run('store', ...args, '--json')).stdout).files;
  expect(await filesOf('backup', 'one.db', '--store', `sqlite:${trade}`)).toEqual([trade]);
  expect(await filesOf('backup', 'all.db')).toEqual([trade, food]);
  [food, 'ftl-data'].forEach((path) => rmSync(join(cwd, path), { recursive: true }));
  expect(await filesOf('restore', 'all.db')).toEqual([trade, food]);
  expect([food, trade, 'ftl-data/ftl.db'].map((path) => existsSync(join(cwd, path)))).toEqual([true, true, false]);
});
