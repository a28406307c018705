import { expect, test } from 'vitest';
import { joinReadMarks, type ReadMark, readMarkKey, writeReadMark } from '#trace/checkpoints/readMarks.ts';
import { ReadMarker } from './readMark.ts';

test('writes a read mark only after records arrived and all sources were read to their end', () => {
  let [now, records] = [1_000_000, 0];
  let readUntil: number | null = 900_000;
  const written: string[] = [];
  const marker = new ReadMarker({
    id: 'one',
    readUntil: () => readUntil,
    marks: new Map(),
    sources: [{ hasLiveBlocks: true }],
    onLease: () => {},
    records: () => records,
    clock: () => now,
    write: (mark) => written.push(mark.checkpoint()![1]),
  });
  marker.tick();
  expect(written).toEqual([]);
  records = 5;
  marker.tick();
  now += 20_000;
  readUntil = 1_019_000;
  marker.tick();
  expect(written.map((text) => joinReadMarks([text])?.until)).toEqual([900_000_000, 1_019_000_000]);
  readUntil = null;
  marker.tick();
  now += 20_000;
  marker.tick();
  expect(written).toHaveLength(2);
});

/** A marker whose logs are read to their end, while its source of blocks has a backlog. Times are in seconds. */
function starting(previous: ReadMark | null) {
  const blocks = { hasBacklog: true, hasLiveBlocks: false };
  const written: (ReadMark | null)[] = [];
  let now = 0;
  const marker = new ReadMarker({
    id: 'one',
    marks: new Map(previous === null ? [] : [[readMarkKey('one'), writeReadMark(previous)]]),
    sources: [blocks],
    readUntil: () => now,
    records: () => 0,
    clock: () => now,
    write: (mark) => written.push(joinReadMarks([mark.checkpoint()![1]])),
    onLease: () => {},
  });
  const tickAt = (seconds: number): (ReadMark | null)[] => {
    now = seconds * 1000;
    marker.tick();
    return written.splice(0);
  };
  return { marker, blocks, written, tickAt };
}

const PREVIOUS = { until: 50e6, hasLiveBlocks: true };

test('keeps the previous position and renews a lease until every source has read its backlog', () => {
  const { blocks, tickAt } = starting(PREVIOUS);
  expect(tickAt(100)).toEqual([{ ...PREVIOUS, backlogUntil: 160e6 }]);
  expect(tickAt(129)).toEqual([]);
  expect(tickAt(130)).toEqual([{ ...PREVIOUS, backlogUntil: 190e6 }]);
  Object.assign(blocks, { hasBacklog: false, hasLiveBlocks: true });
  expect(tickAt(131)).toEqual([{ until: 131e6, hasLiveBlocks: true }]);
  blocks.hasBacklog = true;
  expect(tickAt(132)).toEqual([{ until: 132e6, hasLiveBlocks: true }]);
});

test('leaves no position after a first backlog without records', () => {
  const { blocks, tickAt } = starting(null);
  expect(tickAt(100)).toEqual([{ until: 0, hasLiveBlocks: false, backlogUntil: 160e6 }]);
  blocks.hasBacklog = false;
  expect(tickAt(101)).toEqual([null]);
});

test('ends the lease without advancing the position when it stops during the backlog', () => {
  const { marker, written, tickAt } = starting(PREVIOUS);
  tickAt(100);
  marker.stop();
  expect(written).toEqual([PREVIOUS]);
});

test("removes a killed run's lease if there is no backlog", () => {
  const { blocks, tickAt } = starting({ ...PREVIOUS, backlogUntil: 160e6 });
  blocks.hasBacklog = false;
  expect(tickAt(100)).toEqual([{ until: 100e6, hasLiveBlocks: false }]);
});
