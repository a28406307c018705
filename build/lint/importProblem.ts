import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { DIAGNOSIS_LAYERS, INNER_RULES, PARTS, reaches, SERVER_FEATURES } from './architecture.ts';

/** Tests, and the suites that every implementation of an interface passes, may import anything. */
const TESTS = /\.(test|compliance)\.tsx?$|\/conformance(\/|\.ts$)/;

const partOf = (path: string): string => Object.keys(PARTS).find((name) => path.startsWith(name)) ?? '';
const topFolderOf = (path: string): string => path.slice(0, path.indexOf('/'));
export const isProductFile = (path: string): boolean => partOf(path) in PARTS && !TESTS.test(path);
const pageOf = (path: string) => /^web\/src\/(?!shared\/)([^/]+)\//.exec(path)?.[1];

/**
 * Why a file may not import a module; null if it may.
 * @param file from the root of the project
 */
export function importProblem(file: string, specifier: string, isType: boolean): string | null {
  if (!isProductFile(file) || !/^[.#]/.test(specifier)) {
    return null;
  }
  const target = specifier.startsWith('#') ? specifier.slice(1) : posix.join(posix.dirname(file), specifier);
  const inner = INNER_RULES.find(({ folder, never }) => file.startsWith(folder) && never.test(target));
  if (inner !== undefined) {
    return inner.why;
  }
  const [name, other] = [partOf(file), partOf(target)];
  const hasTypes = PARTS[name]!.types?.includes(other) === true;
  if (!reaches(name, other) && !(isType && hasTypes)) {
    return `${name} may not import ${hasTypes ? 'more than types of ' : ''}${target} (docs/internals/architecture.md).`;
  }
  if (topFolderOf(target) === topFolderOf(file)) {
    return checkProblem(file, target) ?? orderProblem(file, target) ?? pageProblem(file, target);
  }
  // The page has its own build, without these aliases.
  return specifier.startsWith('#') || name === 'web/' ? null : `Import it as #${target}.`;
}

const CHECK_LIST = 'diagnosis/checks/checks.ts';
const CHECK_FILES = new Set(
  Array.from(
    readFileSync(new URL(`../../${CHECK_LIST}`, import.meta.url), 'utf8').matchAll(/^import \{[^}]+\} from '(.+)'/gm),
    ([, specifier]) => posix.join(posix.dirname(CHECK_LIST), specifier!),
  ),
);

const checkProblem = (file: string, target: string): string | null =>
  file !== CHECK_LIST && CHECK_FILES.has(target)
    ? `Only ${CHECK_LIST} may import a check. Move what checks share into a file of its own.`
    : null;

/** The parts whose folders form a sequence. */
const ORDERS: Readonly<Record<string, { readonly folders: readonly string[]; readonly rule: string }>> = {
  server: { folders: SERVER_FEATURES, rule: 'features before it in SERVER_FEATURES' },
  diagnosis: { folders: DIAGNOSIS_LAYERS, rule: 'layers before it in DIAGNOSIS_LAYERS' },
};

const folderOf = (path: string) => /^[^/]+\/([^/]+)\//.exec(path)?.[1];

function orderProblem(file: string, target: string): string | null {
  const part = topFolderOf(file);
  const [order, own, other] = [ORDERS[part], folderOf(file), folderOf(target)];
  if (order === undefined || own === undefined || other === undefined || own === other) {
    return null;
  }
  const rank = order.folders.indexOf(other);
  return rank >= 0 && rank < order.folders.indexOf(own)
    ? null
    : `${part}/${own}/ may import only ${order.rule} (build/lint/architecture.ts).`;
}

function pageProblem(file: string, target: string): string | null {
  const [own, other] = [pageOf(file), pageOf(target)];
  return own === undefined || other === undefined || own === other ? null : 'A page imports only itself and shared/.';
}
