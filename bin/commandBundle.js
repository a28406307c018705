// Plain JavaScript, like ftl.js.
import { readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isWatched } from './startFlags.js';

/** People wait for these commands, which would spend most of their time on loading hundreds of modules. */
export const BUNDLED_COMMANDS = ['trace', 'status', 'incidents', 'traces', 'key', 'import'];

/** @param {URL} main the module `app/cli/main` of a checkout or of a package */
export const bundleFolderOf = (main) =>
  new URL(main.href.endsWith('.ts') ? '../../.cache/bundle/' : '../../bundle/', main);

/** The bundle that replaces `main` for a command. Null if there is none, or if one of its sources has changed since it was built. */
export function currentBundle(main, command) {
  // Debuggers, profilers and preloaded modules expect the modules themselves.
  if (!BUNDLED_COMMANDS.includes(command) || isWatched()) {
    return null;
  }
  const bundle = bundleFolderOf(main);
  const root = fileURLToPath(new URL('../..', main));
  try {
    const sources = JSON.parse(readFileSync(new URL('sources.json', bundle), 'utf8'));
    return sources.every(([path, time]) => statSync(root + path).mtimeMs === time) ? new URL('main.js', bundle) : null;
  } catch {
    return null;
  }
}
