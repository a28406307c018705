import { posix } from 'node:path';
import { Readable } from 'node:stream';
import { createGunzip, gzipSync } from 'node:zlib';
import { extract, pack } from 'tar-stream';
import { textOfError } from '#base/errorText.ts';
import { ChaincodeError } from '../chaincodeError.ts';

/** Limits of an archive, because a small archive can unpack to anything. */
export interface TarLimits {
  /** Unpacked size. */
  readonly maxBytes: number;
  readonly maxEntries: number;
}

/** For reading a package that is installed. Earlier releases installed packages of this size. */
export const TAR_LIMITS: TarLimits = { maxBytes: 512 * 1024 * 1024, maxEntries: 100_000 };
/** For installing a package. The size is Go's, and applies both to the package and to the code in it. */
export const INSTALL_LIMITS: TarLimits = { ...TAR_LIMITS, maxBytes: 256 * 1024 * 1024 };

export interface TarFile {
  /** Relative, with `/`, without `.` and `..`. */
  readonly name: string;
  readonly mode: number;
  readonly bytes: Uint8Array;
}

/**
 * Yields the files of a gzipped tar archive one by one. Skips folders, because the file names include them.
 * @throws ChaincodeError `bad_package` if it is not such an archive, exceeds the limits, leads out of its folder, or contains anything but
 *   files and folders
 */
export async function* readTar(bytes: Uint8Array, limits: TarLimits = TAR_LIMITS): AsyncGenerator<TarFile, void> {
  const gunzip = createGunzip();
  const entries = extract();
  const source = Readable.from([bytes]);
  // tar-stream's streams are not Node's own, so errors have to be forwarded manually.
  source.on('error', (error) => gunzip.destroy(error));
  gunzip.on('error', (error) => entries.destroy(error));
  source.pipe(gunzip).pipe(entries);
  let unpacked = 0;
  // Count the bytes before tar-stream parses them, so that no part of the format can bypass the limit.
  gunzip.on('data', (chunk: Uint8Array) => {
    unpacked += chunk.length;
    if (unpacked > limits.maxBytes) {
      gunzip.destroy(new ChaincodeError('bad_package', `archive unpacks to more than ${limits.maxBytes} bytes`));
    }
  });
  let count = 0;
  try {
    for await (const entry of entries) {
      const { name, type, mode } = entry.header;
      if (++count > limits.maxEntries) {
        throw new ChaincodeError('bad_package', `archive has more than ${limits.maxEntries} entries`);
      }
      const path = safePath(name);
      if (type === 'directory') {
        entry.resume();
        continue;
      }
      if (type !== 'file' && type !== 'contiguous-file') {
        throw new ChaincodeError('bad_package', `tar entry ${name} is not a regular file, type ${type}`);
      }
      const chunks: Uint8Array[] = [];
      for await (const chunk of entry as AsyncIterable<Uint8Array>) {
        chunks.push(chunk);
      }
      yield { name: path, mode, bytes: Buffer.concat(chunks) };
    }
  } catch (cause) {
    if (cause instanceof ChaincodeError) {
      throw cause;
    }
    throw new ChaincodeError('bad_package', `error reading as gzip stream: ${goReason(cause)}`, { cause });
  } finally {
    source.destroy();
    gunzip.destroy();
    entries.destroy();
  }
}

/** The same files always give the same bytes, because times, owners and the packing machine are not recorded. */
export async function writeTar(files: readonly Omit<TarFile, 'mode'>[]): Promise<Uint8Array> {
  const archive = pack();
  const chunks: Uint8Array[] = [];
  const collected = (async () => {
    for await (const chunk of archive as AsyncIterable<Uint8Array>) {
      chunks.push(chunk);
    }
  })();
  for (const { name, bytes } of files) {
    await new Promise<void>((resolve, reject) => {
      const header = { name, size: bytes.length, mode: 0o644, mtime: new Date(0), uid: 500, gid: 500 };
      archive.entry(header, Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length), (error) =>
        error ? reject(error) : resolve(),
      );
    });
  }
  archive.finalize();
  await collected;
  const zipped = gzipSync(Buffer.concat(chunks), { level: 9 });
  // Sets the header's operating system to "unknown", as Go does.
  zipped[9] = 255;
  return new Uint8Array(zipped);
}

/** The message of Go's reader if it has one for this error, because clients see it. */
function goReason(cause: unknown): string {
  const reason = textOfError(cause);
  const words: Readonly<Record<string, string>> = {
    'incorrect header check': 'gzip: invalid header',
    'unexpected end of file': 'unexpected EOF',
  };
  return words[reason] ?? reason;
}

function safePath(name: string): string {
  const path = posix.normalize(name).replace(/\/+$/, '');
  if (name.includes('\0') || name.includes('\\') || posix.isAbsolute(path) || path === '..' || path.startsWith('../')) {
    throw new ChaincodeError('bad_package', `tar contains the absolute or escaping path '${name}'`);
  }
  return path;
}
