import { describe, expect, test } from 'vitest';
import { SeededRandom } from '#test/kit/gossip/seededRandom.ts';
import { type Compared, compareGroups, FALSE_ALARM_RATE } from './compareGroups.ts';
import { chanceOfAtLeast } from './fisherTest.ts';
import { latencyMapOf } from './latencyMap.ts';

function transaction(block: number, values: Compared['values'], endorseUs = 10_000): Compared {
  const stages = { endorse: endorseUs, order: 500_000, deliver: null, commit: null };
  const position = { number: block, hash: null, index: 0 };
  return { trace: { channel: 'trade', txId: 'id', block: position, durationUs: endorseUs + 500_000, stages }, values };
}

const many = <T>(length: number, make: (n: number) => T): T[] => Array.from({ length }, (_, n) => make(n));
const significant = ({ dimensions }: Awaited<ReturnType<typeof compareGroups>>): string[] =>
  dimensions.flatMap(({ values }) => values.filter((one) => one.isSignificant).map(({ value }) => value));

test("Fisher's exact test gives the probabilities of the lady tasting tea", () => {
  expect(chanceOfAtLeast({ count: 4, of: 4 }, { count: 0, of: 4 })).toBeCloseTo(1 / 70, 10);
  expect(chanceOfAtLeast({ count: 3, of: 4 }, { count: 1, of: 4 })).toBeCloseTo(17 / 70, 10);
});

describe('comparing selected transactions with the rest', () => {
  test('puts the dimension with the largest difference first, and names the stage that takes longer', async () => {
    const selected = many(30, (n) => transaction(n, { client: [`c${n % 3}`], endorser: ['p0', 'slow'] }, 900_000));
    const rest = many(300, (n) =>
      transaction(n, { client: [`c${n % 3}`], endorser: ['p0', n < 30 ? 'slow' : `p${1 + (n % 2)}`] }),
    );
    const { dimensions, stages } = await compareGroups({ selected, rest }, ['client', 'endorser']);
    expect(dimensions.map(({ dimension }) => dimension)).toEqual(['endorser', 'client']);
    expect(dimensions[0]?.values[0]).toEqual({
      value: 'slow',
      transactions: { selected: 30, rest: 30 },
      difference: 0.9,
      isSignificant: true,
    });
    expect(dimensions[1]?.values.some(({ isSignificant }) => isSignificant)).toBe(false);
    expect(stages.filter(({ isSignificant }) => isSignificant).map(({ stage }) => stage)).toEqual(['total', 'endorse']);
  });

  test('does not blame an orderer for a single slow block, however many transactions it has', async () => {
    const rest = many(3000, (n) => transaction(1 + (n % 30), { orderer: [`o${n % 3}`] }));
    const inBlocks = (blocks: number) => many(100, (n) => transaction(100 + (n % blocks), { orderer: ['o1'] }));
    const single = await compareGroups({ selected: inBlocks(1), rest }, ['orderer']);
    expect(significant(single)).toEqual([]);
    expect(single.blocks).toEqual([{ channel: 'trade', number: 100, transactions: 100 }]);
    expect(significant(await compareGroups({ selected: inBlocks(20), rest }, ['orderer']))[0]).toBe('o1');
  });

  test('computes shares only among the transactions whose value is known', async () => {
    const selected = many(40, (n) => transaction(n, n < 30 ? {} : { function: ['basic.Transfer'] }));
    const rest = many(40, (n) => transaction(n, { function: ['basic.Transfer'] }));
    expect((await compareGroups({ selected, rest }, ['function'])).dimensions).toMatchObject([
      { known: { selected: 10, rest: 40 }, values: [{ difference: 0, isSignificant: false }] },
    ]);
  });

  test('reports a difference in at most 5 % of random selections', async () => {
    const random = new SeededRandom(7);
    const pick = (name: string, of: number) => [`${name}${Math.floor(random.number() * of)}`];
    const alarms = await Array.fromAsync({ length: 60 }, async () => {
      // Whole blocks are selected, and each block has one orderer.
      const blocks = many(100, (block) => {
        const orderer = pick('o', 3);
        return many(4, () => transaction(block, { orderer, client: pick('c', 30), function: pick('f', 5) }));
      });
      const groups = { selected: blocks.slice(0, 15).flat(), rest: blocks.slice(15).flat() };
      return significant(await compareGroups(groups, ['client', 'function', 'orderer'])).length > 0;
    });
    expect(alarms.filter(Boolean).length).toBeLessThanOrEqual(alarms.length * FALSE_ALARM_RATE);
  });
});

const slice = (from: number, total: number, durations: readonly number[]) => ({
  from,
  to: from + 1000,
  total,
  traces: durations.map((durationUs) => ({ durationUs })),
});

describe('the latency heat map', () => {
  test('counts a duration on a row boundary in the upper row, and scales a sample up to its slice', () => {
    expect(latencyMapOf([slice(0, 2, [1000, 1100]), slice(1000, 0, []), slice(2000, 30, [1050, 1200, 1299])])).toEqual({
      times: [0, 1, 2, 3].map((second) => `1970-01-01T00:00:0${second}.000Z`),
      durationsUs: [1000, 1100, 1200, 1300],
      counts: [
        [1, 1, 0],
        [0, 0, 0],
        [10, 0, 20],
      ],
    });
  });

  test('has at most 30 rows for durations from zero to a day', () => {
    const { durationsUs, counts } = latencyMapOf([slice(0, 2, [0, 86_400e6])]);
    expect(durationsUs.length).toBeLessThanOrEqual(31);
    expect([counts[0]?.[0], counts[0]?.at(-1)]).toEqual([1, 1]);
  });
});
