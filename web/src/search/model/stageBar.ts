import { modelTexts } from '../../shared/model/texts.ts';
import { STAGES, type StageName, unassignedUs } from '#trace/figures.ts';
import type { TraceSummary } from '../../shared/api/types.ts';
import { niceStep } from '../../shared/model/niceStep.ts';
import { formatDuration } from '../../shared/model/time.ts';
import { searchTexts } from '../texts.ts';

export const PARTS = [...STAGES, 'unassigned'] as const;
export const partName = (part: StagePart['stage']): string =>
  part === 'unassigned' ? modelTexts.text(part).toLowerCase() : searchTexts.text(part);

type Timed = Pick<TraceSummary, 'stages' | 'durationUs'>;

export interface StagePart {
  readonly stage: StageName | 'unassigned';
  readonly durationUs: number;
  /** Shares of the scale, 0 to 1. */
  readonly start: number;
  readonly width: number;
}
export interface StageBar {
  readonly parts: readonly StagePart[];
  /** Whether it exceeds the scale. The bar then shows that its end is cut off. */
  readonly cut: boolean;
  readonly label: string;
}

/**
 * One scale for all rows: a round value that covers nine of ten rows, but stays close to the typical row, so that a few very slow ones do
 * not flatten the rest.
 */
export function commonScale(rows: readonly Timed[]): number {
  const totals = rows
    .map((row) => row.durationUs ?? 0)
    .filter((total) => total > 0)
    .toSorted((a, b) => a - b);
  const share = (part: number) => totals[Math.max(0, Math.ceil(totals.length * part) - 1)] ?? 1_000_000;
  return niceStep(Math.min(share(0.9), share(0.5) * 1.8));
}

/** The stages of one row and the rest, end to end, on the common scale. Stages of unknown duration are omitted and listed. */
export function stageBarOf({ stages, durationUs: totalUs }: Timed, scaleUs: number): StageBar {
  let room = 1;
  let cut = false;
  const parts: StagePart[] = [];
  const words: string[] = [];
  const rest = unassignedUs(totalUs, (stage) => stages[stage]);
  for (const stage of rest ? PARTS : STAGES) {
    const durationUs = stage === 'unassigned' ? rest : stages[stage];
    words.push(`${partName(stage)} ${formatDuration(durationUs)}`);
    if (durationUs === null || durationUs <= 0) {
      continue;
    }
    const width = Math.min(room, durationUs / scaleUs);
    cut ||= durationUs / scaleUs > room + 1e-9;
    if (width > 0) {
      parts.push({ stage, durationUs, start: 1 - room, width });
    }
    room -= width;
  }
  return { parts, cut, label: words.join(', ') };
}
