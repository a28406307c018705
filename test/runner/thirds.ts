import { resolve } from 'node:path';
import type { TestSpecification, Vitest } from 'vitest/node';
import { ESSENTIAL } from './essentialFiles.ts';
import { ROOT } from './launch.ts';
import type { Suite } from './suites.ts';
import { filesOf } from './testFiles.ts';

export const THIRDS = [1, 2, 3] as const;
export type Third = (typeof THIRDS)[number];

/** The files of a suite that a run includes, and those that it leaves out. */
export interface Selection {
  readonly suite: Suite;
  /** The essential and the touched files. */
  readonly required: readonly string[];
  /** The files that fill up the third. */
  readonly spare: readonly string[];
  readonly leftOut: readonly string[];
}

/**
 * Asks Vitest's sequencer for the files of `--shard`. The option itself cannot exempt the essential files, and refuses a suite that has
 * fewer files than shards.
 */
async function shard(files: readonly string[], third: Third): Promise<string[]> {
  const { BaseSequencer } = await import('vitest/node');
  const config = { root: resolve(ROOT), shard: { index: third, count: THIRDS.length } };
  const specifications = files.map((file) => ({ moduleId: file }) as TestSpecification);
  return (await new BaseSequencer({ config } as Vitest).shard(specifications)).map(({ moduleId }) => moduleId);
}

/**
 * Selects the suite's essential and touched files, and at least one third of its other files. Touched files count towards that third, so a
 * run grows only if a change touches more.
 */
export async function selectThird(suite: Suite, third: Third, touched: ReadonlySet<string>): Promise<Selection> {
  const all = new Set(filesOf(suite));
  const others = all.difference(new Set(filesOf({ include: ESSENTIAL })));
  const [ofChange, ofThird] = [others.intersection(touched), await shard([...others], third)];
  const chosen = [...new Set([...ofChange, ...ofThird])].slice(0, Math.max(ofChange.size, ofThird.length));
  const untouched = others.difference(touched);
  return {
    suite,
    required: [...all.difference(untouched)],
    spare: chosen.filter((file) => untouched.has(file)),
    leftOut: [...untouched.difference(new Set(chosen))],
  };
}

/** Names each file that a third leaves out, and the commands that repeat and complete the run. */
export function leftOutReport(selections: readonly Selection[], third: Third): string {
  const lines = selections.flatMap(({ suite, leftOut }) => leftOut.map((file) => `left out: ${suite.name}: ${file}`));
  const total = lines.length + selections.flatMap(({ required, spare }) => required.concat(spare)).length;
  return [
    '',
    ...lines,
    `Third ${third} left out ${lines.length} of the ${total} files outside \`npm test\`.`,
    `\`.ci/run --third ${third}\` runs this whole third, and \`.ci/run --all\` runs everything.`,
    '',
  ].join('\n');
}
