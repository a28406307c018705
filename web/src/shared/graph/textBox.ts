import type { NodeData } from '@antv/g6';
import { userText } from '../model/userText.ts';
import { FONT, STILL } from './graphElements.ts';
import { lettersIn, shortened } from './textWidth.ts';

/** The sizes are in pixels. */
export const LINE_HEIGHT = 16;
/** What a drawing of such boxes needs around it. */
export const DRAWING_MARGIN = 2 * STILL.padding + 8;
const LETTER = 8;
/** What a bold capital needs beyond an average letter. */
const CAPITAL = 2;
const PADDING = 16;

/** Makes text from users fit on one line of a box. */
export const boxLine = (text: string, most: number): string => shortened(userText(text).replaceAll(/\s/g, ' '), most);

/** The widest Latin letters count twice, so that the checksum at the end of a name stays inside its box. */
export const boxWidth = (lines: readonly string[]): number =>
  PADDING + Math.max(...lines.map((line) => lineWidth(line.replaceAll(/[MW…]/g, 'xx'))));

const lineWidth = (line: string): number => LETTER * lettersIn(line) + CAPITAL * (line.match(/\p{Lu}/gu)?.length ?? 0);

interface TextLine {
  readonly text: string;
  readonly fill: string;
  readonly isBold?: boolean;
}

/** The shapes of lines of text around a centre, for the elements `ftl-shapes`. */
export const textShapes = (lines: readonly TextLine[], { x = 0, y = 0, cursor = 'default' }) =>
  lines.map(({ text, fill, isBold = false }, row) => ({
    text,
    x,
    y: y + (row - (lines.length - 1) / 2) * LINE_HEIGHT,
    fill,
    fontSize: 13,
    fontWeight: isBold ? 700 : 400,
    fontFamily: FONT,
    textAlign: 'center',
    textBaseline: 'middle',
    cursor,
  }));

interface TextBox {
  readonly id: string;
  /** The position of its centre. */
  readonly x: number;
  readonly y: number;
  readonly size: [width: number, height: number];
  readonly lines: readonly TextLine[];
  /** What tests read beside its first line. */
  readonly caption: string;
  readonly isClickable: boolean;
  readonly frame: { fill: string; stroke: string; lineWidth: number; lineDash?: number[] };
}

/** A node of the type `ftl-shapes`: a rounded box with centred lines of text. */
export function textBox({ id, x, y, size, lines, caption, isClickable, frame }: TextBox): NodeData {
  const cursor = isClickable ? 'pointer' : 'default';
  return {
    id,
    data: { name: lines[0]?.text, caption },
    style: { x, y, size, radius: 8, opacity: 1, cursor, shapes: textShapes(lines, { cursor }), ...frame },
  };
}
