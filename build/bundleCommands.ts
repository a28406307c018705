import { mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, extname, isAbsolute, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type CodeSplittingGroup, type Plugin } from 'rolldown';
import { BUNDLED_COMMANDS, bundleFolderOf, type BundleName, isCurrent } from '#bin/commandBundle.js';
import { lazyHttp, licencesOf, staysOutside } from './bundle/libraries.ts';
import { isProgram, keepPlaces, type ThreadModules } from './bundle/places.ts';
import { sectionedMap } from './bundle/sectionedMap.ts';
import { serviceFiles } from './bundle/serviceFiles.ts';

/** The commands that are loaded with the entry. The rest of a bundle is loaded on demand, as in the sources. */
const PRELOADED: Readonly<Record<BundleName, readonly string[]>> = {
  lookups: ['trace', 'status', 'incidents'],
  service: [],
};
/** The sources import these on demand, but no start does without them. */
const EVERY_START = ['app/cli/commands/start', 'app/service'];
const STACKS = join(import.meta.dirname, 'bundle/sourceStacks.ts');
/** A bundle is also out of date when the way to build it has changed. */
const RECIPE = [
  import.meta.filename,
  ...['libraries', 'places', 'sectionedMap', 'serviceFiles'].map((name) =>
    join(import.meta.dirname, `bundle/${name}.ts`),
  ),
];
/** A module that exists only in the bundle. */
const PROLOGUE = '\0prologue';

/**
 * Writes the bundles that `bin/commandBundle.js` looks for, unless they are current.
 * @param main the module `app/cli/main` of a checkout or of a package
 */
export async function bundleCommands(main = new URL('../app/cli/main.ts', import.meta.url)): Promise<void> {
  const names = Object.keys(BUNDLED_COMMANDS) as BundleName[];
  await Promise.all(names.filter((name) => !isCurrent(main, name)).map((name) => writeBundle(main, name)));
}

async function writeBundle(main: URL, name: BundleName): Promise<void> {
  const [input, dir] = [fileURLToPath(main), fileURLToPath(bundleFolderOf(main, name))];
  const times = new Map(RECIPE.map((file) => [file, statSync(file).mtimeMs]));
  const threads = { programs: new Set<string>(), longReads: new Set<string>() };
  const entries: Plugin = {
    name: 'entries',
    resolveId: { filter: { id: /prologue$/ }, handler: (id) => (id === PROLOGUE ? id : null) },
    load(id) {
      if (isAbsolute(id)) {
        times.set(id, statSync(id).mtimeMs);
      }
      return id === PROLOGUE
        ? `import { nameSourcesInStacks } from ${JSON.stringify(STACKS)}; nameSourcesInStacks(new URL('.', import.meta.url).href);`
        : null;
    },
    transform: {
      filter: { id: /(?:main|Worker|Process)\.[jt]s$/ },
      handler(code, id) {
        const commands = id === input ? PRELOADED[name].map((one) => `./commands/${one}${extname(id)}`) : [];
        // The prologue comes first, because a module may fail while it is loaded.
        const prologue = id === input || isProgram(id) ? [PROLOGUE] : [];
        return { code: importsOf(prologue) + code + importsOf(commands), map: null };
      },
    },
  };
  rmSync(dir, { recursive: true, force: true });
  mkdirSync(dir, { recursive: true });
  const { output } = await build({
    input,
    write: false,
    platform: 'node',
    external: (specifier) =>
      specifier.startsWith('./commands/')
        ? !BUNDLED_COMMANDS[name].includes(basename(specifier, extname(specifier)))
        : staysOutside(specifier),
    // Lookups seldom start a thread.
    plugins: [entries, lazyHttp, keepPlaces(dir, name === 'service' ? threads : undefined)],
    preserveEntrySignatures: 'allow-extension',
    checks: { ineffectiveDynamicImport: false, pluginTimings: false },
    output: {
      dir,
      comments: false,
      // V8 keeps the text of each file, and needs two bytes for each character if one of them is Chinese.
      charset: 'ascii',
      // The log names an error's class.
      keepNames: true,
      sourcemap: 'hidden',
      sourcemapExcludeSources: true,
      codeSplitting: {
        groups: [name === 'service' ? serviceGroup(input, threads) : { name: 'main', tags: ['$initial'] }],
      },
    },
  });
  for (const file of output.filter((one) => one.type === 'chunk')) {
    writeFileSync(join(dir, file.fileName), file.code);
    if (file.map !== null) {
      writeFileSync(join(dir, `${file.fileName}.map`), JSON.stringify(sectionedMap(file.map)));
    }
  }
  writeFileSync(join(dir, 'licenses.md'), licencesOf([...times.keys()]));
  // The files of a package never change, but installing it changes their times.
  const sources = Array.from(extname(input) === '.ts' ? times : [], ([id, time]) => [
    relative(join(input, '../../..'), id),
    time,
  ]);
  // This file is written last, so that an interrupted build is not used.
  writeFileSync(join(dir, 'sources.json'), JSON.stringify(sources));
}

const importsOf = (paths: readonly string[]): string => paths.map((path) => `import ${JSON.stringify(path)};`).join('');

function serviceGroup(main: string, { programs, longReads }: ThreadModules): CodeSplittingGroup {
  let files: Map<string, string> | undefined;
  return {
    includeDependenciesRecursively: false,
    name(id, graph) {
      files ??= serviceFiles(
        {
          start: [main, ...EVERY_START.map((path) => join(main, '../../..', path + extname(main)))],
          others: [...[...programs].toSorted().map((program) => [program]), [...longReads]],
        },
        graph,
      );
      return files.get(id);
    },
  };
}

if (import.meta.main) {
  await bundleCommands();
}
