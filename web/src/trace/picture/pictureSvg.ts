import { type Box, type Curve, type Point, pointAt } from '../../shared/graph/edgeRoutes.ts';
import {
  CAPTION_LETTERS,
  LABEL_SIZE,
  NAME_LETTERS,
  NODE_HEIGHT,
  NODE_WIDTH,
  nameSize,
} from '../../shared/graph/nodeSize.ts';
import { lettersIn, shortened } from '../../shared/graph/textWidth.ts';
import { userText } from '../../shared/model/userText.ts';
import type { Palette } from '../../shared/theme.ts';
import { type GraphModel, hullId, type ModelEdge, type ModelNode } from '../model/graphModel.ts';
import { wrapText } from './wrapText.ts';

/** Width of a text in pixels. */
export type Measure = (text: string, size: number, weight: number) => number;

export interface Picture {
  readonly svg: string;
  /** Pixels. */
  readonly width: number;
  readonly height: number;
}

export const FONT = "system-ui, 'Segoe UI', Roboto, 'Noto Sans', 'DejaVu Sans', sans-serif";
const MARGIN = 10;
const CAPTION_LINE = 20;
const MIN_WIDTH = 640;
const ERROR_SIZE = 12;

const estimate: Measure = (words, size) => lettersIn(words) * size * 0.56;

/**
 * The whole graph of a trace as an SVG document. Below are the errors that are too long for the graph, and a caption. Texts stay texts. It
 * uses only plain shapes, so that office programs and drawing programs show it like browsers.
 */
export function pictureSvg(
  model: GraphModel,
  caption: readonly string[],
  palette: Palette,
  measure: Measure = estimate,
): Picture {
  const hulls = model.hulls.map((hull, index) => hullOf(model, hull, palette.hulls[index % palette.hulls.length]));
  const labels = model.edges.map((edge) => labelOf(edge, palette, measure));
  const boxes = [...hulls, ...labels, ...model.nodes.map(boxOfNode)];
  const left = Math.min(0, ...boxes.map(({ x }) => x)) - MARGIN;
  const top = Math.min(0, ...boxes.map(({ y }) => y)) - MARGIN;
  const widest = Math.max(MIN_WIDTH, ...caption.map((line, index) => measure(line, 13, index === 0 ? 600 : 400)));
  const right = Math.max(left + MARGIN + widest, ...boxes.map(({ x, w }) => x + w)) + MARGIN;
  const bottom = Math.max(0, ...boxes.map(({ y, h }) => y + h)) + MARGIN;
  const errors = model.edges.flatMap((edge) => errorOf(edge, right - left - 2 * MARGIN, measure));
  const below = [
    ...errors.map((line) => ({ line, look: { size: ERROR_SIZE, fill: palette.bad } })),
    ...caption.map((line, index) => ({
      line,
      look: { size: 13, weight: index === 0 ? 600 : 400, fill: palette.text },
    })),
  ];
  const lines = below.map(({ line, look }, index) =>
    text(line, left + MARGIN, bottom + CAPTION_LINE * index + 10, look),
  );
  const [width, height] = [Math.ceil(right - left), Math.ceil(bottom - top + CAPTION_LINE * below.length + 8)];
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="${num(left)} ${num(top)} ${width} ${height}" font-family="${FONT}">`,
    `<title>${escaped(caption[0] ?? '')}</title>`,
    `<rect x="${num(left)}" y="${num(top)}" width="${width}" height="${height}" fill="${palette.panel}"/>`,
    ...hulls.map(({ markup }) => markup),
    ...model.edges.map((edge) => lineOf(edge, palette)),
    ...model.nodes.map((node) => nodeOf(node, palette)),
    ...labels.map(({ markup }) => markup),
    ...lines,
    '</svg>',
  ].join('\n');
  return { svg, width, height };
}

/** The whole error of a step whose label contains only its start, with the number of the step. */
function errorOf({ edge, label }: ModelEdge, most: number, measure: Measure): string[] {
  const error = userText(edge.error ?? '').replaceAll(/\s+/g, ' ');
  return label.endsWith('…') && error !== ''
    ? wrapText(`${edge.seq}: ${error}`, most, (part) => measure(part, ERROR_SIZE, 400))
    : [];
}

interface Drawn extends Box {
  readonly markup: string;
}

const boxOfNode = ({ x, y }: Pick<ModelNode, 'x' | 'y'>): Box => ({
  x: x - NODE_WIDTH / 2,
  y: y - NODE_HEIGHT / 2,
  w: NODE_WIDTH,
  h: NODE_HEIGHT,
});

/** With the same margins as on the page. */
function hullOf({ nodes }: GraphModel, hull: GraphModel['hulls'][number], fill = 'none'): Drawn {
  const own = nodes.filter(({ msp }) => msp !== null && hullId(msp) === hull.id).map(boxOfNode);
  const x = Math.min(...own.map((box) => box.x)) - 16;
  const y = Math.min(...own.map((box) => box.y)) - 28;
  const w = Math.max(...own.map((box) => box.x + box.w)) + 16 - x;
  const h = Math.max(...own.map((box) => box.y + box.h)) + 30 - y;
  const title = text(shortened(hull.label, 24), x + 10, y + 13, { size: 12, weight: 700, fill: '#596474' });
  return { x, y, w, h, markup: `${rect({ x, y, w, h }, 12, `fill="${fill}" stroke="#d3dae3"`)}${title}` };
}

function nodeOf({ name, caption, members, identity, state, tone, x, y }: ModelNode, palette: Palette): string {
  const result = tone === undefined ? undefined : palette[tone];
  const hollow = state !== 'seen';
  const colour = state === 'missing' ? palette.bad : hollow ? palette.unknown : palette.text;
  const radius = identity.kind === 'client' ? NODE_HEIGHT / 2 : identity.kind === 'orderer' ? 2 : 8;
  const look = hollow
    ? `fill="none" stroke="${colour}" stroke-width="2" stroke-dasharray="5 4"`
    : `fill="${palette.panel}" stroke="${result ?? palette.line}" stroke-width="1.5"`;
  const middle = { anchor: 'middle' } as const;
  return [
    '<g>',
    `<title>${escaped(members.join(', '))}</title>`,
    rect(boxOfNode({ x, y }), radius, look),
    text(shortened(name, NAME_LETTERS), x, y - 8, { ...middle, size: nameSize(name), weight: 600, fill: colour }),
    text(shortened(caption, CAPTION_LETTERS), x, y + 11, {
      ...middle,
      size: LABEL_SIZE,
      fill: hollow ? colour : (result ?? palette.muted),
    }),
    '</g>',
  ].join('');
}

const WIDTHS: Partial<Record<ModelEdge['edge']['point'], number>> = { deliver: 4 };

function lineOf({ edge, route, tone }: ModelEdge, palette: Palette): string {
  if (route.shape === 'dock') {
    return '';
  }
  const colour = palette[tone];
  const width = WIDTHS[edge.point] ?? 2;
  const size = edge.point === 'deliver' ? 13 : 10;
  const derived = edge.source !== 'record';
  const dashes = derived ? ' stroke-dasharray="2 5"' : edge.point === 'gossip' ? ' stroke-dasharray="8 5"' : '';
  const { start, control1, control2, end } = route;
  // The line ends inside the arrowhead, because otherwise the tip would look blunt.
  const [tip, back] = [end, towards(end, backOf(route), size * 0.7)];
  const path = `M${at(start)} C${at(control1)} ${at(control2)} ${at(back)}`;
  return `<path d="${path}" fill="none" stroke="${colour}" stroke-width="${width}"${dashes}/>${arrow(tip, backOf(route), size, colour)}`;
}

/** A point of the curve shortly before its end. */
const backOf = (route: Curve): Point => pointAt(route, 0.95);

function towards([x, y]: Point, [toX, toY]: Point, distance: number): Point {
  const length = Math.hypot(toX - x, toY - y) || 1;
  return [x + ((toX - x) / length) * distance, y + ((toY - y) / length) * distance];
}

function arrow(tip: Point, from: Point, size: number, colour: string): string {
  const [x, y] = towards(tip, from, size);
  const [sideX, sideY] = [((tip[1] - y) / size) * (size / 2), ((x - tip[0]) / size) * (size / 2)];
  return `<path d="M${at(tip)} L${at([x + sideX, y + sideY])} L${at([x - sideX, y - sideY])} Z" fill="${colour}"/>`;
}

/** The step's number and its text, on a background that covers the line. */
function labelOf({ edge, route, tone, label }: ModelEdge, palette: Palette, measure: Measure): Drawn {
  const colour = palette[tone];
  const weight = tone === 'bad' ? 600 : 400;
  const rows = label.split('\n');
  const badge = Math.max(18, measure(String(edge.seq), LABEL_SIZE, 700) + 12);
  const wide = Math.max(...rows.map((row) => measure(row, LABEL_SIZE, weight)));
  const [middleX, middleY] = pointAt(route, route.labelRatio);
  const w = badge + 4 + wide + 6;
  const h = 18 + 15 * (rows.length - 1);
  const x = middleX + route.labelShift[0] - w / 2;
  const y = middleY + route.labelShift[1] - h / 2;
  const fill = tone === 'bad' ? palette.bad : palette.text;
  const markup = [
    `<g>${rect({ x, y, w, h }, 5, `fill="${palette.panel}" fill-opacity="0.94"`)}`,
    rect({ x, y: y + h / 2 - 8.5, w: badge, h: 17 }, 8.5, `fill="${colour}"`),
    text(String(edge.seq), x + badge / 2, y + h / 2, {
      anchor: 'middle',
      size: LABEL_SIZE,
      weight: 700,
      fill: palette.panel,
    }),
    ...rows.map((row, index) => text(row, x + badge + 4, y + 9 + 15 * index, { size: LABEL_SIZE, weight, fill })),
    '</g>',
  ].join('');
  return { x, y, w, h, markup };
}

interface TextLook {
  readonly size: number;
  readonly fill: string;
  readonly weight?: number;
  readonly anchor?: 'middle';
}

/** `y` is the middle of the line. Office programs ignore `dominant-baseline`. */
function text(value: string, x: number, y: number, { size, fill, weight = 400, anchor }: TextLook): string {
  const middle = anchor === undefined ? '' : ` text-anchor="${anchor}"`;
  const bold = weight === 400 ? '' : ` font-weight="${weight}"`;
  return `<text x="${num(x)}" y="${num(y + size * 0.35)}" font-size="${size}"${bold}${middle} fill="${fill}">${escaped(value)}</text>`;
}

const rect = ({ x, y, w, h }: Box, radius: number, look: string): string =>
  `<rect x="${num(x)}" y="${num(y)}" width="${num(w)}" height="${num(h)}" rx="${radius}" ${look}/>`;
const num = (value: number): string => String(Math.round(value * 10) / 10);
const at = ([x, y]: Point): string => `${num(x)} ${num(y)}`;

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
/** Characters that XML does not allow, even escaped, and half surrogate pairs. */
const FORBIDDEN = /[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu;
const escaped = (value: string): string =>
  value.replaceAll(FORBIDDEN, '\uFFFD').replaceAll(/[&<>"]/g, (character) => ENTITIES[character] ?? character);
