import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** Brings the bundles up to date. Otherwise the commands that tests start would fall back to their sources without a word. */
export function setup(): void {
  const script = fileURLToPath(new URL('../../../build/bundleCommands.ts', import.meta.url));
  execFileSync(process.execPath, [script], { stdio: 'inherit' });
}
