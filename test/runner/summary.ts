import type { StageResult, Timed } from './stageResult.ts';

export type FinishedStage = StageResult & Timed & { readonly isBackground?: boolean };

const SLOWEST_FILES = 10;

const row = ({ name, ms }: Timed): string => `${(ms / 1000).toFixed(0).padStart(6)} s  ${name}`;
const stageRow = (stage: FinishedStage): string =>
  row(stage) + (stage.isBackground === true ? ', in the background' : '');
const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

/** Times, then skips and failures by name, and last the line `N passed, N failed, N skipped`. */
export function summary(stages: readonly FinishedStage[], totalMs: number): string {
  const slowest = stages
    .flatMap(({ files }) => files)
    .toSorted((a, b) => b.ms - a.ms)
    .slice(0, SLOWEST_FILES);
  const skips = stages.flatMap((stage) => stage.skips.map((one) => `skipped: ${stage.name}: ${one}`));
  const failures = stages.flatMap((stage) => stage.failures.map((one) => `failed: ${stage.name}: ${one}`));
  const passed = sum(stages.map((stage) => stage.passed));
  const sections = [
    ['Stages', ...stages.map(stageRow), row({ name: 'total', ms: totalMs })],
    slowest.length === 0 ? [] : ['Slowest files', ...slowest.map(row)],
    [...skips, ...failures],
    [`${passed} passed, ${failures.length} failed, ${skips.length} skipped`],
  ];
  return sections
    .filter((lines) => lines.length > 0)
    .map((lines) => `\n${lines.join('\n')}\n`)
    .join('');
}
