import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { namingJavaScript } from './compileSources.ts';

/**
 * Writes the types of what others program against (`exports` in package.json), and of all that it names. Checking them is left to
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
