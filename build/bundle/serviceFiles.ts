import type { ChunkingContext } from 'rolldown';
import { getOrMake } from '#base/getOrMake.ts';

/** The modules at which the service's threads and child processes begin. */
export interface Roots {
  /** What every start loads. */
  readonly start: readonly string[];
  /** For each kind of thread or child process, what it begins with. */
  readonly others: readonly (readonly string[])[];
}

/**
 * Names the file of each module that every start loads. Modules share a file if the same threads need them, so that a start reads few
 * files, and a thread loads none that only others need. The bundler's own choice would be hundreds of files, one for each combination
 * of imports on demand. The files cannot import each other in a circle, because a thread that needs a module also needs its imports.
 */
export function serviceFiles({ start, others }: Roots, graph: ChunkingContext): Map<string, string> {
  const reached = (roots: readonly string[], onDemand: boolean): Set<string> => {
    const found = new Set(roots);
    for (const id of found) {
      const module = graph.getModuleInfo(id);
      for (const next of [...(module?.importedIds ?? []), ...((onDemand && module?.dynamicallyImportedIds) || [])]) {
        found.add(next);
      }
    }
    return found;
  };
  const needs = others.flatMap((roots) => [reached(roots, false), reached(roots, true)]);
  const names = new Map<string, string>();
  return new Map(
    Array.from(reached(start, false), (id) => {
      const users = needs.map((modules) => Number(modules.has(id))).join('');
      return [id, getOrMake(names, users, () => `part${names.size}`)];
    }),
  );
}
