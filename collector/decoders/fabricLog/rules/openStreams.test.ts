import { expect, it } from 'vitest';
import { SeededRandom } from '#test/kit/gossip/seededRandom.ts';
import { ftlOf, ftlOfAllFormats } from '#test/kit/logs/entries.ts';

/** The access log's line for a stream, with its start and end in seconds. */
const ended = ([start, end]: readonly [number, number], service = 'orderer.AtomicBroadcast', method = 'Deliver') =>
  JSON.stringify({
    level: 'info',
    ts: 1795220418 + end,
    name: 'comm.grpc.server',
    caller: 'x/y.go:1',
    msg: 'streaming call completed',
    'grpc.service': service,
    'grpc.method': method,
    'grpc.code': 'OK',
    'grpc.call_duration': `${end - start}s`,
  });

const peaksIn = (records: ReturnType<typeof ftlOf>) => records.map(({ trait }) => Number(trait!.value));
const together = (count: number) => Array.from({ length: count }, (_, n) => [0, 100 + n] as const);

it("records round numbers of an orderer's open Deliver streams, and their successors", () => {
  expect(peaksIn(ftlOfAllFormats(together(72).map((one) => ended(one))))).toEqual([50, 51, 60, 61, 70, 71]);
});

it('counts neither streams that follow each other, nor those of other services', () => {
  const lines = [
    ...Array.from({ length: 200 }, (_, n) => ended([n, n + 1])),
    ...together(60).flatMap((one) => [ended(one, 'protos.Deliver'), ended(one, undefined, 'Broadcast')]),
  ];
  expect(ftlOf(lines)).toEqual([]);
});

it.each([1, 2, 3, 4, 5])('finds the peak of random streams as a count at each time does (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const streams = Array.from({ length: 600 }, () => Math.floor(random.number() * 500))
    .map((start) => [start, start + 1 + Math.floor(random.number() * 200)] as const)
    .toSorted(([, a], [, b]) => a - b);
  const peak = Math.max(...streams.map(([, at]) => streams.filter(([start, end]) => start < at && at <= end).length));
  expect(peaksIn(ftlOf(streams.map((one) => ended(one)))).at(-1)).toBe(peak - (peak % 10) + Math.min(1, peak % 10));
});
