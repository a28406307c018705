import { beforeEach, describe, expect, test } from 'vitest';
import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import { settle } from '#test/kit/gossip/virtualClock.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { PayloadBuffer } from './payloadBuffer.ts';

const NOTHING = new Uint8Array(0);

function block(number: number): ReceivedBlock {
  return { view: BlockView.fromParts({ number, previousHash: NOTHING, dataHash: NOTHING, data: [], metadata: [] }) };
}

/** Whether the promise has resolved. */
function isDone(promise: Promise<unknown>): Promise<boolean> {
  return Promise.race([promise.then(() => true), settle().then(() => false)]);
}

describe('the buffer of blocks', () => {
  let buffer: PayloadBuffer;
  let sizes: number[];
  let ending: AbortController;
  beforeEach(() => {
    sizes = [];
    ending = new AbortController();
    buffer = new PayloadBuffer((size) => sizes.push(size));
    buffer.startAt(3);
  });

  test('returns each block once and in order, whatever order the blocks arrive in', async () => {
    expect([5, 3, 2, 5, 4].map((number) => buffer.add(block(number)))).toEqual([true, true, false, false, true]);
    const taken = [];
    for (let count = 0; count < 3; count++) {
      taken.push((await buffer.take(ending.signal))?.view.number);
    }
    expect(taken).toEqual([3, 4, 5]);
    expect(sizes.at(-1)).toBe(0);
    expect(buffer.add(block(4))).toBe(false);
  });

  test('waits for the next block, and returns null on abort', async () => {
    const next = buffer.take(ending.signal);
    buffer.add(block(4));
    expect(await isDone(next)).toBe(false);
    ending.abort();
    expect(await next).toBe(null);
  });

  test('has room while it is below its size limit, and always while the next block is missing', async () => {
    buffer.add(block(4));
    buffer.add(block(5));
    expect(await isDone(buffer.room(2, ending.signal))).toBe(true);
    buffer.add(block(3));
    const room = buffer.room(3, ending.signal);
    expect(await isDone(room)).toBe(false);
    await buffer.take(ending.signal);
    expect(await isDone(room)).toBe(true);
  });

  test('reports the first missing block', () => {
    expect(buffer.firstMissing).toBe(3);
    [3, 4, 6].forEach((number) => buffer.add(block(number)));
    expect(buffer.firstMissing).toBe(5);
  });

  test('restarts at another block, and drops the buffered blocks', () => {
    [3, 4, 6].forEach((number) => buffer.add(block(number)));
    buffer.startAt(4);
    expect(buffer.size).toBe(2);
    expect(buffer.clear()).toEqual([4, 6]);
    expect(buffer.add(block(4))).toBe(true);
  });
});
