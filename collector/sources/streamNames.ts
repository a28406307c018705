import { basename, dirname } from 'node:path';
import { streamNameOf } from './rotation.ts';

/** Path of container logs in Kubernetes: `<namespace>_<pod>_<uid>/<container>/`, with one file per start. Copies may lack the UID. */
const POD = /(?:^|[/\\])([a-z0-9-]+)_([a-z0-9.-]+)(?:_([\w-]+))?[/\\]([a-z0-9-]+)$/;
const NUMBER = /^\d+$/;

/**
 * Returns a unique name for each stream, by path. The file name is used if it is unique. Otherwise, the folder is added, so that two
 * nodes are not mixed up.
 */
export function streamNames(paths: Iterable<string>): Map<string, string> {
  const streams = [...new Set(paths)].map((path) => ({ path, names: namesOf(path) }));
  const names = new Map<string, string>();
  for (const alike of Map.groupBy(streams, (stream) => stream.names[0]).values()) {
    const most = Math.max(...alike.map((stream) => stream.names.length));
    const nameAt = (stream: (typeof alike)[number], rank: number) => stream.names[rank] ?? stream.path;
    let rank = 0;
    while (rank < most && new Set(alike.map((stream) => nameAt(stream, rank))).size < alike.length) {
      rank++;
    }
    for (const stream of alike) {
      names.set(stream.path, nameAt(stream, rank));
    }
  }
  return names;
}

/** Returns possible names, from the shortest to the most specific. */
function namesOf(path: string): readonly string[] {
  let name = streamNameOf(path);
  let folder = dirname(path);
  const pod = NUMBER.test(name) ? POD.exec(folder) : null;
  if (pod !== null) {
    const [, namespace, podName, , container] = pod as unknown as string[];
    return [podName!, `${container}@${podName}`, `${container}@${podName}.${namespace}`];
  }
  // If the file's name is only a number, use the name of its folder instead.
  while (NUMBER.test(name) && basename(folder) !== '') {
    name = basename(folder);
    folder = dirname(folder);
  }
  const names = [name];
  for (; basename(folder) !== ''; folder = dirname(folder)) {
    names.push(`${name}@${basename(folder)}`);
  }
  return names;
}
