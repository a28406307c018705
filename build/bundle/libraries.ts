import { readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import type { Plugin } from 'rolldown';

/**
 * The libraries that a start loads. They are bundled with all that they depend on. FTL's other dependencies stay outside: those that are
 * native or seldom needed, and those that look for their own files, such as gRPC and pino. A library may be listed only if it works
 * beside a second copy of itself, or if no library outside loads it.
 */
const BUNDLED = new Set([
  '@hyperledger/fabric-protos',
  '@opentelemetry/api',
  'commander',
  'compression',
  'express',
  'express-rate-limit',
  'google-protobuf',
  'helmet',
  'lru-cache',
  'openid-client',
  'p-limit',
  'prom-client',
  'tinyglobby',
  'yaml',
  'zod',
]);

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly dependencies?: object;
  readonly peerDependencies?: object;
}

const manifestIn = (folder: string) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;

const { dependencies, peerDependencies } = manifestIn(join(import.meta.dirname, '../..'));
const DECLARED = new Set(Object.keys({ ...dependencies, ...peerDependencies }));

/** Whether an import is left to Node. */
export function staysOutside(specifier: string): boolean {
  const name = specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/');
  return (isBuiltin(specifier) && specifier !== 'node:http') || (DECLARED.has(name) && !BUNDLED.has(name));
}

/**
 * An import of `node:http` reads all its exports, and that of `WebSocket` loads the whole client behind `fetch`. As a CommonJS module, it
 * hands out only the exports that are used.
 */
export const lazyHttp: Plugin = {
  name: 'lazy-http',
  resolveId: { filter: { id: /^node:http$/ }, handler: () => '\0http' },
  load: { filter: { id: /^\0http$/ }, handler: () => "module.exports = process.getBuiltinModule('http');" },
};

/** The folder of the package that a file belongs to; undefined for FTL's own files. */
export function libraryOf(file: string): string | undefined {
  return /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0];
}

/** The licences of the libraries that these files belong to, as Markdown. */
export function licencesOf(files: readonly string[]): string {
  const folders = new Set(files.flatMap((file) => libraryOf(file) ?? []));
  const sections = new Set(Array.from(folders, licenceIn).toSorted());
  return ['# Licences of the bundled libraries', ...sections].join('\n\n') + '\n';
}

function licenceIn(folder: string): string {
  const { name, version, license } = manifestIn(folder);
  const texts = readdirSync(folder)
    .filter((file) => /^(?:licen[cs]e|copying|notice)/i.test(file))
    .map((file) => readFileSync(join(folder, file), 'utf8').trim());
  if (texts.length === 0 && license === undefined) {
    throw new Error(`${name} names no licence, so it cannot be bundled.`);
  }
  return [`## ${name} ${version}${license === undefined ? '' : ` (${license})`}`, ...texts].join('\n\n');
}
