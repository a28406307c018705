import { runStages } from './runStages.ts';
import type { Stage } from './stages.ts';
import type { FinishedStage } from './summary.ts';

/** Stages that a run leaves out once it is late. The same files take more than twice as long on some machines as on others. */
export interface SpareStages {
  readonly stages: readonly Stage[];
  /** No stage starts after this time, in milliseconds since the epoch. */
  readonly deadline: number;
}

/** Begins at another stage for each commit, so that the same suites are not always the ones left out. */
export function rotated(stages: readonly Stage[], turn: bigint): Stage[] {
  const first = Number(turn % BigInt(Math.max(1, stages.length)));
  return [...stages.slice(first), ...stages.slice(0, first)];
}

/** Runs one stage after another until the deadline. A stage that has started runs to its end. */
export async function runUntil({ stages, deadline }: SpareStages, print: (text: string) => void) {
  const finished: FinishedStage[] = [];
  const waiting = [...stages];
  while (waiting.length > 0 && Date.now() < deadline) {
    finished.push(...(await runStages([waiting.shift()!], [], print)));
  }
  return { finished, late: waiting };
}

/** Names each file that the deadline has left out. */
export function lateReport(late: readonly Stage[]): string {
  const lines = late.flatMap(({ name, files }) => files.map((file) => `no time for: ${name}: ${file}\n`));
  return lines.length === 0
    ? ''
    : `\n${lines.join('')}The time was up before these ${lines.length} files of the third.\n`;
}
