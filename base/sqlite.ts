import type * as Sqlite from 'node:sqlite';

/**
 * Node's SQLite. When Node 24 loads it, it warns on standard error that SQLite is experimental, once in each thread. Users can do nothing
 * about that, and scripts read standard error, so import SQLite only from here.
 */
function loadQuietly(): typeof Sqlite {
  // oxlint-disable-next-line typescript/unbound-method -- it is only put back
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return process.getBuiltinModule('node:sqlite');
  } finally {
    process.emitWarning = emitWarning;
  }
}

export const { backup, DatabaseSync } = loadQuietly();
export type DatabaseSync = Sqlite.DatabaseSync;
