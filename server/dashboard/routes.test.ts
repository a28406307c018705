import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { z } from 'zod';
import { at, P2, stored } from '#store/conformance/exampleRecords.ts';
import { EngineClient } from '#store/questions/engineClient.ts';
import { type LedgerTransaction, ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { Principal } from '../http/principal.ts';
import { Reliance, Tiles, WhoDidWhat } from './schemas.ts';

const USERS: Readonly<Record<string, Principal>> = {
  ann: { name: 'ann', contents: true },
  reader: { name: 'reader' },
  org2: { name: 'org2', contents: true, visibility: { organizations: ['Org2MSP'], channels: null } },
  org3: { name: 'org3', contents: true, visibility: { organizations: ['Org3MSP'], channels: null } },
};

/** One transaction a second, from second 1 on. */
const LEDGER: readonly LedgerTransaction[] = [
  { writes: { 'order-1': { price: 900 } } },
  { writes: { 'order-2': { price: 200 } }, msp: 'Org2MSP' },
  { writes: { 'order-3': { price: 'n/a' } } },
  { writes: { 'order-1': { price: 950 } }, msp: 'Org3MSP' },
  { writes: { 'order-4': { price: 300 } } },
  { writes: { 'order-5': { price: 1 } }, code: 'MVCC_READ_CONFLICT' },
];
const periodOf = (fromMs: number, toMs: number) => ({ from: at(fromMs), to: at(toMs) });
const WHOLE = periodOf(0, 60_000);

async function serve(records: readonly StoredRecord[] = ledgerWithContents(LEDGER)) {
  const server = await testServer({ authorize: ({ headers }) => USERS[String(headers['x-user'])]! }, records);
  onTestFinished(() => server.stop());
  const get = (path: string, query: object, user = 'ann') =>
    server.get(`/api/v1/${path}?${new URLSearchParams({ ...query }).toString()}`, { 'x-user': user });
  const asking =
    <S extends z.ZodType>(path: string, schema: S) =>
    async (query: object = WHOLE, user = 'ann') =>
      schema.parse(await (await get(`dashboard/${path}`, query, user)).json());
  return {
    server,
    get,
    reliance: asking('reliance', Reliance),
    whoDidWhat: asking('who-did-what', WhoDidWhat),
    tiles: asking('tiles', Tiles),
    save: (question: object, user = 'ann') =>
      fetch(`${server.url}/api/v1/saved-questions`, {
        method: 'POST',
        headers: { 'x-user': user, 'content-type': 'application/json' },
        body: JSON.stringify({ question }),
      }),
  };
}

const answersOf = ({ answers }: Reliance) => Object.fromEntries(answers.map(({ topic, answer }) => [topic, answer]));
const factsOf = ({ answers }: Reliance, topic: string) =>
  answers.find((one) => one.topic === topic)!.facts.map(({ message }) => message);

describe('GET /api/v1/dashboard/reliance', () => {
  it('confirms the ledgers of two peers with equal hashes, but no blocks that were not verified', async () => {
    const answer = await (await serve()).reliance();
    expect(answersOf(answer)).toMatchObject({ creators: 'yes', policies: 'unknown', ledgers: 'yes' });
    expect(answer).toMatchObject({ verdict: { answer: 'unknown' }, transactions: { count: 6 }, isChecking: false });
    expect(factsOf(answer, 'policies')).toEqual([
      'mychannel: block 0 and others were stored without being verified. A running FTL verifies them if their source is still there. Otherwise import them again.',
    ]);
  });

  it('does not take the blocks of one peer for the ledgers of all', async () => {
    const records = ledgerWithContents(LEDGER).filter(({ record }) => record['service.node.name'] !== P2);
    expect(answersOf(await (await serve(records)).reliance())['ledgers']).toBe('unknown');
  });

  it('confirms no creators and no policies in a period without transactions', async () => {
    const answer = await (await serve()).reliance(periodOf(100_000, 200_000));
    expect(answersOf(answer)).toMatchObject({ creators: 'unknown', policies: 'unknown' });
  });

  it('names a transaction without a known creator, but does not say No if the network has refused it', async () => {
    const { reliance } = await serve(ledgerWithContents([...LEDGER, { writes: {}, code: 'BAD_CREATOR_SIGNATURE' }]));
    const { verdict, answers } = await reliance();
    expect(verdict.answer).toBe('unknown');
    expect(answers[0]!.facts).toMatchObject([
      { answer: 'no', transactions: { count: 1 } },
      { answer: 'yes', transactions: { count: 6 } },
    ]);
  });

  it('names a missing block, unless it is older than the period', async () => {
    const { reliance } = await serve(ledgerWithContents(LEDGER.with(1, { writes: {}, missing: 'block' })));
    const gap = 'mychannel: FTL lacks blocks that may belong to this period, such as block 2.';
    expect(factsOf(await reliance(), 'coverage')).toContain(gap);
    expect(factsOf(await reliance(periodOf(4500, 60_000)), 'coverage')).not.toContain(gap);
  });

  it('tells a limited account what is hidden from it', async () => {
    const answer = await (await serve()).reliance(WHOLE, 'org2');
    expect(answersOf(answer)).toMatchObject({ creators: 'unknown', policies: 'unknown', ledgers: 'unknown' });
    expect(factsOf(answer, 'coverage')).toContain('Your account sees only a part of the network: Org2MSP.');
    expect(factsOf(answer, 'creators')[0]).toContain('who signed 5 transactions of other organisations');
  });
});

describe('GET /api/v1/dashboard/who-did-what', () => {
  it('counts what each organisation signed, and the valid transactions that it endorsed for others', async () => {
    const { organizations, flows } = await (await serve()).whoDidWhat();
    expect(organizations).toMatchObject([
      {
        msp: 'Org1MSP',
        signed: { count: 4 },
        failed: { count: 1 },
        approved: { count: 2 },
        functions: [{ chaincode: 'basic', function: 'TransferAsset', count: 4 }],
      },
      { msp: 'Org2MSP', signed: { count: 1 }, approved: { count: 4 } },
      { msp: 'Org3MSP', signed: { count: 1 }, approved: { count: 0 } },
    ]);
    expect(flows.map(({ from, to, count }) => `${from} ${to} ${count}`).toSorted()).toEqual([
      'Org1MSP Org2MSP 3',
      'Org2MSP Org1MSP 1',
      'Org3MSP Org1MSP 1',
      'Org3MSP Org2MSP 1',
    ]);
  });

  it('shows a limited account neither the functions of others nor the flows between them', async () => {
    const { organizations, flows, notes } = await (await serve()).whoDidWhat(WHOLE, 'org2');
    expect(organizations.map(({ msp, functions, isPartial }) => [msp, functions.length, isPartial])).toEqual([
      ['Org1MSP', 0, true],
      ['Org2MSP', 1, false],
      ['Org3MSP', 0, true],
    ]);
    expect(flows.map(({ from, to }) => [from, to].includes('Org2MSP'))).toEqual([true, true, true]);
    expect(notes).toHaveLength(1);
  });
});

describe('GET /api/v1/dashboard/tiles', () => {
  const RECORDS = { chaincode: 'basic', of: 'records', name: 'order' };
  const SECOND_HALF = periodOf(3500, 6500);

  it('counts records at the end of each period, and versions within it', async () => {
    const { save, tiles } = await serve();
    await save({ from: RECORDS });
    await save({ from: { ...RECORDS, of: 'versions' } });
    await save({ from: { ...RECORDS, of: 'versions' }, totals: [{ as: 'top', total: 'max', column: 'price' }] });
    await save({ from: RECORDS, block: 1 });
    const { items } = await tiles(SECOND_HALF);
    expect(items).toMatchObject([
      { kind: 'state', current: { value: '4' }, previous: { value: '3' } },
      { kind: 'period', current: { value: '2' }, previous: { value: '3' } },
      { unit: { message: 'top' }, current: { value: '950' } },
      { kind: 'fixed', current: { value: '1' }, previous: null },
    ]);
    expect((await tiles({ ...SECOND_HALF, id: items[1]!.id })).items).toEqual([items[1]]);
  });

  it('reports undecided rows, and a question without an answer beside the others', async () => {
    const { save, tiles } = await serve();
    await save({ from: { ...RECORDS, chaincode: 'gone' } });
    await save({ from: RECORDS, where: [{ column: 'price', is: 'above', value: 500 }] });
    const [gone, costly] = (await tiles()).items;
    expect(gone).toMatchObject({ current: null, problem: { message: expect.stringContaining('gone') } });
    expect(costly!.current).toMatchObject({ value: '1', undecided: 1 });
    expect(costly!.current!.caveats).not.toEqual([]);
  });

  describe('a kept figure', () => {
    const TOTAL = { from: RECORDS, totals: [{ as: 'all', total: 'sum', column: 'price' }] };
    const PRICED: readonly LedgerTransaction[] = LEDGER.with(2, { writes: { 'order-3': { price: 50 } } });

    async function visited(question: object = TOTAL, period = WHOLE) {
      const { server, save, tiles } = await serve(ledgerWithContents(PRICED));
      await save(question);
      const figure = async () => (await tiles(period)).items[0]!.current!;
      const add = async (records: readonly StoredRecord[]) => {
        await server.store.append(records);
        await server.store.refresh();
      };
      const append = (one: LedgerTransaction) =>
        add(ledgerWithContents([...PRICED, one]).slice(ledgerWithContents(PRICED).length));
      return { store: server.store, figure, add, append, first: await figure() };
    }

    it('needs no process for questions while its table is unchanged, and ends with a new transaction', async () => {
      const { figure, first, append } = await visited();
      const request = vi.spyOn(EngineClient.prototype, 'request');
      onTestFinished(() => request.mockRestore());
      expect([first.value, await figure(), request.mock.calls]).toEqual(['1500', first, []]);
      await append({ writes: { 'order-1': { price: 1000 }, 'order-2': null } });
      expect((await figure()).value).toBe('1350');
      expect(request).toHaveBeenCalled();
    });

    it('ends for a past period if a signer dates a new transaction back', async () => {
      const { figure, first, append } = await visited({ from: { ...RECORDS, of: 'versions' } }, periodOf(0, 2500));
      await append({ writes: { 'order-9': { price: 1 } }, ms: 1500 });
      expect([first.value, (await figure()).value]).toEqual(['2', '3']);
    });

    it('ends with a new mask', async () => {
      const { figure, add } = await visited();
      const records = ledgerWithContents(PRICED.with(3, { ...PRICED[3], writes: { 'order-1': { price: '***' } } }));
      const { record } = records.filter((one) => one.record.ftl.contents !== undefined)[3]!;
      Object.assign(record.ftl.contents!.writes[0]!.value!, { masked: ['price'] });
      await add([stored(record)]);
      expect(await figure()).toMatchObject({ value: '550', isPartial: true, omissions: [{ kind: 'masked' }] });
    });

    it('ends with retention', async () => {
      const { figure, store } = await visited();
      await store.dropContentsBefore(at(2500));
      expect(await figure()).toMatchObject({ value: '1300', isPartial: true, omissions: [{ kind: 'contents' }] });
    });

    it('is not given to an account that sees less', async () => {
      const { save, tiles } = await serve(ledgerWithContents(PRICED));
      await Promise.all([save(TOTAL), save(TOTAL, 'org3')]);
      expect((await tiles()).items[0]!.current!.value).toBe('1500');
      expect((await tiles(WHOLE, 'org3')).items[0]!.current).toMatchObject({ value: '950', isPartial: true });
    });
  });

  it('needs the right to see contents, and shows nobody the questions of others', async () => {
    const { save, tiles, get } = await serve();
    await save({ from: RECORDS });
    expect((await get('dashboard/tiles', WHOLE, 'reader')).status).toBe(403);
    expect((await tiles(WHOLE, 'org2')).items).toEqual([]);
  });
});

it.each(['reliance', 'who-did-what', 'tiles'])(
  'refuses a missing, reversed or impossible period of %s',
  async (path) => {
    const { get } = await serve();
    const periods = [{}, periodOf(2000, 1000), { ...WHOLE, from: 'May' }, { ...WHOLE, to: '9999-01-01T00:00:00Z' }];
    const responses = await Promise.all(periods.map((period) => get(`dashboard/${path}`, period)));
    expect(responses.map(({ status }) => status)).toEqual([400, 400, 400, 400]);
  },
);
