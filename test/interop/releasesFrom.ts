import type { TestOptions } from 'vitest';
import { GoTools } from './goTools.ts';

/** Returns the options of a test that only releases from `first` on can pass. */
export const onlyFrom = (first: string, tools: GoTools): TestOptions =>
  tools.isAtLeast(first) ? {} : { skip: true, meta: { skipReason: `this release is older than ${first}` } };

/** Returns `describe.each` cases for the releases from `first` on, and options that report a named skip if FABRIC_BIN has none. */
export async function releasesFrom(
  first: string,
): Promise<{ cases: (readonly [string, GoTools])[]; options: TestOptions }> {
  const all = (await GoTools.all()).map((tools) => [tools.release, tools] as const);
  const cases = all.filter(([, tools]) => tools.isAtLeast(first));
  return cases.length > 0
    ? { cases, options: {} }
    : { cases: all, options: { skip: true, meta: { skipReason: `FABRIC_BIN has no release from ${first} on` } } };
}
