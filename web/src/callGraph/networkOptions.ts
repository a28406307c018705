import type { EdgeData, GraphOptions, NodeData } from '@antv/g6';
import type { GraphData } from '../shared/graph/graphCanvas.tsx';
import { faceStyle, hullData, nodeStates, routeStyle, STILL } from '../shared/graph/graphElements.ts';
import { LABEL_SIZE } from '../shared/graph/nodeSize.ts';
import type { Palette } from '../shared/theme.ts';
import type { ErrorTone } from './model/calls.ts';
import type {
  LineLook,
  NetworkLooks,
  NetworkPicture,
  NodeLook,
  PictureLine,
  PictureNode,
} from './model/networkPicture.ts';

/** The nodes' positions and the lines' routes for G6. `networkData` provides their appearance. */
export function networkOptions(picture: NetworkPicture, palette: Palette): GraphOptions {
  return {
    ...STILL,
    data: {
      nodes: picture.nodes.map((node) => ({
        ...nodeData(node, QUIET_NODE, palette),
        ...(node.hull === null ? {} : { combo: node.hull }),
      })),
      edges: picture.lines.map((line) => edgeData(line, QUIET_LINE, palette)),
      combos: picture.hulls.map((hull, index) => hullData(hull, index, palette)),
    },
    node: { type: 'rect', state: nodeStates(palette) },
    edge: {
      type: 'ftl-route',
      state: {
        active: {
          halo: true,
          haloStroke: palette.accent,
          haloStrokeOpacity: 0.25,
          haloLineWidth: 12,
          label: hasLabel,
        },
        selected: {
          halo: true,
          haloStroke: palette.accent,
          haloStrokeOpacity: 0.45,
          haloLineWidth: 16,
          label: hasLabel,
          labelFontSize: LABEL_SIZE,
          labelFontWeight: 400,
          labelBackgroundStroke: palette.accent,
          labelBackgroundLineWidth: 1.5,
        },
      },
    },
  };
}

/** The appearance for a graph that is already drawn. Combos are omitted, or G6 would place the nodes behind the lines. */
export function networkData(picture: NetworkPicture, looks: NetworkLooks, palette: Palette): GraphData {
  return {
    nodes: picture.nodes.map((node) => nodeData(node, looks.nodes.get(node.id) ?? QUIET_NODE, palette)),
    edges: picture.lines.map((line) => edgeData(line, looks.lines.get(line.way.key) ?? QUIET_LINE, palette)),
  };
}

const QUIET_NODE: NodeLook = { caption: '', tone: 'none', quiet: true };
const QUIET_LINE: LineLook = {
  width: 1,
  tone: 'none',
  label: '',
  labelled: false,
  quiet: true,
  call: null,
};

function nodeData({ id, name, participant, x, y }: PictureNode, look: NodeLook, palette: Palette): NodeData {
  const { kind } = participant;
  return {
    id,
    data: { kind, quiet: look.quiet, caption: look.caption },
    style: {
      ...faceStyle(
        { name, caption: look.caption, kind, x, y, colour: look.quiet ? palette.muted : palette.text },
        palette,
      ),
      stroke: palette.line,
      lineWidth: 1.5,
      labelFill: look.tone === 'none' ? palette.muted : toneColour(look.tone, palette),
      labelFontWeight: look.caption.startsWith('★') ? 700 : 400,
    },
  };
}

/** Selected and hovered lines have labels even if there is no space for all labels. */
const hasLabel = (edge: EdgeData) => edge.style?.['labelText'] !== '';

const toneColour = (tone: ErrorTone, palette: Palette): string => palette[TONES[tone]];
/** Names of the palette's colours. */
export const TONES = { none: 'good', few: 'warn', many: 'bad' } as const satisfies Record<ErrorTone, keyof Palette>;

function edgeData({ way, route }: PictureLine, look: LineLook, palette: Palette): EdgeData {
  const isUnknown = look.tone === 'none' && look.call?.mayHideErrors === true;
  const colour = look.quiet ? palette.line : isUnknown ? palette.unknown : toneColour(look.tone, palette);
  const leadsTo = (id: string) => (way.isPair === true ? (look.call?.parts ?? []) : [way]).some(({ to }) => to === id);
  const style = {
    ...routeStyle(route, palette),
    stroke: colour,
    strokeOpacity: look.quiet ? 0.55 : 1,
    lineWidth: look.width,
    lineDash: look.quiet ? [2, 5] : way.gossip ? [9, 5] : 0,
    lineCap: 'butt',
    endArrow: leadsTo(way.to),
    endArrowSize: 7 + look.width,
    startArrow: leadsTo(way.from),
    startArrowType: 'triangle',
    startArrowSize: 7 + look.width,
    label: look.labelled,
    labelText: look.label,
    labelFill: look.tone === 'many' ? palette.bad : palette.text,
    labelFontWeight: look.tone === 'none' ? 400 : 600,
    labelOffsetX: route.labelShift[0],
    labelOffsetY: route.labelShift[1],
    zIndex: (look.quiet ? 1 : 2) + route.height,
  };
  return {
    id: way.key,
    source: way.from,
    target: way.to,
    data: { ...(look.call ?? { ...way, count: 0, errors: 0, invalid: 0, medianUs: null }), tone: look.tone },
    style: style as EdgeData['style'] & object,
  };
}
