import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { serialResults } from '#test/kit/serialOrder.ts';
import { simulationRuns } from '#test/kit/setup/testRuns.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { Accounts, type AccountSettings } from './accounts.ts';
import { AccountsFile } from './accountsFile.ts';
import type { AccountsStore } from './accountsStore.ts';
import { type AuditEvent, AuditTrail } from './auditTrail.ts';
import { type NoteKind, readNote } from './notes.ts';
import { Sessions } from './sessions.ts';
import { SignInAttempts } from './signInAttempts.ts';
import { Tokens } from './tokens.ts';

export const ROOT = { by: 'root', via: 'command_line', client: null } as const;
export const PASSWORD = 'kiwi garden lamp';
const EVERYTHING = { organizations: null, channels: null, networks: null, isDisabled: false } as const;
export const ADMINISTRATOR = { role: 'administrator', ...EVERYTHING } as const;
export const READER = { role: 'reader', ...EVERYTHING } as const;
export const TOKEN = { label: 'report', scope: 'read', days: 1 } as const;
export const EVENT: AuditEvent = { ...ROOT, action: 'change', subject: null, detail: null };

/** The rules on one store, as one process has them. */
export const rulesOn = (store: AccountsStore, now = Date.now) => ({
  store,
  accounts: new Accounts(store, now),
  sessions: new Sessions(store, now),
  tokens: new Tokens(store, now),
  trail: new AuditTrail(store),
});

const statusesOf = async (work: readonly Promise<unknown>[]) =>
  (await Promise.allSettled(work)).map((one) =>
    one.status === 'fulfilled' ? 'done' : (one.reason as { code: string }).code,
  );

const CHANGE = fc.record({
  name: fc.constantFrom('ann', 'ben', 'ben'),
  /** Null removes the account. */
  fields: fc.option(
    fc.record(
      {
        role: fc.constantFrom('reader', 'operator', 'administrator', 'administrator'),
        channels: fc.constantFrom(null, null, ['trade']),
        contents: fc.boolean(),
        isDisabled: fc.boolean(),
      },
      { requiredKeys: [] },
    ),
    { freq: 10 },
  ),
  /** How many rounds ago the person read the account; null for a command, which sends no version. */
  age: fc.constantFrom(0, 1, 3, null, null),
});
type Change = typeof CHANGE extends fc.Arbitrary<infer T> ? T : never;

/** The model of the accounts by name. `added` tells an account from an earlier one with the same name. */
type Model = Readonly<Record<string, (AccountSettings & { readonly added: number }) | undefined>>;

function changedModel(now: Model, { name, fields, age }: Change, seen: Model): [outcome: string, next: Model] {
  if (now[name] === undefined) {
    return ['account_not_found', now];
  }
  if (age !== null && !isDeepStrictEqual(now[name], seen[name])) {
    return ['decided_meanwhile', now];
  }
  const account = fields === null ? undefined : { ...now[name], ...fields };
  if (account?.role === 'administrator' && account.channels !== null) {
    return ['invalid_request', now];
  }
  const next = { ...now, [name]: account };
  const hasAdministrator = Object.values(next).some((one) => one?.role === 'administrator' && !one.isDisabled);
  return hasAdministrator ? ['done', next] : ['last_administrator', now];
}

/**
 * What every `AccountsStore` must do.
 * @param newPlace returns a function that opens the same empty store each time, as another process would, and closes it after the test
 */
export function accountsStoreCompliance(name: string, newPlace: () => () => AccountsStore): void {
  async function twoProcesses() {
    const open = newPlace();
    const [one, other] = [rulesOn(open()), rulesOn(open())];
    await one.accounts.add(ROOT, { name: 'ann', password: PASSWORD, ...ADMINISTRATOR });
    await other.store.refresh();
    return { one, other, open };
  }

  describe(`accounts in ${name}`, () => {
    it('has no ID and records nothing until the first write', async () => {
      const { store, accounts, trail } = rulesOn(newPlace()());
      await store.refresh();
      await trail.record(1, EVENT);
      expect([store.id(), accounts.list(), await trail.check(), await trail.list({ limit: 1 })]).toEqual([
        null,
        [],
        null,
        [],
      ]);
    });

    it('shows accounts, sessions and tokens to another process, and ends them there', async () => {
      const { one, other } = await twoProcesses();
      const limits = { organizations: ['Org1MSP'], networks: [null, 'trade'], contents: true };
      await one.accounts.add(ROOT, { name: 'Bén', password: PASSWORD, ...READER, ...limits });
      const who = (await one.accounts.verifyPassword('bén', PASSWORD))!;
      const { secret } = await one.sessions.start(ROOT, { who, method: 'password' });
      const { token } = await one.tokens.add(ROOT, 'bén', TOKEN);
      const found = async () => {
        await other.store.refresh();
        return [other.sessions.find(secret)?.account, other.tokens.find(token)?.account];
      };
      expect(await found()).toEqual(['Bén', 'Bén']);
      expect(other.store.id()).toBe(one.store.id());
      expect(other.accounts.get('BÉN')).toMatchObject({ ...limits, sessions: 1, tokens: 1 });
      expect(await other.accounts.verifyPassword('bén', PASSWORD)).toMatchObject({ id: 2 });
      await one.accounts.change(ROOT, 'bén', { ...READER, isDisabled: true });
      expect(await found()).toEqual([undefined, undefined]);
      await one.accounts.change(ROOT, 'bén', READER);
      expect(await found()).toEqual([undefined, 'Bén']);
    });

    it('gives a new account nothing of a removed one with the same name, and uses no ID twice', async () => {
      const { one, other } = await twoProcesses();
      await one.accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...READER });
      const first = await one.tokens.add(ROOT, 'ben', TOKEN);
      await other.accounts.remove(ROOT, 'ben');
      await other.accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...READER });
      const second = await one.tokens.add(ROOT, 'ben', TOKEN);
      await one.store.refresh();
      expect([first.id, second.id, one.tokens.find(first.token)]).toEqual([1, 2, null]);
      expect(await one.accounts.verifyPassword('ben', PASSWORD)).toMatchObject({ id: 3 });
    });

    it('keeps an administrator when two processes each demote one of the last two', async () => {
      const { one, other } = await twoProcesses();
      await one.accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...ADMINISTRATOR });
      const statuses = await statusesOf([one.accounts.change(ROOT, 'ann', READER), other.accounts.remove(ROOT, 'ben')]);
      expect(statuses.toSorted()).toEqual(['done', 'last_administrator']);
      await one.store.refresh();
      expect(one.accounts.list().filter(({ role }) => role === 'administrator')).toHaveLength(1);
      expect(await one.trail.check()).toMatchObject({ entries: 3, brokenAt: null });
    });

    it('changes accounts as if the changes of two processes came one after the other', async () => {
      const { one, other } = await twoProcesses();
      let model: Model = { ann: { ...ADMINISTRATOR, contents: false, added: -1 } };
      const reads: { readonly model: Model; readonly versions: ReadonlyMap<string, string> }[] = [];
      const outcomes = new Set<string>();
      const rounds = simulationRuns(60);
      for (const [added, round] of fc.sample(fc.array(CHANGE, { minLength: 2, maxLength: 4 }), rounds).entries()) {
        const filled = { ...model };
        for (const missing of ['ann', 'ben'].filter((wanted) => model[wanted] === undefined)) {
          await one.accounts.add(ROOT, { name: missing, password: PASSWORD, ...READER });
          filled[missing] = { ...READER, contents: false, added };
        }
        model = filled;
        reads.unshift({ model, versions: new Map(one.accounts.list().map((read) => [read.name, read.version])) });
        // The other process is never refreshed, so it starts from an outdated copy.
        const running = round.map(async (change, n) => {
          const [{ accounts }, from] = [n % 2 === 0 ? other : one, reads[change.age ?? 0] ?? reads[0]!];
          const seen = change.age === null ? undefined : from.versions.get(change.name);
          const [outcome] = await statusesOf([
            change.fields === null
              ? accounts.remove(ROOT, change.name, seen)
              : accounts.change(ROOT, change.name, change.fields, seen),
          ]);
          outcomes.add(outcome!);
          return { outcome: outcome!, model: (now: Model) => changedModel(now, change, from.model) };
        });
        const possible = serialResults(model, await Promise.all(running));
        await one.store.refresh();
        const stored = new Map(one.accounts.list().map((account) => [account.name, account]));
        const isStored = ([key, wanted]: [string, Model[string]]) =>
          (['role', 'channels', 'contents', 'isDisabled'] as const).every((field) =>
            isDeepStrictEqual(stored.get(key)?.[field], wanted?.[field]),
          );
        model = possible.find((next) => Object.entries(next).every(isStored))!;
        expect(model, JSON.stringify({ round, before: reads[0]!.model, after: [...stored] })).toBeDefined();
      }
      expect([...outcomes]).toEqual(expect.arrayContaining(['done', 'decided_meanwhile', 'last_administrator']));
    });

    it.each<[string, (accounts: Accounts) => Promise<unknown>]>([
      ['gets another password', (accounts) => accounts.setPassword(ROOT, 'ben', 'seven quiet otters')],
      ['is disabled', (accounts) => accounts.change(ROOT, 'ben', { isDisabled: true })],
      [
        'is removed and added again',
        async (accounts) => {
          await accounts.remove(ROOT, 'ben');
          await accounts.add(ROOT, { name: 'ben', password: 'seven quiet otters', ...ADMINISTRATOR });
        },
      ],
    ])('refuses a sign-in and a new password if the account %s during the check of its password', async (_, act) => {
      const { one, other } = await twoProcesses();
      await one.accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...READER });
      const who = (await one.accounts.verifyPassword('ben', PASSWORD))!;
      await other.store.refresh();
      await act(other.accounts);
      const statuses = await statusesOf([
        one.sessions.start(ROOT, { who, method: 'password' }),
        one.accounts.setPassword(ROOT, 'ben', 'three green ladders', { own: { current: who, session: null } }),
      ]);
      expect(statuses).toEqual(['wrong_password', 'wrong_password']);
    });

    it('refuses an external person whose name another process has just given to an account', async () => {
      const { one, other } = await twoProcesses();
      await other.accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...READER });
      const who = { name: 'Ben', issuer: 'https://id.example.com', subject: '7', ...READER };
      expect(await statusesOf([one.sessions.start(ROOT, { who, method: 'openid' })])).toEqual(['forbidden']);
    });

    it('ends the session of an external person whose name an account has got since', async () => {
      const { one } = await twoProcesses();
      const who = { name: 'ben', issuer: 'https://id.example.com', subject: '7', ...READER };
      await one.sessions.start(ROOT, { who, method: 'openid' });
      await one.sessions.start(ROOT, { who: { ...who, name: 'cleo', subject: '8' }, method: 'openid' });
      await one.accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...READER });
      await one.sessions.start(ROOT, {
        who: (await one.accounts.verifyPassword('ben', PASSWORD))!,
        method: 'password',
      });
      await one.sessions.endAll(ROOT, 'ben');
      expect(one.sessions.list(null).map((session) => session.name)).toEqual(['cleo']);
    });

    it('creates one first account when two processes try at once', async () => {
      const open = newPlace();
      const adding = ['ann', 'ben'].map((first) =>
        rulesOn(open()).accounts.add(
          ROOT,
          { name: first, password: PASSWORD, ...ADMINISTRATOR },
          { mustBeFirst: true },
        ),
      );
      expect((await statusesOf(adding)).toSorted()).toEqual(['account_exists', 'done']);
    });

    it('takes back a transaction that throws, and keeps those beside it', async () => {
      const { one, other } = await twoProcesses();
      const work = [
        one.tokens.add(ROOT, 'ann', TOKEN),
        one.accounts.remove(ROOT, 'ann'),
        one.tokens.add(ROOT, 'ann', TOKEN),
      ];
      expect(await statusesOf(work)).toEqual(['done', 'last_administrator', 'done']);
      await other.store.refresh();
      expect(other.accounts.list()).toMatchObject([{ name: 'ann', tokens: 2 }]);
    });

    it('makes one unbroken chain of what two processes write at once, and keeps every row', async () => {
      const { one, other, open } = await twoProcesses();
      const writers = [one, one, other, other].map(async ({ tokens }, writer) => {
        for (let count = 0; count < 40; count++) {
          await tokens.add(ROOT, 'ann', { ...TOKEN, label: `${writer} ${count}` });
        }
      });
      await Promise.all(writers);
      await one.store.tidy();
      const third = rulesOn(open());
      expect(await third.trail.check()).toMatchObject({ entries: 161, first: 1, last: 161, brokenAt: null });
      await one.store.refresh();
      expect(new Set(third.tokens.list(null).map(({ label }) => label)).size).toBe(160);
      expect(one.tokens.list(null)).toEqual(third.tokens.list(null));
    });

    it('filters, pages, shortens and backs up a long audit trail', async () => {
      const { one, other } = await twoProcesses();
      const later = Date.now() + 1e6;
      await one.trail.record(later, ...Array.from({ length: 1100 }, () => EVENT));
      await one.trail.record(later + 1, { ...EVENT, by: 'Eve "x"', action: 'export' }, EVENT);
      await other.trail.record(later + 2, { ...EVENT, action: 'export' }, EVENT);
      const numbers = async (query: Parameters<AuditTrail['list']>[0]) =>
        (await one.trail.list(query)).map(({ seq }) => seq);
      expect(await numbers({ limit: 6 })).toEqual([1105, 1104, 1103, 1102, 1101, 1100]);
      expect(await numbers({ after: 1098, limit: 6 })).toEqual([1099, 1100, 1101, 1102, 1103, 1104]);
      expect(await numbers({ actions: ['export', 'account_added'], limit: 9 })).toEqual([1104, 1102, 1]);
      expect(await numbers({ by: 'Eve "x"', limit: 9 })).toEqual([1102]);
      expect(await numbers({ from: later, to: later + 1, before: 4, limit: 9 })).toEqual([3, 2]);
      const count = async (query: { to?: number }) => (await Array.fromAsync(one.trail.pages(query))).flat().length;
      expect([await count({ to: later + 1 }), await count({})]).toEqual([1101, 1105]);

      using folder = temporaryFolder();
      const backup = rulesOn(new AccountsFile(join(folder.path, 'backup.db')));
      await one.store.backUp(backup.store.location);
      expect([backup.store.id(), backup.accounts.list()]).toEqual([one.store.id(), one.accounts.list()]);
      expect(await backup.trail.check()).toEqual(await one.trail.check());
      expect((await Array.fromAsync(backup.trail.pages({}))).flat()).toHaveLength(1105);
      await backup.store.close();

      const deleted = await Promise.all([one, other].map(({ trail }) => trail.shorten(later + 1, later + 3, ROOT)));
      expect(deleted.toSorted((a, b) => a - b)).toEqual([0, 1101]);
      expect(await other.trail.check()).toMatchObject({ entries: 5, first: 1102, last: 1106, brokenAt: null });
      expect(await one.trail.shorten(later + 9, later + 9, ROOT)).toBe(5);
      expect(await other.trail.check()).toMatchObject({ entries: 1, first: 1107, brokenAt: null });
    });

    it('shows that the newest entries were deleted, also after another process has added one', async () => {
      const { one, other } = await twoProcesses();
      await one.trail.record(1, EVENT, EVENT, EVENT);
      await one.store.write((db) => db.run('DELETE FROM trail WHERE seq > 2'));
      expect(await other.trail.check()).toMatchObject({ last: 2, brokenAt: 3, deletedUpTo: 4 });
      await other.trail.record(2, EVENT);
      expect(await one.trail.check()).toMatchObject({ last: 5, brokenAt: 5, deletedUpTo: null });
    });

    it('keeps notes of different kinds apart, and hands a note to only one of two takers', async () => {
      const { notes } = (await twoProcesses()).one.store;
      const [kind, otherKind] = ['a', 'b'].map((one): NoteKind<number> => ({ name: one, keptMs: 60_000 }));
      await notes.update(kind!, 'key', () => 7);
      expect([await readNote(notes, kind!, 'key'), await readNote(notes, otherKind!, 'key')]).toEqual([7, null]);
      const taken = await Promise.all([1, 2].map(() => notes.update(kind!, 'key', () => null)));
      expect(taken.filter((value) => value !== null)).toEqual([7]);
    });

    it('lets only the free number of parallel attempts check a password', async () => {
      const attempts = new SignInAttempts((await twoProcesses()).one.store, () => 1000);
      const limits = [{ key: 'account', free: 5 }];
      const statuses = await statusesOf(Array.from({ length: 12 }, () => attempts.begin(limits)));
      expect(statuses.toSorted()).toEqual([...Array(5).fill('done'), ...Array(7).fill('too_many_attempts')]);
    });
  });
}
