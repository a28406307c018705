import type { EdgeData, GraphOptions, NodeData } from '@antv/g6';
import { FONT, faceStyle, hullData, nodeStates, routeStyle, STILL } from '../shared/graph/graphElements.ts';
import { LABEL_SIZE } from '../shared/graph/nodeSize.ts';
import type { Palette } from '../shared/theme.ts';
import { type GraphModel, hullId, type ModelEdge, type ModelNode } from './model/graphModel.ts';

/** The nodes, hulls and edges of a trace for G6, with their positions. */
export function trajectoryOptions(model: GraphModel, palette: Palette): GraphOptions {
  return {
    ...STILL,
    data: {
      nodes: model.nodes.map((node) => nodeData(node, palette)),
      edges: model.edges.map((edge) => edgeData(edge, palette)),
      combos: model.hulls.map((hull, index) => hullData(hull, index, palette)),
    },
    node: { type: 'rect', state: { ...nodeStates(palette), later: LATER_NODE } },
    edge: {
      type: 'ftl-route',
      state: {
        later: LATER_EDGE,
        active: { halo: true, haloStrokeOpacity: 0.18 },
        selected: {
          halo: true,
          haloStroke: palette.accent,
          haloStrokeOpacity: 0.35,
          haloLineWidth: 14,
          labelFontSize: LABEL_SIZE,
          labelFontWeight: (edge: EdgeData) => (edge.data?.['tone'] === 'bad' ? 600 : 400),
          labelBackgroundStroke: palette.accent,
          labelBackgroundLineWidth: 1.5,
          badgeBackgroundFill: palette.accent,
        },
      },
    },
  };
}

/** The opacity of the elements after the current step, in step-by-step mode. */
const LATER = 0.22;
const LATER_NODE = { strokeOpacity: LATER, iconFillOpacity: 0.45, labelFillOpacity: 0.45 };
const LATER_EDGE = {
  strokeOpacity: LATER,
  labelFillOpacity: 0.45,
  badgeFillOpacity: 0.8,
  badgeBackgroundFillOpacity: 0.3,
};

/** The normal opacities, set explicitly because G6 does not restore a property that an element's own style lacks. */
const NODE_SHOWN = { strokeOpacity: 1, iconFillOpacity: 1, labelFillOpacity: 1 };
const EDGE_SHOWN = { labelFillOpacity: 1, badgeFillOpacity: 1, badgeBackgroundFillOpacity: 1 };

function nodeData(node: ModelNode, palette: Palette): NodeData {
  const { name, caption, x, y, state, tone } = node;
  const result = tone === undefined ? undefined : palette[tone];
  const hollow = state !== 'seen';
  const colour = state === 'missing' ? palette.bad : hollow ? palette.unknown : palette.text;
  return {
    id: node.id,
    ...(node.msp === null ? {} : { combo: hullId(node.msp) }),
    data: { kind: node.identity.kind, state, hollow },
    style: {
      ...faceStyle({ name, caption, kind: node.identity.kind, x, y, colour }, palette),
      ...NODE_SHOWN,
      fillOpacity: hollow ? 0 : 1,
      stroke: hollow ? colour : (result ?? palette.line),
      lineWidth: hollow ? 2 : 1.5,
      lineDash: hollow ? [5, 4] : 0,
      labelFill: hollow ? colour : (result ?? palette.muted),
    },
  };
}

const WIDTHS: Partial<Record<ModelEdge['edge']['point'], number>> = { deliver: 4, commit: 5 };

function edgeData({ id, edge, route, tone, label }: ModelEdge, palette: Palette): EdgeData {
  const colour = palette[tone === 'unknown' ? 'unknown' : tone];
  const dock = route.shape === 'dock';
  const derived = edge.source !== 'record';
  const style = {
    ...routeStyle(route, palette),
    ...EDGE_SHOWN,
    stroke: colour,
    strokeOpacity: dock ? 0.35 : 1,
    lineWidth: WIDTHS[edge.point] ?? 2,
    lineCap: edge.point === 'gossip' || derived ? 'butt' : 'round',
    lineDash: derived && !dock ? [2, 5] : edge.point === 'gossip' ? [8, 5] : 0,
    haloStroke: colour,
    endArrow: !dock,
    endArrowSize: edge.point === 'deliver' ? 12 : 10,
    labelText: label,
    labelFill: tone === 'bad' ? palette.bad : palette.text,
    labelFontWeight: tone === 'bad' ? 600 : 400,
    labelOffsetX: 10 + route.labelShift[0],
    labelOffsetY: route.labelShift[1],
    badge: true,
    badgeText: String(edge.seq),
    badgePlacement: 'prefix',
    badgeFill: palette.panel,
    badgeFontSize: LABEL_SIZE,
    badgeFontWeight: 700,
    badgeFontFamily: FONT,
    badgeBackgroundFill: colour,
    badgePadding: [1, 5, 1, 5],
    badgeCursor: 'pointer',
    zIndex: dock ? 4 : 2 + route.height,
  };
  return {
    id,
    // G6 needs a source, so a commit whose block has an unknown sender starts at its own peer. `data.from` is null then.
    source: edge.from ?? edge.to,
    target: edge.to,
    data: {
      seq: edge.seq,
      point: edge.point,
      tone,
      from: edge.from,
      to: edge.to,
      status: edge.status,
      evidence: edge.source,
    },
    style: style as EdgeData['style'] & object,
  };
}
