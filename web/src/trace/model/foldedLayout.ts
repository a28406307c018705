import type { Box, FoldedTrace } from './foldTrace.ts';

/** Pixels at zoom 1. Three columns fit `PAGE_WIDTH`. */
const COLUMN_PITCH = 294;
const ROW_PITCH = 62;
/** The gap between two connected boxes of a column, which leaves room for the line's label. */
const LINE_GAP = 44;
const STAGE_GAP = 26;
/** The space for a label under a box, which may have two lines. */
const DOCK = 36;

export interface PlacedBox {
  readonly box: Box;
  /** Centre. */
  readonly x: number;
  readonly y: number;
}

/** Senders on the left, endorsers above orderers in the middle, and the peers' results on the right, level with the orderers. */
export function layoutFolded({ boxes, edges }: FoldedTrace): PlacedBox[] {
  const docks = Map.groupBy(
    edges.filter(({ from, to }) => from === null || from === to),
    ({ to }) => to,
  );
  const gapBetween = (above: Box, below: Box) =>
    edges.some(({ from, to }) => (from === above.id && to === below.id) || (from === below.id && to === above.id))
      ? LINE_GAP
      : above.stage === below.stage
        ? 0
        : STAGE_GAP;
  const stack = (...stages: Box['stage'][]) => {
    let next = 0;
    return boxes
      .filter(({ stage }) => stages.includes(stage))
      .map((box, index, all) => {
        const y = next + (index === 0 ? 0 : gapBetween(all[index - 1]!, box));
        next = y + ROW_PITCH + DOCK * (docks.get(box.id)?.length ?? 0);
        return { box, y };
      });
  };
  const [left, middle, right] = [stack('sender'), stack('endorser', 'orderer'), stack('block')];
  const heightOf = (column: typeof left) => column.at(-1)?.y ?? 0;
  const height = Math.max(heightOf(left), heightOf(middle), heightOf(right));
  const within = (column: typeof left, top: number) => Math.max(0, Math.min(top, height - heightOf(column)));
  const orderer = middle.find(({ box }) => box.stage === 'orderer')?.y ?? heightOf(middle);
  // The middle column moves down until its orderers are level with the middle of the right one.
  const middleTop = within(middle, heightOf(right) / 2 - orderer);
  const columns = [
    { column: left, top: within(left, middleTop + heightOf(middle) / 2 - heightOf(left)) },
    { column: middle, top: middleTop },
    { column: right, top: within(right, middleTop + orderer - heightOf(right) / 2) },
  ];
  return columns
    .filter(({ column }) => column.length > 0)
    .flatMap(({ column, top }, index) => column.map(({ box, y }) => ({ box, x: index * COLUMN_PITCH, y: top + y })));
}
