import { basename, dirname, join } from 'node:path';

/** Suffixes of rotated files: `.1`, `.old`, `-20261121`, `.2026-11-21T10-20-30.123`. */
const APPENDED = /^(.+?)(?:\.(?:\d{1,5}|old)|[.\-_]\d{4}-?\d\d-?\d\d[\dT:_.Z+-]*)$/;
/** A date before the extension, as lumberjack and logrotate's `extension` option write it: `peer0-2026-11-21T10-20-30.log`. */
const INSERTED = /^(.+?)[.\-_]\d{4}-?\d\d-?\d\d[\dT:_.Z+-]*(\.[A-Za-z]\w*)$/;
/** Names without an extension are not changed, because `node.1` may be the name of a node. */
const HAS_EXTENSION = /.\.[A-Za-z]\w*$/;
/** A number before the extension, from logrotate's `extension` option: `peer0.1.log`. */
const NUMBERED = /^(.+)\.\d{1,5}(\.[A-Za-z]\w*)$/;
const PACKED = /\.(?:gz|zst)$/;

/**
 * Returns the path of the live file: `peer0.log` for `peer0.log.1`, `peer0.log.2.gz`, `peer0-2026-11-21.log` and itself. All these files
 * are one stream.
 */
export function streamPathOf(path: string): string {
  const name = basename(path);
  const plain = withoutCompression(name);
  const appended = APPENDED.exec(plain);
  if (appended !== null && HAS_EXTENSION.test(appended[1]!)) {
    return join(dirname(path), appended[1]!);
  }
  const inserted = INSERTED.exec(plain);
  if (inserted !== null) {
    return join(dirname(path), inserted[1]! + inserted[2]!);
  }
  return join(dirname(path), plain);
}

/**
 * Groups files by stream, with the live file first. `peer.1.log` may be the log of a node called `peer.1`, but next to `peer.log` it is
 * treated as a rotated file.
 */
export function groupByStream<T extends { readonly path: string }>(files: readonly T[]): T[][] {
  const present = new Set(files.map(({ path }) => path));
  const streamOf = ({ path }: T): string => {
    const own = streamPathOf(path);
    const whole = withoutNumber(own);
    return present.has(whole) ? whole : own;
  };
  return Array.from(Map.groupBy(files, streamOf), ([stream, group]) =>
    group.toSorted((a, b) => Number(b.path === stream) - Number(a.path === stream)),
  );
}

/** Returns `peer.log` for `peer.1.log`, and any other path unchanged. */
export function withoutNumber(path: string): string {
  return path.replace(NUMBERED, '$1$2');
}

/** Removes the extension of a supported compression format. */
export function withoutCompression(name: string): string {
  return name.replace(PACKED, '');
}

/** Returns the default name of a stream: the base name of the file without its extension and rotation suffix. */
export function streamNameOf(path: string): string {
  const name = basename(streamPathOf(path)).replace(/\.(?:log|txt|csv|ndjson|jsonl?|out|err)$/i, '');
  return name === '' ? basename(path) : name;
}
