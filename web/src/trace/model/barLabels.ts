import type { Edge } from '../../shared/api/types.ts';
import { lettersIn } from '../../shared/graph/textWidth.ts';
import { toneOfEdge } from '../../shared/model/outcome.ts';
import { formatDuration } from '../../shared/model/time.ts';
import { traceTexts } from '../texts.ts';
import { stepWord } from './blockPath.ts';

/** Pixels: an average letter in a wide font, and the distance between a label and its bar or the next one. */
const LETTER = 7;
const GAP = 10;

/** The part of a lane that a bar or label occupies, as fractions of the axis. */
export type Extent = readonly [from: number, to: number];

export type LabelSide = 'inside' | 'after' | 'before';

/** `2 endorse 2.7 ms`, `9 commit: ✘ invalid`. */
export function barWords(edge: Edge): string {
  const tone = toneOfEdge(edge);
  const step = `${edge.seq} ${stepWord(edge)}`;
  if (edge.point === 'commit') {
    return tone === 'unknown' ? step : `${step} ${traceTexts.text(tone === 'good' ? 'edgeValid' : 'edgeInvalid')}`;
  }
  const timed = edge.durationUs ? `${step} ${formatDuration(edge.durationUs)}` : step;
  return tone === 'bad' ? `${timed} ${traceTexts.text('barFailed')}` : timed;
}

/** The share of an axis of this many pixels that a label takes. */
export const shareOf = (words: string, pixels: number): number => (lettersIn(words) * LETTER + 2 * GAP) / pixels;

/** Returns the side on which a bar's label has room, and the extent of bar and label together. */
export function placeLabel([from, to]: Extent, words: string, pixels: number): { side: LabelSide; extent: Extent } {
  const [label, gap] = [shareOf(words, pixels), GAP / pixels];
  if (label <= to - from) {
    return { side: 'inside', extent: [from, to + gap] };
  }
  if (to + label <= 1 || (from < label && 1 - to >= from)) {
    return { side: 'after', extent: [from - gap, to + label] };
  }
  return { side: 'before', extent: [from - label, to + gap] };
}

/** Hands out the first lane in which an extent covers no earlier one. */
export class Lanes {
  readonly #taken: Extent[][] = [];

  get count(): number {
    return this.#taken.length;
  }

  take(extent: Extent): number {
    const free = this.#taken.findIndex((lane) => lane.every(([from, to]) => to <= extent[0] || from >= extent[1]));
    const lane = free < 0 ? this.count : free;
    (this.#taken[lane] ??= []).push(extent);
    return lane;
  }
}
