import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, it } from 'vitest';

const ROOT = new URL('../../../', import.meta.url);
const ENTRY_POINT = 'app/cli/localnet/misbehavingOrderer.ts';
/** Matches static and dynamic imports, including imports of types. */
const IMPORTS = /(?:from|import)\s*\(?\s*'((?:\.{1,2}\/|#)[^']+\.[jt]s)'/g;
/** Matches imports, and also the URLs of files that run as workers or child processes. */
const MENTIONS = /(?:from|import|new URL)\s*\(?\s*'((?:\.{1,2}\/|#)[^']+\.[jt]s)'/g;

/** Returns the misbehaving modules among all modules that are reachable from a file. */
function misbehaviourReached(start: string, edges: RegExp): string[] {
  const reached = new Set([start]);
  for (const file of reached) {
    for (const [, path = ''] of readFileSync(new URL(file, ROOT), 'utf8').matchAll(edges)) {
      reached.add(path.startsWith('#') ? path.slice(1) : posix.join(posix.dirname(file), path));
    }
  }
  expect(reached).toContain('node/orderer/orderer.ts');
  return [...reached].filter((file) => file === ENTRY_POINT || file.startsWith('localnet/chaos/byzantine/'));
}

it('imports no misbehaviour module into ftl orderer or the workers and processes that it starts', () => {
  expect(misbehaviourReached('app/cli/commands/orderer.ts', MENTIONS)).toEqual([]);
});

it('imports no misbehaviour module into any other command', () => {
  expect(misbehaviourReached('app/cli/main.ts', IMPORTS)).toEqual([]);
});

it('reaches the misbehaviour modules from the program that ftl network chaos starts', () => {
  expect(misbehaviourReached('app/cli/commands/chaos.ts', MENTIONS)).toContain('localnet/chaos/byzantine/lyingLink.ts');
});
