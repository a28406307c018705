import { describe, expect, it } from 'vitest';
import { oldestFirst } from './rotationOrder.ts';

const file = (path: string, mtime: number, firstLine = '') => ({
  path: `/l/${path}`,
  mtimeNs: BigInt(mtime),
  head: Buffer.from(firstLine),
});
const order = (...files: ReturnType<typeof file>[]) => oldestFirst(files).map(({ path }) => path.slice(3));
const line = (hour: number) => `2026-11-21 0${hour}:00:00.000 UTC 0001 INFO [x] y -> z\n`;

describe('rotated files', () => {
  it.each([
    { times: 'of their last write', mtimes: [1, 2, 3] },
    { times: 'all equal', mtimes: [7, 7, 7] },
    { times: 'of a copy, one after the other', mtimes: [9, 8, 7] },
    { times: 'of no order', mtimes: [2, 1, 2] },
  ])('reads numbered files from the highest number down, when their times are $times', ({ mtimes }) => {
    const [c, b, a] = mtimes as [number, number, number];
    expect(order(file('peer.log.1', a), file('peer.log.10.gz', c), file('peer.log.2', b))).toEqual([
      'peer.log.10.gz',
      'peer.log.2',
      'peer.log.1',
    ]);
  });

  it.each([
    ['peer.log-20261120', 'peer.log-20261121.gz', 'peer.log-20261122'],
    ['peer.log.2026-11-21T10:20:30', 'peer.log.2026-11-21T11:00:00', 'peer.log.2026-11-22T01:00:00'],
    ['peer-2026-11-21T10-20-30.123.log', 'peer-2026-11-21T10-20-31.000.log', 'peer-2026-12-01T00-00-00.000.log'],
  ])('reads dated files in the order of their dates: %s', (...names) => {
    expect(order(...names.toReversed().map((name, index) => file(name, index)))).toEqual(names);
  });

  it('reads files whose numbers count upwards by modification time, if their first lines confirm that order', () => {
    const [one, two] = [file('peer.log.1', 10, line(1)), file('peer.log.2', 20, line(2))];
    expect(order(two, one)).toEqual(['peer.log.1', 'peer.log.2']);
    const copied = [file('peer.log.1', 10, line(2)), file('peer.log.2', 20, line(1))] as const;
    expect(order(...copied)).toEqual(['peer.log.2', 'peer.log.1']);
  });

  it('reads files by modification time if their names do not show the order', () => {
    expect(order(file('peer.log.old', 5), file('peer.log-20261121', 3))).toEqual(['peer.log-20261121', 'peer.log.old']);
  });
});
