import type { ComboData, GraphOptions, NodeData } from '@antv/g6';
import type { NodeHealth } from '../api/types.ts';
import { healthLook } from '../model/health.ts';
import type { Palette } from '../theme.ts';
import type { Route } from './edgeRoutes.ts';
import { CAPTION_LETTERS, LABEL_SIZE, NAME_LETTERS, NODE_HEIGHT, NODE_WIDTH, nameSize } from './nodeSize.ts';
import { shortened } from './textWidth.ts';

export const FONT =
  'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Liberation Sans", "DejaVu Sans", sans-serif';

/** Options that all graphs share: no layout, no animation, and no draggable elements. */
export const STILL = {
  animation: false,
  autoResize: false,
  zoomRange: [0.05, 2.5],
  padding: 14,
  background: 'transparent',
  // Dragging also starts on boxes and lines, because a large graph has little background.
  behaviors: [{ type: 'drag-canvas', enable: true }],
} satisfies GraphOptions;

/** A node's box, with its name in the upper half and its caption in the lower half. */
export interface Face {
  readonly name: string;
  readonly caption: string;
  readonly kind: string;
  readonly x: number;
  readonly y: number;
  /** Colour of the name. */
  readonly colour: string;
}

export function faceStyle({ name, caption, kind, x, y, colour }: Face, palette: Palette) {
  return {
    x,
    y,
    // Lines that cannot bend around a node pass behind it.
    zIndex: 3,
    size: [NODE_WIDTH, NODE_HEIGHT] as [number, number],
    radius: kind === 'client' ? NODE_HEIGHT / 2 : kind === 'orderer' ? 2 : 8,
    fill: palette.panel,
    cursor: isNode(kind) || kind === 'organization' ? ('pointer' as const) : ('default' as const),
    icon: true,
    iconText: shortened(name, NAME_LETTERS),
    iconFill: colour,
    iconFontSize: nameSize(name),
    iconFontWeight: 600,
    iconFontFamily: FONT,
    iconY: -8,
    label: true,
    labelText: shortened(caption, CAPTION_LETTERS),
    labelFontSize: LABEL_SIZE,
    labelFontFamily: FONT,
    labelPlacement: 'center' as const,
    labelOffsetY: 11,
    labelMaxWidth: NODE_WIDTH,
  };
}

/** Whether this kind of participant has its own page. */
export const isNode = (kind: string | undefined): boolean => kind === 'peer' || kind === 'orderer';

/** States of a node: selected, and its health. */
export function nodeStates(palette: Palette) {
  return {
    selected: {
      stroke: palette.accent,
      lineWidth: 3,
      labelFontWeight: 400,
      labelFontSize: LABEL_SIZE,
      halo: true,
      haloStroke: palette.accent,
      haloStrokeOpacity: 0.2,
      haloLineWidth: 10,
    },
    ...healthStates(palette),
  };
}

/** Appearance of a node's health: border and symbol. A hollow node gets only the symbol, as its border has another meaning. */
function healthStates(palette: Palette) {
  return Object.fromEntries(
    (['ok', 'failing', 'unreachable'] as const).map((health) => {
      const { tone, symbol } = healthLook(health);
      const colour = palette[tone];
      return [
        healthState(health),
        {
          stroke: (node: NodeData) => (node.data?.['hollow'] === true ? (node.style?.stroke ?? colour) : colour),
          lineWidth: 2,
          badge: true,
          badges: [
            {
              text: symbol,
              placement: 'right-top' as const,
              fill: palette.panel,
              fontSize: LABEL_SIZE,
              fontWeight: 700,
              fontFamily: FONT,
              padding: [1, 5, 1, 5],
              backgroundFill: colour,
            },
          ],
        },
      ];
    }),
  );
}

/** Name of the graph state for a node with this health. */
export const healthState = (health: NodeHealth['health']): string => `health-${health}`;

/** A line along its route, with an arrow, and a label with its own background. */
export function routeStyle(route: Route, palette: Palette) {
  return {
    routeStart: route.start,
    routeControl1: route.control1,
    routeControl2: route.control2,
    routeEnd: route.end,
    loop: false,
    increasedLineWidthForHitTesting: 12,
    cursor: 'pointer' as const,
    endArrowType: 'triangle' as const,
    labelFontSize: LABEL_SIZE,
    labelFontFamily: FONT,
    labelAutoRotate: false,
    labelPlacement: route.labelRatio,
    labelTextAlign: 'center' as const,
    labelMaxWidth: 600,
    labelBackground: true,
    labelBackgroundFill: palette.panel,
    labelBackgroundOpacity: 0.94,
    labelBackgroundRadius: 5,
    labelPadding: [2, 5, 2, 5],
    labelCursor: 'pointer' as const,
  };
}

/** Colours are assigned to the organisations in rotation. */
export function hullData(
  hull: { readonly id: string; readonly label: string },
  index: number,
  palette: Palette,
): ComboData {
  return {
    id: hull.id,
    type: 'rect',
    style: {
      padding: [28, 16, 30, 16],
      radius: 12,
      fill: palette.hulls[index % palette.hulls.length] ?? 'gray',
      fillOpacity: 1,
      stroke: palette.line,
      strokeOpacity: 0.5,
      lineWidth: 1,
      labelText: shortened(hull.label, 24),
      labelFill: palette.muted,
      labelFontSize: LABEL_SIZE,
      labelFontWeight: 700,
      labelFontFamily: FONT,
      labelPlacement: 'top-left',
      labelTextAlign: 'left',
      labelTextBaseline: 'top',
      labelOffsetX: 10,
      labelOffsetY: 6,
      cursor: 'grab',
    },
  };
}
