import { FONT } from '../../shared/graph/graphElements.ts';
import type { Palette } from '../../shared/theme.ts';
import type { Drawing, DrawnEdge } from '../model/graphLayout.ts';
import { pathOf } from '../../shared/graph/roundedPath.ts';
import { type Measure, type Shape, TextFlow } from './shapes.ts';

export interface Picture {
  readonly svg: string;
  /** Pixels. */
  readonly width: number;
  readonly height: number;
}

/** The texts below the drawing. */
type Notes = Readonly<Record<'errors' | 'caption', readonly string[]>>;

const MARGIN = 4;

/**
 * The drawing of a trace as an SVG document, with a caption below it. Texts stay texts. It uses only plain shapes, so that office programs
 * and drawing programs show it like browsers.
 */
export function pictureSvg(drawing: Drawing, { errors, caption }: Notes, palette: Palette, measure: Measure): Picture {
  const below = new TextFlow(0, drawing.height + MARGIN, drawing.width, measure);
  errors.forEach((error) => below.write(error, { fill: 'bad' }));
  caption.forEach((line, index) => below.write(line, { weight: index === 0 ? 600 : 400 }));
  const [width, height] = [drawing.width + 2 * MARGIN, below.y + 2 * MARGIN];
  const markup = (shapes: readonly Shape[]) => shapes.map((shape) => shapeSvg(shape, palette)).join('');
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="${-MARGIN} ${-MARGIN} ${width} ${height}" font-family="${escaped(FONT)}">`,
    `<title>${escaped(caption[0] ?? '')}</title>`,
    markup([{ x: -MARGIN, y: -MARGIN, width, height, fill: 'panel', radius: 0 }, ...drawing.backdrop]),
    ...drawing.nodes.map(
      ({ members, frame, shapes }) =>
        `<g><title>${escaped(members.join(', '))}</title>${markup([frame, ...shapes])}</g>`,
    ),
    ...drawing.edges.map((edge) => lineSvg(edge, palette) + markup(edge.shapes)),
    markup(below.shapes),
    '</svg>',
  ].join('\n');
  return { svg, width, height };
}

function lineSvg({ points, ink, dashes }: DrawnEdge, palette: Palette): string {
  const [before, tip] = points.slice(-2);
  if (before === undefined || tip === undefined) {
    return '';
  }
  const line = `<path d="${pathOf(points)}" fill="none" stroke="${palette[ink]}" stroke-width="1.5" stroke-dasharray="${dashes.join(' ')}"/>`;
  return `${line}<path d="M${tip.join(' ')} l${8 * Math.sign(before[0] - tip[0])} -4 v8 Z" fill="${palette[ink]}"/>`;
}

function shapeSvg(shape: Shape, palette: Palette): string {
  const { x, y, width, height, fill } = shape;
  if ('text' in shape) {
    // Office programs ignore `dominant-baseline`.
    const baseline = Math.round(y + height / 2 + shape.size * 0.35);
    return `<text x="${x}" y="${baseline}" font-size="${shape.size}" font-weight="${shape.weight}" fill="${palette[fill]}">${escaped(shape.text)}</text>`;
  }
  const { radius, tint = 1, stroke, dashes = [0] } = shape;
  const border = stroke === undefined ? '' : ` stroke="${palette[stroke]}" stroke-dasharray="${dashes.join(' ')}"`;
  return `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="${radius}" fill="${palette[fill]}" fill-opacity="${tint}"${border}/>`;
}

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
/** Characters that XML does not allow, even escaped, and half surrogate pairs. */
const FORBIDDEN = /[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu;
const escaped = (value: string): string =>
  value.replaceAll(FORBIDDEN, '\uFFFD').replaceAll(/[&<>"]/g, (character) => ENTITIES[character] ?? character);
