import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { PayloadStore } from './payloadStore.ts';
import { type Payload, payloadOf } from './reference.ts';

const payload = (fill: number): Payload => payloadOf(Buffer.alloc(1000, fill));

describe('the payload store', () => {
  let temporary: ReturnType<typeof temporaryFolder>;
  let folder: string;
  let store: PayloadStore;

  /** Each write gets a file of its own. */
  const open = (): Promise<PayloadStore> => PayloadStore.open(folder, { maxBytes: 5000, segmentBytes: 1 });
  const kept = (...fills: number[]): number[] => fills.filter((fill) => store.get(payload(fill).hash)?.[0] === fill);

  beforeEach(async () => {
    temporary = temporaryFolder();
    folder = join(temporary.path, 'payloads');
    store = await open();
  });
  afterEach(async () => {
    await store.close();
    temporary.remove();
  });

  it('has no folder before its first payload, and returns a payload before it is written, afterwards and after a restart', async () => {
    await store.release(1);
    expect(existsSync(folder)).toBe(false);
    const writing = Promise.all([store.put([payload(1), payload(2)], 9), store.put([payload(3)], 9)]);
    expect(kept(1, 2, 3, 4)).toEqual([1, 2, 3]);
    await writing;
    expect(kept(1, 2, 3, 4)).toEqual([1, 2, 3]);
    await store.close();
    store = await open();
    expect(store.get(payload(2).hash)).toEqual(payload(2).bytes);
  });

  it('deletes a payload only when its longest lease has ended, even after a restart', async () => {
    await store.put([payload(1)], 10);
    await store.put([payload(2)], 30);
    await store.put([payload(2)], 20);
    await store.put([payload(3)], 40);
    await store.release(9);
    expect(kept(1, 2, 3)).toEqual([1, 2, 3]);
    await store.close();
    store = await open();
    await store.release(29);
    expect(kept(1, 2, 3)).toEqual([2, 3]);
    await store.release(30);
    expect([kept(1, 2, 3), readdirSync(folder).length]).toEqual([[3], 1]);
  });

  it('refuses payloads while it is full, and those whose lease has ended', async () => {
    await store.put([1, 2, 3].map(payload), 10);
    await store.put([payload(4)], 20);
    await expect(store.put([payload(5)], 20)).rejects.toThrow('the store has reached 5000 bytes');
    await store.release(10);
    await expect(store.put([payload(5)], 10)).rejects.toThrow('their sender is behind');
    await store.put([payload(5)], 11);
    expect(kept(1, 4, 5)).toEqual([4, 5]);
  });

  it('treats a damaged payload as missing, and names its file at the next start', async () => {
    await store.put([payload(1), payload(2)], 10);
    const path = join(folder, readdirSync(folder)[0] as string);
    writeFileSync(path, readFileSync(path).fill(7, 100, 101));
    expect(kept(1, 2)).toEqual([2]);
    await store.close();
    await expect(open()).rejects.toThrow(`${path} is corrupt from byte 0 on. Delete the file and restart`);
  });
});
