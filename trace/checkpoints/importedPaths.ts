import type { WholeReader } from '../reader.ts';

const PREFIX = 'imported:';

/** Checkpoints with the absolute paths of an import that has read blocks. The store has no whole blocks, so evidence files take them from there. */
export const importedPathMarks = (paths: readonly string[]): Map<string, string> =>
  new Map(paths.map((path) => [PREFIX + path, path]));

export const importedPaths = async (store: Pick<WholeReader, 'checkpoints'>): Promise<string[]> => [
  ...(await store.checkpoints(PREFIX)).values(),
];
