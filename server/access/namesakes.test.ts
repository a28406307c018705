import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { DAY_MS, HOUR_MS } from '#base/timeUnits.ts';
import { StoreError } from '#store/errors.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { replacing, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { AccountsFile } from './accountsFile.ts';
import { ADMINISTRATOR, PASSWORD, READER, ROOT, rulesOn } from './accountsStore.compliance.ts';

const about = (name: string) => ({ from: { chaincode: 'basic', of: 'records', name } });
const ago = (days: number) => Date.now() - days * DAY_MS;

const CLEO = 'cleo (company)';

const clientOf = (session: BrowserSession, headers: Record<string, string> = {}) => {
  const itemsOf = async (path: string) => {
    const response = await session.send('GET', path, undefined, headers);
    expect(response.status).toBe(200);
    return ((await response.json()) as { items: { id: string; question: ReturnType<typeof about> }[] }).items;
  };
  return {
    itemsOf,
    post: (path: string, body: object) => session.send('POST', path, body, headers),
    tables: async () => (await itemsOf('saved-questions')).map(({ question }) => question.from.name),
  };
};

/** @param wrap replaces methods of the store that the server uses */
async function serve(wrap = (store: TraceStore) => store) {
  const folder = temporaryFolder();
  const file = new AccountsFile(join(folder.path, 'accounts.db'));
  const { accounts, trail } = rulesOn(file);
  await accounts.add(ROOT, { name: 'root', password: PASSWORD, ...ADMINISTRATOR });
  let whole: TraceStore;
  const server = await testServer({ access: { file: file.path } }, [], (store) => wrap((whole = store)));
  onTestFinished(async () => {
    await server.stop();
    file.close();
    folder.remove();
  });
  return {
    accounts,
    trail,
    addAnn: async () => {
      await accounts.add(ROOT, { name: 'ann', password: PASSWORD, ...READER, contents: true });
      const session = new BrowserSession(server.url);
      await session.send('POST', 'session', { name: 'ann', password: PASSWORD });
      return clientOf(session);
    },
    /** Begins a session as the sign-in with OpenID or a certificate does. */
    signIn: async (subject: string, { name = CLEO, at = Date.now() } = {}) => {
      const who = { issuer: 'https://id.example.com', subject, name, ...READER, contents: true };
      const actor = { by: name, via: 'openid', client: null };
      const { secret } = await rulesOn(file, () => at).sessions.start(actor, { who, method: 'openid' });
      return clientOf(new BrowserSession(server.url), { cookie: `ftl-${file.id()}=${secret}` });
    },
    /** Writes the entry as FTL 0.5.0 did, with only the author's name. */
    saveByName: async (by: string, table: string, at = Date.now()) => {
      const content = { question: about(table), scope: { organizations: null, channels: null } };
      const entry = { at: new Date(at).toISOString(), by, verified: true, kind: 'question.saved', subject: table };
      await whole.addToJournal({ ...entry, content }, (await whole.journal(0)).length);
    },
  };
}

it('does not give a new account the saved questions of a removed namesake', async () => {
  const { accounts, addAnn } = await serve();
  const first = await addAnn();
  await first.post('saved-questions', { question: about('lot') });
  const [saved] = await first.itemsOf('saved-questions');
  await accounts.remove(ROOT, 'ann');
  const second = await addAnn();
  expect(await second.tables()).toEqual([]);
  const period = 'from=2026-01-01T00:00:00Z&to=2026-02-01T00:00:00Z';
  expect(await second.itemsOf(`dashboard/tiles?${period}&id=${saved!.id}`)).toEqual([]);
  await second.post('saved-questions', { question: about('lot') });
  expect(await second.tables()).toEqual(['lot']);
});

it('keeps the questions and sessions of two external people with one name apart, and follows a new name', async () => {
  const { signIn } = await serve();
  const [first, second] = [await signIn('1'), await signIn('2')];
  await first.post('saved-questions', { question: about('lot') });
  const [saved] = await first.itemsOf('saved-questions');
  await second.post('saved-questions/removals', { id: saved!.id });
  expect(await second.tables()).toEqual([]);
  expect(await second.itemsOf('sessions')).toHaveLength(1);
  expect(await (await signIn('1', { name: 'cleo.meyer (company)' })).tables()).toEqual(['lot']);
});

it.each([
  ['writable', undefined],
  ['read-only', replacing({ addToJournal: () => Promise.reject(new StoreError('read_only', 'read-only')) })],
])('gives a question of 0.5.0 in a %s store only to the local account that existed then', async (_name, wrap) => {
  const { accounts, addAnn, saveByName } = await serve(wrap);
  await saveByName('ann', 'of-removed-ann', Date.now() - 1);
  const ann = await addAnn();
  await saveByName('ann', 'own');
  await saveByName('root', 'of-root');
  expect([await ann.tables(), await ann.tables()]).toEqual([['own'], ['own']]);
  await accounts.remove(ROOT, 'ann');
  expect(await (await addAnn()).tables()).toEqual([]);
});

it('gives a question of 0.5.0 to the external person who was signed in under that name, also after retention', async () => {
  const { signIn, saveByName, trail } = await serve();
  for (const [subjects, table, days] of [
    [['1'], 'first', 40],
    [['2'], 'second', 30],
    [['1', '2'], 'either', 20],
    [[], 'unknown', 10],
  ] as const) {
    for (const subject of subjects) {
      await signIn(subject, { at: ago(days) });
    }
    await saveByName(CLEO, table, ago(days) + HOUR_MS);
  }
  const people = [await signIn('1'), await signIn('2'), await signIn('3')];
  const lists = () => Promise.all(people.map((person) => person.tables()));
  expect(await lists()).toEqual([['first'], ['second'], []]);
  await trail.shorten(Date.now() + 1, Date.now(), ROOT);
  expect(await lists()).toEqual([['first'], ['second'], []]);
  await people[0]!.post('saved-questions/removals', { id: 'first' });
  expect(await lists()).toEqual([[], ['second'], []]);
});
