import { describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { observationsOf, scoredMonth } from '#test/kit/behaviour/scoredMonth.ts';
import { type Act, hoursOf, inOrder } from './hours.ts';

const START = Date.UTC(2026, 0, 5);
const timeOf = (day: number, hour: number) => START + day * DAY_MS + hour * HOUR_MS;

/** Transactions a second apart. */
const acts = (count: number, day: number, hour: number, more: Partial<Act> = {}): Act[] =>
  Array.from({ length: count }, (_, n) => ({
    identity: 'Org1MSP/ann',
    channel: 'trade',
    txId: `${day}-${hour}-${n}`,
    at: timeOf(day, hour) + n * 1000,
    call: 'basic.Create',
    outcome: 'valid',
    deletions: 0,
    numbers: [['Price', 100 + 10 * (n % 2)]],
    ...more,
  }));

/** Two transactions at 9 and two at 15 o'clock each day. */
const habit = (days: number, identity = 'Org1MSP/ann') =>
  Array.from({ length: days }, (_, day) => [9, 15].flatMap((hour) => acts(2, day, hour, { identity }))).flat();

const wild = (day: number) => acts(99, day, 2, { call: 'basic.Delete', deletions: 9 });

const roughHour = (count: number, day: number) => [
  ...acts(count, day, 9, { outcome: 'failed', deletions: null }),
  ...acts(1, day, 9.5, { deletions: count }),
];

const after = (...more: Act[][]) => observationsOf([...habit(20), ...more.flat()]);

describe('reports each kind of unusual behaviour with its numbers', () => {
  it('reports the first call of a function once', () => {
    const call = 'basic.Delete';
    expect(after(acts(2, 20, 9, { call }), acts(1, 22, 9, { call }))).toEqual([
      {
        kind: 'first_call',
        identity: 'Org1MSP/ann',
        at: '2026-01-25T09:00:00.000Z',
        transaction: { channel: 'trade', txId: '20-9-0' },
        history: { from: '2026-01-05T09:00:00.000Z', to: '2026-01-24T15:00:01.000Z', transactions: 80 },
        furtherHours: 0,
        call,
        count: 2,
        earlierCalls: 80,
        earlierFunctions: 1,
      },
    ]);
  });

  it('reports a burst of several hours once, with its peak', () => {
    expect(after(acts(40, 21, 9), acts(90, 21, 10), acts(35, 21, 11))).toMatchObject([
      { kind: 'burst', count: 90, most: 2, mean: 2, furtherHours: 2, at: '2026-01-26T10:00:00.000Z' },
    ]);
  });

  it('reports activity far outside the usual hours of the day, but not overtime', () => {
    expect(after(acts(1, 21, 18), acts(3, 21, 2))).toMatchObject([
      { kind: 'odd_hour', count: 3, activeDays: 20, quietFrom: '2026-01-25T16:00:00.000Z', furtherHours: 0 },
    ]);
  });

  it('reports a jump in failures', () => {
    expect(after(acts(12, 21, 9, { outcome: 'failed' }), acts(3, 21, 9.5))).toMatchObject([
      { kind: 'failures', count: 12, decided: 15, most: 0, earlierShare: 0 },
    ]);
  });

  it("reports a burst, failures and deletions at a lower threshold if they also stand out from the identity's average", () => {
    const kinds = after(roughHour(20, 5), roughHour(55, 21)).map(({ kind }) => kind);
    expect(kinds).toEqual(['burst', 'failures', 'deletions']);
  });

  it('reports one transaction that deletes many keys', () => {
    expect(after(acts(1, 21, 9, { deletions: 60 }))).toMatchObject([{ kind: 'deletions', count: 60, most: 0 }]);
  });

  it.each([5000, -1])('reports the value %d after values from 100 to 110, with its transaction', (value) => {
    expect(after(acts(2, 21, 9), acts(1, 21, 9.5, { numbers: [['Price', value]] }))).toMatchObject([
      {
        kind: 'value',
        field: 'Price',
        value,
        min: 100,
        max: 110,
        earlierValues: 80,
        transaction: { txId: '21-9.5-0' },
      },
    ]);
  });

  it("reports a client's return after a pause in which other clients were active", () => {
    expect(after(habit(41, 'Org1MSP/bob'), acts(1, 40, 15))).toMatchObject([
      { kind: 'return', pauseMs: 21 * DAY_MS - 1000, longestPauseMs: 18 * HOUR_MS - 1000 },
    ]);
  });
});

describe('behaviour that is not unusual', () => {
  it('reports nothing about an identity that is younger than 14 days', () => {
    expect(observationsOf([...habit(13), ...wild(13)])).toEqual([]);
  });

  it('reports nothing about an old identity with few transactions', () => {
    expect(observationsOf([...habit(7), ...wild(19)])).toEqual([]);
  });

  it('does not report a function as new if the earlier functions are unknown', () => {
    const unknown = habit(20).map((act) => Object.assign(act, { call: null }));
    expect(observationsOf([...unknown, ...acts(1, 21, 9)])).toEqual([]);
  });

  it('does not report deletions if the earlier keys are unknown', () => {
    const unknown = habit(20).map((act) => Object.assign(act, { deletions: null }));
    expect(observationsOf([...unknown, ...acts(1, 21, 9, { deletions: 60 })])).toEqual([]);
  });

  it('does not report an identity as dormant during a gap in all records', () => {
    expect(after(acts(1, 40, 15))).toEqual([]);
  });

  it('does not blame identities for an hour in which all of them failed', () => {
    const all = ['a', 'b', 'c'].flatMap((identity) =>
      habit(20, identity).concat(acts(12, 21, 9, { identity, outcome: 'failed' })),
    );
    expect(observationsOf(all)).toEqual([]);
  });

  it('does not report the first call of a function that others call rarely, but does if they call it often', () => {
    const call = 'basic.Correct';
    const others = (count: number, days: readonly number[]) =>
      ['a', 'b', 'c'].flatMap((identity) =>
        habit(20, identity).concat(days.flatMap((day) => acts(count, day, 9, { identity, call }))),
      );
    const ofAnn = (more: Act[]) =>
      after(more, acts(1, 21, 9, { call })).filter((seen) => seen.identity.endsWith('ann'));
    expect(ofAnn(others(1, [3, 8]))).toEqual([]);
    expect(ofAnn(others(10, [3, 8]))).toMatchObject([{ kind: 'first_call' }]);
    // Other clients' later calls must not affect the result.
    expect(ofAnn(others(1, [3, 22]))).toMatchObject([{ kind: 'first_call' }]);
  });

  it('does not report a new maximum that is close to the earlier range', () => {
    expect(after(acts(1, 21, 9, { numbers: [['Price', 200]] }))).toEqual([]);
  });
});

it('gives the same sums for an hour that is read in two parts', () => {
  const all = [...acts(3, 0, 9), ...acts(2, 0, 9, { at: timeOf(0, 9) + MINUTE_MS, numbers: [['Price', 7]] })];
  expect(inOrder([...hoursOf(all.slice(0, 2)), ...hoursOf(all.slice(2))])).toEqual(hoursOf(all));
});

it('finds at least 18 of 20 anomalies in a generated month that it was not tuned on, with at most 4 false alarms', () => {
  const { found, falseAlarms } = scoredMonth(1001);
  expect(found).toBeGreaterThanOrEqual(18);
  expect(falseAlarms.length).toBeLessThanOrEqual(4);
});
