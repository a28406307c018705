import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { range } from '#test/kit/collector/collectorRig.ts';
import { type Arrival, type HoldBudget, LineOrder } from './lineOrder.ts';
import { Peer, type Progress } from './peer.ts';
import type { ShippedLine } from './shippedLine.ts';
import { Window } from './window.ts';

const SIZE = 10;

function arrival(index: number, peer: Peer, more: Partial<ShippedLine> = {}): Arrival {
  const line: ShippedLine = {
    host: 'h',
    path: '/l',
    file: '',
    node: undefined,
    name: 'l@h',
    offset: index * SIZE,
    size: SIZE,
    text: `line ${index}`,
    rebuilt: false,
    agent: '',
    ...more,
  };
  return { line, window: new Window(2, 1), peer };
}

class Bed {
  readonly peer = new Peer();
  readonly came: number[] = [];
  readonly budget: HoldBudget = { held: 0, max: 1000 };
  readonly order: LineOrder;

  constructor(holdMs: number, next: number | null = null) {
    this.order = new LineOrder(
      { holdMs, budget: this.budget },
      ({ line }) => {
        const index = (line.offset ?? -SIZE) / SIZE;
        const isNew = !this.came.includes(index);
        this.came.push(index);
        return isNew;
      },
      next,
    );
  }

  take(indexes: readonly number[], others = true, more: Partial<ShippedLine> = {}): void {
    for (const index of indexes) {
      this.order.take(arrival(index, this.peer, more), others);
    }
  }
}

class Connection implements Progress {
  windows = 0;
  rests = 0;
  isResting = false;
  isClosed = false;
}

const FOREVER = 1_000_000;

describe('LineOrder', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('passes on consecutive lines at once', () => {
    const bed = new Bed(FOREVER);
    bed.take(range(0, 5));
    expect(bed.came).toEqual(range(0, 5));
  });

  it('does not wait at a gap if no earlier line can arrive on another connection', () => {
    const bed = new Bed(FOREVER);
    bed.take([3, 4, 9, 12], false);
    expect(bed.came).toEqual([3, 4, 9, 12]);
  });

  it('allows for a carriage return that events do not show', () => {
    const bed = new Bed(FOREVER, 100);
    bed.order.take(arrival(0, bed.peer, { offset: 101 }), true);
    expect(bed.came).toEqual([10.1]);
  });

  it('puts lines in order, whatever the order of the parts', () => {
    fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 6 }), { minLength: 1, maxLength: 8 }).chain((sizes) => {
          const parts: number[][] = [];
          let at = 0;
          for (const size of sizes) {
            parts.push(range(at, (at += size)));
          }
          return fc.shuffledSubarray(parts, { minLength: parts.length });
        }),
        (parts) => {
          const bed = new Bed(FOREVER, 0);
          for (const part of parts) {
            bed.take(part);
          }
          expect(bed.came).toEqual(range(0, parts.flat().length));
          expect(bed.order.holds).toBe(false);
          expect(bed.budget.held).toBe(0);
        },
      ),
    );
  });

  it('passes on old lines and lines without an offset, even while others wait', () => {
    const bed = new Bed(FOREVER, 50);
    bed.take([9, 2]);
    bed.take([0], true, { offset: undefined });
    expect(bed.came).toEqual([2, -1]);
    bed.order.releaseAll();
    expect(bed.came).toEqual([2, -1, 9]);
  });

  it('waits for the lines of a worker that has not reconnected yet', () => {
    const bed = new Bed(250, 0);
    bed.take([2, 3]);
    vi.advanceTimersByTime(9000);
    bed.take([0, 1]);
    expect(bed.came).toEqual([0, 1, 2, 3]);
  });

  it('skips a gap inside a window after a short wait', () => {
    const bed = new Bed(250, 0);
    const first = arrival(0, bed.peer);
    bed.order.take(first, true);
    bed.order.take({ ...arrival(2, bed.peer), window: first.window }, true);
    vi.advanceTimersByTime(250);
    expect(bed.came).toEqual([0, 2]);
  });

  it('still waits for a missing window after it has skipped a gap inside a window', () => {
    const bed = new Bed(250, 0);
    const first = arrival(0, bed.peer);
    bed.order.take(first, true);
    bed.order.take({ ...arrival(2, bed.peer), window: first.window }, true);
    bed.take([4]);
    vi.advanceTimersByTime(9000);
    bed.take([3]);
    expect(bed.came).toEqual([0, 2, 3, 4]);
  });

  it("passes a container's lines after a short wait if the sender has one connection", () => {
    const bed = new Bed(250, 0);
    bed.take([0, 1, 2], true, { size: undefined });
    vi.advanceTimersByTime(250);
    expect(bed.came).toEqual([0, 1, 2]);
  });

  it('skips a gap after a short wait if the sender has skipped lines before', () => {
    const bed = new Bed(5, 0);
    bed.peer.skipsLines = true;
    bed.take([0, 7, 8, 4, 5]);
    expect(bed.came).toEqual([0]);
    vi.advanceTimersByTime(5);
    expect(bed.came).toEqual([0, 4, 5, 7, 8]);
    bed.take([9]);
    expect(bed.came.at(-1)).toBe(9);
  });

  it('waits longer for an idle connection until the sender has skipped lines once', () => {
    const bed = new Bed(250, 0);
    for (const connection of [new Connection(), new Connection()]) {
      connection.isResting = true;
      bed.peer.add(connection);
    }
    bed.take([1]);
    vi.advanceTimersByTime(9000);
    bed.take([0, 3]);
    vi.advanceTimersByTime(9000);
    expect(bed.came).toEqual([0, 1]);
    vi.advanceTimersByTime(1250);
    bed.take([5]);
    vi.advanceTimersByTime(250);
    expect(bed.came).toEqual([0, 1, 3, 5]);
  });

  it('does not wait for the acknowledged lines between a repeated window and a new window', () => {
    const bed = new Bed(FOREVER, 0);
    bed.take([0, 1, 2, 0, 3]);
    expect(bed.came).toEqual([0, 1, 2, 0, 3]);
  });

  it('waits for a window that is still being received', () => {
    const bed = new Bed(5, 0);
    bed.peer.add(new Connection());
    bed.take([5, 6]);
    vi.advanceTimersByTime(500);
    expect(bed.came).toEqual([]);
    bed.take(range(0, 5));
    expect(bed.came).toEqual(range(0, 7));
  });

  it.each([
    ['rests', (other: Connection) => (other.rests += 1)],
    ['has received two more windows', (other: Connection) => (other.windows += 2)],
    ['is closed', (other: Connection) => (other.isClosed = true)],
  ])('skips a gap when the other connection %s', (_, move) => {
    const bed = new Bed(5, 0);
    bed.peer.skipsLines = true;
    const other = new Connection();
    bed.peer.add(other);
    bed.take([5, 6]);
    vi.advanceTimersByTime(50);
    move(other);
    vi.advanceTimersByTime(1);
    expect(bed.came).toEqual([5, 6]);
  });

  it('holds back no more than its share of memory', () => {
    const bed = new Bed(FOREVER, 0);
    bed.take([50], true, { text: 'x'.repeat(600) });
    expect(bed.came).toEqual([]);
    bed.take([60], true, { text: 'x'.repeat(600) });
    expect(bed.came).toEqual([50, 60]);
    expect(bed.budget.held).toBe(0);
  });
});
