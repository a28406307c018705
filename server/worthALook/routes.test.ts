import { afterEach, expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { StoreError } from '#store/errors.ts';
import { ADMIN, HABITS, idOfBlock, recordsOfAll, SURPRISES } from '#test/kit/behaviour/habitRecords.ts';
import { vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import type { Principal } from '../http/principal.ts';
import { type Entry, WorthALook } from './schemas.ts';

type User = Partial<Principal>;

const DONE = [...HABITS, ...SURPRISES];
const DELETION = idOfBlock(DONE.length - 1);
const NEWCOMER = 'Org2MSP/Newcomer@org2.example.com';
const ORG2: User = { visibility: { organizations: ['Org2MSP'], channels: null } };

let server: TestServer;
afterEach(() => server.stop());

async function start(
  ...[records = recordsOfAll(DONE), wrap]: [Parameters<typeof testServer>[1]?, Parameters<typeof testServer>[2]?]
) {
  server = await testServer(
    {
      authorize: ({ headers }) => ({
        name: 'Ann',
        role: 'operator',
        contents: true,
        ...(JSON.parse(String(headers['x-user'])) as User),
      }),
    },
    records,
    wrap,
  );
}
const get = (path: string, user: User = {}) => server.get(`/api/v1/${path}`, { 'x-user': JSON.stringify(user) });
const post = (path: string, body: object, user: User = {}) =>
  fetch(`${server.url}/api/v1/${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-user': JSON.stringify(user) },
    body: JSON.stringify(body),
  });
async function decide(path: string, body: object, user?: User) {
  const response = await post(path, body, user);
  expect(response.ok, await response.text()).toBe(true);
}
const list = async (query = '', user?: User) => expectAnswer(await get(`worth-a-look?${query}`, user), WorthALook);
const reportsOf = ({ items }: { readonly items: readonly Entry[] }) => items.flatMap(({ reports }) => reports);
const wordsOf = (part: { readonly items: readonly Entry[] }) => reportsOf(part).map(({ message }) => message);
const matching = (words: string) => expect.stringContaining(words) as string;

it('lists a weakened policy and a new member of the recorded Go network, and folds its set-up away', async () => {
  const source = new BlockSource();
  await start(vendoredBlocks('v3.1.5').blocks.flatMap(({ bytes }) => source.decode(bytes)));
  const all = await list();
  expect(wordsOf(all).slice(0, 2)).toEqual([
    matching('basic was weakened: one organisation'),
    matching('Org3MSP joined'),
  ]);
  expect(wordsOf(all.routine)).toEqual(expect.arrayContaining([matching('was deployed'), matching('was created')]));
  const after = await list(`from=${all.items[1]!.at}&source=changes`);
  expect(after).toMatchObject({
    total: 0,
    routine: { total: 0 },
    caveat: { message: matching('does not show that all is in order') },
  });
});

it('lists the rare transitions and the patterns of recorded applications, with their transactions', async () => {
  const store = await importedVectors(
    ['paper', 'spice'].map((name) => vectorPath('fabric-workflows', `${name}.blocks.gz`)),
    [],
    ['*'],
  );
  onTestFinished(() => store.close());
  await start([], () => store);
  // An export waits for the whole ledger, so no later answer depends on the speed of the machine.
  await (await get('report.html?quotes=true&from=2026-06&to=2027-03')).text();
  const rare = reportsOf(await list('source=transitions&chaincode=spice')).find(({ message }) =>
    message.includes('from “REJECTED” to “APPROVED”'),
  )!;
  const { search, changes } = rare.rule!;
  const checked = await get(`state/changes?${new URLSearchParams({ ...changes, q: search }).toString()}`);
  expect(rare.message).toMatch(/ 1 of \d+ changes of status/);
  expect(rare.message).toMatch(/Here, \S+ made this change to “.+” with \w+\.$/);
  expect(await checked.json()).toMatchObject({ items: [{ txId: rare.transactions[0]!.txId }] });
  const payment = reportsOf(await list('source=payments'))[0]!;
  expect(payment.ruleWarning?.message).toContain('selects more than this entry');
  const inexact = reportsOf(await list('source=habits')).filter(({ ruleWarning }) =>
    ruleWarning?.message.includes('all valid calls of'),
  );
  expect(inexact).not.toEqual([]);
  for (const { path, rule, transactions } of inexact) {
    expect(path).toContain(transactions[0]!.txId);
    const q = `${rule!.search} tx:${transactions[0]!.txId}`;
    expect(await (await get(`traces?${new URLSearchParams({ q }).toString()}`)).json()).toMatchObject({ items: [{}] });
  }
  expect(wordsOf(await list('source=payments'))).toEqual([matching('returned to an earlier owner')]);
});

it('merges the match of a rule with the unusual behaviour of the same transaction', async () => {
  await start();
  await decide('rules', { name: 'Deletions', search: 'function:DeleteAsset', severity: 'warning', includesPast: true });
  const entries = (await list()).items.filter(({ reports }) => reports[0]!.transactions[0]?.txId === DELETION);
  expect(entries).toHaveLength(1);
  expect(wordsOf({ items: entries })).toEqual(
    expect.arrayContaining([
      `A transaction of ${ADMIN} matches the rule “Deletions”.`,
      matching('Called basic.DeleteAsset for the first time'),
    ]),
  );
});

it('warns of a draft that selects all calls of a client, and lists only the transaction under the details', async () => {
  await start();
  const report = reportsOf(await list('source=behaviour')).find(({ message }) => message.includes('987,654'))!;
  expect(report.ruleWarning!.message).toMatch(/selects more than this entry.* all calls of basic\.\w+ by /);
  const found = await get(`traces${report.path!.slice(report.path!.indexOf('?'))}`);
  expect(await found.json()).toMatchObject({ items: [{ txId: report.transactions[0]!.txId }] });
});

it('brings an expected entry back after a later transaction, or when the decision is taken back', async () => {
  await start(recordsOfAll([...DONE, { by: NEWCOMER, ms: 19 * DAY_MS, name: 'CreateAsset', key: 'a', value: 1 }]));
  await decide('register', { items: [ADMIN, DONE[1]!.by].map((name) => ({ kind: 'identity', name })) });
  const ofNewcomer = async () =>
    reportsOf(await list('source=participants')).filter(({ message }) => message.includes(NEWCOMER));
  const reports = await ofNewcomer();
  expect(reports.map(({ message }) => message)).toEqual([
    matching('is not in the register'),
    matching('for the first time'),
  ]);
  for (const { subject, at: until } of reports) {
    await decide('acknowledgements', { subject, until });
  }
  expect(await ofNewcomer()).toEqual([]);
  expect((await list('source=participants')).expected.total).toBe(1);

  await decide('acknowledgements', { subject: reports[1]!.subject, acknowledged: false });
  expect(await ofNewcomer()).toMatchObject([{ expectedUntil: reports[0]!.at }, { expectedUntil: null }]);

  await decide('acknowledgements', { subject: reports[1]!.subject, until: reports[1]!.at });
  await server.add(
    recordsOfAll([{ by: NEWCOMER, ms: 20 * DAY_MS, name: 'CreateAsset', key: 'b', value: 1 }], DONE.length + 1),
  );
  expect((await ofNewcomer())[0]).toMatchObject({ at: at(20 * DAY_MS), transactionCount: 2 });
});

it('has the other sources without the right to see contents, and says what it left out', async () => {
  await start();
  expect(wordsOf(await list())).toContainEqual(matching('987,654'));
  const plain = await list('', { contents: false });
  expect(wordsOf(plain)).toContainEqual(matching('Called basic.DeleteAsset for the first time'));
  expect(JSON.stringify(plain)).not.toMatch(/987,?654|Price/);
  expect(plain.gaps.filter(({ kind }) => kind === 'no_right').map(({ sources }) => sources)).toEqual([
    ['rules', 'behaviour'],
    ['habits', 'payments', 'transitions'],
  ]);
});

it.each<[string, User]>([
  ['lacks the right to see contents', { contents: false }],
  ['sees only one organisation', ORG2],
])('hides the ID and the notes of an entry from an account that %s', async (_, user) => {
  await start();
  const { subject } = reportsOf(await list()).find(({ message }) => message.includes('987,654'))!;
  const lists = ['acknowledgements', 'follow-ups', 'follow-ups.csv', 'inbox'];
  const shownTo = (one: User) => Promise.all(lists.map(async (path) => (await get(path, one)).text()));
  for (const path of lists.slice(0, 2)) {
    await decide(path, { subject, note: 'A secret price' });
    expect((await post(path, { subject }, user)).status).toBe(404);
  }
  expect(await shownTo({})).toEqual(lists.map(() => matching('A secret price')));
  expect((await shownTo(user)).join()).not.toMatch(/secret price|behaviour-c-/);
});

it('does not let an organisation remove an entry from the list of an unlimited account', async () => {
  await start();
  const own = await list('source=behaviour', ORG2);
  expect(JSON.stringify(own)).not.toContain('Admin@org1');
  const { subject, message } = reportsOf(own).find((one) => one.message.includes('987,654'))!;
  await decide('acknowledgements', { subject }, ORG2);
  expect(wordsOf((await list('source=behaviour', ORG2)).expected)).toEqual([message]);
  expect(wordsOf(await list('source=behaviour'))).toContain(message);
});

it('refuses an unknown source, a mistyped ID, and the decision of a reader', async () => {
  await start();
  expect((await get('worth-a-look?source=gossip')).status).toBe(400);
  const { subject } = reportsOf(await list('source=behaviour'))[0]!;
  const mistyped = { ...subject, id: (subject as { id: string }).id.replace(/(.)-(.{4})$/, '$1$1-$2') };
  expect((await post('follow-ups', { subject: mistyped })).status).toBe(404);
  expect((await post('follow-ups', { subject }, { role: 'reader' })).status).toBe(403);
});

it('names a source that the store cannot answer, and lists the others', async () => {
  await start(undefined, replacing({ activity: () => Promise.reject(new StoreError('io', 'the store is away')) }));
  const all = await list();
  expect(all.gaps).toContainEqual(
    expect.objectContaining({ kind: 'failed', sources: expect.arrayContaining(['participants']) as unknown }),
  );
  expect(wordsOf(all)).toContainEqual(matching('for the first time'));
});
