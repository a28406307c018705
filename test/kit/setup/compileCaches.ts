import { ChildProcess } from 'node:child_process';

const VARIABLE = 'NODE_COMPILE_CACHE=';
const OWN_FOLDER = /\/ftl(?:-peer|-orderer|-import)?$/;

interface SpawnOptions {
  readonly args?: readonly string[];
  readonly envPairs?: readonly string[];
}

let isSeparating = false;

/**
 * V8 rejects code that was compiled under other flags, and Node then replaces it. `bin/ftl.js` sets its flags after Node has opened the
 * folder of NODE_COMPILE_CACHE. So from now on, each set of flags among the commands that this process starts gets its own folder.
 */
export function separateCompileCaches(): void {
  if (isSeparating) {
    return;
  }
  isSeparating = true;
  const child = ChildProcess.prototype as unknown as { spawn: (options: SpawnOptions) => unknown };
  const { spawn } = child;
  child.spawn = function separated(options) {
    const envPairs = options.envPairs?.map((pair) =>
      pair.startsWith(VARIABLE) ? pair.replace(OWN_FOLDER, '') + folderOf(options.args ?? []) : pair,
    );
    return spawn.call(this, envPairs === undefined ? options : { ...options, envPairs });
  };
}

function folderOf(args: readonly string[]): string {
  const program = args.findIndex((argument) => /\bftl(?:\.js)?$/.test(argument));
  if (program === -1) {
    return '';
  }
  const command = args[program + 1];
  return ['peer', 'orderer', 'import'].includes(command ?? '') ? `/ftl-${command}` : '/ftl';
}
