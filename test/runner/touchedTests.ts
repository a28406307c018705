import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/** Every third has tests that import a module with more importers than this. Running them all would make any change a whole run. */
const MOST_IMPORTERS = 8;

function importsOf(root: string, test: string): string[] {
  const imports = readFileSync(join(root, test), 'utf8').matchAll(/\bfrom '([#.][^']+)'/g);
  // `#folder/…` is that folder of the checkout.
  return Array.from(imports, ([, path]) =>
    path!.startsWith('#') ? path!.slice(1) : posix.join(posix.dirname(test), path!),
  );
}

/** `a/b.ts`, `a/b.test.ts` and `a/b.property.test.ts` have the same subject. */
const subjectOf = (file: string): string => file.replace(/\.[^/]*$/, '');

/** Returns the tests that have changed, that are named after a changed file, or that are among the few that import one. */
export function touchedTests(root: string, tests: readonly string[], changed: readonly string[]): Set<string> {
  const subjects = new Set(changed.map(subjectOf));
  const imports = tests.map((test) => ({ test, modules: new Set(importsOf(root, test)) }));
  const importers = changed
    .map((file) => imports.filter(({ modules }) => modules.has(file)).map(({ test }) => test))
    .filter((all) => all.length <= MOST_IMPORTERS);
  return new Set([...tests.filter((test) => subjects.has(subjectOf(test))), ...importers.flat()]);
}
