import { chownSync } from 'node:fs';

const NOBODY = 65_534;

/** Root passes every check of file permissions. Until the result is disposed, the process acts as a user who owns only `paths`. */
export function unprivileged(...paths: readonly string[]): Disposable {
  if (process.geteuid?.() !== 0) {
    return { [Symbol.dispose]() {} };
  }
  for (const path of paths) {
    chownSync(path, NOBODY, NOBODY);
  }
  process.seteuid!(NOBODY);
  return { [Symbol.dispose]: () => process.seteuid!(0) };
}
