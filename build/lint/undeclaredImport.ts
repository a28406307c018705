import { isBuiltin } from 'node:module';
import manifest from '../../package.json' with { type: 'json' };
import { isProductFile } from './importProblem.ts';

const INSTALLED = new Set([manifest.name, ...Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies })]);
const DEVELOPMENT = new Set(Object.keys(manifest.devDependencies));

/**
 * Returns a message if `package.json` does not declare an imported package, otherwise null. Such an import works only as long as another
 * dependency needs the package and the package manager hoists it.
 */
export function undeclaredImport(file: string, specifier: string): string | null {
  const name = /^(?:@[^/]+\/)?\w[^/]*/.exec(specifier)?.[0];
  if (name === undefined || isBuiltin(specifier) || INSTALLED.has(name)) {
    return null;
  }
  // The page's libraries are bundled.
  if (isProductFile(file) && !file.startsWith('web/')) {
    return `Add ${name} to "dependencies" in package.json.`;
  }
  return DEVELOPMENT.has(name) ? null : `Add ${name} to "devDependencies" in package.json.`;
}
