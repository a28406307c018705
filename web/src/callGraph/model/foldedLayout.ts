import type { Participant } from './calls.ts';
import { isOrdering, isUnfolded } from './folding.ts';

/** Position of a participant: the centre, in pixels at zoom 1. */
export interface Placed {
  readonly participant: Participant;
  readonly x: number;
  readonly y: number;
  /** The hull that contains the participant; null if its organisation is unknown or folded. */
  readonly hull: string | null;
}

/** Creates the hull of an organisation's peers and clients, or of its orderers, and gives its ID. */
type HullOf = (msp: string, what: 'orderers' | '') => string | null;

/** Pixels at zoom 1. The outermost boxes fit `PAGE_WIDTH`. */
const OUTERMOST = 298;
/** The distance of the ring's highest and lowest boxes from its centre. */
const INNERMOST = 165;
const RING_HEIGHT = 280;
const FOLDED_ROW = 56;
const OPEN_ROW = 96;
const HULL_GAP = 24;
/** The x positions of the columns while an organisation is unfolded. */
const [CLIENTS, PEERS] = [-OUTERMOST + 10, -80];

/**
 * Folded organisations form a ring around the ordering service. Open organisations are on the left, and all others on the right. The graph
 * gets higher with more organisations, never wider, so that its labels keep their size.
 */
export function layoutFolded(participants: readonly Participant[], hullOf: HullOf): Placed[] {
  const parts = Map.groupBy(participants, (one) =>
    isOrdering(one) ? 'ordering' : isUnfolded(one) ? 'open' : 'folded',
  );
  const [ordering = [], folded = [], open = []] = [parts.get('ordering'), parts.get('folded'), parts.get('open')];
  const orderers = stacked(
    ordering,
    (msp) => hullOf(msp, 'orderers'),
    () => 0,
  );
  if (open.length === 0) {
    return [...orderers, ...ring(folded)];
  }
  const below = Math.max(0, ...orderers.map(({ y }) => y)) + OPEN_ROW;
  const others = [
    ...orderers,
    ...folded.map((participant, row) => ({ participant, y: below + row * FOLDED_ROW, hull: null })),
  ];
  const middle = ((others[0]?.y ?? 0) + (others.at(-1)?.y ?? 0)) / 2;
  return [
    ...stacked(
      open,
      (msp) => hullOf(msp, ''),
      ({ kind }) => (kind === 'client' ? CLIENTS : PEERS),
    ),
    ...others.map(({ participant, y, hull }) => ({ participant, x: OUTERMOST - 10, y: y - middle, hull })),
  ];
}

/** The distance of a row from the middle one. */
const centred = (row: number, rows: number) => row - (rows - 1) / 2;

/** Places the boxes in a ring: down the left side, then down the right side. */
function ring(boxes: readonly Participant[]): Placed[] {
  const half = Math.ceil(boxes.length / 2);
  return [boxes.slice(0, half), boxes.slice(half)].flatMap((own, side) => {
    const steps = Math.max(1, own.length - 1);
    const height = Math.max(RING_HEIGHT, steps * FOLDED_ROW);
    return own.map((participant, index) => {
      // The level ranges from -1 to 1. Two single boxes are placed higher, so that their line avoids the ordering service.
      const level = half === 1 ? -0.6 : (2 * centred(index, own.length)) / steps;
      const x = OUTERMOST * Math.sqrt(1 - level ** 2 * (1 - (INNERMOST / OUTERMOST) ** 2));
      return { participant, x: Math.round(side === 0 ? -x : x), y: Math.round((level * height) / 2), hull: null };
    });
  });
}

/** Organisations below each other, around y = 0. */
function stacked(
  participants: readonly Participant[],
  hullOf: (msp: string) => string | null,
  xOf: (participant: Participant) => number,
): Placed[] {
  const placed: Placed[] = [];
  let top = 0;
  for (const [msp, own] of Map.groupBy(participants, (one) => one.msp ?? '')) {
    const hull = own.some(({ kind }) => kind === 'organization') ? null : hullOf(msp);
    const columns = Map.groupBy(own, xOf);
    const rows = Math.max(...[...columns.values()].map(({ length }) => length));
    for (const [x, column] of columns) {
      const yOf = (row: number) => top + (centred(row, column.length) + (rows - 1) / 2) * OPEN_ROW;
      placed.push(...column.map((participant, row) => ({ participant, x, y: yOf(row), hull })));
    }
    top += rows * OPEN_ROW + HULL_GAP;
  }
  const middle = (top - OPEN_ROW - HULL_GAP) / 2;
  return placed.map(({ participant, x, y, hull }) => ({ participant, x, y: y - middle, hull }));
}
