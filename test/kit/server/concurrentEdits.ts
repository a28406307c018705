import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { sleep } from '#base/clock.ts';
import { RegisterState } from '#server/register/schemas.ts';
import { RuleList } from '#server/rules/schemas.ts';
import { choicesSavedBy } from '#store/savedChoices.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { EVERYTHING } from '#trace/rules/rule.ts';
import { serialResults } from '../serialOrder.ts';
import { simulationRuns } from '../setup/testRuns.ts';
import { BrowserSession } from './browserSession.ts';
import { replacing, testServer } from './runningServer.ts';
import { sampleRecords } from './sampleRecords.ts';

/** What a person reads before an edit. Each edit writes a value that no other edit writes, and null means that there is none. */
interface Read {
  readonly value: string | null;
  readonly seen: string | null;
  readonly id?: string | undefined;
}
type Request = readonly [path: string, body: object];

interface Editable {
  readonly read: (api: BrowserSession, store: TraceStore) => Promise<Read>;
  readonly edit: (value: string, from: Read) => Request;
  readonly remove: (from: Read) => Request;
  /** Only for things that an edit cannot create. */
  readonly create?: (value: string) => Request;
  /** Whether a removal has a version too. Otherwise, all absences are the same. */
  readonly remembersRemovals?: true;
}

const PLACE = { channel: 'mychannel', chaincode: 'basic' };
const ITEMS = [{ kind: 'organization', name: 'Org9MSP' }];
const rule = (name: string) => ({ name, search: 'state:failed', severity: 'warning' });
const mapping = (asset: string) => ({
  ...PLACE,
  name: 'goods',
  rules: { kind: 'items', holdings: { objectType: asset, account: 'value.owner', asset: 'key.1' } },
});
const followUp = (more: object): Request => [
  'follow-ups',
  { subject: { type: 'finding_kind', code: 'mvcc_conflict' }, ...more },
];
const authorize = () => ({ name: 'Ann', role: 'operator', contents: true }) as const;
const choicesIn = async (store: TraceStore) =>
  (await choicesSavedBy(store, EVERYTHING, PLACE.channel))(PLACE.chaincode);

const EDITABLES: Readonly<Record<string, Editable>> = {
  'a rule': {
    async read(api) {
      const [one, ...more] = RuleList.parse(await (await api.get('rules')).json()).items;
      expect(more).toEqual([]);
      return { value: one?.name ?? null, seen: one?.saved?.at ?? null, id: one?.id };
    },
    create: (value) => ['rules', rule(value)],
    edit: (value, { id = 'none' }) => ['rules', { ...rule(value), replaces: id }],
    remove: ({ id = 'none' }) => ['rules/removals', { id }],
  },
  'a mapping': {
    async read(_, store) {
      const [one] = (await choicesIn(store)).mappings;
      return { value: one?.rules.holdings?.objectType ?? null, seen: one?.saved.at ?? null };
    },
    create: (value) => ['mappings', mapping(value)],
    edit: (value) => ['mappings', { ...mapping(value), replaces: 'goods' }],
    remove: () => ['mappings/removals', { ...PLACE, name: 'goods' }],
  },
  'the fields of lineage': {
    async read(_, store) {
      const { lineage } = await choicesIn(store);
      return { value: lineage?.fields.madeFrom?.[0] ?? null, seen: lineage?.saved.at ?? null };
    },
    edit: (value) => ['mappings/lineage', { ...PLACE, fields: { madeFrom: [value] } }],
    remove: () => ['mappings/lineage', { ...PLACE, fields: null }],
  },
  'an item of the register': {
    async read(api) {
      const { items, changedAt } = RegisterState.parse(await (await api.get('register')).json());
      return { value: items[0]?.note ?? null, seen: changedAt };
    },
    edit: (note) => ['register', { items: ITEMS, note }],
    remove: () => ['register/removals', { items: ITEMS, reason: 'left' }],
    remembersRemovals: true,
  },
};

/** The model of one editable thing. */
interface State {
  readonly value: string | null;
  readonly version: string | null;
}

const CHANGE = fc.record({
  isRemoval: fc.boolean(),
  /** How many rounds ago the person read the thing; null for a program that sends no version. */
  age: fc.constantFrom(0, 0, 1, 2, null),
});

/**
 * Tests what people edit in the journal, through two servers that write at the same time.
 * @param newPlace returns two handles of an empty store, and closes them after the test
 */
export function concurrentEditsSuite(newPlace: () => Promise<readonly TraceStore[]>): void {
  async function twoServers() {
    const stores = await newPlace();
    await stores[0]!.append(sampleRecords());
    while ((await stores[0]!.refresh()).remaining > 0) {}
    const apis = await Promise.all(
      stores.map(async (store) => {
        // The delay lets the other requests of a round read the journal before the first one writes.
        const addToJournal: TraceStore['addToJournal'] = (...all) => sleep(10).then(() => store.addToJournal(...all));
        const server = await testServer({ authorize }, [], () => replacing({ addToJournal })(store));
        onTestFinished(() => server.stop());
        return new BrowserSession(server.url);
      }),
    );
    const post = async ([path, body]: Request, n = 0) => {
      const response = await apis[n % 2]!.send('POST', path, body);
      return { status: response.status, ...((await response.json()) as { id?: string; changed?: number }) };
    };
    const statusesOf = async (...requests: Request[]) =>
      (await Promise.all(requests.map(post))).map(({ status }) => status).toSorted((a, b) => a - b);
    return { store: stores[0]!, api: apis[0]!, post, statusesOf };
  }

  describe('edits through two servers at once', () => {
    it.each(Object.entries(EDITABLES))('changes %s as if the requests came one after the other', async (_, thing) => {
      const { store, api, post } = await twoServers();
      let count = 0;
      let state: State = { value: null, version: null };
      const reads: { readonly read: Read; readonly state: State }[] = [];
      const outcomes = new Set<string>();
      const rounds = simulationRuns(25);
      for (const round of fc.sample(fc.array(CHANGE, { minLength: 2, maxLength: 4 }), rounds)) {
        if (state.value === null && thing.create !== undefined) {
          const value = `v${count++}`;
          await post(thing.create(value));
          state = { value, version: value };
        }
        reads.unshift({ read: await thing.read(api, store), state });
        expect(reads[0]!.read.value).toBe(state.value);
        const sending = round.map(async ({ isRemoval, age }, n) => {
          const [from, label] = [reads[age ?? 0] ?? reads[0]!, `v${count++}`];
          const [path, body] = isRemoval ? thing.remove(from.read) : thing.edit(label, from.read);
          const answer = await post([path, { ...body, ...(age !== null && { seen: from.read.seen }) }], n);
          expect([200, 404, 409], JSON.stringify(answer)).toContain(answer.status);
          const outcome = answer.changed === 0 ? 'unchanged' : String(answer.status);
          outcomes.add(outcome);
          const model = (now: State): [string, State] => {
            if (isRemoval && now.value === null && thing.remembersRemovals) {
              return ['unchanged', now];
            }
            if (age !== null && from.state.version !== now.version) {
              return ['409', now];
            }
            if (now.value === null && thing.create !== undefined) {
              return ['404', now];
            }
            const value = isRemoval ? null : label;
            return ['200', { value, version: thing.remembersRemovals ? label : value }];
          };
          return { outcome, model };
        });
        const possible = serialResults(state, await Promise.all(sending));
        const { value } = await thing.read(api, store);
        expect(
          possible.map((one) => one.value),
          JSON.stringify(round),
        ).toContain(value);
        state = possible.find((one) => one.value === value)!;
      }
      expect([...outcomes]).toEqual(expect.arrayContaining(['200', '409']));
    });

    it('saves only one of two rules with the same name, and one of two edits of the same version of a rule', async () => {
      const { store, api, statusesOf } = await twoServers();
      expect(await statusesOf(['rules', rule('a')], ['rules', rule('a')])).toEqual([200, 400]);
      const { id: replaces, seen } = await EDITABLES['a rule']!.read(api, store);
      const replacement = (name: string): Request => [
        'rules',
        { ...rule(name), search: 'state:valid', replaces, seen },
      ];
      expect(await statusesOf(replacement('b'), replacement('c'))).toEqual([200, 409]);
    });

    it('keeps the changes of different items of the register, also from the same version', async () => {
      const { api, statusesOf } = await twoServers();
      const names = Array.from({ length: 8 }, (_, n) => `Org${n}MSP`);
      const adding = names.map((name): Request => ['register', { items: [{ ...ITEMS[0], name }], seen: null }]);
      expect(await statusesOf(...adding)).toEqual(names.map(() => 200));
      expect(RegisterState.parse(await (await api.get('register')).json()).items).toHaveLength(8);
    });

    it('does not reopen a follow-up with a note, and tells the second of two people who decide at once', async () => {
      const { api, statusesOf } = await twoServers();
      expect(await statusesOf(followUp({ seen: null }), followUp({ seen: null }))).toEqual([200, 409]);
      expect(await statusesOf(followUp({ state: 'closed' }), followUp({ note: 'Asked Org2' }))).toEqual([200, 200]);
      expect(await (await api.get('follow-ups')).json()).toMatchObject({ items: [{ state: 'closed' }] });
    });

    it('gives two equal silences their own IDs, and ends a silence once', async () => {
      const { store, post, statusesOf } = await twoServers();
      const [from, to] = [1, 2].map((hours) => new Date(Date.now() + hours * 3_600_000).toISOString());
      const silence: Request = ['silences', { match: { channel: [PLACE.channel] }, from, to }];
      const [first, second] = await Promise.all([silence, silence].map(post));
      expect(new Set([first!.id, second!.id]).size).toBe(2);
      const end: Request = ['silences/ends', { id: first!.id }];
      expect(await statusesOf(end, end)).toEqual([200, 200]);
      expect((await store.journal(0)).map(({ kind }) => kind)).toEqual([
        'silence.added',
        'silence.added',
        'silence.ended',
      ]);
    });
  });
}
