import type { Transition } from '#ledger/changes/answers.ts';

export const BOX = { width: 210, height: 36 };
/** Each arrow has a row of its own for its label, so labels never overlap, however narrow the screen is. */
export const LABEL = { left: 44, height: 26 };
const ROW = 32;
const GAP = 14;
const LANE = 13;
/** A line ends before its stage, to leave room for the arrow's head. */
const HEAD = 8;
/** Where the straight arrow to the next stage runs, and where the other arrows leave their stage. */
const [STRAIGHT_X, BRANCH_X] = [14, 30];

type Point = readonly [x: number, y: number];

export interface Arrow {
  readonly transition: Transition;
  readonly points: readonly Point[];
  readonly labelTop: number;
  /** The straight arrow has its label beside it. All others have it on their line. */
  readonly isStraight: boolean;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** The upper edge of each stage. */
  readonly tops: readonly number[];
  readonly arrows: readonly Arrow[];
}

const isStraight = ({ from, to }: Transition): boolean => to === from + 1;

/** Puts the stages below each other. An arrow that skips a stage or leads back runs in a lane on the right. */
export function layOut(stageCount: number, transitions: readonly Transition[]): Layout {
  const tops: number[] = [];
  const rows = new Map<Transition, number>();
  let height = 0;
  for (let stage = 0; stage < stageCount; stage++) {
    tops.push(height);
    height += BOX.height + GAP / 2;
    const own = transitions.filter(({ from }) => from === stage);
    for (const one of own.toSorted((a, b) => Number(isStraight(a)) - Number(isStraight(b)) || a.to - b.to)) {
      rows.set(one, height + ROW / 2);
      height += ROW;
    }
    height += GAP;
  }
  const lanes: (readonly [top: number, bottom: number])[][] = [];
  const length = (one: Transition) => Math.abs(rows.get(one)! - tops[one.to]!);
  // Short arrows take the inner lanes, so that few lines cross.
  const arrows = transitions
    .toSorted((a, b) => length(a) - length(b))
    .map((transition): Arrow => {
      const { from, to } = transition;
      const [start, y] = [tops[from]! + BOX.height, rows.get(transition)!];
      const about = { transition, labelTop: y - LABEL.height / 2, isStraight: isStraight(transition) };
      if (about.isStraight) {
        return Object.assign(about, {
          points: [
            [STRAIGHT_X, start],
            [STRAIGHT_X, tops[to]! - HEAD],
          ] satisfies Point[],
        });
      }
      // Arrows from above enter in the upper half, and arrows from below in the lower half.
      const end = tops[to]! + BOX.height * (to > from ? 0.3 : 0.7);
      const span = [Math.min(y, end) - GAP, Math.max(y, end) + GAP] as const;
      const free = lanes.findIndex((used) => used.every(([top, bottom]) => bottom < span[0] || top > span[1]));
      const lane = free === -1 ? lanes.push([]) - 1 : free;
      lanes[lane]!.push(span);
      const x = BOX.width + 2 * LANE + lane * LANE;
      const points: Point[] = [
        [BRANCH_X, start],
        [BRANCH_X, y],
        [x, y],
        [x, end],
        [BOX.width + HEAD, end],
      ];
      return Object.assign(about, { points });
    });
  const inOrder = arrows.toSorted((a, b) => a.labelTop - b.labelTop);
  return { width: BOX.width + (lanes.length + 2) * LANE, height: height - GAP, tops, arrows: inOrder };
}
