import { copyFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, extname, isAbsolute, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'rolldown';
import { BUNDLED_COMMANDS, bundleFolderOf } from '#bin/commandBundle.js';

/** Every command loads these libraries, which consist of many modules. All other libraries stay outside the bundle. */
const LIBRARIES = ['commander', 'fdir', 'picomatch', 'tinyglobby', 'yaml', 'zod'];
/** These commands share one file. The rest of the bundle is loaded on demand, as in the sources. */
const LOOKUPS = ['trace', 'status', 'incidents'];

function isExternal(specifier: string): boolean {
  if (specifier.startsWith('./commands/')) {
    return !BUNDLED_COMMANDS.includes(basename(specifier, extname(specifier)));
  }
  return !/^[.#]/.test(specifier) && !isAbsolute(specifier) && !LIBRARIES.includes(specifier.split('/')[0]!);
}

/** Writes the bundle that `bin/commandBundle.js` looks for. @param main the module `app/cli/main` of a checkout or of a package */
export async function bundleCommands(main: URL): Promise<void> {
  const [input, dir] = [fileURLToPath(main), fileURLToPath(bundleFolderOf(main))];
  const sources: [path: string, time: number][] = [];
  const plugin: Plugin = {
    name: 'commands',
    load(id) {
      // The files of a package never change, but installing it changes their times.
      if (isAbsolute(id) && extname(input) === '.ts') {
        sources.push([relative(join(input, '../../..'), id), statSync(id).mtimeMs]);
      }
    },
    transform(code, id) {
      const imports = id === input ? LOOKUPS.map((name) => `import './commands/${name}${extname(id)}';`) : [];
      // Modules find workers and other files relative to their own place.
      const place = `(new URL(${JSON.stringify(relative(dir, id).replaceAll(sep, '/'))}, import.meta.url).href)`;
      return isAbsolute(id) ? code.replaceAll('import.meta.url', place) + imports.join('') : null;
    },
  };
  await build({
    input,
    platform: 'node',
    external: isExternal,
    plugins: [plugin],
    preserveEntrySignatures: 'allow-extension',
    checks: { ineffectiveDynamicImport: false, pluginTimings: false },
    output: { dir, cleanDir: true, comments: false, codeSplitting: { groups: [{ name: 'main', tags: ['$initial'] }] } },
  });
  for (const name of LIBRARIES) {
    copyFileSync(new URL(`../node_modules/${name}/LICENSE`, import.meta.url), join(dir, `LICENSE.${name}`));
  }
  // This file is written last, so that an interrupted build is not used.
  writeFileSync(join(dir, 'sources.json'), JSON.stringify(sources));
}
