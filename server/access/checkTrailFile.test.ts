import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { AccountsFile } from './accountsFile.ts';
import { ADMINISTRATOR, EVENT, PASSWORD, ROOT, rulesOn } from './accountsStore.compliance.ts';
import { nextChain, splitChainedLine } from './auditChain.ts';
import { checkTrailFile } from './checkTrailFile.ts';

function setUp() {
  const { path: folder, remove } = temporaryFolder();
  onTestFinished(remove);
  const open = (name: string) => {
    const file = new AccountsFile(join(folder, name));
    onTestFinished(() => file.close());
    return { ...rulesOn(file), path: file.path };
  };
  const own = open('accounts.db');
  return {
    ...own,
    open,
    addEntries: async (count: number) => {
      await own.store.write(() => {});
      for (let at = 1; at <= count; at++) {
        await own.trail.record(at * 1000, EVENT);
      }
    },
    exportAll: async () => {
      const { exported, pages } = await own.trail.export({});
      await own.trail.record(Date.now(), { ...EVENT, action: 'export', exported });
      return (await Array.fromAsync(pages)).flat();
    },
    check: (lines: readonly string[], trail = own.trail) => {
      const path = join(folder, 'export.ndjson');
      writeFileSync(path, lines.map((line) => `${line}\n`).join(''));
      return checkTrailFile(path, trail);
    },
  };
}

it('detects every cut of an export, at either end', async () => {
  const { addEntries, exportAll, check } = setUp();
  await addEntries(5);
  const lines = await exportAll();
  await addEntries(2);
  expect(await check(lines)).toMatchObject({ result: 'unchanged', last: 5, trail: { last: 8 } });
  for (let count = 1; count < 5; count++) {
    const cut = { result: 'cut', recorded: { exported: { first: 1, last: 5 } } };
    expect([await check(lines.slice(0, count)), await check(lines.slice(count))]).toMatchObject([cut, cut]);
  }
  expect(await check([...lines.slice(0, 4), lines[4]!.slice(0, 40)])).toMatchObject({ result: 'changed', brokenAt: 5 });
  expect(await check([lines[0]!.replace('"seq":1', '"seq":')])).toMatchObject({ result: 'changed', brokenAt: 1 });
  expect((await check([])).result).toBe('unknown');
});

it('cannot tell without the trail', async () => {
  const { addEntries, exportAll, check, open } = setUp();
  await addEntries(3);
  expect(await check(await exportAll(), open('none.db').trail)).toMatchObject({ result: 'unknown', trail: null });
});

it('shows that the trail has lost its newest entries, although it is consistent', async () => {
  const { addEntries, exportAll, check, open, path } = setUp();
  await addEntries(3);
  const backup = open('backup.db');
  copyFileSync(path, backup.path);
  await addEntries(2);
  const lines = await exportAll();
  expect(await check(lines, backup.trail)).toMatchObject({
    result: 'changed',
    missingInTrail: 5,
    trail: { brokenAt: null },
  });
  expect((await check(lines.slice(0, 3), backup.trail)).result).toBe('unknown');
});

it('proves an export whose entries have expired in the trail, and detects a rewritten one', async () => {
  const { addEntries, exportAll, check, trail } = setUp();
  await addEntries(2);
  const [first, second] = (await exportAll()) as [string, string];
  expect(await trail.shorten(9000, Date.now(), ROOT)).toBe(2);
  expect(await check([first, second])).toMatchObject({ result: 'unchanged', compared: 0 });
  expect((await check([first.replace('root', 'eve'), second])).result).toBe('changed');
  const content = splitChainedLine(second)!.content.replace('root', 'eve');
  const rewritten = `${content.slice(0, -1)},"chain":"${nextChain(splitChainedLine(first)!.chain, content)}"}`;
  expect(await check([first, rewritten])).toMatchObject({ result: 'changed', brokenAt: null });
});

it('reads an export of an earlier release, and calls it neither complete nor cut', async () => {
  const { exportAll, check, trail, path } = setUp();
  writeFileSync(path, gunzipSync(readFileSync(vectorPath('stores/accounts-1.db.gz'))));
  const earlier = (await Array.fromAsync(trail.pages({}))).flat();
  await trail.record(Date.now(), EVENT);
  expect((await check(await exportAll())).result).toBe('unchanged');
  expect(await check(earlier)).toMatchObject({ result: 'unknown', entries: 5, compared: 5, brokenAt: null });
});

it('proves a download of the page, also that of a time range', async () => {
  const { accounts, addEntries, check, path } = setUp();
  await addEntries(5);
  await accounts.add(ROOT, { name: 'ann', password: PASSWORD, ...ADMINISTRATOR });
  const server = await testServer({ access: { file: path } }, []);
  onTestFinished(() => server.stop());
  const ann = new BrowserSession(server.url);
  await ann.send('POST', 'session', { name: 'ann', password: PASSWORD });
  const download = async (query: string) =>
    (await (await ann.get(`audit-trail.ndjson${query}`)).text()).trimEnd().split('\n');
  const all = await download('');
  expect(await check(all)).toMatchObject({ result: 'unchanged', first: 1, last: 7, recorded: { by: 'ann' } });
  expect((await check(all.slice(0, -1))).result).toBe('cut');
  const range = await download('?from=1970-01-01T00:00:02Z&to=1970-01-01T00:00:05Z');
  expect(await check(range)).toMatchObject({ result: 'unchanged', first: 2, last: 4 });
});
