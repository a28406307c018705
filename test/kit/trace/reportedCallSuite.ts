import { expect, it } from 'vitest';
import { client, exampleRecords, IDS, record } from '#store/conformance/exampleRecords.ts';
import { filledStore } from '#store/conformance/readEverything.ts';
import type { NewStore } from '#store/conformance/storeUnderTest.ts';
import { callFields } from './callFields.ts';

const channel = 'mychannel';
const key = { channel, txId: IDS.plain };

/** How every store treats the calls that applications report. */
export function reportedCallSuite(newStore: NewStore): void {
  it('changes no summary because of invented calls, even with the prefix of a real ID', async () => {
    const { items } = await (await filledStore(newStore, exampleRecords())).traces({ channel });
    const invented = items.flatMap(({ txId }) =>
      [txId, txId.slice(0, 8)].map((id) =>
        record({ channel, ...callFields(id.padEnd(64, 'f'), { creator: 'Org9MSP/eve', code: 'BAD_PAYLOAD' }) }),
      ),
    );
    const store = await filledStore(newStore, [...invented, ...exampleRecords()]);
    expect((await store.traces({ channel })).items).toEqual(items);
    expect((await store.trace(key))?.application).toMatchObject({ isContradicted: true, creator: null });
  });

  it('lists a call that reached no node, but does not count it', async () => {
    const store = await filledStore(newStore, [record({ channel, ...callFields(IDS.plain) })]);
    expect((await store.traces({})).items).toMatchObject([
      { state: 'reported', creator: null, startedAt: expect.any(String), findings: [{ code: 'call_unanswered' }] },
    ]);
    expect((await store.trace(key))?.application).toMatchObject({ creator: client.id, waitedUs: 1500 });
    expect(await store.countStates({})).toEqual({});
  });

  it('gives no start to a stored call with an implausible time, so that it stretches no statistics', async () => {
    const misdated = ['1970-01-01T00:29:58.761600Z', '2200-01-01T00:00:00.000000Z'].map((time, n) => {
      const call = record({ channel, ...callFields(String(n + 7).repeat(64)) });
      return { id: call.id, record: { ...call.record, '@timestamp': time } };
    });
    const { from, to } = await (await filledStore(newStore, exampleRecords())).statistics({});
    const store = await filledStore(newStore, [...exampleRecords(), ...misdated]);
    expect(await store.statistics({})).toMatchObject({ from, to });
    const { items } = await store.traces({ order: 'desc' });
    expect(items[0]?.state).not.toBe('reported');
    expect(items.filter(({ state }) => state === 'reported')).toMatchObject([{ startedAt: null }, { startedAt: null }]);
  });
}
