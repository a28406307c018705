import type { EdgeData, GraphOptions, NodeData } from '@antv/g6';
import { FONT, STILL } from '../shared/graph/graphElements.ts';
import { healthLook } from '../shared/model/health.ts';
import type { Palette } from '../shared/theme.ts';
import type { Drawing, DrawnEdge } from './model/graphLayout.ts';
import { pathOf } from '../shared/graph/roundedPath.ts';
import type { RectShape, Shape } from './picture/shapes.ts';

/** A healthy node has no mark, because a tick would read as the outcome of its calls. */
export const MARKED_HEALTH = ['failing', 'unreachable'] as const;
/** Elements after the current step. Each element sets its own opacity too, because G6 does not restore a property that it lacks. */
const LATER = { opacity: 0.3 };

/** The drawing of a trace as nodes and edges of G6. */
export function trajectoryOptions({ backdrop, nodes, edges, width, height }: Drawing, palette: Palette): GraphOptions {
  const ground: RectShape = { x: 0, y: 0, width, height, radius: 0, fill: 'panel' };
  const cards = nodes.map(
    ({ id, name, caption, members, stage, frame, shapes }): NodeData => ({
      id,
      data: { name, caption, members },
      style: { ...nodeStyle(frame, shapes, palette, stage === 'client' ? 'default' : 'pointer'), zIndex: 1 },
    }),
  );
  const marks = MARKED_HEALTH.map((health) => {
    const { symbol, tone } = healthLook(health);
    const look = { fill: palette.panel, backgroundFill: palette[tone], fontSize: 12, padding: [0, 4] };
    return [`health-${health}`, { badge: true, badges: [{ text: symbol, placement: 'right-top', ...look }] }] as const;
  });
  const highlighted = (tint: number) => ({
    stroke: palette.accent,
    lineWidth: 2.5,
    halo: true,
    zIndex: 4,
    haloLineWidth: 8,
    shapes: ({ id }: EdgeData) => labelStyles(edges.find((edge) => edge.id === id)!, tint, palette),
  });
  const selected = { stroke: palette.accent, lineWidth: 2, halo: false };
  return {
    ...STILL,
    data: {
      nodes: [
        { id: 'ftl backdrop', style: { ...nodeStyle(ground, backdrop, palette, 'default'), zIndex: 0 } },
        ...cards,
      ],
      edges: edges.map((edge) => edgeData(edge, palette)),
    },
    node: { type: 'ftl-shapes', state: { ...Object.fromEntries<object>(marks), later: LATER, selected } },
    edge: {
      type: 'ftl-shapes',
      // G6 resets the `zIndex` in an edge's data whenever its state changes, which would hide the label behind its card.
      // Failed calls lie lower, so that a shared stretch is red only if all of its calls failed.
      style: { zIndex: ({ data }: EdgeData) => (data?.['tone'] === 'bad' ? 2 : 3) },
      state: { later: LATER, active: highlighted(0.1), selected: highlighted(0.2) },
    },
  };
}

/** G6 places a node by its centre, and the node's shapes relative to it. */
function nodeStyle(frame: RectShape, shapes: readonly Shape[], palette: Palette, cursor: 'default' | 'pointer') {
  const [x, y] = [frame.x + frame.width / 2, frame.y + frame.height / 2];
  const own = shapes.map((shape) => shapeStyle({ ...shape, x: shape.x - x, y: shape.y - y }, palette, cursor));
  const size: [number, number] = [frame.width, frame.height];
  return { ...shapeStyle(frame, palette, cursor), x, y, size, opacity: 1, badge: false, shapes: own };
}

function shapeStyle(shape: Shape, palette: Palette, cursor: string): object {
  const { x, y, width, height } = shape;
  const common = { x, fill: palette[shape.fill], cursor };
  if ('text' in shape) {
    const font = { fontSize: shape.size, fontWeight: shape.weight, fontFamily: FONT };
    return { ...common, ...font, y: y + height / 2, text: shape.text, textBaseline: 'middle' };
  }
  const { radius, tint = 1, stroke, dashes = [0] } = shape;
  const border = { stroke: palette[stroke ?? 'panel'], lineWidth: stroke === undefined ? 0 : 1.25, lineDash: dashes };
  return { ...common, ...border, y, width, height, radius, fillOpacity: tint };
}

const labelStyles = ({ frame, shapes }: DrawnEdge, tint: number, palette: Palette) =>
  [{ ...frame, tint }, ...shapes].map((shape) => shapeStyle(shape, palette, 'pointer'));

function edgeData(drawn: DrawnEdge, palette: Palette): EdgeData {
  const { id, edge, points, frame, ink, dashes, tone } = drawn;
  const { seq, point, from, to, status, source } = edge;
  return {
    id,
    // G6 needs a source and a path, even if the sender is unknown or the label has no line of its own.
    source: drawn.from ?? drawn.to,
    target: drawn.to,
    data: { seq, point, tone, from, to, status, evidence: source },
    style: {
      route: points.length > 0 ? pathOf(points) : `M${frame.x + 10} ${frame.y + 9} h1`,
      shapes: labelStyles(drawn, 0, palette),
      stroke: palette[ink],
      lineWidth: 1.5,
      lineDash: [...dashes],
      opacity: 1,
      halo: false,
      loop: false,
      endArrow: points.length > 0,
      endArrowType: 'triangle',
      endArrowSize: 7,
      increasedLineWidthForHitTesting: 8,
      cursor: 'pointer',
    },
  };
}
