import { expect, test } from 'vitest';
import { callOf, summaryOf, times } from '#test/kit/trace/exampleHarm.ts';
import { Traffic } from './traffic.ts';

const GOOD = summaryOf(100);
const BAD = summaryOf(100, { state: 'rejected' });
const ANY = { channel: GOOD.channel, chaincode: null };

/** @param slots the calls of each slot, a millisecond apart, where `F` is a failure */
function trafficOf(...slots: string[]): Traffic {
  const traffic = new Traffic();
  for (const [slot, letters] of slots.entries()) {
    for (const [index, letter] of letters.split('').entries()) {
      const { summary, at } = callOf(slot * 10_000 + index, letter === 'F' ? BAD : GOOD);
      traffic.add(summary, at);
    }
  }
  return traffic;
}
const good = (slots: number, calls: number) => times(slots, () => '.'.repeat(calls));

test.for<[string, string[], number | undefined]>([
  ['needs more than one slot', good(1, 20), undefined],
  ['begins with 15 calls in two slots', ['.', ...good(1, 14)], 15],
  ['does not begin with 14', good(2, 7), undefined],
  ['begins with five sparse slots', good(5, 1), 5],
  ['does not begin with four', good(4, 1), undefined],
  ['has the last 60 slots', [...good(1, 9), ...good(60, 1)], 60],
  ['leaves out a slot with many failures', [...good(2, 20), 'FFF.', '..'], 42],
  ['includes a single failure', [...good(2, 20), 'F'], 41],
  ['leaves out a second lone failure in three slots', [...good(2, 20), 'F', '.', 'F'], 42],
  ['includes one that comes later', [...good(2, 20), 'F', '.', '.', 'F'], 44],
  ['includes one that is not alone in its slot', [...good(2, 20), 'F', '.', 'F.'], 44],
  ['includes a healthy call after failures', [...good(2, 20), 'FFF', '.'], 41],
  ['leaves out a streak in sparse traffic', [...good(5, 1), 'F', 'F'], 6],
  ['includes failures after an hour of them', [...good(2, 20), ...times(361, () => 'FFF')], 43],
])('the baseline %s', ([, slots, calls]) => {
  expect(trafficOf(...slots).normalAt(GOOD, Infinity)?.calls).toBe(calls);
});

test('traffic is sparse up to two calls in a slot', () => {
  expect(['..', '...'].map((last) => trafficOf(...good(4, 2), last).normalAt(GOOD, Infinity)!.isSparse)).toEqual([
    true,
    false,
  ]);
});

test('learns from a slot once it is over, and again when a call arrives late', () => {
  const traffic = trafficOf(...good(3, 10));
  expect([29_999, 30_000].map((at) => traffic.normalAt(GOOD, at)!.calls)).toEqual([20, 30]);
  traffic.add(GOOD, 500);
  expect(traffic.history(GOOD.channel)[0]!.map(({ normal }) => normal?.calls)).toEqual([undefined, 21, 31]);
});

test('keeps chaincodes apart, and combines them for the channel', () => {
  const traffic = trafficOf(...good(5, 2));
  times(5, (n) => traffic.add({ ...callOf(n + 50).summary, chaincode: 'other' }, n * 10_000));
  expect(
    ['basic', 'other', null, 'none'].map((chaincode) => traffic.normalAt({ ...ANY, chaincode }, Infinity)?.calls),
  ).toEqual([10, 5, 15, undefined]);
});

test('moves a call whose start changes, and drops it without a start or in a system chaincode', () => {
  const traffic = new Traffic();
  const startsAfter = (at: number, chaincode = 'basic') => {
    traffic.add({ ...GOOD, chaincode }, at);
    return traffic.calls(ANY, 0, Infinity).map((call) => call.at);
  };
  expect([startsAfter(5), startsAfter(20_000), startsAfter(5, 'qscc'), startsAfter(NaN)]).toEqual([
    [5],
    [20_000],
    [],
    [],
  ]);
  expect(traffic.history(GOOD.channel).flat()).toHaveLength(2);
});

test('counts parts of slots, whole slots and rates', () => {
  const traffic = trafficOf('', '....', '', '..');
  expect(traffic.calls(ANY, 10_001, 30_000).map(({ at }) => at)).toEqual([10_002, 10_003, 30_000]);
  expect(traffic.count(ANY, 17_500, 35_000)).toBe(2);
  expect(traffic.countAround(ANY, 17_500, 35_000)).toBe(6);
  expect([0, 15_000].map((from) => traffic.rates(ANY, from, 30_000))).toEqual(times(2, () => [0.4, 0, 0.2]));
  expect(traffic.rates(ANY, 0, 1e7)).toHaveLength(360);
});

test('scales a slot that was read in part, and forgets it when cleared', () => {
  const traffic = trafficOf('.');
  traffic.add(GOOD, 5, 0.25);
  expect(traffic.countAround(ANY, 0, 0)).toBe(8);
  traffic.clear();
  expect(traffic.countAround(ANY, 0, 0)).toBe(0);
});

test.for([64, 65, 200])('samples 64 of %i calls in a slot', (count) => {
  expect(trafficOf(...good(1, count)).calls(ANY, -1, Infinity)).toHaveLength(64);
});

test('drops the samples of old healthy slots before those of a fault, and keeps their counts', () => {
  const traffic = trafficOf(...good(2, 20), 'FFF');
  const add = (n: number) => traffic.add({ ...GOOD, txId: `${n}`.padStart(8, '0') }, 30_000 + n * 160);
  times(50_100, add);
  traffic.compact();
  traffic.add(GOOD, 5);
  expect(traffic.calls(ANY, -1, 100_000).map(({ at }) => at)).toEqual([20_000, 20_001, 20_002]);
  expect(traffic.countAround(ANY, 0, 0)).toBe(20);
  expect(traffic.normalAt(ANY, 20_000)!.calls).toBe(40);
  expect(traffic.calls(ANY, 0, Infinity).length / 1000).toBeCloseTo(25, 0);
});

test.for([200, 230, 1000])('forgets the slots before slot %i without changing later baselines', (slot) => {
  const slots = [...good(100, 3), ...good(50, 2), ...times(48, () => 'FFF'), 'F', '.', 'F', ...good(40, 1)];
  const [whole, recent] = [trafficOf(...slots), trafficOf(...slots)];
  const border = slot * 10_000;
  recent.keepOnly((at) => at >= border, border);
  expect(recent.calls(ANY, -1, border - 1)).toEqual([]);
  expect(recent.history(GOOD.channel)[0]!.filter(({ at }) => at < border).length).toBeLessThanOrEqual(62);
  const [expected, actual] = [whole, recent].map((traffic) => {
    traffic.add(GOOD, border + 5);
    return traffic.history(GOOD.channel)[0]!.filter(({ at }) => at >= border);
  });
  expect(actual).toEqual(expected);
});
