import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import type { Plugin } from 'rolldown';
import { libraryOf } from './libraries.ts';

/** The address of a module that a thread or a child process runs. */
const PROGRAM = /new URL\('(\.\/\w+(?:Worker|Process)\.[jt]s)', import\.meta\.url\)/g;
/** The address from which a thread imports a long read (`LongRead` in server/http/longRead.ts). */
const LONG_READ = 'module: import.meta.url';
/** The other ways in which a module learns of its place. In a bundle they would fail, or name the bundle. */
const UNSUPPORTED = /\bimport\.meta\b(?!\.url\b)|\b__(?:dir|file)name\b/;

export interface ThreadModules {
  readonly programs: Set<string>;
  readonly longReads: Set<string>;
}

/**
 * Modules find files relative to their own place, so each keeps the address of its source.
 * @param folder of the bundle
 * @param threads if given, threads and child processes run from the bundle too, and their modules are added to it. A thread must take
 * all its modules from either the bundle or the sources, or else it would have each class twice.
 */
export function keepPlaces(folder: string, threads?: ThreadModules): Plugin {
  return {
    name: 'places',
    transform: {
      filter: { code: 'import.meta.url' },
      handler(source, id) {
        if (!isAbsolute(id)) {
          return null;
        }
        const bundled = (module: string, kind: Set<string>): string => {
          kind.add(module);
          return `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id: module })}`;
        };
        const code = threads
          ? source
              .replaceAll(
                PROGRAM,
                (_, path: string) => `new URL(${bundled(join(dirname(id), path), threads.programs)})`,
              )
              .replaceAll(LONG_READ, () => `module: ${bundled(id, threads.longReads)}`)
          : source;
        const path = relative(folder, id).split(sep).map(encodeURIComponent).join('/');
        // No line moves, so the source map stays right.
        return { code: code.replaceAll('import.meta.url', `(new URL("${path}", import.meta.url).href)`), map: null };
      },
    },
    // The output has neither comments nor unused code, which may mention these names.
    generateBundle(_, files) {
      for (const file of Object.values(files).filter((one) => one.type === 'chunk')) {
        const [found] = UNSUPPORTED.exec(file.code) ?? [];
        if (found !== undefined) {
          const users = file.moduleIds.filter((id) => UNSUPPORTED.test(file.modules[id]?.code ?? ''));
          this.error(
            `${found} does not work in a bundle. Use import.meta.url, or leave the library outside: ${users.join(', ')}`,
          );
        }
      }
    },
  };
}

/** Whether a thread or a child process starts with this module. */
export const isProgram = (id: string): boolean => /(?:Worker|Process)\.[jt]s$/.test(id) && libraryOf(id) === undefined;
