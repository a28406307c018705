import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { contentValue, ledgerWithContents, txIdAt } from '#test/kit/server/ledgerWithContents.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { AuditTrailPage } from '../access/routes/auditTrail.ts';
import { TransactionContents } from '../contents/schemas.ts';
import { KeyHistoryPage } from '../keys/schemas.ts';

const owned = (Owner: string) => ({ Owner });
const CUT_KEY = `${'k'.repeat(512)}…`;
/** Block 1 is the first. */
const LEDGER = ledgerWithContents([
  { writes: { car: owned('Max') } },
  { reads: { car: '1:0' }, writes: { car: owned('Zoe') }, word: 'Zoe' },
  { reads: { car: '1:0' }, writes: { car: owned('Eve') }, code: 'MVCC_READ_CONFLICT' },
  { writes: { car: null } },
  { writes: { car: owned('Ida') }, missing: 'contents' },
  { reads: { car: '5:0' }, writes: { car: owned('Uma') }, msp: 'Org2MSP' },
  { reads: { car: '6:0' }, writes: { car: owned('Lea'), van: owned('Lea'), bus: owned('Lea') } },
  { writes: { car: owned('Tom') }, missing: 'block' },
  { reads: { van: '7:0', new: null }, writes: { car: owned('Kim'), van: owned('Kim'), new: owned('Kim') } },
  { writes: { [CUT_KEY]: owned('Ann') } },
  { reads: { [CUT_KEY]: '10:0' }, writes: { [CUT_KEY]: owned('Ben') } },
  { writes: { boat: owned('Ann') } },
  { writes: {}, policies: ['boat'] },
  { reads: { boat: '13:0' }, writes: { boat: owned('Ben') } },
  { writes: { boat: owned('Eve') }, code: 'ENDORSEMENT_POLICY_FAILURE' },
  { reads: { boat: '12:7' }, writes: { boat: owned('Eve') }, code: 'ENDORSEMENT_POLICY_FAILURE' },
]);
const PASSWORD = 'kiwi garden lamp';
const SETTINGS = { organizations: null, channels: null, networks: null, isDisabled: false };

const folder = temporaryFolder();
const file = join(folder.path, 'accounts.db');
let server: TestServer;
let now = Date.UTC(2026, 5, 1);
/** An administrator without the right to see contents, and a reader with that right. */
let ann: BrowserSession;
let ben: BrowserSession;

async function changeBen(settings: object): Promise<void> {
  await ann.send('PUT', 'accounts/ben', { role: 'reader', ...SETTINGS, ...settings });
  await ben.send('POST', 'session', { name: 'ben', password: PASSWORD });
}

beforeAll(async () => {
  server = await testServer({ access: { file, signIn: 'required', now: () => now } }, LEDGER);
  [ann, ben] = [new BrowserSession(server.url), new BrowserSession(server.url)];
  const code = server.firstAccountUrl?.split('=')[1];
  await ann.send('POST', 'first-account', { code, name: 'ann', password: PASSWORD });
  await ann.send('POST', 'accounts', { name: 'ben', password: PASSWORD, role: 'reader', contents: true });
  await ben.send('POST', 'session', { name: 'ben', password: PASSWORD });
});
afterAll(async () => {
  await server.stop();
  folder.remove();
});

const pathOf = (block: number) => `/api/v1/traces/${txIdAt(block)}/contents`;
const contentsAt = async (block: number) => expectAnswer(await ben.get(pathOf(block)), TransactionContents);
const earlierAt = async (block: number) => (await contentsAt(block)).contents?.writes.map(({ before }) => before);
const writtenBy = (block: number) => ({ txId: txIdAt(block), block, index: 0 });
const from = (block: number, owner: string) => ({ value: contentValue(owned(owner)), writtenBy: writtenBy(block) });

describe('the contents of a transaction', () => {
  it("includes the arguments, the values before and after, the return value and the event in a transaction's contents", async () => {
    expect((await contentsAt(2)).contents).toEqual({
      block: 2,
      txIndex: 0,
      chaincode: 'basic',
      outcome: 'applied',
      arguments: [contentValue('Zoe')],
      writes: [{ namespace: 'basic', key: 'car', value: contentValue(owned('Zoe')), before: from(1, 'Max') }],
      response: contentValue('Zoe'),
      event: { name: 'ZoeEvent', payload: contentValue('Zoe') },
      privateWrites: 0,
      otherChaincodes: [],
    });
  });

  it('says that a key did not exist before its first write in a complete history', async () => {
    expect(await earlierAt(1)).toEqual([{ value: null }]);
  });

  it('marks an invalid transaction, and never uses its write as the earlier value of a key', async () => {
    expect((await contentsAt(3)).contents).toMatchObject({ outcome: 'failed', writes: [{ before: from(1, 'Max') }] });
    expect((await contentsAt(4)).contents?.writes).toMatchObject([{ value: null, before: from(2, 'Zoe') }]);
  });

  it("shows the value that a failed transaction read as the key's previous value, and falls back to the ledger", async () => {
    const history = await expectAnswer(await ben.get('/api/v1/keys/history?chaincode=basic&key=car'), KeyHistoryPage);
    expect(history.items.find(({ block }) => block === 3)?.valueBefore).toEqual((await earlierAt(3))?.[0]?.value);
    expect(await earlierAt(15)).toEqual([from(14, 'Ben')]);
    expect(await earlierAt(16)).toEqual([{ unknown: 'gap' }]);
  });

  it("lists a key's new endorsement policy, and finds the earlier value from before the policy change", async () => {
    expect((await contentsAt(13)).contents?.policies).toEqual([{ namespace: 'basic', key: 'boat' }]);
    expect(await earlierAt(14)).toEqual([from(12, 'Ann')]);
  });

  it('says which contents are not stored', async () => {
    expect(await contentsAt(5)).toMatchObject({ contents: null, missing: 'not_stored' });
    expect(await earlierAt(6)).toEqual([{ unknown: 'not_stored', writtenBy: writtenBy(5) }]);
  });

  it("reports a key's previous value across a missing block only if the transaction read the key", async () => {
    expect(await earlierAt(9)).toEqual([{ unknown: 'gap' }, from(7, 'Lea'), { value: null }]);
  });

  it('gives no earlier value for a key that is too long to be identified', async () => {
    expect(await earlierAt(11)).toEqual([{ unknown: 'gap' }]);
  });

  it('hides values that another organisation wrote, even as earlier values', async () => {
    await changeBen({ organizations: ['Org1MSP'], contents: true });
    expect(await contentsAt(6)).toMatchObject({ contents: null, missing: 'hidden' });
    expect((await earlierAt(7))?.[0]).toEqual({ unknown: 'hidden' });
    expect(await earlierAt(2)).toEqual([from(1, 'Max')]);
    await changeBen({ contents: true });
  });
});

const addToken = (session: BrowserSession, body: object, headers = {}) =>
  session.send('POST', 'tokens', { label: 'report', scope: 'read', ...body }, headers);
const bearer = async (body: object) => {
  const { token } = (await (await addToken(ben, body)).json()) as { token: string };
  return { authorization: `Bearer ${token}` };
};

describe('the right to see contents', () => {
  it("the right to see contents is not part of the administrator role, or of an administrator's tokens", async () => {
    const { detail } = await expectProblem(await ann.get(pathOf(2)), 403, 'forbidden');
    expect(detail).toContain('needs the right to see contents');
    await expectProblem(await addToken(ann, { contents: true }), 403, 'forbidden');
    await expectProblem(await addToken(ann, { account: 'ann', contents: true }), 403, 'forbidden');
  });

  it('a token has the right to see contents only if it was requested, and only while the account has it', async () => {
    const [plain, holder] = [await bearer({ scope: 'administer' }), await bearer({ contents: true })];
    await expectProblem(await server.get(pathOf(2), plain), 403, 'forbidden');
    await expectProblem(await addToken(new BrowserSession(server.url), { contents: true }, plain), 403, 'forbidden');
    expect((await server.get(pathOf(2), holder)).status).toBe(200);
    await changeBen({});
    await expectProblem(await server.get(pathOf(2), holder), 403, 'forbidden');
    await changeBen({ contents: true });
  });
});

const trail = async () => (await expectAnswer(await ann.get('audit-trail?by=ben'), AuditTrailPage)).items;

/** The entries that these requests of Ben add, the oldest first. */
async function recorded(...paths: string[]): Promise<string[]> {
  now += 60_000;
  const last = (await trail())[0]?.seq ?? 0;
  for (const path of paths) {
    await (await ben.get(path)).text();
  }
  const added = (await trail()).filter(({ seq }) => seq > last).toReversed();
  return added.map(({ action, subject, detail }) => `${action} ${subject} ${detail}`);
}

describe('contents in the audit trail', () => {
  it('records viewing contents at most once a minute, and records nothing if there were no contents to see', async () => {
    const viewed = [`contents_viewed GET ${pathOf(2)} null`];
    expect(await recorded(pathOf(2), pathOf(2), pathOf(5), 'traces')).toEqual(viewed);
    expect(await recorded(pathOf(2))).toEqual(viewed);
  });

  it('records searches without the values that were searched for', async () => {
    expect(await recorded('traces?field=Owner:Zoe', 'traces?field=Owner:Max', 'traces.csv?text=Zoe')).toEqual([
      'contents_searched GET /api/v1/traces {"field":"Owner:(omitted)"}',
      'contents_searched GET /api/v1/traces {"field":"Owner:(omitted)"}',
      'contents_searched GET /api/v1/traces.csv {"text":"(omitted)"}',
      'export GET /api/v1/traces.csv status 200, {"text":"(omitted)"}',
    ]);
    expect(JSON.stringify(server.log)).not.toContain('Zoe');
  });

  it('shows no contents while the audit trail cannot be written', async () => {
    now += 60_000;
    renameSync(file, `${file}.moved`);
    await expectProblem(await ben.get(pathOf(2)), 503, 'audit_trail_unavailable');
    renameSync(`${file}.moved`, file);
    expect((await contentsAt(2)).contents).not.toBeNull();
  });
});
