import { describe, expect, it, onTestFinished } from 'vitest';
import { TURN_WORK } from '#base/inTurns.ts';
import { atOnce } from '#base/steps.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import { termSteps } from '#store/elasticsearch/contents/contentsSearch.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { numbersOf } from '#trace/behaviour/acts.ts';
import { contentsOf } from '#trace/contents/contentsRecord.ts';
import { type BatchCall, BATCH_CHAINCODE, batchBlocks } from '../kit/blocks/batchBlocks.ts';

const VALUES = 4;
const NUMBERS = TURN_WORK / 8;
/** A value that takes a whole turn. All its numbers differ. */
const list = (n: number) => Array.from({ length: NUMBERS }, (_, at) => 1_000_000 + n * NUMBERS + at);
const LARGE: BatchCall = {
  writes: Array.from({ length: VALUES }, (_, n) => ({ key: `k${n}`, value: JSON.stringify({ samples: list(n) }) })),
};

function read(calls: readonly BatchCall[], masks: readonly string[] = []) {
  const [, block] = batchBlocks([calls]);
  return new BlockSource({ contents: { chaincodes: [BATCH_CHAINCODE], masks } }).read(BlockView.fromBytes(block!));
}

const contentsIn = (records: Awaited<ReturnType<typeof read>>) =>
  records.flatMap(({ record }) => contentsOf(record) ?? []);

/** Counts how often other work could run. */
async function withTurns<T>(work: Promise<T>): Promise<{ readonly result: T; readonly turns: number }> {
  let turns = 0;
  let next = setImmediate(function count() {
    turns++;
    next = setImmediate(count);
  });
  const result = await work.finally(() => clearImmediate(next));
  return { result, turns };
}

describe('the collector', () => {
  it('reads a small block without a pause', async () => {
    expect((await withTurns(read([{ writes: [{ key: 'k', value: '{"salary":1}' }] }], ['salary']))).turns).toBe(0);
  });

  it('lets other work run after each large transaction', async () => {
    const { result, turns } = await withTurns(read([LARGE, LARGE, LARGE]));
    expect(contentsIn(result)).toHaveLength(3);
    expect(turns).toBeGreaterThanOrEqual(2);
  });

  it('lets other work run within a value that it masks, and hides the copy of a secret at its end', async () => {
    const value = JSON.stringify({ samples: [0, 1, 2, 3].flatMap(list), salary: 'secret-4711' });
    const writes = [
      { key: 'a', value: '{"note":"secret-4711","colour":"red"}' },
      { key: 'b', value },
    ];
    const { result, turns } = await withTurns(read([{ writes }], ['salary']));
    expect(contentsIn(result)[0]!.writes.map((write) => write.value)).toMatchObject([
      { text: '{"note":"***","colour":"red"}' },
      { form: 'masked', text: '', size: value.length },
    ]);
    expect(turns).toBeGreaterThanOrEqual(value.length / TURN_WORK);
  });
});

describe('a large transaction', () => {
  it('is stored in SQLite with a pause after each value, and its last number is found', async () => {
    const store = await openSqliteStore(':memory:');
    onTestFinished(() => store.close());
    expect((await withTurns(store.append(await read([LARGE])))).turns).toBeGreaterThanOrEqual(VALUES);
    await store.refresh();
    const count = (number: number) => store.countTraces({ content: [String(number)], withContents: true }, 10);
    expect([await count(list(VALUES - 1).at(-1)!), await count(list(VALUES)[0]!)]).toEqual([1, 0]);
  });

  it.each([
    ['terms for Elasticsearch', termSteps],
    ['numbers for the rules on behaviour', numbersOf],
  ])('gives its %s in steps of one value at most', async (_, steps) => {
    const works = [...steps(contentsIn(await read([LARGE]))[0]!)];
    expect(works.filter((work) => work > TURN_WORK)).toHaveLength(VALUES);
    expect(Math.max(...works)).toBeLessThan(2 * TURN_WORK);
  });

  it('counts all its numbers in one range', async () => {
    const [contents] = contentsIn(await read([LARGE]));
    expect(atOnce(numbersOf(contents))).toEqual([['samples', 1_000_000, list(VALUES - 1).at(-1), VALUES * NUMBERS]]);
  });
});
