import { describe, expect, it } from 'vitest';
import type { StoredRecord } from '#trace/record/record.ts';
import { BATCHER_DEFAULTS, Batcher, type CheckpointSource } from './batcher.ts';

const record = (id: number): StoredRecord => ({
  id: id.toString(16).padStart(16, '0'),
  record: { '@timestamp': '2026-01-01T00:00:00Z', ftl: { version: 1, point: 'tx.seen', seq: id } },
});

class Stream implements CheckpointSource {
  position = 0;
  readonly #key: string;

  constructor(key: string) {
    this.#key = key;
  }

  checkpoint(): readonly [string, string] {
    return [this.#key, String(this.position)];
  }
}

function feed(batcher: Batcher, stream: Stream, count: number): void {
  for (let index = 0; index < count; index++) {
    stream.position++;
    batcher.add(record(stream.position));
    batcher.lineDone(stream);
  }
}

describe('Batcher', () => {
  it('seals a full batch with the checkpoints of that moment', async () => {
    const batcher = new Batcher({ maxRecords: 3, maxQueued: 10 });
    const a = new Stream('a');
    const b = new Stream('b');
    feed(batcher, a, 2);
    feed(batcher, b, 2);
    feed(batcher, a, 5);
    batcher.close();
    const seen: [number, Record<string, string>][] = [];
    for (let batch = await batcher.take(); batch != null; batch = await batcher.take()) {
      seen.push([batch.records.length, Object.fromEntries(batch.checkpoints)]);
    }
    expect(seen).toEqual([
      [3, { a: '2', b: '1' }],
      [3, { a: '4', b: '2' }],
      [3, { a: '7' }],
    ]);
  });

  it('writes a mark together with the waiting records', async () => {
    const batcher = new Batcher(BATCHER_DEFAULTS);
    feed(batcher, new Stream('a'), 1);
    batcher.mark(new Stream('heartbeat'));
    void batcher.written();
    const { records, checkpoints } = (await batcher.take())!;
    expect([records.length, ...checkpoints.keys()]).toEqual([1, 'a', 'heartbeat']);
  });

  it('counts records and marks as news for readers, but not the position of a stream', async () => {
    const batcher = new Batcher(BATCHER_DEFAULTS);
    const isNews = async (add: (stream: Stream) => void): Promise<boolean> => {
      add(new Stream('a'));
      const { hasNews } = batcher;
      batcher.seal();
      await batcher.take();
      return hasNews;
    };
    expect(await isNews((stream) => feed(batcher, stream, 1))).toBe(true);
    expect(await isNews((stream) => batcher.mark(stream))).toBe(true);
    expect(await isNews((stream) => batcher.lineDone(stream))).toBe(false);
  });

  it('applies backpressure when full, and releases it when a batch is taken', async () => {
    const batcher = new Batcher({ maxRecords: 2, maxQueued: 1 });
    const stream = new Stream('a');
    expect(batcher.room()).toBeUndefined();
    feed(batcher, stream, 2);
    const room = batcher.room();
    expect(room).toBeInstanceOf(Promise);
    expect((await batcher.take())?.records).toHaveLength(2);
    await room;
    expect(batcher.room()).toBeUndefined();
  });

  it('saves progress without records too', async () => {
    const batcher = new Batcher({ maxRecords: 1000, maxQueued: 1 });
    const stream = new Stream('a');
    stream.position = 42;
    batcher.lineDone(stream);
    void batcher.written();
    expect(await batcher.take()).toEqual({ records: [], checkpoints: new Map([['a', '42']]) });
  });

  it('waits for a batch that arrives later', async () => {
    const batcher = new Batcher({ maxRecords: 1, maxQueued: 1 });
    const taken = batcher.take();
    feed(batcher, new Stream('a'), 1);
    expect((await taken)?.records).toHaveLength(1);
  });

  it('reports when all added records are stored, without waiting for the batch to fill', async () => {
    const batcher = new Batcher({ maxRecords: 100, maxQueued: 1 });
    expect(await batcher.written()).toBe(true);
    const stream = new Stream('a');
    feed(batcher, stream, 2);
    const order: string[] = [];
    const first = batcher.written().then((stored) => order.push(`first ${stored}`));
    expect((await batcher.take())?.records).toHaveLength(2);
    feed(batcher, stream, 3);
    const second = batcher.written().then((stored) => order.push(`second ${stored}`));
    batcher.stored();
    await first;
    expect(order).toEqual(['first true']);
    expect((await batcher.take())?.records).toHaveLength(3);
    batcher.stored();
    await second;
    expect(await batcher.written()).toBe(true);
    feed(batcher, stream, 1);
    const never = batcher.written();
    batcher.discard();
    expect(await never).toBe(false);
    expect(await batcher.written()).toBe(true);
  });

  it('wakes the waiting writer as soon as a sender waits for its records to be stored', async () => {
    const batcher = new Batcher({ maxRecords: 100, maxQueued: 1 });
    const taken = batcher.take();
    feed(batcher, new Stream('a'), 2);
    const written = batcher.written();
    expect((await taken)?.records).toHaveLength(2);
    batcher.stored();
    expect(await written).toBe(true);
  });

  it('waits only for the sealed batches if the open batch turns out to be empty', async () => {
    const batcher = new Batcher({ maxRecords: 100, maxQueued: 1 });
    batcher.lineDone({ checkpoint: () => null });
    const written = batcher.written();
    batcher.close();
    expect(await written).toBe(true);
  });
});
