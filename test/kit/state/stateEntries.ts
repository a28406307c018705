import type { StateReader, VersionedEntry } from '#fabric/state/stateReader.ts';

/** Keys that cover the edge cases of ordering, delimiters and encoding. */
export const KEYS = [
  'a',
  'a\0',
  'a\x01',
  'aa',
  'b',
  'é',
  '\0t\0x\0',
  '\0t\0y\0',
  '\u{e000}',
  '\u{ffff}',
  '😀',
  '\u{10ffff}',
];

export const value = (text: string): Uint8Array => new Uint8Array(Buffer.from(text));
export const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

export async function collect(entries: AsyncIterable<VersionedEntry>): Promise<VersionedEntry[]> {
  const all: VersionedEntry[] = [];
  for await (const entry of entries) {
    all.push(entry);
  }
  return all;
}

export async function keysOf(reader: StateReader, namespace: string, start = '', end = ''): Promise<string[]> {
  return (await collect(reader.range(namespace, start, end))).map(({ key }) => key);
}

/** Keys and values of namespace `ns`. */
export async function shown(reader: StateReader): Promise<string[]> {
  return (await collect(reader.range('ns', '', ''))).map(({ key, value: held }) => key + text(held));
}

export function names(entries: readonly VersionedEntry[]): string[] {
  return entries.map(({ namespace, key }) => `${namespace}/${key}`);
}
