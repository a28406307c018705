import type { WholeReader } from '../reader.ts';

const PREFIX = 'imported:';

/** Checkpoints with the absolute paths of imported blocks. The store has no whole blocks, so evidence files read these paths. */
export const importedPathMarks = (paths: readonly string[]): Map<string, string> =>
  new Map(paths.map((path) => [PREFIX + path, path]));

export const importedPaths = async (store: Pick<WholeReader, 'checkpoints'>): Promise<string[]> => [
  ...(await store.checkpoints(PREFIX)).values(),
];
