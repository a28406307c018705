import { type Area, type Ink, LINE_HEIGHT, type Measure, type Shape, TextFlow } from '../picture/shapes.ts';
import { COLUMNS } from './foldTrace.ts';
import { type Card, cardOf, headShapes, type Label, PADDING } from './graphCards.ts';
import type { GraphModel, ModelEdge, ModelNode } from './graphModel.ts';
import type { Point } from '../../shared/graph/roundedPath.ts';
import { LANE_PITCH, needsLane, routeLinks } from './graphRoutes.ts';

/** The narrowest drawing, in pixels. It fits A4 with texts of 8 pt. */
export const PAPER_WIDTH = 756;
const GAP = 6;
/** The length of a line whose sender is unknown. */
const STUB = 16;
/** A gutter's share of the drawing's width, and each column's share of the rest. */
const GUTTER_SHARE = 0.055;
const COLUMN_SHARES = [0.18, 0.26, 0.26, 0.3];

export interface DrawnEdge extends Label {
  /** Empty for a commit, if the line of its block's delivery already shows the sender. */
  readonly points: readonly Point[];
  readonly ink: Ink;
}
export interface Drawing {
  /** Headings and rows. */
  readonly backdrop: readonly Shape[];
  readonly nodes: readonly Card[];
  readonly edges: readonly DrawnEdge[];
  readonly width: number;
  readonly height: number;
}

const bottomOf = (areas: readonly Area[], top: number) => Math.max(top, ...areas.map(({ y, height }) => y + height));

/**
 * Draws a trace from left to right, with a column for each stage and a row for each organisation. The ordering service serves all
 * organisations, so it lies across their rows.
 */
export function layOut(model: GraphModel, width: number, measure: Measure): Drawing {
  const columnOf = new Map(model.nodes.map(({ id, stage }) => [id, COLUMNS.indexOf(stage)]));
  const callsTo = Map.groupBy(model.edges, ({ to }) => to);
  const hasLine = ({ edge, from, to }: ModelEdge) =>
    edge.point !== 'commit' ||
    !callsTo.get(to)!.some((one) => one.edge.point !== 'commit' && (from === null || one.from === from));
  const links = model.edges
    .filter(hasLine)
    .flatMap(({ id, from, to }) =>
      from === null ? [] : { id, caller: from, from: columnOf.get(from)!, to: columnOf.get(to)! },
    );
  const gutter = Math.round(width * GUTTER_SHARE);
  const columns = columnsOf(width - (links.some(({ from }) => COLUMNS[from] === 'block') ? gutter : GAP), gutter);
  const cardAt = (node: ModelNode, y: number) =>
    cardOf(node, callsTo.get(node.id) ?? [], { ...columns[columnOf.get(node.id)!]!, y }, measure);

  const backdrop = headShapes(model.heads, columns, measure);
  const lanesTop = bottomOf(backdrop, 0) + GAP;
  const top = lanesTop + LANE_PITCH * new Set(links.filter(needsLane).map(({ caller }) => caller)).size;
  const { rows, orderers } = arrange(model);
  const cards = new Map<string, Card>();
  let bottom = top;
  for (const [organisation, own] of rows) {
    const title = new TextFlow(GAP + 2, bottom + GAP, columns[0]!.width, measure).write(organisation, {
      fill: 'muted',
      weight: 600,
    });
    const next = COLUMNS.map((stage) => (stage === 'client' ? title.y : bottom + GAP));
    for (const node of own) {
      const card = cardAt(node, next[columnOf.get(node.id)!]!);
      cards.set(node.id, card);
      next[columnOf.get(node.id)!]! += card.frame.height + GAP;
    }
    const height = Math.max(...next) - bottom;
    backdrop.push({ x: 0, y: bottom, width, height, radius: 8, fill: 'muted', tint: 0.08 }, ...title.shapes);
    bottom += height + GAP / 2;
  }
  if (orderers.length + model.ordering.length > 0) {
    backdrop.push(...placeOrderers());
  }
  return { backdrop, nodes: [...cards.values()], edges: connect(), width, height: bottomOf(backdrop, top) };

  /** Puts each orderer level with the first peer that it served, if there is room. Returns the frame around them, with its texts. */
  function placeOrderers(): Shape[] {
    const { x, width: inner } = columns[COLUMNS.indexOf('orderer')]!;
    const owners = new Set(
      orderers.flatMap(({ identity, organisation }) => (identity.msp === null ? [] : organisation)),
    );
    const footAt = (y: number) => {
      const flow = new TextFlow(x + PADDING, y, inner - 2 * PADDING, measure).write([...owners].join(', '), {
        fill: 'muted',
        weight: 600,
      });
      model.ordering.forEach((line) => flow.write(line));
      return flow;
    };
    let next = top + GAP;
    const footTop = bottom - 1.5 * GAP - footAt(0).y;
    let slack = Math.max(
      0,
      orderers.reduce((rest, node) => rest - cardAt(node, 0).frame.height - GAP, footTop - next),
    );
    for (const node of orderers) {
      const served = [...cards.values()].find(({ labels }) => labels.some(({ from }) => from === node.id));
      const wanted = (served?.frame.y ?? 0) + (callsTo.has(node.id) ? 0 : LINE_HEIGHT);
      const shift = Math.max(0, Math.min(slack, wanted - next));
      const card = cardAt(node, next + shift);
      cards.set(node.id, card);
      slack -= shift;
      next += shift + card.frame.height + GAP;
    }
    const foot = footAt(Math.max(next, footTop));
    const area = { x: x - GAP, y: top, width: inner + 2 * GAP, height: foot.y + GAP - top, radius: 8 };
    return [{ ...area, fill: 'panel' }, { ...area, fill: 'muted', tint: 0.14, stroke: 'panel' }, ...foot.shapes];
  }

  function connect(): DrawnEdge[] {
    const labels = new Map([...cards.values()].flatMap((card) => card.labels.map((label) => [label.id, label])));
    const levelOf = (id: string) => labels.get(id)!.frame.y + LINE_HEIGHT / 2;
    const ends = links.map(({ id, caller, from, to }) => ({
      source: cards.get(caller)!.frame,
      from,
      to,
      y: levelOf(id),
    }));
    const routes = routeLinks(
      ends,
      columns.map((column) => column.x + column.width),
      gutter,
      lanesTop,
    );
    const routeOf = new Map(links.map(({ id }, index) => [id, routes[index]]));
    return model.edges.map((call) => {
      const { x } = cards.get(call.to)!.frame;
      const stub = hasLine(call) ? [Math.max(0, x - STUB), x].map((at): Point => [at, levelOf(call.id)]) : [];
      // A peer that found the transaction invalid has still received its block.
      const ink: Ink = call.tone === 'bad' && call.edge.point !== 'commit' ? 'bad' : 'muted';
      return Object.assign({ points: routeOf.get(call.id) ?? stub, ink }, labels.get(call.id)!);
    });
  }
}

function columnsOf(right: number, gutter: number): Pick<Area, 'x' | 'width'>[] {
  let x = GAP;
  return COLUMN_SHARES.map((share) => {
    const column = { x, width: Math.floor((right - GAP - gutter * (COLUMNS.length - 1)) * share) };
    x += column.width + gutter;
    return column;
  });
}

/** Sorts the nodes from top to bottom, so that the client comes first and few lines cross. */
function arrange({ nodes, edges }: GraphModel): { rows: Map<string, ModelNode[]>; orderers: ModelNode[] } {
  const rows = Map.groupBy(
    nodes.filter(({ stage }) => stage !== 'orderer'),
    ({ organisation }) => organisation,
  );
  const rowOf = new Map([...rows.values()].flatMap((row, index) => row.map(({ id }) => [id, index])));
  const meanRow = ({ id }: ModelNode) => {
    const served = edges.flatMap(({ from, to }) => (from === id ? (rowOf.get(to) ?? []) : []));
    return served.length === 0 ? -1 : served.reduce((a, b) => a + b) / served.length;
  };
  const orderers = nodes.filter(({ stage }) => stage === 'orderer').toSorted((a, b) => meanRow(a) - meanRow(b));
  const senders = new Map(edges.map(({ from, to }) => [to, orderers.findIndex(({ id }) => id === from)]));
  const rank = ({ id }: ModelNode) => ((senders.get(id) ?? -1) < 0 ? orderers.length : senders.get(id)!);
  rows.forEach((row, organisation) =>
    rows.set(
      organisation,
      row.toSorted((a, b) => rank(a) - rank(b)),
    ),
  );
  return { rows, orderers };
}
