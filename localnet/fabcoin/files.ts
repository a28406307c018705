import { copyFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder of the chaincode. */
export const FABCOIN_CHAINCODE = fileURLToPath(new URL('chaincode', import.meta.url));

/** The plugin and its rules are TypeScript in a checkout, and JavaScript in the package. */
const PLUGIN = fileURLToPath(new URL('./plugin/validation.ts', import.meta.url));
const RULES = fileURLToPath(new URL('./chaincode/rules.ts', import.meta.url));

/** Copies the validation plugin, so that an upgrade of FTL never changes how a network's peers judge its blocks. */
export function copyPlugin(folder: string): void {
  for (const file of [PLUGIN, RULES]) {
    const target = join(folder, basename(dirname(file)), basename(file));
    mkdirSync(dirname(target), { recursive: true });
    copyFileSync(file, target);
  }
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }\n');
}

/** The path of the module that `copyPlugin` writes. An existing copy is preferred, because another installation may have written it. */
export function pluginIn(folder: string): string {
  const names = ['validation.js', 'validation.ts'].map((name) => join(folder, 'plugin', name));
  return names.find((name) => existsSync(name)) ?? join(folder, 'plugin', basename(PLUGIN));
}
