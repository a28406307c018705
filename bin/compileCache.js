// Plain JavaScript, like ftl.js.
import { existsSync, mkdirSync } from 'node:fs';
import * as module from 'node:module';
import { homedir } from 'node:os';
import { join } from 'node:path';

/**
 * Keeps compiled code for the next command, which then needs half of the CPU time to start. Node would keep it in the folder for temporary
 * files, where other users of the machine could replace it. Without a home folder, or if that is read-only, nothing is kept.
 * Node makes a subfolder for the flags that V8 has at this moment, so call it after they are set. `NODE_COMPILE_CACHE` names another
 * folder, which Node opens before that, so commands with different flags replace each other's code there.
 * `NODE_DISABLE_COMPILE_CACHE=1` switches this off.
 */
export function keepCompiledCode() {
  try {
    let folder = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
    // One by one, because Node's own way of making a folder with its parents never ends below /proc.
    for (const part of ['', 'fabric-ftl', 'compiled']) {
      folder = join(folder, part);
      if (!existsSync(folder)) {
        mkdirSync(folder);
      }
    }
    module.enableCompileCache(folder);
  } catch {
    // There is no home folder, or it is read-only.
  }
}
