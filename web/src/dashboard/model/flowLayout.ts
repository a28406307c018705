/** More arrows could not be told apart. */
export const MAX_ARROWS = 20;
/** The sizes are in pixels. Each arrow has a slot of its own at both boxes, so that no two counts overlap. */
const [SLOT, MIN_HEIGHT, GAP] = [22, 42, 10];

export interface Flow {
  readonly from: string;
  readonly to: string;
  readonly count: number;
}

export interface FlowBox {
  readonly id: string;
  readonly msp: string;
  readonly side: 'from' | 'to';
  /** The height of its centre. */
  readonly y: number;
  readonly height: number;
}

/**
 * Places the signers in a left column and the approvers in a right one, so that all arrows point one way.
 * @param flows the largest first
 */
export function layoutFlows<One extends Flow>(flows: readonly One[]) {
  const drawn = flows.slice(0, MAX_ARROWS);
  const approvers = [...new Set(drawn.map(({ to }) => to))];
  // Signers with the same approver stand together, so that fewer arrows cross.
  const byApprover = drawn.toSorted((a, b) => approvers.indexOf(a.to) - approvers.indexOf(b.to));
  const names = { from: [...new Set(byApprover.map(({ from }) => from))], to: approvers };
  const columnOf = (side: FlowBox['side'], other: FlowBox['side']) => {
    let top = 0;
    return names[side].map((msp) => {
      const own = drawn
        .filter((flow) => flow[side] === msp)
        .toSorted((a, b) => names[other].indexOf(a[other]) - names[other].indexOf(b[other]));
      const height = Math.max(MIN_HEIGHT, own.length * SLOT + GAP / 2);
      top += height + GAP;
      return { id: `${side} ${msp}`, msp, side, own, height, y: top - GAP - height / 2 };
    });
  };
  const columns = [columnOf('from', 'to'), columnOf('to', 'from')];
  const heights = columns.map((column) => column.reduce((sum, box) => sum + box.height + GAP, -GAP));
  const height = Math.max(...heights);
  const boxes = columns.flatMap((column, n) =>
    column.map((box) => Object.assign(box, { y: box.y + (height - heights[n]!) / 2 })),
  );
  const endOf = (flow: One, side: FlowBox['side']) => {
    const { id, y, own } = boxes.find((box) => box.side === side && box.msp === flow[side])!;
    return { id, y: y + (own.indexOf(flow) - (own.length - 1) / 2) * SLOT };
  };
  const arrows = drawn.map((flow, n) => ({
    id: `flow ${n}`,
    flow,
    start: endOf(flow, 'from'),
    end: endOf(flow, 'to'),
    share: flow.count / drawn[0]!.count,
  }));
  return { boxes, arrows, height };
}
