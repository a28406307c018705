import type { FileHandle } from 'node:fs/promises';
import { Readable, Transform } from 'node:stream';
import { createInflateRaw } from 'node:zlib';
import { CollectorError } from '../errors.ts';
import { readAt } from './contentReader.ts';

export interface ZipEntry {
  /** Path in the archive, with `/` as separator. */
  readonly name: string;
  readonly modified: Date;
  readonly open: () => Promise<Readable>;
}

/** The end record of the directory is the last part of the file, followed by a comment of up to 64 KiB. */
const MAX_TAIL = 65_557;
const END = 0x06054b50;
const CENTRAL = 0x02014b50;
const MAX_DIRECTORY = 64 * 1024 * 1024;
const PIECE = 256 * 1024;
const STORED = 0;
const DEFLATED = 8;

/**
 * Returns the files in the directory of a zip archive, without folders.
 * @throws CollectorError `bad_archive` if the archive is damaged or not supported
 */
export async function zipEntries(handle: FileHandle): Promise<ZipEntry[]> {
  const { size } = await handle.stat();
  const tail = await readExactly(handle, Math.max(0, size - MAX_TAIL), Math.min(size, MAX_TAIL));
  const end = tail.lastIndexOf(Buffer.from([0x50, 0x4b, 0x05, 0x06]));
  if (end < 0 || end + 22 > tail.length || tail.readUInt32LE(end) !== END) {
    throw bad('the zip archive is incomplete, because its directory is missing');
  }
  const [length, start] = [tail.readUInt32LE(end + 12), tail.readUInt32LE(end + 16)];
  if (start === 0xffffffff || length > MAX_DIRECTORY) {
    throw bad('the zip archive is too large');
  }
  const directory = await readExactly(handle, start, length);
  const entries: ZipEntry[] = [];
  for (let at = 0; at + 46 <= directory.length && directory.readUInt32LE(at) === CENTRAL; ) {
    const [nameLength = 0, extra = 0, comment = 0] = [28, 30, 32].map((field) => directory.readUInt16LE(at + field));
    const isUtf8 = (directory.readUInt16LE(at + 8) & 0x800) !== 0;
    const name = directory.toString(isUtf8 ? 'utf8' : 'latin1', at + 46, at + 46 + nameLength).replaceAll('\\', '/');
    const head = directory.subarray(at, at + 46);
    if (!name.endsWith('/')) {
      entries.push({ name, modified: dateOf(head), open: () => openEntry(handle, head, name) });
    }
    at += 46 + nameLength + extra + comment;
  }
  return entries;
}

async function openEntry(handle: FileHandle, head: Buffer, name: string): Promise<Readable> {
  const method = head.readUInt16LE(10);
  if ((head.readUInt16LE(8) & 1) !== 0) {
    throw bad(`${name} is encrypted`);
  }
  if (method !== STORED && method !== DEFLATED) {
    throw bad(`${name} uses an unsupported compression method`);
  }
  const [packed, size, offset] = [20, 24, 42].map((field) => head.readUInt32LE(field)) as [number, number, number];
  if ([packed, size, offset].includes(0xffffffff)) {
    throw bad(`${name} is too large`);
  }
  const local = await readExactly(handle, offset, 30);
  const start = offset + 30 + local.readUInt16LE(26) + local.readUInt16LE(28);
  const bytes = Readable.from(pieces(handle, start, packed), { objectMode: false });
  if (method === STORED) {
    return bytes;
  }
  const inflate = createInflateRaw();
  bytes.on('error', (error) => inflate.destroy(error));
  return bytes.pipe(inflate).pipe(limitedTo({ left: size }, `${name} is larger than the archive says`));
}

/** Subtracts the passing bytes from a budget, and fails with `bad_archive` when they exceed it. */
export function limitedTo(budget: { left: number }, reason: string): Transform {
  return new Transform({
    transform(chunk: Buffer, _encoding, done) {
      budget.left -= chunk.length;
      done(budget.left < 0 ? bad(reason) : null, chunk);
    },
  });
}

async function* pieces(handle: FileHandle, start: number, length: number): AsyncGenerator<Buffer, void> {
  for (let at = 0; at < length; at += PIECE) {
    yield readExactly(handle, start + at, Math.min(PIECE, length - at));
  }
}

async function readExactly(handle: FileHandle, position: number, length: number): Promise<Buffer> {
  const buffer = await readAt(handle, position, length);
  if (buffer.length < length) {
    throw bad('the zip archive is incomplete');
  }
  return buffer;
}

/** Converts a DOS timestamp. Its time zone is unknown, so it is only used for sorting. */
function dateOf(head: Buffer): Date {
  const [time, day] = [head.readUInt16LE(12), head.readUInt16LE(14)];
  return new Date(1980 + (day >> 9), ((day >> 5) & 15) - 1, day & 31, time >> 11, (time >> 5) & 63, (time & 31) * 2);
}

const bad = (reason: string): CollectorError => new CollectorError('bad_archive', reason);
