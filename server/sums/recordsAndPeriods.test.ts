import { expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { at, stored } from '#store/conformance/exampleRecords.ts';
import { type LedgerTransaction, ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { EventList, SumsAnswer } from './schemas.ts';

const day = (n: number) => at(n * DAY_MS);

/** Block `n` is made on day `n`. There are no logs, so only the clients' timestamps date the blocks. */
async function ledgerOf(...transactions: readonly LedgerTransaction[]) {
  const records = ledgerWithContents(transactions, DAY_MS)
    .filter(({ record }) => record.ftl.source === 'block')
    .map(({ record }) =>
      record.ftl.point === 'block.tx'
        ? stored({ ...record, ftl: { ...record.ftl, client_time: record['@timestamp'] } })
        : stored(record),
    );
  const server = await testServer({ authorize: () => ({ name: 'Ann', contents: true }) }, records);
  onTestFinished(() => server.stop());
  const text = async (path: string) => (await server.get(`/api/v1/${path}`)).text();
  async function sums(query: string) {
    // An export waits for the index, so the answer after it is complete on a slow machine too.
    await text(`sums.csv?${query}`);
    const answer = SumsAnswer.parse(JSON.parse(await text(`sums?${query}`)));
    const rows = answer.tables
      .flatMap(({ groups }) => groups)
      .map(({ values, sum, sumOnce }) => [values[0]?.text, sumOnce, sum].filter(Boolean).join(' '));
    return { ...answer, rows };
  }
  return { text, sums };
}

const repeated = (count: number) => [{ kind: 'repeated', count }];

it.each([
  [
    'the same number',
    [
      { o: 'a', v: 5 },
      { o: 'a', v: 5, status: 'paid' },
    ],
    ['a 5 10'],
  ],
  [
    'a changed number',
    [
      { o: 'a', v: 5 },
      { o: 'a', v: 3 },
    ],
    ['a 3 8'],
  ],
  [
    'a changed group',
    [
      { o: 'a', v: 5 },
      { o: 'b', v: 5 },
    ],
    ['b 5 5', 'a 0 5'],
  ],
  ['no number', [{ o: 'a', v: 5 }, { o: 'a' }], ['a 0 5']],
  [
    'a longer list',
    [
      { o: 'a', v: [5] },
      { o: 'a', v: [5, 5] },
    ],
    ['a 10 15'],
  ],
])('counts a record once that is rewritten with %s', async (_, values, rows) => {
  const { sums } = await ledgerOf(...values.map((lot) => ({ writes: { lot } })));
  expect(await sums('groupBy=o&sum=write.v')).toMatchObject({ rows, omissions: repeated(1) });
});

it('has no caveat for new keys, a replaced zero, an invalid rewrite, or a key that was created again', async () => {
  const { sums } = await ledgerOf(
    { writes: { a: { v: 5 }, b: { v: 0 } } },
    { writes: { a: { v: 5 } }, code: 'MVCC_READ_CONFLICT' },
    { writes: { a: null }, msp: 'Org2MSP' },
    { writes: { a: { v: 5 }, b: { v: 1 } } },
  );
  // The search does not select the deletion.
  expect(await sums('q=org:Org1MSP&sum=v')).toMatchObject({ rows: ['11'], omissions: [] });
  expect(await sums(`from=${day(4)}&sum=v`)).toMatchObject({ rows: ['6'], omissions: [] });
});

it('counts a record in the period and for the client that gave it its number', async () => {
  const { sums } = await ledgerOf(
    { writes: { lot: { v: 5 }, other: { v: 1 } } },
    { writes: { lot: { v: 5 } }, msp: 'Org2MSP' },
    { writes: { lot: { v: 5 }, other: { v: 2 }, third: { v: 10 } } },
  );
  expect((await sums('groupBy=organization&sum=v')).rows).toEqual(['Org1MSP 17 23', 'Org2MSP 0 5']);
  expect(await sums(`from=${day(3)}&sum=v`)).toMatchObject({ rows: ['12 17'], omissions: repeated(2) });
  expect(await sums(`q=org:Org1MSP since:${day(3)}&sum=v`)).toMatchObject({ rows: ['12 17'] });
  // No earlier write matches this search.
  expect(await sums(`q=org:Org2MSP&from=${day(2)}&sum=v`)).toMatchObject({ rows: ['5'], omissions: [] });
});

it.each([
  ['a composite key', (owner: string) => compositeKey('deed', [owner, 'n1'])],
  ['a simple key', (owner: string) => `${owner}_deed1`],
])('follows a record that moves, because its owner is in %s', async (_, keyOf) => {
  const moved = (from: string, owner: string) => ({ writes: { [keyOf(from)]: null, [keyOf(owner)]: { owner, v: 9 } } });
  const created = { writes: { [keyOf('Ann')]: { owner: 'Ann', v: 9 } } };
  const { sums } = await ledgerOf(created, moved('Ann', 'Bob'), moved('Bob', 'Ann'));
  expect(await sums('sum=v')).toMatchObject({ rows: ['9 27'], omissions: repeated(2) });
  expect(await sums(`from=${day(3)}&sum=v`)).toMatchObject({ rows: ['0 9'], omissions: repeated(1) });
});

it('counts a number as new after a version without it', async () => {
  const [full, empty] = [{ writes: { ann: { v: 5 } } }, { writes: { ann: {} } }];
  const { sums } = await ledgerOf(full, empty, { ...full, msp: 'Org2MSP' });
  expect((await sums('groupBy=organization&sum=v')).rows).toEqual(['Org2MSP 5 5', 'Org1MSP 0 5']);
  expect(await sums(`from=${day(3)}&sum=v`)).toMatchObject({ rows: ['5'], omissions: [] });
});

it('drops a number that a record loses while it moves, but not one of a deleted record', async () => {
  const { sums } = await ledgerOf(
    { writes: { Ann_deed1: { owner: 'Ann', v: 9 }, lot: { v: 5 } } },
    { writes: { Ann_deed1: null, Bob_deed1: { owner: 'Bob' }, lot: null } },
    { writes: { lot: {} } },
  );
  expect(await sums('sum=v')).toMatchObject({ rows: ['5 14'], omissions: repeated(1) });
});

it('adds only the values of a transaction that the search asks about', async () => {
  const items = [
    { to: 'ann', v: 1 },
    { to: 'bob', v: 70 },
  ];
  const { sums } = await ledgerOf(
    { writes: { p1: { to: 'ann', v: 100, due: '2026-03-01' }, p2: { to: 'bob', v: 5000 }, p3: { to: 'cy', v: 20 } } },
    { writes: { batch: { items, total: 71 } } },
    { writes: { dan: { to: 'dan' }, eve: { to: 'eve', v: 900 } } },
  );
  expect(await sums('q=write.to:ann&sum=write.v')).toMatchObject({ rows: ['100'], unselected: 2, omissions: [] });
  const expected = {
    'q=key:p1&sum=write.v': ['100'],
    'q=write.v>1000&sum=write.v': ['5000'],
    'q=write.due:2026-03&sum=write.v': ['100'],
    'q=write.to:ann OR write.to:cy&sum=write.v': ['120'],
    'q=write.to:ann OR org:Org1MSP&sum=write.v': ['6020'],
    'q=write.to:ann write.v>1000&sum=write.v': [],
    'q=write.to:dan&sum=write.v': [],
    'q=items.to:ann&sum=items.v': ['1'],
    'q=items.to:ann&sum=total': ['71'],
    'q=arg1:argument&sum=write.v': ['6020'],
    'q=write.to:ann&groupBy=write.to': ['ann'],
  };
  const found = await Array.fromAsync(Object.keys(expected), async (query) => [query, (await sums(query)).rows]);
  expect(Object.fromEntries(found)).toEqual(expected);
});

it('does not take a new coin for the coin that it spends', async () => {
  const [first, second] = [compositeKey('coin', ['Ann', 'tx1']), compositeKey('coin', ['Ann', 'tx2'])];
  const coin = { owner: 'Ann', v: 9 };
  const { sums } = await ledgerOf({ writes: { [first]: coin } }, { writes: { [first]: null, [second]: coin } });
  expect(await sums('sum=v')).toMatchObject({ rows: ['18'], omissions: [] });
});

it.each([
  ['reads', { lot: '1:0' }],
  ['does not read', {}],
])('says that a period may repeat a version that was not collected, if it %s the key', async (_, reads) => {
  const { sums } = await ledgerOf(
    { writes: { lot: { v: 5 } }, missing: 'block' },
    { writes: {} },
    { writes: { lot: { v: 5 } }, reads },
  );
  expect((await sums(`from=${day(3)}&sum=v`)).omissions).toEqual([{ kind: 'earlier_record', count: 1 }]);
});

const paid = (n: number, more: Partial<LedgerTransaction> = {}) => ({ writes: { [`k${n}`]: { v: 2 ** n } }, ...more });

it('does not let a backdated transaction move into an earlier period or day', async () => {
  const { sums, text } = await ledgerOf(...[1, 2, 3, 4].map((n) => paid(n)), paid(5, { ms: DAY_MS }), paid(6), paid(7));
  const first = { channel: 'mychannel', lastBlock: 2, dating: { by: 'clients' } };
  expect(await sums(`to=${day(3)}&sum=v`)).toMatchObject({ rows: ['6'], periods: [first], omissions: [] });
  expect((await sums(`q=until:${day(3)} OR since:${day(7)}&sum=v`)).rows).toEqual(['134']);
  expect(await sums(`from=${day(6)}&sum=v`)).toMatchObject({ rows: ['224'], omissions: [{ kind: 'undated' }] });
  const byDay = await sums('groupBy=day&sum=v');
  expect(byDay.rows).toContain(`${day(1).slice(0, 10)} 2`);
  expect(byDay.omissions).toEqual([{ kind: 'undated' }]);
  const events = EventList.parse(JSON.parse(await text(`events?to=${day(3)}`)));
  expect(events).toMatchObject({ items: [{ block: 2 }, { block: 1 }], counts: { counted: 2, periods: [first] } });
  expect(await text(`events.csv?from=${day(2)}&to=${day(3)}`)).toMatch(/"Dated by".*\r\n.*,2,2,clients,,1\r\n$/);
  // A count of calls is dated like the list of transactions.
  const calls = await sums(`to=${day(3)}&groupBy=function`);
  expect([calls.counted, calls.periods]).toEqual([3, undefined]);
});

it('does not say that nodes dated a sum of a ledger without logs', async () => {
  const { sums } = await ledgerOf(paid(1), paid(2), paid(3));
  for (const query of ['groupBy=month', 'groupBy=month&q=function:None', `q=until:${day(2)} OR since:${day(3)}`]) {
    expect((await sums(`${query}&sum=v`)).periods).toMatchObject([{ dating: { by: 'clients' } }]);
  }
});

it('says that it cannot tell for a period in a gap, even if the next block is backdated, or after the ledger', async () => {
  const gap = paid(4, { missing: 'block' });
  const created = paid(7, { reads: { k7: null } });
  const { sums, text } = await ledgerOf(paid(1), paid(2), paid(3), gap, paid(5, { ms: 1 }), paid(6), created);
  const period = `from=${day(4)}&to=${day(4.5)}`;
  for (const query of ['sum=v', 'groupBy=function']) {
    expect((await sums(`${period}&${query}`)).omissions).toContainEqual({ kind: 'blocks', count: 1 });
    expect((await sums(`from=${day(7)}&${query}`)).omissions).toEqual([]);
  }
  expect(await text(`sums.csv?${period}&sum=v`)).toContain(
    'Cannot tell, because some blocks are missing or were refused',
  );
  expect(await text(`events.csv?from=${day(9)}`)).toContain('Cannot tell, because the collected ledger ends');
  expect(await text(`state.csv?chaincode=basic&time=${day(2)}`)).toMatch(/"Dated by".*\r\nk1,.*,1,clients,\r\n$/);
});
