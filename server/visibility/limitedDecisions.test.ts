import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { ADMIN, HABITS, idOfBlock, recordsOfAll, TRADER } from '#test/kit/behaviour/habitRecords.ts';
import { addUsers, EVERYTHING } from '#test/kit/server/addUsers.ts';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { AcknowledgementList } from '../decisions/acknowledgementRoutes.ts';
import { Journal } from '../journal/journal.ts';
import { textOfSubject } from '../journal/subjects.ts';
import { NetworkFindingList } from '../register/networkFindingRoutes.ts';
import { REGISTER } from '../register/register.ts';
import { RuleList } from '../rules/schemas.ts';

const NEWCOMER = 'Org2MSP/Newcomer@org2.example.com';
const RECORDS = recordsOfAll([...HABITS, { by: NEWCOMER, ms: 19 * DAY_MS, name: 'CreateAsset', key: 'a', value: 1 }]);
const TRANSACTION = { type: 'transaction', channel: 'trade', txId: idOfBlock(HABITS.length) };
const USERS = {
  regulator: { ...EVERYTHING, role: 'administrator' },
  both: { ...EVERYTHING, role: 'operator', organizations: ['Org1MSP', 'Org2MSP'] },
  org2: { ...EVERYTHING, role: 'operator', organizations: ['Org2MSP'] },
} as const;
type User = keyof typeof USERS;
const WIDER = ['regulator', 'both'] as const;
const LISTS = [
  'inbox',
  'alerts',
  'register',
  'register/changes',
  'network-findings',
  'acknowledgements',
  'follow-ups',
  `worth-a-look?from=${at(0)}&to=${at(30 * DAY_MS)}`,
];
const chaincode = (name: string) => ({ items: [{ kind: 'chaincode', name }] });
const identities = (...names: string[]) => ({ items: names.map((name) => ({ kind: 'identity', name })) });

async function serve(shared?: {
  readonly store: TraceStore;
  readonly file: string;
  tokens: ReadonlyMap<string, string>;
}) {
  const folder = temporaryFolder();
  const file = shared?.file ?? join(folder.path, 'accounts.db');
  const tokens = shared?.tokens ?? (await addUsers(file, USERS));
  const server = await testServer({ access: { file } }, shared ? [] : RECORDS, (own) => shared?.store ?? own);
  onTestFinished(async () => {
    await server.stop();
    folder.remove();
  });
  const headersOf = (user: User) => ({ authorization: `Bearer ${tokens.get(user)}` });
  const get = (user: User, path: string) => server.get(`/api/v1/${path}`, headersOf(user));
  async function decide(user: User, path: string, body: object) {
    const headers = { ...headersOf(user), 'content-type': 'application/json' };
    const response = await fetch(`${server.url}/api/v1/${path}`, {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    });
    const text = await response.text();
    expect(response.status, text).toBe(200);
    return JSON.parse(text) as { readonly id: string };
  }
  const listsOf = (user: User) => Promise.all(LISTS.map(async (path) => (await get(user, path)).text()));
  const unexpected = async (user: User) =>
    (await expectAnswer(await get(user, 'network-findings'), NetworkFindingList)).items.filter(
      ({ code }) => code === 'unexpected_identity',
    );
  const acknowledgers = async (user: User) =>
    (await expectAnswer(await get(user, 'acknowledgements'), AcknowledgementList)).items.flatMap(
      ({ current }) => current?.by ?? [],
    );
  return { store: server.store, file, tokens, get, decide, listsOf, unexpected, acknowledgers };
}

/** The regulator has registered everybody except the newcomer of Org2. */
async function withFinding() {
  const served = await serve();
  await served.decide('regulator', 'register', identities(ADMIN, TRADER));
  const { id } = (await served.unexpected('regulator')).find(({ subject }) => subject === NEWCOMER)!;
  return { ...served, subject: { type: 'network_finding', id } as const };
}

it('applies each decision of a limited account to its own lists, and to none of an account that sees more', async () => {
  const { decide, listsOf, subject } = await withFinding();
  await decide('regulator', 'follow-ups', { subject: TRANSACTION });
  const before = await Promise.all(WIDER.map(listsOf));
  for (const [path, body] of [
    ['acknowledgements', { subject }],
    ['follow-ups', { subject: TRANSACTION, state: 'closed' }],
    ['register', identities(NEWCOMER)],
    ['register/removals', { ...identities(TRADER), reason: 'Left' }],
    ['register/seen', { kinds: ['chaincode'] }],
    ['rules', { name: 'New assets', search: 'function:CreateAsset', severity: 'error', includesPast: true }],
  ] as const) {
    const own = await listsOf('org2');
    await decide('org2', path, body);
    expect(await listsOf('org2'), path).not.toEqual(own);
    expect(await Promise.all(WIDER.map(listsOf)), path).toEqual(before);
  }
});

it('applies a decision to accounts that see less, and withdraws only what its author was shown', async () => {
  const { decide, acknowledgers, subject } = await withFinding();
  const current = () => Promise.all((['regulator', 'both', 'org2'] as const).map(acknowledgers));
  await decide('both', 'acknowledgements', { subject });
  expect(await current()).toEqual([[], ['both'], ['both']]);
  await decide('org2', 'acknowledgements', { subject, acknowledged: false });
  expect(await current()).toEqual([[], ['both'], []]);
  await decide('org2', 'acknowledgements', { subject });
  await decide('both', 'acknowledgements', { subject, acknowledged: false });
  expect(await current()).toEqual([[], [], ['org2']]);
});

it('lists the rule of a limited account for the regulator, with findings that only the regulator can close', async () => {
  const { decide, get } = await serve();
  const rule = { name: 'Newcomer', search: `client:${NEWCOMER}`, severity: 'error', includesPast: true };
  await decide('org2', 'rules', rule);
  const outcomeFor = async (user: User) => (await expectAnswer(await get(user, 'rules'), RuleList)).items[0]!.outcome!;
  const subject = { type: 'rule_finding', id: (await outcomeFor('org2')).findings[0]!.id };
  await decide('org2', 'acknowledgements', { subject });
  expect([(await outcomeFor('org2')).open, (await outcomeFor('regulator')).open]).toEqual([0, 1]);
  await decide('regulator', 'acknowledgements', { subject });
  expect((await outcomeFor('regulator')).open).toBe(0);
  // The name is still free.
  await decide('regulator', 'rules', rule);
});

it('limits the decisions that 0.5.0 stored by the accounts of their authors, also for commands', async () => {
  const first = await withFinding();
  const { store, subject } = first;
  const stored = (by: string, kind: string, about: string, content: Record<string, unknown>, when = new Date()) =>
    store.addToJournal({ at: when.toISOString(), by, verified: true, kind, subject: about, content });
  await stored('org2', 'acknowledgement', textOfSubject(subject), { acknowledged: true });
  await stored('org2', 'register.added', 'register', identities(NEWCOMER));
  await stored('org2', 'register.added', 'register', chaincode('ofNamesake'), new Date(0));
  await stored('removed', 'register.added', 'register', chaincode('ofRemoved'));
  const ofCommand = new Journal(store);
  const registered = async () => Array.from((await ofCommand.state(REGISTER)).registered.values(), ({ name }) => name);
  expect(await registered()).toContain(NEWCOMER);

  const { unexpected, acknowledgers } = await serve(first);
  expect(await unexpected('regulator')).toContainEqual(expect.objectContaining({ id: subject.id }));
  expect(await acknowledgers('regulator')).toEqual([]);
  expect(await unexpected('org2')).not.toContainEqual(expect.objectContaining({ id: subject.id }));
  expect(await registered()).toEqual([ADMIN, TRADER, 'ofNamesake', 'ofRemoved']);

  const { length } = await store.journal(0);
  await serve(first);
  expect(await store.journal(0)).toHaveLength(length);
});
