import { spawn } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { findPackageJSON, isBuiltin } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { tryOr } from '#base/tryOr.ts';
import type { BundleName } from '#bin/commandBundle.js';
import { isProgram } from '../../../build/bundle/places.ts';
import { type Finished, finished } from './ftlProcess.ts';

// Checks the parts of an installed package that a short run does not load. The tests of a checkout have all sources and all libraries.

/** The specifier of an import, or the path of an address that a module derives from its own. */
const REFERENCE =
  /(?:^(?:import|export|\}) [^'"\n]*from |^import |\bimport\(\s*)(['"])(?<specifier>[^'"\n]+)\1|new URL\((['"])(?<path>[^'"\n]+)\3, import\.meta\.url\)/gm;
/** A bundle has the loaders of all commands, and never calls those of the commands that it lacks. */
const OTHER_COMMAND = /^\.\/commands\//;

/** Returns what the modules of a package import or point to, but the installation lacks, and how many references there are in all. */
export function checkReferences(root: string): { readonly missing: readonly string[]; readonly count: number } {
  const dist = pathToFileURL(join(root, 'dist/'));
  // `bin/ftl.js` tries several places, and `elk/` runs only in the image, which has further files.
  const files = globSync('**/*.js', { cwd: dist, exclude: ['web', 'bin', 'elk'] });
  const references = files.flatMap((file) => {
    const base = new URL(file, dist);
    return Array.from(readFileSync(base, 'utf8').matchAll(REFERENCE), ({ groups }) => {
      const { specifier, path } = groups as { readonly specifier?: string; readonly path?: string };
      const isThere =
        specifier === undefined
          ? existsSync(new URL(path!, base))
          : (file.startsWith('bundle') && OTHER_COMMAND.test(specifier)) || isInstalled(specifier, base, dist);
      return isThere ? null : `${file}: ${specifier ?? path}`;
    });
  });
  return { missing: references.filter((one) => one !== null), count: references.length };
}

function isInstalled(specifier: string, base: URL, dist: URL): boolean {
  if (/^[.#]/.test(specifier)) {
    return existsSync(specifier.startsWith('#') ? new URL(specifier.slice(1), dist) : new URL(specifier, base));
  }
  return isBuiltin(specifier) || tryOr(() => findPackageJSON(specifier, base), undefined) !== undefined;
}

/** Loads every file of a package's bundle in one process, except those with which a thread or a child process begins. */
export function loadBundle(root: string, name: BundleName): Promise<Finished> {
  const folder = join(root, 'dist/bundle', name);
  const parts = globSync('*.js', { cwd: folder }).filter((file) => !isProgram(file.replace(/-[\w-]{8}\.js$/, '.js')));
  const code = `for (const file of ${JSON.stringify(['main.js', ...parts])}) await import('./' + file);`;
  return finished(spawn(process.execPath, ['--input-type=module', '--eval', code], { cwd: folder }));
}
