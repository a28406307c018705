// Plain JavaScript, like ftl.js.
import { readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isWatched } from './startFlags.js';

/**
 * The commands of each bundle. They would spend most of their start on loading hundreds or thousands of modules. The service has its own
 * bundle, because it would split the code that the lookups share into many more files.
 */
export const BUNDLED_COMMANDS = {
  lookups: ['trace', 'status', 'incidents', 'traces', 'key', 'import'],
  service: ['start', 'collect', 'serve'],
};

/** @param {URL} main the module `app/cli/main` of a checkout or of a package */
export const bundleFolderOf = (main, name) =>
  new URL(`../../${main.href.endsWith('.ts') ? '.cache/' : ''}bundle/${name}/`, main);

/** Whether a bundle is complete, and none of its sources has changed since it was built. */
export function isCurrent(main, name) {
  const root = fileURLToPath(new URL('../..', main));
  try {
    const sources = JSON.parse(readFileSync(new URL('sources.json', bundleFolderOf(main, name)), 'utf8'));
    return sources.every(([path, time]) => statSync(root + path).mtimeMs === time);
  } catch {
    return false;
  }
}

/** The bundle that replaces `main` for a command, or null if the command has no current one. */
export function currentBundle(main, command) {
  const name = Object.keys(BUNDLED_COMMANDS).find((one) => BUNDLED_COMMANDS[one].includes(command));
  // Debuggers, profilers, preloaded modules and `node --watch` expect the modules themselves.
  const needsSources = isWatched() || process.env.WATCH_REPORT_DEPENDENCIES !== undefined;
  return name !== undefined && !needsSources && isCurrent(main, name)
    ? new URL('main.js', bundleFolderOf(main, name))
    : null;
}
