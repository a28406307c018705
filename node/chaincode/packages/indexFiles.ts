import { readdir, readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { compareKeys } from '#fabric/state/keyOrder.ts';
import { exists } from '../launch/buildFolder.ts';
import { parsePackage } from './chaincodePackage.ts';
import { readTar } from './tarArchive.ts';

const INDEX = /^META-INF\/statedb\/couchdb\/(?:collections\/(?<collection>[^/]+)\/)?indexes\/./;

export interface IndexFile {
  /** The file's path, starting with `META-INF`. */
  readonly name: string;
  /** Null for the public state. */
  readonly collection: string | null;
  readonly definition: string;
}

/**
 * The index files of a package, sorted by name, so that every peer picks the same index if two have the same name. If an external builder
 * has built the package, only those in its release count, as in Fabric.
 * @param build folder of the package's build
 */
export async function readIndexFiles(build: string, loadPackage: () => Promise<Uint8Array>): Promise<IndexFile[]> {
  const release = join(build, 'release');
  const files = (await exists(release)) ? released(release) : readTar((await parsePackage(await loadPackage())).code);
  const found: IndexFile[] = [];
  for await (const { name, bytes } of files) {
    const place = INDEX.exec(name);
    if (place !== null) {
      found.push({ name, collection: place.groups?.['collection'] ?? null, definition: Buffer.from(bytes).toString() });
    }
  }
  return found.toSorted((a, b) => compareKeys(a.name, b.name));
}

async function* released(release: string): AsyncGenerator<{ name: string; bytes: Uint8Array }> {
  const folder = join(release, 'statedb');
  for (const entry of (await exists(folder)) ? await readdir(folder, { recursive: true, withFileTypes: true }) : []) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile()) {
      yield { name: `META-INF/${relative(release, path).replaceAll(sep, '/')}`, bytes: await readFile(path) };
    }
  }
}
