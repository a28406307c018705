import { expect, it, onTestFinished } from 'vitest';
import { Habits } from '#ledger/habits/answers.ts';
import type { TimeRange } from '#ledger/time/period.ts';
import { habitsIn } from '#test/kit/ledger/habits/judgeHabits.ts';
import { only, seenBy } from '#test/kit/ledger/indexFiles.ts';
import { MadeLedger, type MadeTx, madeValue } from '#test/kit/ledger/madeLedger.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import type { AnyReader } from '#trace/reader.ts';
import { english } from '#trace/texts/render.ts';
import { at } from '../../conformance/exampleRecords.ts';
import { CHANNEL } from '../../conformance/keyBlocks.ts';
import { refreshAll } from '../../conformance/readEverything.ts';
import { openSqliteStore } from '../../sqlite/sqliteStore.ts';
import { LedgerIndexes } from '../ledgerIndexes.ts';

const times = <T>(count: number, make: (n: number) => T): T[] => Array.from({ length: count }, (_, n) => make(n));

/** Block n is dated n seconds after the start. */
async function ledgerOf(...blocks: readonly MadeTx[][]) {
  const [store, indexes, made] = [await openSqliteStore(':memory:'), new LedgerIndexes(), new MadeLedger()];
  onTestFinished(async () => {
    indexes.close();
    await store.close();
  });
  async function add(...more: readonly MadeTx[][]) {
    await store.append(more.flatMap((block) => made.next(...block)));
    await refreshAll(store);
  }
  const ask = async (range: TimeRange = {}, reader: AnyReader = store) =>
    Habits.parse({ hasContents: true, ...(await (await indexes.open(reader, CHANNEL)).habits()).read(range) });
  await add(...blocks);
  return { store, add, ask };
}

const sale = (n: number, buyer = 'Buyer'): MadeTx => ({ writes: { [`sale${n}`]: { buyer, seller: 'Seller' } } });

const event = (n: number): MadeTx => ({ writes: {}, event: ['Paid', { bills: [{ number: `BL-${n}` }] }] });
const set = (status: string) => (n: number) => ({ writes: { [`order${n}`]: { status } } });

it('states the count and the values of an exception, under an ID that later conforming calls keep', async () => {
  const { ask, add } = await ledgerOf(times(41, sale), [sale(41, 'Seller')]);
  const [entry, ...others] = (await ask()).items;
  expect(others).toEqual([]);
  expect(english(entry!.text)).toMatch(/^In 41 of 42 cases .* record “sale…”, buyer differed from seller\.$/);
  expect(english(entry!.exceptions[0]!.text)).toMatch(/“sale41”, and buyer was “Seller” while seller was “Seller”\.$/);
  expect(entry!.examples.map(({ block, txIndex }) => [block, txIndex])).toEqual([
    [1, 40],
    [1, 39],
  ]);
  await add([sale(42)]);
  expect((await ask()).items).toMatchObject([{ id: entry!.id, period: { conforming: 42, exceptions: 1 } }]);
});

it('merges the habits that one transaction broke', async () => {
  const { ask } = await ledgerOf(times(20, sale), [{ ...sale(20, 'Seller'), msp: 'Org2MSP' }]);
  const { items } = await ask();
  expect(items).toMatchObject([
    { subject: { type: 'caller' }, usual: ['Org1MSP'], also: [{ subject: { type: 'pair' } }] },
  ]);
});

it('counts a period that begins and ends inside the chunks of a long ledger', async () => {
  const blocks = times(5, (block) => times(450, (n) => sale(450 * block + n, n === 7 ? 'Seller' : 'Buyer')));
  const { ask } = await ledgerOf(...blocks);
  const entry = (await ask({ from: at(3500), to: at(5500) })).items.find(({ subject }) => subject.type === 'pair')!;
  const two = { conforming: 898, exceptions: 2 };
  expect(entry).toMatchObject({ period: two, previous: two, ledger: { conforming: 2245, exceptions: 5 } });
  expect(entry.exceptions.map(({ key }) => key)).toEqual(['sale1807', 'sale1357']);
});

it('lists an exception that has become usual since the previous period', async () => {
  const { ask } = await ledgerOf(
    times(30, sale),
    times(30, (n) => sale(30 + n, n % 2 ? 'Seller' : 'Buyer')),
  );
  expect((await ask({ from: at(1500), to: at(2500) })).items).toMatchObject([
    { basis: 'previous', previous: { conforming: 30, exceptions: 0 }, period: { conforming: 15, exceptions: 15 } },
  ]);
});

it('finds a value that occurs twice in the lists of events', async () => {
  const { ask } = await ledgerOf(times(12, event), [event(3)]);
  const [entry] = (await ask()).items;
  expect(english(entry!.summary)).toMatch(
    /12 of 13 .* bills\.number had the value “BL-3”, like an earlier event in block 1\.$/,
  );
});

it('counts masked values neither way, and says so', async () => {
  const value = { ...madeValue({ buyer: '***', seller: '***' }), masked: ['buyer', 'seller'] };
  const { ask } = await ledgerOf(times(20, sale), [{ writes: { sale20: value } }]);
  const { items, omissions } = await ask();
  expect(items).toEqual([]);
  expect(omissions).toContainEqual({ kind: 'masked', count: 1 });
});

it('counts for a limited account only the transactions that it sees', async () => {
  const { ask, store } = await ledgerOf(times(20, sale), [
    sale(20, 'Seller'),
    { ...sale(21, 'Seller'), msp: 'Org2MSP' },
  ]);
  const { items, omissions } = await ask({}, seenBy(store, only('Org1MSP')));
  expect(items).toMatchObject([{ period: { conforming: 20, exceptions: 1 }, also: [] }]);
  expect(omissions).toContainEqual({ kind: 'hidden' });
});

const policy = (n: number): MadeTx => ({ writes: { [`policy_P${n}`]: { limit: 100 + n } } });
const claim = (n: number, limit = 100 + n, more = {}): MadeTx => ({
  writes: { [`claim_C${n}`]: { policy: `P${n}`, limit, ...more } },
});

it('says how records are related, what it leaves out, and which transactions set the values', async () => {
  const { ask } = await ledgerOf(
    times(20, policy),
    times(23, (n) => claim(n)),
    [claim(3, 900)],
    [claim(3, 900, { paid: true })],
  );
  const habit = habitsIn(await ask()).find(({ subject }) => subject.type === 'pair' && subject.related !== undefined)!;
  expect(english(habit.text)).toMatch(
    /^In 20 of 22 .* the record “policy…” whose ID is in policy\. That leaves out 3 of 25 examined writes: /,
  );
  const text = english(habit.exceptions[0]!.text);
  expect(habit.exceptions[0]!.block).toBe(4);
  expect(text).toMatch(
    /^Here, .* was called for “claim_C3”.* of limit had been set by .* in block 3\. .*“policy_P3” had been set by .* in block 1\.$/,
  );
  expect([habit.search, habit.question]).toEqual([undefined, undefined]);
});

it.each([
  ['a key with another ID before it', (n: number) => compositeKey('bid', [`T${n}`, 'C1']), 1],
  ['an ID that further records of the group have', (n: number) => compositeKey('bid', ['abcdefgh'[n]!, 'C1']), 8],
])('links no record by %s', async (_, keyOf, bids) => {
  const others = ['a', 'b', 'c', 'd', 'e'].map((kind) => ({ writes: { [`${kind}_C1`]: { isListed: true } } }));
  const { ask } = await ledgerOf(
    bids > 1 ? others : others.slice(0, 1),
    times(bids, (n) => ({ writes: { [keyOf(n)]: { tender: 'T0' } } })),
    times(12, (n) => ({ writes: { [`award${n}`]: { tender: `T${n}`, winner: 'C1' } } })),
  );
  expect(habitsIn(await ask()).filter(({ subject }) => subject.related)).toEqual([]);
});

it.each([
  ['composite', (n: number) => compositeKey('sale', [`S${n}`]), 'sale'],
  ['simple', (n: number) => `sale${n}`, undefined],
])('offers a question only if it knows the table of records with %s keys', async (_, keyOf, table) => {
  const { ask } = await ledgerOf(
    times(20, (n) => ({ writes: { [keyOf(n)]: { buyer: n === 7 ? 'S' : 'B', seller: 'S' } } })),
  );
  expect((await ask()).items.map(({ question }) => question?.from.name)).toEqual([table]);
});

const START = 1_800_000_000_000;
const review = (n: number, ms: number): MadeTx => ({
  writes: { [`claim${n}`]: { approvedAt: START + 60_000 * n + ms, requestedAt: START + 60_000 * n } },
});

it('takes neither the only order of two times nor a rounded second for an exception', async () => {
  const { ask, add } = await ledgerOf(times(25, (n) => review(n, n < 4 ? 2000 : 0)));
  await add([{ writes: { claim25: { approvedAt: START, requestedAt: START + 208 } } }]);
  expect((await ask()).items).toEqual([]);
  await add([review(26, -5000)]);
  expect(english((await ask()).items[0]!.summary)).toMatch(
    /^In 26 of 27 .* not earlier than requestedAt\..* “1800001555000” \(as a time: 2027-01-15 08:25:55 UTC\)/,
  );
});

it('counts the transitions of a status, and names the records of a rare one', async () => {
  const { ask } = await ledgerOf(times(20, set('placed')), times(19, set('paid')), [set('shipped')(19)]);
  expect((await ask()).transitions).toMatchObject([
    { field: 'status', from: 'placed', to: 'paid', count: 19, latest: [] },
    { from: 'placed', to: 'shipped', count: 1, latest: [{ key: 'order19', block: 3 }] },
  ]);
});
