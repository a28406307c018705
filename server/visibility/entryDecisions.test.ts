import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { HABITS, recordsOfAll, SURPRISES } from '#test/kit/behaviour/habitRecords.ts';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { type Report, WorthALook } from '../worthALook/schemas.ts';

const PASSWORD = 'kiwi garden lamp';
const NOTE = 'A secret price';
const PERIOD = `from=${at(0)}&to=${at(30 * DAY_MS)}`;
const ACCOUNTS = {
  holder: { role: 'operator', contents: true },
  withoutContents: { role: 'operator' },
  ofOrganization: { role: 'operator', contents: true, organizations: ['Org2MSP'] },
  ofChannel: { role: 'operator', contents: true, channels: ['other'] },
} as const;
/** The administrator has no right to see contents, and alone reads the audit trail. */
type User = keyof typeof ACCOUNTS | 'administrator';
const OTHERS = ['withoutContents', 'ofOrganization', 'ofChannel', 'administrator'] as const;
const WITH_NOTES = [
  'acknowledgements',
  'follow-ups',
  'follow-ups.csv',
  'inbox',
  `worth-a-look?${PERIOD}`,
  `report?${PERIOD}&appendix=true&quotes=true`,
  `report.html?${PERIOD}&appendix=true&quotes=true`,
];
const TRAILS = ['audit-trail', 'audit-trail.csv', 'audit-trail.ndjson'];

const folder = temporaryFolder();
const sessions = new Map<User, BrowserSession>();
const before = new Map<User, string[]>();
let server: TestServer;
let entry: Report;

const textsOf = (user: User, paths: readonly string[]) =>
  Promise.all(
    paths.map(async (path) => {
      const response = await sessions.get(user)!.get(`/api/v1/${path}`);
      const text = await response.text();
      expect(response.status, `${path}: ${text}`).toBe(200);
      return text;
    }),
  );
/** The answers without the time at which they were made. */
const shownTo = async (user: User) =>
  (await textsOf(user, WITH_NOTES)).map((text) => text.replaceAll(/"madeAt":"[^"]*"|Generated on \S+ \S+/g, ''));

async function post(user: User, path: string, body: object): Promise<void> {
  const response = await sessions.get(user)!.send('POST', path, body);
  expect(response.ok, await response.text()).toBe(true);
}

beforeAll(async () => {
  const access = { file: join(folder.path, 'accounts.db'), signIn: 'required' } as const;
  server = await testServer({ access }, recordsOfAll([...HABITS, ...SURPRISES]));
  for (const user of ['holder', ...OTHERS] as const) {
    sessions.set(user, new BrowserSession(server.url));
  }
  const code = server.firstAccountUrl?.split('=')[1];
  await post('administrator', 'first-account', { code, name: 'administrator', password: PASSWORD });
  for (const [user, rights] of Object.entries(ACCOUNTS)) {
    const account = { name: user.toLowerCase(), password: PASSWORD };
    await post('administrator', 'accounts', { ...account, ...rights });
    await post(user as User, 'session', account);
  }
  const { items } = await expectAnswer(await sessions.get('holder')!.get(`/api/v1/worth-a-look?${PERIOD}`), WorthALook);
  entry = items.flatMap(({ reports }) => reports).find(({ message }) => message.includes('987,654'))!;
  for (const user of OTHERS) {
    // An export waits for the whole ledger, so no later answer depends on the speed of the machine.
    await textsOf(user, WITH_NOTES.slice(-1));
    before.set(user, await shownTo(user));
  }
  // The acknowledgement ends before the transaction, so the entry stays in the report.
  await post('holder', 'acknowledgements', { subject: entry.subject, note: NOTE, until: at(0) });
  await post('holder', 'follow-ups', { subject: entry.subject, note: NOTE, state: 'in_progress' });
});
afterAll(async () => {
  await server.stop();
  folder.remove();
});

it('shows the note in every list and in the report to the account that may see the entry', async () => {
  const texts = await shownTo('holder');
  expect(WITH_NOTES.filter((_, n) => !texts[n]!.includes(NOTE))).toEqual([]);
  expect(texts.at(-1)).toMatch(
    /Marked as expected until .*Follow-up: in progress\. holder, [\d :-]+: “A secret price”/,
  );
});

it.each(OTHERS)('gives the account %s the same answers as before the decisions', async (user) => {
  expect(await shownTo(user)).toEqual(before.get(user));
});

it.each(OTHERS)('refuses a decision of the account %s, and does not repeat the earlier ones', async (user) => {
  for (const path of ['acknowledgements', 'follow-ups']) {
    const response = await sessions.get(user)!.send('POST', path, { subject: entry.subject, seen: null });
    expect(response.status).toBe(404);
    expect(await response.text()).not.toMatch(/secret|holder/);
  }
});

it('records the decisions in the audit trail without the ID and the note', async () => {
  for (const trail of await textsOf('administrator', TRAILS)) {
    expect(trail).toMatch(/follow-ups/);
    expect(trail).toMatch(/acknowledgements/);
    expect(trail).not.toContain((entry.subject as { id: string }).id);
    expect(trail).not.toContain(NOTE);
  }
});
