import { posix } from 'node:path';
import { INNER_RULES, PARTS, SERVER_FEATURES } from './architecture.ts';

/** Tests, and the suites that every implementation of an interface passes, may import anything. */
const TESTS = /\.(test|compliance)\.tsx?$|\/conformance(\/|\.ts$)/;

const partOf = (path: string): string => (path === 'cli.ts' ? 'cli/' : path.slice(0, path.indexOf('/') + 1));
export const isProductFile = (path: string): boolean => partOf(path) in PARTS && !TESTS.test(path);
const featureOf = (path: string) => /^server\/([^/]+)\//.exec(path)?.[1];
const pageOf = (path: string) => /^web\/src\/(?!shared\/)([^/]+)\//.exec(path)?.[1];

/**
 * Why a file may not import a module; null if it may.
 * @param file from the root of the project
 */
export function importProblem(file: string, specifier: string, isType: boolean): string | null {
  const name = partOf(file);
  const part = PARTS[name];
  if (part === undefined || TESTS.test(file) || !/^[.#]/.test(specifier)) {
    return null;
  }
  const target = specifier.startsWith('#') ? specifier.slice(1) : posix.join(posix.dirname(file), specifier);
  const inner = INNER_RULES.find(({ folder, never }) => file.startsWith(folder) && never.test(target));
  if (inner !== undefined) {
    return inner.why;
  }
  if (partOf(target) === name) {
    return featureProblem(file, target) ?? pageProblem(file, target);
  }
  const isIn = (paths: readonly string[] = []) => paths.some((path) => target.startsWith(path));
  if (!isIn(part.imports) && !(isType && isIn(part.types))) {
    return `${name} may not import ${isIn(part.types) ? 'more than types of ' : ''}${target} (CONTRIBUTING.md, "Architecture").`;
  }
  // The page has its own build, without these aliases.
  return specifier.startsWith('#') || name === 'web/' ? null : `Import it as #${target}.`;
}

function featureProblem(file: string, target: string): string | null {
  const [own, other] = [featureOf(file), featureOf(target)];
  if (own === undefined || other === undefined || own === other) {
    return null;
  }
  const rank = SERVER_FEATURES.indexOf(other);
  return rank >= 0 && rank < SERVER_FEATURES.indexOf(own)
    ? null
    : `server/${own}/ may import only features before it in SERVER_FEATURES (build/lint/architecture.ts).`;
}

function pageProblem(file: string, target: string): string | null {
  const [own, other] = [pageOf(file), pageOf(target)];
  return own === undefined || other === undefined || own === other ? null : 'A page imports only itself and shared/.';
}
