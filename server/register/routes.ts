import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import type { UserStore } from '#store/traceStore.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { deciderOf } from '../journal/decisionSchemas.ts';
import type { Journal, JournalContext } from '../journal/journal.ts';
import { requireOperator } from '../http/principal.ts';
import { addNewToRegister, addToRegister, removeFromRegister } from './changeRegister.ts';
import { compareRegister, type RegisterComparison } from './compareRegister.ts';
import { readActivity } from './readActivity.ts';
import { REGISTER, type RegisterKind } from './register.ts';
import { allSeen, type Seen } from './seen.ts';
import { jsonOperation, rawOperation } from '../http/operation.ts';
import {
  RegisterAddition,
  RegisterChanged,
  RegisterChangeList,
  RegisterRemoval,
  RegisterState,
  SeenRegistration,
} from './schemas.ts';
import { asDownload } from '../http/sendExport.ts';

const TEXTS = defineTexts('register', {
  change: ['change the register', '更改登记册'],
});

/** The size limit of a request body. It allows thousands of items with notes. */
const MAX_BYTES = 4 * 1024 * 1024;
const SEEN_KINDS: readonly RegisterKind[] = ['organization', 'identity', 'chaincode'];

const CHANGE_REGISTER = TEXTS.change();

const CHANGED = {
  name: 'RegisterChanged',
  schema: RegisterChanged,
  description: 'What changed',
  example: { changed: 1 },
};
/** The problems of a request that saves a decision in the journal. */
export const CHANGE_PROBLEMS = ['forbidden', 'decided_meanwhile', 'decision_not_saved'] as const;
const EXAMPLE_ITEM = { kind: 'identity', name: 'Org1MSP/User1@org1.example.com' } as const;
const DECIDED = { at: '2026-11-21T09:00:00.000Z', by: 'Ann Meyer', verified: false };
const SEEN = {
  role: 'client',
  transactions: 137,
  firstSeenAt: '2026-11-21T00:20:42Z',
  lastSeenAt: '2026-11-21T00:24:10Z',
} as const;

export const getRegister = jsonOperation({
  id: 'getRegister',
  shows: 'records',
  path: '/api/v1/register',
  tag: 'decisions',
  summary: 'The expected identities, organisations, chaincodes and functions, and the unexpected ones',
  description: `An unregistered item is a finding (\`/network-findings\`) if the register has at least one item of that kind. For an item that was expected until its removal, only later activity counts.

An identity is matched by its MSP ID and the common name of its certificate. Names of nodes that logs shorten, such as \`peer0.org1\`, also match.`,
  answer: {
    name: 'RegisterState',
    schema: RegisterState,
    description: 'The register, compared with what was seen',
    example: {
      mayChange: true,
      needsName: true,
      changedAt: DECIDED.at,
      items: [{ ...EXAMPLE_ITEM, note: 'Ticket 4711', ...DECIDED, ...SEEN }],
      unregistered: [
        {
          kind: 'identity',
          name: 'Org3MSP/mallory',
          ...SEEN,
          transactions: 2,
          isUnexpected: true,
          removed: null,
        },
      ],
      unidentified: 0,
    },
  },
  async handle({ principal }, { store, journal }: JournalContext) {
    const { registered, unregistered, unidentified, changedAt } = await compare(store, journal);
    const { mayDecide, name } = deciderOf(principal);
    return {
      body: {
        mayChange: mayDecide,
        needsName: name === null,
        changedAt,
        items: registered.map(({ item, seen }) => Object.assign({}, item, timesOf(seen))),
        unregistered: unregistered.map(({ seen, removed, isUnexpected }) => ({
          kind: seen.kind,
          name: seen.name,
          role: seen.role,
          transactions: seen.transactions,
          firstSeenAt: seen.firstSeenAt,
          lastSeenAt: seen.lastSeenAt,
          isUnexpected,
          removed: removed && {
            at: removed.at,
            by: removed.by,
            verified: removed.verified,
            reason: removed.reason,
            wasExpected: removed.wasExpected,
          },
        })),
        unidentified,
      },
    };
  },
});

export const addRegisterItems = jsonOperation({
  id: 'addRegisterItems',
  shows: 'records',
  method: 'post',
  path: '/api/v1/register',
  tag: 'decisions',
  summary: 'Register expected items',
  description:
    'Requires the role `operator`. An item that is already registered only gets the new note, if one is given.',
  body: {
    name: 'RegisterAddition',
    schema: RegisterAddition,
    example: { items: [EXAMPLE_ITEM], note: 'Ticket 4711', by: 'Ann Meyer' },
    maxBytes: MAX_BYTES,
  },
  answer: CHANGED,
  problems: CHANGE_PROBLEMS,
  async handle({ body, principal }, { journal }: JournalContext) {
    requireOperator(principal, CHANGE_REGISTER);
    return { body: { changed: await addToRegister(journal, principal, body) } };
  },
});

export const registerSeen = jsonOperation({
  id: 'registerSeen',
  shows: 'records',
  method: 'post',
  path: '/api/v1/register/seen',
  tag: 'decisions',
  summary: 'Register everything that was seen until a time',
  description: 'Requires the role `operator`. Items that were removed from the register are not added again.',
  body: {
    name: 'SeenRegistration',
    schema: SeenRegistration,
    example: { until: '2026-11-21T00:00:00Z', kinds: ['identity'], note: 'First inventory', by: 'Ann Meyer' },
  },
  answer: CHANGED,
  problems: ['forbidden', 'decision_not_saved'],
  async handle({ body: { until, kinds = SEEN_KINDS, note, by }, principal }, { store, journal }: JournalContext) {
    requireOperator(principal, CHANGE_REGISTER);
    const limit = until === undefined ? Date.now() : Date.parse(until);
    const { unregistered } = await compare(store, journal);
    const items = unregistered.flatMap(({ seen: { kind, name, firstSeenAt } }) =>
      kinds.includes(kind) && Date.parse(firstSeenAt ?? '') <= limit ? [{ kind, name }] : [],
    );
    return { body: { changed: await addNewToRegister(journal, principal, { items, note, by }) } };
  },
});

export const removeRegisterItems = jsonOperation({
  id: 'removeRegisterItems',
  shows: 'records',
  method: 'post',
  path: '/api/v1/register/removals',
  tag: 'decisions',
  summary: 'Remove from the register',
  description: 'Requires the role `operator`. The reason and earlier changes stay in `/register/changes`.',
  body: {
    name: 'RegisterRemoval',
    schema: RegisterRemoval,
    example: { items: [EXAMPLE_ITEM], reason: 'Left the company', wasExpected: true, by: 'Ann Meyer' },
    maxBytes: MAX_BYTES,
  },
  answer: CHANGED,
  problems: CHANGE_PROBLEMS,
  async handle({ body: { reason, ...removal }, principal }, { journal }: JournalContext) {
    requireOperator(principal, CHANGE_REGISTER);
    return {
      body: { changed: await removeFromRegister(journal, principal, { ...removal, note: reason }) },
    };
  },
});

export const listRegisterChanges = jsonOperation({
  id: 'listRegisterChanges',
  shows: 'records',
  path: '/api/v1/register/changes',
  tag: 'decisions',
  summary: 'Who changed the register, when and why, the latest change first',
  answer: {
    name: 'RegisterChangeList',
    schema: RegisterChangeList,
    description: 'The changes',
    example: { items: [{ ...DECIDED, change: 'added', note: 'Ticket 4711', items: [EXAMPLE_ITEM] }] },
  },
  async handle(_input, { journal }: JournalContext) {
    return { body: { items: (await journal.state(REGISTER)).changes.toReversed() } };
  },
});

const CSV_HEADING = csvLine(['Kind', 'Name', 'Note', 'Registered (UTC)', 'Registered by']);

export const exportRegister = rawOperation({
  id: 'exportRegister',
  shows: 'records',
  path: '/api/v1/register.csv',
  tag: 'decisions',
  summary: 'The register as a table, which the page can import',
  description:
    'For spreadsheets: UTF-8 with a byte order mark, commas, times in UTC. Text that a spreadsheet would read as a formula is prefixed with an apostrophe.',
  answer: {
    mediaType: 'text/csv',
    description: 'The register',
    example: `${CSV_HEADING}${csvLine([EXAMPLE_ITEM.kind, EXAMPLE_ITEM.name, 'Ticket 4711', DECIDED.at, DECIDED.by])}`,
  },
  async handle(_input, { journal }: JournalContext, response) {
    const { registered } = await journal.state(REGISTER);
    const lines = Array.from(registered.values(), ({ kind, name, note, at, by }) =>
      csvLine([kind, name, note, at, by]),
    );
    asDownload(response, 'register.csv', 'text/csv').send(BYTE_ORDER_MARK + CSV_HEADING + lines.join(''));
  },
});

async function compare(
  store: UserStore,
  journal: Journal,
): Promise<RegisterComparison & { readonly unidentified: number; readonly changedAt: string | null }> {
  const [register, certificates, nodes, activity] = await Promise.all([
    journal.state(REGISTER),
    store.certificates(),
    store.nodes(),
    readActivity(store),
  ]);
  const { items, unidentified } = allSeen({ certificates, nodes, ...activity });
  return { ...compareRegister(register, items), unidentified, changedAt: register.changes.at(-1)?.at ?? null };
}

function timesOf(seen: Seen | null): Pick<Seen, 'role' | 'transactions' | 'firstSeenAt' | 'lastSeenAt'> {
  const { role = null, transactions = null, firstSeenAt = null, lastSeenAt = null } = seen ?? {};
  return { role, transactions, firstSeenAt, lastSeenAt };
}
