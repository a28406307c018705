import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { namingJavaScript } from './compileSources.ts';

/**
 * Writes the type declarations of the public API (`exports` in package.json), and of all types that it refers to. Checking them is left to
 * `npm run typecheck`, because it would take most of the build's time.
 */
export function writeDeclarations(root: string, into: string): void {
  const { status } = spawnSync(
    process.execPath,
    [
      join(root, 'node_modules/typescript/bin/tsc'),
      '-p',
      'build/tsconfig.declarations.json',
      '--outDir',
      into,
      '--singleThreaded',
    ],
    { cwd: root, stdio: 'inherit' },
  );
  if (status !== 0) {
    throw new Error('the types for plugins and for embedding cannot be written');
  }
  for (const path of globSync('**/*.d.ts', { cwd: into })) {
    const file = join(into, path);
    writeFileSync(file, namingJavaScript(readFileSync(file, 'utf8')));
  }
}
