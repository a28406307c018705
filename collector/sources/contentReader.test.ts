import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync, zstdCompressSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { UnpackingReader } from './contentReader.ts';
import type { Compression } from './compression.ts';

const folder = mkdtempSync(join(tmpdir(), 'ftl-gzip-'));
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

const text = Array.from({ length: 20_000 }, (_, index) => `line ${index} ${(index * 7919) % 104729}\n`).join('');

async function read(compression: Compression, bytes: Buffer, skip = 0): Promise<{ content: string; error: unknown }> {
  const path = join(folder, 'content.gz');
  writeFileSync(path, bytes);
  const reader = await UnpackingReader.open(path, compression, skip);
  const parts: Buffer[] = [];
  let error: unknown;
  try {
    for (let chunk = await reader.read(); chunk !== null; chunk = await reader.read()) {
      parts.push(Buffer.from(chunk));
    }
  } catch (thrown) {
    error = thrown;
  }
  await reader.close();
  return { content: Buffer.concat(parts).toString(), error };
}

describe.each([
  // The last value is how much a truncated file may lose: only its last bytes, or a whole compression block.
  ['gzip', gzipSync, 16],
  ['zstd', zstdCompressSync, 128 * 1024],
] as const)('UnpackingReader of %s', (compression, pack, block) => {
  const packed = pack(text);

  it('reads concatenated compressed streams in order', async () => {
    expect(await read(compression, Buffer.concat([packed, pack('second\n'), packed]))).toEqual({
      content: `${text}second\n${text}`,
      error: undefined,
    });
  });

  it('skips the part that was read before', async () => {
    expect((await read(compression, packed, 100_001)).content).toBe(text.slice(100_001));
  });

  it.each([0.3, 0.9])(
    'returns all data of a file that is truncated at %d of its length, and then reports the truncation',
    async (share) => {
      const { content, error } = await read(compression, packed.subarray(0, packed.length * share));
      expect(content.length).toBeGreaterThan(text.length * share * 0.8 - block);
      expect(text.startsWith(content)).toBe(true);
      expect(error).toMatchObject({ code: `torn_${compression}`, message: expect.stringContaining('content.gz') });
    },
  );

  it('loses at most one compression block when only the last bytes are missing', async () => {
    const { content, error } = await read(compression, packed.subarray(0, -4));
    expect(text.startsWith(content)).toBe(true);
    expect(content.length).toBeGreaterThan(text.length - block);
    expect(error).toMatchObject({ code: `torn_${compression}` });
  });
});

it('ignores zero padding after the end of a gzip file', async () => {
  expect(await read('gzip', Buffer.concat([gzipSync(text), Buffer.alloc(100_000)]))).toEqual({
    content: text,
    error: undefined,
  });
});
